package dev.rappel.modules;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Splits a command line into arguments as a shell does, but without expansion.
 *
 * <p>Rejects {@code $HOME} and {@code ~/}, which a shell and Ansible would expand: a directory with
 * that literal name is almost never intended. Also rejects pipes and redirections: {@code dump >
 * FILE} would succeed without creating the file.
 */
public final class CommandLineSplitter {
    private static final Set<Character> ESCAPED_IN_QUOTES = Set.of('"', '\\', '$', '`');

    private static final Pattern VARIABLE = Pattern.compile("\\{?[A-Za-z_]");
    private static final Pattern HOME = Pattern.compile("/|\\s|$");

    /**
     * Shell operators at the start of an argument. Inside an argument they may be part of a URL,
     * and {@code ;} is allowed because it terminates {@code find -exec}.
     */
    private static final Pattern OPERATOR = Pattern.compile("[|<>&]|[0-9]>");

    private final String argument;
    private final String line;
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean inWord;
    private int at;

    private CommandLineSplitter(String argument, String line) {
        this.argument = argument;
        this.line = line;
    }

    /**
     * Splits at whitespace. Single and double quotes group characters, and a backslash escapes the
     * next character.
     *
     * @param argument the argument's name, for messages
     * @throws IllegalArgumentException if a quote is unclosed, the line is empty, or it needs a
     *     shell
     */
    public static List<String> split(String argument, String line) {
        CommandLineSplitter words = new CommandLineSplitter(argument, line);
        while (words.at < line.length()) {
            words.step();
        }
        words.end();
        if (words.words.isEmpty()) {
            throw new IllegalArgumentException("`" + argument + "` is empty");
        }
        return List.copyOf(words.words);
    }

    private void step() {
        char c = line.charAt(at++);
        switch (c) {
            case ' ', '\t', '\n', '\r' -> end();
            case '\'' -> {
                inWord = true;
                word.append(line, at, closing('\''));
                at = closing('\'') + 1;
            }
            case '"' -> {
                inWord = true;
                doubleQuoted();
            }
            case '\\' -> {
                inWord = true;
                escaped();
            }
            default -> {
                if (c == '$' || (c == '~' && !inWord)) {
                    rejectExpansion(c);
                }
                if (!inWord
                        && OPERATOR.matcher(line).region(at - 1, line.length()).lookingAt()) {
                    throw needsShell("`|`, `>` or `&&`");
                }
                inWord = true;
                word.append(c);
            }
        }
    }

    /** Rejects variable and tilde expansion. The message omits the text, which may be secret. */
    private void rejectExpansion(char c) {
        if ((c == '$' ? VARIABLE : HOME).matcher(line).region(at, line.length()).lookingAt()) {
            throw needsShell(c == '$' ? "`$NAME`" : "`~/`");
        }
    }

    private IllegalArgumentException needsShell(String syntax) {
        return new IllegalArgumentException("shell syntax such as "
                + syntax
                + " is not interpreted in `"
                + argument
                + "`: use "
                + (argument.equals("cmd") ? "`shell:` instead of `command:`" : "`sh -c '…'`")
                + ", or single-quote the text to pass it literally");
    }

    private void doubleQuoted() {
        while (at < line.length()) {
            char c = line.charAt(at++);
            if (c == '"') {
                return;
            }
            if (c == '\\' && at < line.length()) {
                char next = line.charAt(at);
                if (next == '\n') {
                    at++;
                    continue;
                }
                if (ESCAPED_IN_QUOTES.contains(next)) {
                    word.append(next);
                    at++;
                    continue;
                }
            }
            if (c == '$') {
                rejectExpansion(c);
            }
            word.append(c);
        }
        throw unclosedQuote('"');
    }

    private void escaped() {
        if (at == line.length()) {
            throw new IllegalArgumentException(
                    "`" + argument + "` ends with a backslash; write `\\\\` for a literal one");
        }
        char next = line.charAt(at++);
        if (next != '\n') {
            word.append(next);
        }
    }

    private int closing(char quote) {
        int end = line.indexOf(quote, at);
        if (end < 0) {
            throw unclosedQuote(quote);
        }
        return end;
    }

    private IllegalArgumentException unclosedQuote(char quote) {
        return new IllegalArgumentException("`" + argument + "` has an unclosed " + quote + " quote");
    }

    private void end() {
        if (inWord) {
            words.add(word.toString());
            word.setLength(0);
            inWord = false;
        }
    }
}
