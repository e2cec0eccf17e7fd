package dev.rappel.engine.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the values of keys with {@linkplain SecretNames secret names} in a file of unknown format, such as YAML, JSON,
 * INI, XML, a unit or a command line. A value never spans lines, so replacing them keeps the line numbers.
 */
public final class SecretAssignments {
    private static final String NAME = "(?<![\\w.-])([\\w.-]++)";

    /** A key and its separator: {@code key=}, {@code "key":}, {@code <key>} or {@code --key}. */
    private static final Pattern KEY = Pattern.compile(
            NAME + "(?:[\"']?\\]?[ \\t]*+(?:=>|:=|[:=])[ \\t]*+|>)" + "|(?<![\\w-])(--[\\w-]++)[ \\t]++(?!-)");

    /**
     * A line of two words, as in {@code requirepass VALUE}, or Sentinel's {@code sentinel auth-pass MASTER VALUE}. A
     * semicolon ends a directive such as nginx's proxy_pass.
     */
    private static final Pattern DIRECTIVE = Pattern.compile(
            "[ \\t]*+(?:sentinel[ \\t]++)?([\\w.-]++)(?:(?<=auth-pass)[ \\t]++\\S++)?[ \\t]++([^\\s:=]\\S*+)(?<!;)\\s*");

    private static final Pattern BEFORE_FIRST_KEY = Pattern.compile("[\\s#;-]*+(?:export\\s++)?");
    private static final Pattern BLOCK_SCALAR = Pattern.compile("[|>][-+0-9]*");
    private static final Pattern LIST_ITEM = Pattern.compile("\\s*+-\\s++([^\\s:]++)\\s*");

    /** The line before {@code value:} in a Kubernetes {@code env} entry. */
    private static final Pattern ENV_NAME = Pattern.compile("[\\s-]*+name:\\s*+[\"']?([\\w.-]++)[\"']?\\s*");

    /** The offsets of a value. */
    public record Range(int start, int end) {
        public boolean overlaps(Range other) {
            return start < other.end && other.start < end;
        }

        public Range union(Range other) {
            return new Range(Math.min(start, other.start), Math.max(end, other.end));
        }
    }

    /**
     * A secret key whose value is on the following, more indented lines.
     *
     * @param literal whether those lines are one text
     */
    private record Block(String name, int indent, boolean literal) {
        static final Block NONE = new Block("", Integer.MAX_VALUE, false);
    }

    private final List<Range> values = new ArrayList<>();

    /** Whether the text has a JAAS section, in which {@code user_NAME} is that user's password. */
    private final boolean jaas;

    private Block block = Block.NONE;
    private String previous = "";
    private int offset;

    private SecretAssignments(boolean jaas) {
        this.jaas = jaas;
    }

    /** Returns the positions of the secret values, in order. */
    public static List<Range> find(String text) {
        SecretAssignments scan = new SecretAssignments(text.contains("LoginModule"));
        if (scan.jaas || SecretNames.mayOccurIn(text)) {
            boolean followsName = false;
            for (String line : text.split("\n", -1)) {
                boolean hasName = SecretNames.mayOccurIn(line);
                // The patterns are slow, and most lines have no secret name in or above them.
                if (hasName || followsName || scan.jaas || !scan.block.equals(Block.NONE)) {
                    scan.line(line.stripTrailing());
                }
                followsName = hasName;
                scan.previous = line;
                scan.offset += line.length() + 1;
            }
        }
        return scan.values;
    }

    private void line(String line) {
        if (line.isEmpty()) {
            return;
        }
        int indent = line.length() - line.stripLeading().length();
        Matcher item = LIST_ITEM.matcher(line);
        if (indent < block.indent() || (indent == block.indent() && !item.matches())) {
            block = Block.NONE;
        }
        Matcher directive = DIRECTIVE.matcher(line);
        if (block.literal()) {
            values.add(new Range(offset + indent, offset + line.length()));
        } else if (item.matches() && SecretNames.matches(block.name())) {
            add(block.name(), line, item.start(1), item.end(1));
        } else if (directive.matches() && SecretNames.matches(directive.group(1))) {
            add(directive.group(1), line, directive.start(2), directive.end(2));
        } else {
            assignments(line, indent);
        }
    }

    private void assignments(String line, int indent) {
        Matcher key = KEY.matcher(line);
        int from = 0;
        while (from < line.length() && key.find(from)) {
            from = key.end();
            String name = name(key.group(1) != null ? key.group(1) : key.group(2));
            if (!SecretNames.matches(name) || line.startsWith("</", key.start() - 2)) {
                continue;
            }
            String rest = line.substring(from);
            if (rest.isEmpty() || rest.equals("{") || BLOCK_SCALAR.matcher(rest).matches()) {
                block = new Block(name, line.startsWith("- ", indent) ? key.start() : indent, rest.matches("[|>].*"));
                return;
            }
            from = value(name, line, key);
        }
    }

    private String name(String key) {
        if (jaas && key.startsWith("user_")) {
            return "password";
        }
        Matcher variable = ENV_NAME.matcher(previous);
        return key.equals("value") && variable.matches() ? variable.group(1) : SecretNames.ofEntry(block.name(), key);
    }

    /** Adds the value that follows a key, and returns its end. */
    private int value(String name, String line, Matcher key) {
        int start = key.end();
        char beforeKey = key.start() == 0 ? ' ' : line.charAt(key.start() - 1);
        int end;
        if (beforeKey == '<') {
            end = endAt(line, start, "<");
        } else if (isQuote(line.charAt(start))) {
            end = closingQuote(line, start + 1, line.charAt(start));
            start++;
        } else if (isQuote(beforeKey) && key.group().indexOf(beforeKey) < 0) {
            // The whole assignment is quoted, as in a unit's Environment=.
            end = closingQuote(line, start, beforeKey);
        } else if (!key.group().startsWith("--")
                && BEFORE_FIRST_KEY.matcher(line).region(0, key.start()).matches()) {
            end = line.length();
        } else {
            end = endAt(line, start, isQuote(beforeKey) ? " \t,}" : " \t");
        }
        add(name, line, start, end);
        return end;
    }

    private void add(String name, String line, int start, int end) {
        if (SecretNames.isSecret(name, line.substring(start, end))) {
            values.add(new Range(offset + start, offset + end));
        }
    }

    private static int endAt(String line, int start, String delimiters) {
        int end = start;
        while (end < line.length() && delimiters.indexOf(line.charAt(end)) < 0) {
            end++;
        }
        return end;
    }

    /** Skips quotes that are escaped or doubled. Returns the end of the line if the quote is not closed. */
    private static int closingQuote(String line, int start, char quote) {
        int at = start;
        while (at < line.length()) {
            char c = line.charAt(at);
            boolean doubled = c == quote && at + 1 < line.length() && line.charAt(at + 1) == quote;
            if (c == quote && !doubled) {
                return at;
            }
            at += c == '\\' || doubled ? 2 : 1;
        }
        return line.length();
    }

    private static boolean isQuote(char c) {
        return c == '"' || c == '\'';
    }
}
