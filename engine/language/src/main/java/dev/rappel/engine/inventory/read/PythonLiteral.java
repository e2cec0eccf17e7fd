package dev.rappel.engine.inventory.read;

import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Parses the values of an INI inventory. A Python literal ({@code True}, {@code 42}, {@code ['a',
 * 1]}) yields its value, and anything else is a string. So {@code true}, {@code yes} and {@code
 * 0755} are strings, {@code 0o755} is 493, and {@code 1.10} is 1.1 with its original spelling
 * preserved.
 *
 * <p>The rules are those of Python 3's {@code ast.literal_eval} as Ansible uses it: tuples and sets
 * become lists, and {@code ...} is a string. Integers beyond 64 bits become decimals that preserve
 * their spelling.
 */
public final class PythonLiteral {
    private static final int MAX_DEPTH = 50;

    /**
     * Signals that the input is not a literal and must be treated as a string. It never escapes
     * this class.
     */
    private static final class NotALiteralException extends Exception {
        private static final long serialVersionUID = 1L;

        NotALiteralException() {
            super(null, null, false, false);
        }
    }

    private final String text;
    private final boolean json;
    private int at;
    private int depth;

    private PythonLiteral(String text, boolean json) {
        this.text = text;
        this.json = json;
    }

    /** Returns the value, or empty if the input is not a literal. */
    public static Optional<Value> literal(String text) {
        return parse(text, false);
    }

    /** Like {@link #literal}, and also accepts JSON's {@code true}, {@code false} and {@code null}. */
    public static Optional<Value> literalOrJson(String text) {
        return parse(text, true);
    }

    private static Optional<Value> parse(String text, boolean json) {
        try {
            return Optional.of(new PythonLiteral(text, json).whole());
        } catch (NotALiteralException e) {
            return Optional.empty();
        }
    }

    private Value whole() throws NotALiteralException {
        skipWhitespace();
        Value first = value();
        skipWhitespace();
        if (peek() == ',') {
            List<Value> items = new ArrayList<>();
            items.add(first);
            while (peek() == ',') {
                at++;
                skipWhitespace();
                if (atEnd()) {
                    break;
                }
                items.add(value());
                skipWhitespace();
            }
            first = new Value.ListValue(items);
        }
        if (!atEnd()) {
            throw new NotALiteralException();
        }
        return first;
    }

    /** Whether the parser is at the end or at a trailing comment. */
    private boolean atEnd() {
        return at == text.length() || text.charAt(at) == '#';
    }

    private char peek() {
        return at < text.length() ? text.charAt(at) : '\0';
    }

    /** The output of a template may have several lines, and comments in them. */
    private void skipWhitespace() {
        while (peek() == ' ' || peek() == '\t' || peek() == '\f' || (json && "\r\n#".indexOf(peek()) >= 0)) {
            at = peek() != '#' ? at + 1 : text.indexOf('\n', at) < 0 ? text.length() : text.indexOf('\n', at);
        }
    }

    private Value value() throws NotALiteralException {
        if (++depth > MAX_DEPTH) {
            throw new NotALiteralException();
        }
        skipWhitespace();
        Value value = switch (peek()) {
            case '[' -> new Value.ListValue(items(']'));
            case '(' -> parenthesised();
            case '{' -> braced();
            case '+', '-' -> signed();
            case '\'', '"' -> strings();
            case '.' -> text.startsWith("...", at) ? ellipsis() : number(at);
            default -> Character.isDigit(peek()) ? number(at) : word();
        };
        depth--;
        return value;
    }

    private Value ellipsis() {
        at += 3;
        return new Value.Text("...");
    }

    private List<Value> items(char close) throws NotALiteralException {
        List<Value> items = new ArrayList<>();
        at++;
        skipWhitespace();
        while (peek() != close) {
            items.add(value());
            skipSeparator(close);
        }
        at++;
        return items;
    }

    /**
     * Parses a parenthesised expression. {@code (5)} is the number 5, while {@code (5,)} and {@code ()} are tuples.
     */
    private Value parenthesised() throws NotALiteralException {
        int begin = at;
        List<Value> items = items(')');
        if (items.size() != 1) {
            return new Value.ListValue(items);
        }
        int last = at - 2;
        while (last > begin && " \t\f".indexOf(text.charAt(last)) >= 0) {
            last--;
        }
        return text.charAt(last) == ',' ? new Value.ListValue(items) : items.getFirst();
    }

    private Value braced() throws NotALiteralException {
        int begin = at++;
        skipWhitespace();
        if (peek() == '}') {
            at++;
            return new Value.MapValue(new LinkedHashMap<>());
        }
        Value first = value();
        skipWhitespace();
        if (peek() != ':') {
            at = begin;
            List<Value> members = items('}');
            for (Value member : members) {
                requireHashable(member);
            }
            return new Value.ListValue(members.stream().distinct().toList());
        }
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        Value key = first;
        while (true) {
            at++;
            fields.put(key(key), value());
            skipSeparator('}');
            if (peek() == '}') {
                at++;
                return new Value.MapValue(fields);
            }
            key = value();
            skipWhitespace();
            if (peek() != ':') {
                throw new NotALiteralException();
            }
        }
    }

    private static void requireHashable(Value value) throws NotALiteralException {
        if (value instanceof Value.MapValue || value instanceof Value.ListValue) {
            throw new NotALiteralException();
        }
    }

    /** Converts a key to a string, as JSON serialisation does. */
    private static String key(Value key) throws NotALiteralException {
        return switch (key) {
            case Value.Text(String text) -> text;
            case Value.Int whole -> Long.toString(whole.number());
            case Value.Decimal decimal -> Double.toString(decimal.number());
            case Value.Bool bool -> Boolean.toString(bool.truth());
            case Value.Nothing _ -> "null";
            case Value.Scalar scalar -> scalar.written();
            case Value.ListValue _, Value.MapValue _, Value.Secret _ -> throw new NotALiteralException();
        };
    }

    private Value signed() throws NotALiteralException {
        int begin = at++;
        skipWhitespace();
        if (peek() == '(') {
            Value inner = parenthesised();
            boolean minus = text.charAt(begin) == '-';
            String written = text.substring(begin, at);
            return switch (inner) {
                case Value.Int whole
                when !whole.written().startsWith("-") ->
                    new Value.Int(minus ? -whole.number() : whole.number(), written);
                case Value.Decimal decimal
                when !decimal.written().startsWith("-") ->
                    new Value.Decimal(minus ? -decimal.number() : decimal.number(), written);
                default -> throw new NotALiteralException();
            };
        }
        if (!Character.isDigit(peek()) && peek() != '.') {
            throw new NotALiteralException();
        }
        return number(begin);
    }

    private Value word() throws NotALiteralException {
        int end = at;
        while (end < text.length() && Character.isUnicodeIdentifierPart(text.charAt(end))) {
            end++;
        }
        String word = text.substring(at, end);
        char next = end < text.length() ? text.charAt(end) : '\0';
        if ((next == '\'' || next == '"') && isPrefix(word)) {
            return strings();
        }
        at = end;
        if (json && word.matches("true|false|null")) {
            return word.equals("null") ? new Value.Nothing() : new Value.Bool(word.equals("true"));
        }
        return switch (word) {
            case "True" -> new Value.Bool(true, word);
            case "False" -> new Value.Bool(false, word);
            case "None" -> new Value.Nothing();
            case "set" -> emptySet();
            default -> throw new NotALiteralException();
        };
    }

    private Value emptySet() throws NotALiteralException {
        skipWhitespace();
        if (peek() != '(' || !items(')').isEmpty()) {
            throw new NotALiteralException();
        }
        return new Value.ListValue(List.of());
    }

    private Value number(int begin) throws NotALiteralException {
        PythonNumber.Found found = PythonNumber.at(text, at).orElseThrow(NotALiteralException::new);
        at = found.end();
        boolean minus = text.charAt(begin) == '-';
        return found.value(minus, text.substring(begin, at));
    }

    private static boolean isPrefix(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "r", "u", "b", "br", "rb" -> true;
            default -> false;
        };
    }

    /** Parses one or more adjacent strings, which Python concatenates. */
    private Value strings() throws NotALiteralException {
        StringBuilder joined = new StringBuilder();
        Optional<Boolean> bytes = Optional.empty();
        while (true) {
            PythonString.Found found = PythonString.at(text, at).orElseThrow(NotALiteralException::new);
            if (bytes.isPresent() && bytes.get() != found.bytes()) {
                throw new NotALiteralException();
            }
            bytes = Optional.of(found.bytes());
            joined.append(found.text());
            at = found.end();
            int end = at;
            skipWhitespace();
            int prefix = at;
            while (prefix < text.length() && Character.isLetter(text.charAt(prefix))) {
                prefix++;
            }
            boolean another = prefix < text.length()
                    && (text.charAt(prefix) == '\'' || text.charAt(prefix) == '"')
                    && (prefix == at || isPrefix(text.substring(at, prefix)));
            if (!another) {
                at = end;
                return new Value.Text(joined.toString());
            }
        }
    }

    /** Skips the comma after an element, which only the last element may omit. */
    private void skipSeparator(char close) throws NotALiteralException {
        skipWhitespace();
        if (peek() == ',') {
            at++;
            skipWhitespace();
        } else if (peek() != close) {
            throw new NotALiteralException();
        }
    }
}
