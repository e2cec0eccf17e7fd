package dev.rappel.cli.session;

import dev.rappel.cli.terminal.TerminalQuestions;
import dev.rappel.cli.terminal.WaitLine;
import dev.rappel.engine.inventory.read.LocalProgram;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.Vault;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The source of one vault password.
 *
 * @param label the vault ID
 * @param source {@code prompt}, or the path of a file or a script
 */
record VaultId(String label, String source) {
    static final String DEFAULT_LABEL = "default";
    static final String PROMPT = "prompt";

    private static final int MAX_PASSWORD_BYTES = 1 << 20;

    /** Parses {@code [LABEL@]SOURCE}. */
    static VaultId parse(String argument) {
        int at = argument.indexOf('@');
        String label = at > 0 ? argument.substring(0, at) : DEFAULT_LABEL;
        String source = argument.substring(at + 1);
        return source.equals(PROMPT) ? new VaultId(label, PROMPT) : ofFile(label, source);
    }

    static VaultId ofFile(String label, String file) {
        return new VaultId(label, LocalPaths.absolute(file));
    }

    /** Returns the {@code --vault-id} for a later command. That command prompts in place of a pipe, which is gone. */
    String repeatableArgument() {
        String later = isPipe() ? PROMPT : source;
        return label.equals(DEFAULT_LABEL) && !later.contains("@") ? later : label + "@" + later;
    }

    private boolean isPipe() {
        return source.startsWith("/dev/fd/") || source.startsWith("/proc/self/fd/") || source.equals("/dev/stdin");
    }

    byte[] readPassword(Duration scriptTimeout) throws Failure, InterruptedException {
        byte[] password;
        if (source.equals(PROMPT)) {
            String typed = TerminalQuestions.password(
                    "vault password" + (label.equals(DEFAULT_LABEL) ? "" : " (" + label + ")"));
            password = strip(typed.getBytes(StandardCharsets.UTF_8), "\\s");
        } else {
            Path file = Path.of(source);
            // A script may prompt.
            try (WaitLine.Pause _ = WaitLine.pause()) {
                password = Files.isExecutable(file) && LocalProgram.isProgram(file)
                        ? strip(LocalProgram.output(file, scriptArguments(), scriptTimeout), "[\\r\\n]")
                        : strip(readFile(file), "\\s");
            }
        }
        if (password.length == 0) {
            throw Failure.of(Failure.Kind.INVALID, "the vault password from " + source + " is empty")
                    .help(Vault.PASSWORD_HELP);
        }
        return password;
    }

    /** As in Ansible, only a script named {@code NAME-client} or {@code NAME-client.EXT} receives the vault ID. */
    private List<String> scriptArguments() {
        return source.matches(".*-client(\\.[^./]*)?") ? List.of("--vault-id", label) : List.of();
    }

    private byte[] readFile(Path file) throws Failure {
        Failure unreadable = Failure.of(Failure.Kind.INVALID, "cannot read the vault password file " + file)
                .help("check --vault-password-file and --vault-id");
        if (!isPipe() && !Files.isRegularFile(file)) {
            throw unreadable.why(Files.exists(file) ? "it is not a regular file" : "it does not exist");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(MAX_PASSWORD_BYTES);
        } catch (IOException e) {
            throw unreadable
                    .why(Files.isReadable(file) ? "I/O error" : "permission denied")
                    .cause(e);
        }
    }

    /** Strips a character class from both ends. ISO 8859-1 preserves the bytes of a binary password. */
    private static byte[] strip(byte[] bytes, String characters) {
        return new String(bytes, StandardCharsets.ISO_8859_1)
                .replaceAll("\\A" + characters + "+|" + characters + "+\\z", "")
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
