package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Splits a shell script into simple commands and their words. Quotes and expansions are left as they are written. */
final class ShellLexer {
    /** @param guarded whether it follows {@code &&} or {@code ||}, and so may not run */
    record Command(List<UnitWord> words, boolean guarded) {}

    private static final String OPERATORS = "\n;&|()";
    private static final Pattern REDIRECTION = Pattern.compile("\\d*[<>](?!\\().*", Pattern.DOTALL);

    private ShellLexer() {}

    static List<Command> commands(String text) {
        List<Command> commands = new ArrayList<>();
        List<UnitWord> words = new ArrayList<>();
        boolean guarded = false;
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (text.startsWith("\\\n", at)) {
                at += 2;
            } else if (c == ' ' || c == '\t') {
                at++;
            } else if (c == '#') {
                at = text.indexOf('\n', at) < 0 ? text.length() : text.indexOf('\n', at);
            } else if (OPERATORS.indexOf(c) >= 0) {
                if (!words.isEmpty()) {
                    commands.add(new Command(withoutRedirections(words), guarded));
                    words.clear();
                    guarded = false;
                }
                guarded |= text.startsWith("&&", at) || text.startsWith("||", at);
                at++;
            } else {
                int end = wordEnd(text, at);
                String word = text.substring(at, end);
                words.add(new UnitWord(word, at, end, word.chars().noneMatch(each -> "\"'\\".indexOf(each) >= 0)));
                at = end;
            }
        }
        commands.add(new Command(withoutRedirections(words), guarded));
        return commands;
    }

    private static List<UnitWord> withoutRedirections(List<UnitWord> words) {
        List<UnitWord> kept = new ArrayList<>();
        boolean isTarget = false;
        for (UnitWord word : words) {
            if (!isTarget && !REDIRECTION.matcher(word.value()).matches()) {
                kept.add(word);
            }
            isTarget = word.value().matches("\\d*[<>]+");
        }
        return kept;
    }

    private static int wordEnd(String text, int start) {
        int at = start;
        while (at < text.length() && !text.startsWith("\\\n", at)) {
            char c = text.charAt(at);
            char previous = at == start ? ' ' : text.charAt(at - 1);
            if (c == '(' && "<=".indexOf(previous) >= 0) {
                at = closing(text, at + 1, ')'); // a process substitution or an array
            } else if (c == ' ' || c == '\t' || (OPERATORS.indexOf(c) >= 0 && !(c == '&' && previous == '>'))) {
                break;
            } else {
                at = skip(text, at);
            }
        }
        return at;
    }

    /** Returns the offset after the character, escape, quoted string or expansion that starts at an offset. */
    static int skip(String text, int at) {
        return switch (text.charAt(at)) {
            case '\\' -> Math.min(text.length(), at + 2);
            case '\'' -> text.indexOf('\'', at + 1) < 0 ? text.length() : text.indexOf('\'', at + 1) + 1;
            case '"', '`' -> closing(text, at + 1, text.charAt(at));
            case '$' ->
                text.startsWith("$(", at)
                        ? closing(text, at + 2, ')')
                        : text.startsWith("${", at) ? closing(text, at + 2, '}') : at + 1;
            default -> at + 1;
        };
    }

    private static int closing(String text, int from, char delimiter) {
        int at = from;
        while (at < text.length() && text.charAt(at) != delimiter) {
            char c = text.charAt(at);
            if (c == '(' && delimiter == ')') {
                at = closing(text, at + 1, ')');
            } else {
                at = c == '\'' && delimiter == '"' ? at + 1 : skip(text, at);
            }
        }
        return Math.min(text.length(), at + 1);
    }
}
