package dev.rappel.modules;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Splits a line into words as a shell does, and expands nothing. What a shell and Ansible would
 * replace, {@code $HOME} or {@code ~/}, is refused: a folder of that name is hardly ever meant. So
 * are pipes and the like: {@code dump > FILE} would succeed, and there would be no file.
 */
public final class CommandLineSplitter {
    private static final Set<Character> ESCAPED_IN_QUOTES = Set.of('"', '\\', '$', '`');

    private static final Pattern VARIABLE = Pattern.compile("\\{?[A-Za-z_]");
    private static final Pattern HOME = Pattern.compile("/|\\s|$");

    /**
     * Signs that begin a word of a shell's own; within a word they belong to an address, and {@code
     * ;} ends a find.
     */
    private static final Pattern BETWEEN = Pattern.compile("[|<>&]|[0-9]>");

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
     * The words of a line: blanks part them, {@code '…'} and {@code "…"} hold them together, and a
     * backslash takes the next character as it is.
     *
     * @param argument the argument's name, for messages
     * @throws IllegalArgumentException when a quote is not closed, there is no word, or something
     *     stands for a value that only a shell knows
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
                    plain(c);
                }
                if (!inWord && BETWEEN.matcher(line).region(at - 1, line.length()).lookingAt()) {
                    throw shells("what `|`, `>` or `&&` means");
                }
                inWord = true;
                word.append(c);
            }
        }
    }

    /**
     * Refuses what a shell would put something else in place of. It is not shown: it may be secret.
     */
    private void plain(char c) {
        if ((c == '$' ? VARIABLE : HOME).matcher(line).region(at, line.length()).lookingAt()) {
            throw shells("what `" + (c == '$' ? "$NAME" : "~/") + "` stands for");
        }
    }

    private IllegalArgumentException shells(String knowledge) {
        return new IllegalArgumentException(
                "only a shell knows "
                        + knowledge
                        + ", and none reads `"
                        + argument
                        + "`: write "
                        + (argument.equals("cmd")
                                ? "`shell:` instead of `command:`"
                                : "`sh -c '…'`")
                        + ", or quote it with `'` if it is meant as it stands");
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
                plain(c);
            }
            word.append(c);
        }
        throw open('"');
    }

    private void escaped() {
        if (at == line.length()) {
            throw new IllegalArgumentException(
                    "`" + argument + "` ends with a backslash; write `\\\\` for one");
        }
        char next = line.charAt(at++);
        if (next != '\n') {
            word.append(next);
        }
    }

    private int closing(char quote) {
        int end = line.indexOf(quote, at);
        if (end < 0) {
            throw open(quote);
        }
        return end;
    }

    private IllegalArgumentException open(char quote) {
        return new IllegalArgumentException(
                "`" + argument + "` has a quote " + quote + " that is not closed");
    }

    private void end() {
        if (inWord) {
            words.add(word.toString());
            word.setLength(0);
            inWord = false;
        }
    }
}
