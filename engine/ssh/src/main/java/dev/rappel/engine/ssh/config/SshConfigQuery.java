package dev.rappel.engine.ssh.config;

import dev.rappel.engine.platform.PooledTask;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.keys.SshAlgorithms;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a host's ssh configuration by running {@code ssh -G}, because only OpenSSH interprets
 * {@code Match} and {@code Include} exactly. Results are cached. OpenSSH's defaults apply if ssh is
 * not installed or there is no configuration. Thread-safe.
 */
public final class SshConfigQuery {
    private static final Duration STDERR_TIMEOUT = Duration.ofMillis(500);
    private static final Query WITHOUT_CONFIGURATION =
            new Query("localhost", OptionalInt.empty(), Optional.empty(), Optional.empty(), List.of("-F", "/dev/null"));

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
    record Query(
            String address, OptionalInt port, Optional<String> user, Optional<String> keyFile, List<String> arguments) {
        Query {
            arguments = List.copyOf(arguments);
        }

        static Query of(SshTarget target) {
            return new Query(target.address(), target.port(), target.user(), target.keyFile(), target.arguments());
        }
    }

    private final LocalUserAndHost local;
    private final SshConfigFiles files;
    private final SharedSshOutput shared;
    private final ConcurrentHashMap<Query, SshSettings> cache = new ConcurrentHashMap<>();
    private volatile boolean unread;
    private @Nullable List<String> defaultAlgorithms;

    public SshConfigQuery(LocalUserAndHost local, Path systemDirectory) {
        this.local = local;
        this.files = new SshConfigFiles(local.home(), systemDirectory);
        this.shared = new SharedSshOutput(files);
    }

    /** Makes the next query run ssh again, and with it a {@code Match exec} that renews a certificate. */
    public void forget(SshTarget target) {
        cache.remove(Query.of(target));
    }

    public SshSettings read(SshTarget target, LoginConsole console) throws Failure, InterruptedException {
        Query question = Query.of(target);
        SshSettings known = cache.get(question);
        if (known != null) {
            return known;
        }
        Optional<String> output = shared.find(question);
        if (output.isEmpty() && (!question.arguments.isEmpty() || files.hasSettings())) {
            output = runSsh(question, target.signOnTimeout(), console);
            if (output.isPresent()) {
                output = Optional.of(withoutDefaultAlgorithms(output.get()));
            }
            output.ifPresent(text -> shared.learn(question, text));
            unread |= output.isEmpty() && (files.hasSettings() || question.arguments.contains("-F"));
        }
        SshSettings settings =
                new SshConfigOutputParser(question.address, output.orElseGet(() -> own(question)), local).settings();
        cache.put(question, settings);
        return settings;
    }

    /** Removes the lists of algorithms that nobody has chosen. They only reflect the age of the installed ssh. */
    private String withoutDefaultAlgorithms(String output) throws Failure, InterruptedException {
        return output.lines()
                .filter(Predicate.not(defaultAlgorithms()::contains))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the ciphers that the installed ssh offers without any configuration. */
    public List<String> defaultCiphers() throws Failure, InterruptedException {
        return defaultAlgorithms().stream()
                .map(line -> line.split(" ", 2))
                .filter(words -> words[0].equals(SshAlgorithms.CIPHER_OPTION))
                .flatMap(words -> Stream.of(words[1].split(",", -1)))
                .toList();
    }

    private synchronized List<String> defaultAlgorithms() throws Failure, InterruptedException {
        if (defaultAlgorithms == null) {
            defaultAlgorithms = runSsh(WITHOUT_CONFIGURATION, SshTarget.SIGN_ON_TIMEOUT, LoginConsole.NONE)
                    .orElse("")
                    .lines()
                    .filter(line -> SshAlgorithms.OPTIONS.contains(line.split(" ", 2)[0]))
                    .toList();
        }
        return defaultAlgorithms;
    }

    /** Returns the options with which ssh applies the target's settings from the inventory. */
    public List<String> options(SshTarget target) {
        return options(Query.of(target));
    }

    private List<String> options(Query question) {
        List<String> options = new ArrayList<>(question.arguments);
        question.port.ifPresent(p -> options.addAll(List.of("-p", Integer.toString(p))));
        // Recent versions reject a backslash or dollar sign after -l, and Windows domain users contain them.
        question.user.ifPresent(u -> options.addAll(List.of("-o", "User=\"" + u + "\"")));
        question.keyFile.ifPresent(k -> options.addAll(List.of("-i", local.withHome(k))));
        return options;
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
    private Optional<String> runSsh(Query question, Duration timeout, LoginConsole console)
            throws Failure, InterruptedException {
        List<String> command = new ArrayList<>(List.of("ssh", "-G"));
        command.addAll(options(question));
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
        try (SignOnOutput errors = new SignOnOutput(question.address, console)) {
            // Drain both pipes so that ssh cannot block on either.
            var out = read(process.getInputStream());
            Thread err = Threads.start("ssh -G", () -> errors.read(process.getErrorStream()));
            if (!process.waitFor(timeout)) {
                throw unusable(question, command)
                        .why("ssh -G did not finish within " + timeout.toSeconds() + " s")
                        .help(
                                "check for a slow \"Match exec\" in the ssh configuration; ansible_timeout raises the limit")
                        .evidence(errors.last(5));
            }
            String text = out.join();
            if (process.exitValue() != 0) {
                boolean _ = err.join(STDERR_TIMEOUT);
                List<String> lines = errors.last(20);
                throw unusable(question, command)
                        .why(reason(lines).orElse("exit status " + process.exitValue()))
                        .help("fix the ssh configuration or the inventory's ssh options until this command succeeds: "
                                + String.join(" ", command))
                        .evidence(lines.size() > 1 ? lines : List.of());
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
