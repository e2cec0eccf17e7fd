package dev.rappel.testkit;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a query in a real sh with its script killed, and with each program that it calls missing or killed. The programs
 * are recorded by shims on its PATH.
 *
 * <p>Scripts run in the fixture's directory, which replaces {@code /proc}, {@code /etc}, {@code /run} and
 * {@code /var/lib}.
 */
public final class QueryFaults extends LocalHost {
    private static final Pattern WORD = Pattern.compile("[a-z][a-z0-9-]+");
    private static final Set<String> OPTIONAL =
            Set.of("ss", "ip", "hostname", "cmp", "awk", "pgrep", "setpriv", "getent", "getconf");
    private static final Set<String> HIDDEN =
            Set.of("docker", "podman", "crictl", "ctr", "containerd", "etcd", "etcdctl", "etcdutl");
    private static final String KILL = "kill -KILL $$\n";

    /** {@code put FILE LINE…}, {@code tool NAME SCRIPT} and {@code process PID NAME ARGUMENT…}. */
    private static final String FIXTURE_FUNCTIONS = """
            set -e
            put() { f=$1; shift; [ -d "${f%/*}" ] || mkdir -p "${f%/*}"; printf '%s\\n' "$@" > "$f"; }
            tool() { put "tools/$1" "$2"; }
            process() {
              p=proc/$1; shift
              mkdir -p $p/fd $p/ns; ln -s ../.. $p/root
              put $p/comm "$1"; put $p/cgroup "0::/system.slice/$1.service"; put $p/environ
              put $p/status 'Uid: 65534 65534' 'Gid: 65534 65534'
              put $p/stat "1 ($1) S 1 1 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 500 0"
              printf '%s\\0' "$@" > $p/cmdline
            }
            put proc/uptime '100.08 0'
            tool systemctl 'printf "%s\\n" Id=etcd.service LoadState=loaded ActiveState=active MainPID=7'
            tool ss 'exit 1'; tool ip 'exit 255'; tool hostname 'exit 1'
            put ./shim '#!/bin/sh' 'n=${0##*/} r=${0%/bin/*}' 'echo $n >> "$r/calls"' \\
              '[ "$n" != "$KILLED" ] || kill -KILL $$' \\
              'if [ -f "$r/tools/$n" ]; then . "$r/tools/$n"; exit; fi' \\
              'for d in /usr/bin /usr/sbin /bin /sbin; do [ ! -x $d/$n ] || exec $d/$n "$@"; done'
            mkdir bin; : > calls; chmod 755 . shim; chmod 666 calls
            """;

    /** A query, with its answer as text. */
    @FunctionalInterface
    public interface Query {
        String answer(HostAccess host) throws Failure, InterruptedException;
    }

    private final Path root;
    private final Set<String> words = new TreeSet<>(HIDDEN);
    private String prefix = "";

    /** @param fixture shell code that fills the empty directory {@code root}; see {@link #FIXTURE_FUNCTIONS} */
    public QueryFaults(Path root, String fixture) throws InterruptedException {
        this.root = root;
        ScriptResult result = new LocalHost()
                .run(Script.of("cd '" + root + "' || exit\n" + FIXTURE_FUNCTIONS + fixture, Duration.ofMinutes(1)));
        if (!result.ok()) {
            throw new AssertionError(result.err());
        }
    }

    /**
     * Returns the faults under which the query neither fails nor gives its usual answer. It must not fail for want of
     * a program that hosts need not have.
     *
     * @param expected a regular expression for the usual answer, in which the fixture's directory is omitted
     * @param killPrograms whether each program is also killed
     */
    public List<String> violations(Query query, String expected, boolean killPrograms)
            throws Failure, InterruptedException, IOException {
        String usual = text(query);
        if (!usual.matches("(?s)" + expected)) {
            return List.of("without a fault: " + usual);
        }
        List<String> violations = new ArrayList<>();
        answer(query, KILL).ifPresent(answer -> violations.add("killed at the start: " + answer));
        answer(query, "trap '" + KILL + "' EXIT\n").ifPresent(answer -> violations.add("killed at the end: " + answer));
        for (String program : new TreeSet<>(Files.readAllLines(root.resolve("calls")))) {
            Path link = root.resolve("bin/" + program);
            Files.delete(link);
            Optional<String> without = answer(query, "");
            if (without.map(answer -> !answer.equals(usual)).orElse(OPTIONAL.contains(program))) {
                violations.add("without " + program + ": " + without.orElse("no fallback"));
            }
            Files.createSymbolicLink(link, root.resolve("shim"));
            if (killPrograms) {
                answer(query, "export KILLED=" + program + "\n")
                        .filter(answer -> !answer.equals(usual))
                        .ifPresent(answer -> violations.add(program + " killed: " + answer));
            }
        }
        return Collections.unmodifiableList(violations);
    }

    private String text(Query query) throws Failure, InterruptedException {
        return query.answer(this).replace(root.toString(), "").strip();
    }

    private Optional<String> answer(Query query, String fault) throws InterruptedException {
        prefix = fault;
        try {
            return Optional.of(text(query));
        } catch (Failure noAnswer) {
            return Optional.empty();
        }
    }

    @Override
    public ScriptResult run(Script script) throws InterruptedException {
        WORD.matcher(script.text())
                .results()
                .map(MatchResult::group)
                .filter(words::add)
                .forEach(this::addShim);
        String text = script.text().replaceAll("/(proc|etc|run|var/lib)/", root + "$0");
        return super.run(new Script(
                "cd '" + root + "' || exit\nPATH=$PWD/bin\n" + prefix + text,
                script.parameters(),
                script.environment(),
                script.deadline()));
    }

    private void addShim(String word) {
        if (Stream.of("tools", "/usr/bin", "/usr/sbin", "/bin", "/sbin")
                .anyMatch(
                        directory -> Files.isRegularFile(root.resolve(directory).resolve(word)))) {
            try {
                Files.createSymbolicLink(root.resolve("bin/" + word), root.resolve("shim"));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Override
    public void pause(Duration time) {}
}
