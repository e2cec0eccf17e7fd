package dev.rappel.modules.file.edit;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A regular expression in Python syntax, as used in Ansible playbooks. */
public record PythonPattern(Pattern java) {
    /**
     * A backreference or escape in a replacement string: {@code \1}, {@code \g<name>}, {@code \\}.
     */
    private static final Pattern REFERENCE = Pattern.compile("\\\\(?:([1-9][0-9]?)|g<(\\w+)>|([\\\\nt]))");

    /** A repetition quantifier. Python treats any other brace as a literal. */
    private static final Pattern QUANTIFIER = Pattern.compile("\\{(?:[0-9]+(?:,[0-9]*)?|(,[0-9]+))}");

    /**
     * Compiles an expression.
     *
     * @param argument the argument's name, for messages
     */
    public static PythonPattern of(String argument, String written) {
        return of(argument, written, 0);
    }

    /** Syntax that Java would accept with another meaning: verbose mode, disabling multiline mode, octal escapes, \v. */
    private static final Pattern UNSUPPORTED =
            Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*(\\(\\?[a-z]*(?:x|-[a-z]*m)|\\\\[1-7][0-7]{2}|\\\\v|\\{,})");

    /** Compiles an expression with additional flags, and rejects syntax that Java would interpret differently. */
    public static Pattern exact(String argument, String written, int flags) {
        Matcher unsupported = UNSUPPORTED.matcher(written);
        if (unsupported.find()) {
            throw new IllegalArgumentException("`%s` uses `%s`, which is not supported; write the expression without it"
                    .formatted(argument, unsupported.group(1)));
        }
        return of(argument, written, flags).java();
    }

    /** Compiles an expression with additional {@link Pattern} flags. */
    public static PythonPattern of(String argument, String written, int flags) {
        try {
            return new PythonPattern(
                    Pattern.compile(translated(written, (flags & Pattern.MULTILINE) != 0), Pattern.UNIX_LINES | flags));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("`%s` is not a valid regular expression: %s"
                    .formatted(argument, e.getDescription().toLowerCase(Locale.ROOT)));
        }
    }

    /**
     * Translates to Java syntax, which allows nested character classes and names groups
     * differently.
     */
    private static String translated(String written, boolean multiline) {
        StringBuilder java = new StringBuilder();
        int set = -1;
        for (int at = 0; at < written.length(); at++) {
            char c = written.charAt(at);
            if (c == '\\' && at + 1 < written.length()) {
                char next = written.charAt(++at);
                java.append(c).append(next == 'Z' && set < 0 ? 'z' : next);
            } else if (set >= 0) {
                boolean ends = c == ']' && at > set;
                java.append(!ends && "[]&".indexOf(c) >= 0 ? "\\" : "").append(c);
                set = ends ? -1 : set;
            } else if (c == '[') {
                boolean not = written.startsWith("^", at + 1);
                java.append(not ? "[^" : "[");
                at += not ? 1 : 0;
                set = at + 1;
            } else if (c == '^' && multiline) {
                // Unlike Python's, Java's ^ does not match after the final newline or in an empty text.
                java.append("(?<![^\\n])");
            } else if (c == '{') {
                Matcher times = QUANTIFIER.matcher(written).region(at, written.length());
                boolean plain = !times.lookingAt();
                java.append(plain ? "\\{" : times.group(1) == null ? "{" : "{0");
            } else if (written.startsWith("(?P<", at) || written.startsWith("(?P=", at)) {
                boolean names = written.charAt(at + 3) == '<';
                int end = written.indexOf(names ? '>' : ')', at);
                int last = end < 0 ? written.length() : end;
                java.append(names ? "(?<" : "\\k<").append(name(written.substring(at + 4, last)));
                java.append('>');
                at = last;
            } else {
                java.append(c);
            }
        }
        return java.toString();
    }

    /** Converts a Python group name to a valid Java group name, which must not contain {@code _}. */
    private static String name(String written) {
        return written.replace("_", "0");
    }

    /** Returns a pattern that matches this string literally. */
    static PythonPattern literal(String text) {
        return new PythonPattern(Pattern.compile(text, Pattern.LITERAL));
    }

    /** Whether the pattern matches anywhere in the line. */
    boolean matches(String line) {
        return java.matcher(line).find();
    }

    /** Replaces the backreferences in {@code text} with the groups matched in {@code line}. */
    String expand(String line, String text) {
        Matcher match = java.matcher(line);
        return match.find() ? expand(match, text) : text;
    }

    /**
     * Validates the backreferences in a replacement string.
     *
     * @throws IllegalArgumentException if it refers to a group that the pattern does not have
     */
    void check(String text) {
        Matcher nothing = Pattern.compile(java.pattern() + "|").matcher("");
        var _ = nothing.find();
        var _ = expand(nothing, text);
    }

    private static String expand(Matcher match, String text) {
        return REFERENCE.matcher(text).replaceAll(reference -> {
            String sign = reference.group(3);
            return Matcher.quoteReplacement(
                    sign == null
                            ? groupValue("line", match, reference.group(reference.group(1) == null ? 2 : 1))
                            : sign.equals("n") ? "\n" : sign.equals("t") ? "\t" : sign);
        });
    }

    static String groupValue(String argument, Matcher match, String group) {
        try {
            String held = Character.isDigit(group.charAt(0))
                    ? match.group(Integer.parseInt(group))
                    : match.group(name(group));
            return held == null ? "" : held;
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "`" + argument + "` refers to the group `" + group + "`, which is not defined in `regexp`", e);
        }
    }
}
