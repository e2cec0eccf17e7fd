package dev.rappel.engine.ssh.config;

import dev.rappel.engine.platform.PooledTask;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Resolves a host's ssh configuration by running {@code ssh -G}, because only OpenSSH interprets
 * {@code Match} and {@code Include} exactly. Results are cached. OpenSSH's defaults apply if ssh is
 * not installed or there is no configuration. Thread-safe.
 */
public final class SshConfigQuery {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * An option that makes ssh print the value of the {@code %C} token. {@code ssh -G} expands tokens only in {@code
     * ControlPath}, which Rappel does not otherwise read.
     */
    static final String HASH = "ControlPath=/%C";

    /** Maps ssh's command-line flags to configuration keywords. */
    private static final Map<String, String> OPTIONS = Map.of(
            "-o", "",
            "-J", "proxyjump ",
            "-i", "identityfile ",
            "-l", "user ",
            "-p", "port ",
            "-b", "bindaddress ");

    /** The inputs of a query; also the cache key. */
    public record Query(
            String address, OptionalInt port, Optional<String> user, Optional<String> keyFile, List<String> arguments) {
        public Query {
            arguments = List.copyOf(arguments);
        }
    }

    private final LocalUserAndHost local;
    private final SshConfigFiles files;
    private final SharedSshOutput shared;
    private final ConcurrentHashMap<Query, SshSettings> cache = new ConcurrentHashMap<>();
    private volatile boolean unread;

    public SshConfigQuery(LocalUserAndHost local, Path systemDirectory) {
        this.local = local;
        this.files = new SshConfigFiles(local.home(), systemDirectory);
        this.shared = new SharedSshOutput(files);
    }

    public SshSettings read(Query question) throws Failure, InterruptedException {
        SshSettings known = cache.get(question);
        if (known != null) {
            return known;
        }
        Optional<String> output = shared.find(question);
        if (output.isEmpty() && (!question.arguments.isEmpty() || files.hasSettings())) {
            output = runSsh(question);
            output.ifPresent(text -> shared.learn(question, text));
            unread |= output.isEmpty() && (files.hasSettings() || question.arguments.contains("-F"));
        }
        SshSettings settings =
                new SshConfigOutputParser(question.address, output.orElseGet(() -> own(question)), local).settings();
        cache.put(question, settings);
        return settings;
    }

    /** Whether a configuration exists but could not be read because ssh is not installed. */
    public boolean leftUnread() {
        return unread;
    }

    /** Renders the settings given in the query in {@code ssh -G} format, for use when ssh is not run. */
    static String own(Query question) {
        StringBuilder text = new StringBuilder();
        question.port.ifPresent(p -> text.append("port ").append(p).append('\n'));
        question.user.ifPresent(u -> text.append("user ").append(u).append('\n'));
        question.keyFile.ifPresent(k -> text.append("identityfile ").append(k).append('\n'));
        List<String> command = question.arguments;
        for (int i = 0; i < command.size(); i++) {
            String letter =
                    command.get(i).substring(0, Math.min(2, command.get(i).length()));
            String option = OPTIONS.get(letter);
            if (option != null) {
                boolean apart = command.get(i).equals(letter) && i + 1 < command.size();
                String value = apart ? command.get(++i) : command.get(i).substring(2);
                text.append(option.isEmpty() ? value.replaceFirst("[ =]+", " ") : option + value)
                        .append('\n');
            }
        }
        return text.toString();
    }

    /** Runs {@code ssh -G}; returns empty if ssh is not installed. */
    private Optional<String> runSsh(Query question) throws Failure, InterruptedException {
        List<String> command = new ArrayList<>(List.of("ssh", "-G"));
        command.addAll(question.arguments);
        question.port.ifPresent(p -> command.addAll(List.of("-p", Integer.toString(p))));
        // Recent versions reject a backslash or dollar sign after -l, and Windows domain users
        // contain them.
        question.user.ifPresent(u -> command.addAll(List.of("-o", "User=\"" + u + "\"")));
        question.keyFile.ifPresent(k -> command.addAll(List.of("-i", local.withHome(k))));
        command.addAll(List.of("--", question.address));
        List<String> withHash = new ArrayList<>(command);
        withHash.addAll(2, List.of("-o", HASH));
        Process process;
        try {
            process = LocalPaths.process(withHash)
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    .start();
        } catch (IOException e) {
            return Optional.empty();
        }
        try {
            // Drain both pipes so that ssh cannot block on either.
            var out = read(process.getInputStream());
            var err = read(process.getErrorStream());
            if (!process.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw unusable(question, command)
                        .why("ssh -G did not finish within " + TIMEOUT.toSeconds() + " s")
                        .help("check for a slow \"Match exec\" in the ssh configuration");
            }
            String text = out.join();
            if (process.exitValue() != 0) {
                List<String> lines =
                        err.join().lines().filter(l -> !l.isBlank()).toList();
                throw unusable(question, command)
                        .why(reason(lines).orElse("exit status " + process.exitValue()))
                        .help("fix the configuration until this command succeeds: " + String.join(" ", command))
                        .evidence(lines);
            }
            return Optional.of(text);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Returns the fatal error from ssh's stderr, which is the last line other than the final error count. */
    static Optional<String> reason(List<String> lines) {
        return lines.stream()
                .filter(l -> !l.contains(": terminating, "))
                .reduce((_, last) -> last)
                .or(() -> lines.stream().findFirst());
    }

    private static java.util.concurrent.CompletableFuture<String> read(java.io.InputStream stream) {
        var text = new java.util.concurrent.CompletableFuture<String>();
        PooledTask.start("ssh -G", () -> {
            try (stream) {
                text.complete(new String(stream.readNBytes(1 << 20), StandardCharsets.UTF_8));
            } catch (IOException e) {
                text.complete("");
            }
        });
        return text;
    }

    private static Failure unusable(Query question, List<String> command) {
        return Failure.of(Failure.Kind.UNREACHABLE, "the ssh configuration for " + question.address + " cannot be read")
                .evidence(List.of(String.join(" ", command)));
    }
}
