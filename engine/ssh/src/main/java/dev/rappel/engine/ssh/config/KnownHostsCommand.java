package dev.rappel.engine.ssh.config;

import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.keys.KnownHosts;
import dev.rappel.engine.ssh.keys.PublicKeyBlob;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.syntax.ShellWords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A user-configured command that prints additional {@code known_hosts} entries, as used by FreeIPA
 * ({@code KnownHostsCommand} in ssh_config(5)). It runs without a shell.
 */
public record KnownHostsCommand(String text, SshConfigTokens tokens) {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    /** The placeholder file name for entries that come from the command. */
    public static final Path SOURCE = Path.of("KnownHostsCommand");

    /**
     * Runs the command.
     *
     * @param presented the host's key; empty when querying only the known key types
     */
    public KnownHosts ask(KnownHosts.HostName host, Optional<PublicKeyBlob> presented)
            throws Failure, InterruptedException {
        Map<Character, String> additional = Map.of(
                'H', host.withPort(),
                'I', presented.isPresent() ? "HOSTNAME" : "ORDER",
                'K', presented.map(PublicKeyBlob::base64).orElse("NONE"),
                'f', presented.map(PublicKeyBlob::fingerprint).orElse("NONE"),
                't', presented.flatMap(PublicKeyBlob::type).orElse("NONE"));
        ShellWords split = ShellWords.split(text, ShellWords.Dialect.QUOTES_ONLY);
        List<String> arguments = split.unclosed().isPresent()
                ? List.of()
                : split.texts().stream()
                        .map(word -> tokens.expand(word, additional))
                        .toList();
        Process process = null;
        try {
            process = LocalPaths.process(arguments)
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            Process started = process;
            Thread watchdog = Threads.start("KnownHostsCommand timeout", () -> {
                try {
                    Thread.sleep(TIMEOUT);
                    started.destroyForcibly();
                } catch (InterruptedException answered) {
                    // The command finished in time.
                }
            });
            byte[] output = process.getInputStream().readNBytes(MAX_OUTPUT_BYTES);
            int status = process.waitFor(1, TimeUnit.SECONDS) ? process.exitValue() : -1;
            watchdog.interrupt();
            if (status == 0) {
                return KnownHosts.of(SOURCE, new String(output, StandardCharsets.ISO_8859_1));
            }
            throw failed("the command exited with status " + status);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw failed(String.valueOf(e.getMessage()));
        } finally {
            if (process != null) {
                process.destroyForcibly();
            }
        }
    }

    private Failure failed(String why) {
        return Failure.of(Failure.Kind.UNREACHABLE, "KnownHostsCommand in the ssh configuration failed")
                .why(text + ": " + why);
    }
}
