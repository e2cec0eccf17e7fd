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

/** A local file that a task runs on a host. */
public record LocalScript(String name, String text) {
    private static final long MAX_BYTES = 4 * 1024 * 1024;
    private static final Pattern OTHER_INTERPRETER = Pattern.compile("#!(?!.*\\b(?:ba|da|a|k|z)?sh\\b)");

    /** The path of a script on the control machine, and its text if the task supplies that. */
    public record Source(String path, Optional<String> content) {}

    /** Reads the script; empty if the file does not exist. */
    static Optional<LocalScript> read(Source source) throws Failure {
        String name = source.path().substring(source.path().lastIndexOf('/') + 1);
        if (source.content().isPresent()) {
            return Optional.of(new LocalScript(name, source.content().get()));
        }
        Failure unsupported = Failure.of(Failure.Kind.INVALID, "cannot run " + source.path())
                .why("a script must be UTF-8 text of at most 4 MiB")
                .help("install it with `copy`, and run it with `command`");
        try {
            Path file = Path.of(source.path());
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
            throw Failure.of(Failure.Kind.FAILED, "cannot read the script " + source.path())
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
