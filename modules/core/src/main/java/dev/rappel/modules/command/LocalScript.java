package dev.rappel.modules.command;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The local file that Ansible's {@code script} runs on a host. */
record LocalScript(String name, String text) {
    private static final long MAX_BYTES = 4 * 1024 * 1024;
    private static final Pattern OTHER_INTERPRETER = Pattern.compile("#!(?!.*\\b(?:ba|da|a|k|z)?sh\\b)");

    /** Reads the script; empty if the file does not exist. */
    static Optional<LocalScript> read(AnsibleScriptArguments args) throws Failure {
        String name = args.path().substring(args.path().lastIndexOf('/') + 1);
        if (args.content().isPresent()) {
            return Optional.of(new LocalScript(name, args.content().get()));
        }
        Failure unsupported = Failure.of(Failure.Kind.INVALID, "cannot run " + args.path())
                .why("a script must be UTF-8 text of at most 4 MiB")
                .help("install it with `copy`, and run it with `command`");
        try {
            Path file = Path.of(args.path());
            if (Files.size(file) > MAX_BYTES) {
                throw unsupported;
            }
            String text = Files.readString(file);
            if (text.indexOf('\0') >= 0) {
                throw unsupported;
            }
            return Optional.of(new LocalScript(name, text));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (CharacterCodingException e) {
            throw unsupported.cause(e);
        } catch (IOException | InvalidPathException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the script " + args.path())
                    .help("check that it is a file, and its permissions")
                    .cause(e);
        }
    }

    /** Returns what the script starts and interrupts, as far as it is written for a shell. */
    List<DisruptingCommand> disruptingCommands() {
        return isForShell() ? DisruptingCommand.inScript(text) : List.of();
    }

    boolean isForShell() {
        return !OTHER_INTERPRETER.matcher(text).lookingAt();
    }
}
