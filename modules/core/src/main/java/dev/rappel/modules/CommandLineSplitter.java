package dev.rappel.modules;

import dev.rappel.engine.text.syntax.ShellWords;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Splits a command line into arguments as a shell does, but without expansion.
 *
 * <p>Rejects {@code $HOME} and {@code ~/}, which a shell and Ansible would expand: a directory with
 * that literal name is almost never intended. Also rejects pipes and redirections: {@code dump >
 * FILE} would succeed without creating the file.
 */
public final class CommandLineSplitter {

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?[A-Za-z_]");
    private static final Pattern HOME = Pattern.compile("~(?:/|\\s|$)");

    /**
     * Shell operators at the start of an argument. Inside an argument they may be part of a URL,
     * and {@code ;} is allowed because it terminates {@code find -exec}.
     */
    private static final Pattern OPERATOR = Pattern.compile("[|<>&]|[0-9]>");

    private CommandLineSplitter() {}

    /**
     * Splits at whitespace. Single and double quotes group characters, and a backslash escapes the
     * next character.
     *
     * @param argument the argument's name, for messages
     * @throws IllegalArgumentException if a quote is unclosed, the line is empty, or it needs a
     *     shell
     */
    public static List<String> split(String argument, String line) {
        ShellWords split = ShellWords.split(line, ShellWords.Dialect.POSIX);
        for (ShellWords.Word word : split.words()) {
            if (isAt(OPERATOR, line, word.span().start())) {
                throw needsShell(argument, "`|`, `>` or `&&`");
            } else if (isAt(HOME, line, word.span().start())) {
                throw needsShell(argument, "`~/`");
            } else if (word.expansions().stream().anyMatch(at -> isAt(VARIABLE, line, at))) {
                throw needsShell(argument, "`$NAME`");
            }
        }
        if (split.words().isEmpty()) {
            throw new IllegalArgumentException("`" + argument + "` is empty");
        }
        return complete("`" + argument + "`", split);
    }

    /** Splits as Ansible does, with Python's {@code shlex.split}. Shell syntax is literal, and the result may be empty. */
    public static List<String> splitLikeAnsible(String line) {
        return complete("the command", ShellWords.split(line, ShellWords.Dialect.SHLEX));
    }

    private static List<String> complete(String subject, ShellWords split) {
        if (split.hasTrailingBackslash()) {
            throw new IllegalArgumentException(subject + " ends with a backslash; write `\\\\` for a literal one");
        } else if (split.unclosed().isPresent()) {
            throw new IllegalArgumentException(
                    subject + " has an unclosed " + split.unclosed().get().text() + " quote");
        }
        return split.texts();
    }

    private static boolean isAt(Pattern pattern, String line, int offset) {
        return pattern.matcher(line).region(offset, line.length()).lookingAt();
    }

    /** The message omits the line, which may be secret. */
    private static IllegalArgumentException needsShell(String argument, String syntax) {
        return new IllegalArgumentException(
                "shell syntax such as %s is not interpreted in `%s`: use %s, or single-quote the text to pass it literally"
                        .formatted(
                                syntax,
                                argument,
                                argument.equals("cmd") ? "`shell:` instead of `command:`" : "`sh -c '…'`"));
    }
}
