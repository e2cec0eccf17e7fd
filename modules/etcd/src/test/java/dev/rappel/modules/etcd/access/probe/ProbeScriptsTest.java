package dev.rappel.modules.etcd.access.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the probes as whole programs. */
@Tag("full")
final class ProbeScriptsTest {
    /**
     * Starts a member in a new PID namespace, where each fork takes the next PID. Prints how many processes the probe $1
     * starts once the digests are known, and again among 2,000 others.
     */
    private static final String COUNT = """
        mkdir -p bin data/member/snap && cp /bin/sh bin/etcd && mkfifo idle || exit
        echo '[Service]' > etcd.service
        "$PWD/bin/etcd" -c 'read _' --data-dir="$PWD/data" <> idle &
        until [ /proc/$!/exe -ef bin/etcd ]; do :; done
        printf '%s\\n' '#!/bin/sh' "echo 'Id=etcd.service" LoadState=loaded ActiveState=active MainPID=$! \\
          "FragmentPath=$PWD/etcd.service" "ExecStart={ path=$PWD/bin/etcd }'" > bin/systemctl
        chmod +x bin/systemctl
        PATH=$PWD/bin:$PATH
        member=$! digests=$(sh -c "$1" sh etcd.service '' | sed -n 's/^digest //p')
        count() {
          : & before=$!
          sh -c "$1" sh etcd.service "$digests" > facts || exit
          : & echo $(($! - before - 2))
          grep -qE "^(pid|server) $member( |$)" facts || exit
        }
        count "$1"
        for _ in $(seq 2000); do read _ <> idle & done
        count "$1"
        """;

    @TempDir
    private Path directory;

    static Stream<Arguments> probes() {
        return Stream.of(
                Arguments.of(Named.of("servers", ProbeScripts.SERVERS), 3),
                Arguments.of(Named.of("process", ProbeScripts.PROCESS), 6),
                Arguments.of(Named.of("member", ProbeScripts.MEMBER), 16));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("probes")
    void starts_few_processes_however_many_the_host_has(String probe, int limit) throws Exception {
        String namespace = "unshare --map-root-user --pid --kill-child --mount-proc --cgroup ";
        assumeTrue(run(namespace + "true").ok(), "needs PID namespaces");
        // Keeps this machine's own systemd, staged releases and etcd tools out of the count.
        String isolated = probe.replaceAll("/(run|etc|var/lib)/", "/nonexistent$0")
                .replace("staging=/nonexistent", "staging=$PWD")
                .replaceAll("etcd[cu]tl", "no-$0");

        ScriptResult result = run(namespace + "sh -c \"$1\" sh \"$2\"", COUNT, isolated);

        assertThat(result.status()).as(result.err()).isZero();
        List<Integer> counts = result.lines().stream().map(Integer::valueOf).toList();
        assertThat(counts).containsExactly(counts.getFirst(), counts.getFirst());
        assertThat(counts.getFirst()).isBetween(1, limit);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("probes")
    void reads_no_variable_that_it_does_not_set(String probe) throws Exception {
        assumeTrue(run("command -v shellcheck").ok(), "needs shellcheck");
        Files.writeString(directory.resolve("probe"), probe.replaceAll("# shellcheck .*", ""));

        ScriptResult result = run("LC_ALL=C.UTF-8 shellcheck --shell=sh --include=SC2154,SC1072,SC1073 probe");

        assertThat(result.status()).as(result.out() + result.err()).isZero();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("probes")
    void defines_each_function_once(String probe) {
        // fallbacks.sh has one definition for hosts with getent, and one for those without.
        assertThat(Pattern.compile("(?m)^(?!resolve_name)\\w+\\(\\)")
                        .matcher(probe)
                        .results()
                        .map(MatchResult::group))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"containers=' 0', store", "server_pids=0, store", "server_pids=$$, none"})
    void only_a_server_that_still_runs_hides_a_stopped_container(String listed, String found) throws Exception {
        ScriptResult result =
                run("sh -c \"$1\" sh \"$2\"", ScriptFactory.text(ProbeScripts.class, "containers.sh") + """
                listed=$1 container_note=/nonexistent/
                scan_processes() { eval "$listed"; }
                may_run_etcd() { :; }
                is_nested() { false; }
                systemctl() { :; }
                find_created_container() { [ -z "$1" ] && container=store; }
                adopt_container etcd.service
                echo "${container:-none}"
                """, listed);

        assertThat(result.lines()).as(result.err()).containsExactly(found);
    }

    private ScriptResult run(String script, String... parameters) throws InterruptedException {
        return new LocalHost()
                .run(ScriptFactory.reading(
                        "cd " + ShellWords.quote(directory.toString()) + " && " + script,
                        Duration.ofMinutes(5),
                        parameters));
    }
}
