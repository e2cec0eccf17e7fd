package dev.rappel.engine.inventory;

import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of Jinja's expressions that inventories use to say how a host is reached: names, fields,
 * {@code groups} and {@code hostvars}, concatenation, integer addition, conditions, some filters,
 * and {@code lookup('env', NAME)}. Precedence is that of Jinja's parser.
 *
 * <p>An empty value stands for what Jinja calls undefined.
 */
final class JinjaExpression {
    private static final Pattern TOKEN =
            Pattern.compile(
                    "\\s*(?:(?<text>'[^'\\\\]*'|\"[^\"\\\\]*\")|(?<number>\\d+)|(?<name>[A-Za-z_]\\w*)"
                            + "|(?<sign>==|!=|[~+|.,()\\[\\]]))");

    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");

    private static final double MAX_EXACT_DOUBLE = 0x1p53;

    /** Jinja's own words, which cannot be names. */
    private static final Set<String> WORDS = Set.of("if", "else", "and", "or", "not", "in", "is");

    /** What another expression stands in or behind. */
    private static final Set<String> NESTING = Set.of("(", "[", "not", "else");

    /** Thrown for what is not known here; it never leaves this package. */
    static final class NotKnown extends Exception {
        private static final long serialVersionUID = 1L;

        NotKnown() {
            super(null, null, false, false);
        }
    }

    private final List<String> tokens = new ArrayList<>();
    private final JinjaRenderer names;
    private int at;

    JinjaExpression(String text, JinjaRenderer names) throws NotKnown {
        this.names = names;
        String rest = text.strip();
        Matcher token = TOKEN.matcher(rest);
        int end = 0;
        while (end < rest.length()) {
            if (!token.find(end) || token.start() != end) {
                throw new NotKnown();
            }
            tokens.add(token.group().strip());
            end = token.end();
        }
        if (tokens.stream().filter(NESTING::contains).count() > JinjaRenderer.DEPTH) {
            throw new NotKnown();
        }
    }

    Optional<Value> value() throws NotKnown {
        Optional<Value> value = choice();
        if (at < tokens.size()) {
            throw new NotKnown();
        }
        return value;
    }

    private boolean take(String token) {
        boolean there = at < tokens.size() && tokens.get(at).equals(token);
        at += there ? 1 : 0;
        return there;
    }

    private void need(String token) throws NotKnown {
        if (!take(token)) {
            throw new NotKnown();
        }
    }

    private String next() throws NotKnown {
        if (at == tokens.size()) {
            throw new NotKnown();
        }
        return tokens.get(at++);
    }

    private Optional<Value> choice() throws NotKnown {
        Optional<Value> value = either();
        if (!take("if")) {
            return value;
        }
        boolean holds = isTrue(either());
        Optional<Value> other = take("else") ? choice() : Optional.of(new Value.Text(""));
        return holds ? value : other;
    }

    private Optional<Value> either() throws NotKnown {
        Optional<Value> value = both();
        while (take("or")) {
            Optional<Value> other = both();
            value = isTrue(value) ? value : other;
        }
        return value;
    }

    private Optional<Value> both() throws NotKnown {
        Optional<Value> value = negated();
        while (take("and")) {
            Optional<Value> other = negated();
            value = isTrue(value) ? other : value;
        }
        return value;
    }

    private Optional<Value> negated() throws NotKnown {
        return take("not") ? truth(!isTrue(negated())) : compared();
    }

    private Optional<Value> compared() throws NotKnown {
        Optional<Value> left = sum();
        if (take("==")) {
            return truth(same(left, sum()));
        } else if (take("!=")) {
            return truth(!same(left, sum()));
        } else if (take("in")) {
            return truth(isIn(left, sum()));
        } else if (take("not")) {
            need("in");
            return truth(!isIn(left, sum()));
        }
        return left;
    }

    private static Optional<Value> truth(boolean truth) {
        return Optional.of(new Value.Bool(truth));
    }

    private static boolean same(Optional<Value> one, Optional<Value> other) throws NotKnown {
        return one.isPresent() && other.isPresent() && written(one).equals(written(other));
    }

    private static boolean isIn(Optional<Value> part, Optional<Value> whole) throws NotKnown {
        String text = written(part);
        return switch (bare(whole.orElseThrow(NotKnown::new))) {
            case Value.Items(List<Value> items) ->
                    items.contains(bare(part.orElseThrow(NotKnown::new)));
            case Value.Fields(var fields) -> fields.containsKey(text);
            case Value.Text(String all) -> all.contains(text);
            default -> throw new NotKnown();
        };
    }

    /** Adds integers or concatenates strings; {@code ~} binds more tightly. */
    private Optional<Value> sum() throws NotKnown {
        Optional<Value> value = concatenation();
        while (take("+")) {
            value = combine(value, concatenation(), JinjaExpression::add);
        }
        return value;
    }

    private Optional<Value> concatenation() throws NotKnown {
        Optional<Value> value = filtered();
        while (take("~")) {
            value = combine(value, filtered(), JinjaExpression::concatenate);
        }
        return value;
    }

    private interface Operator {
        Value apply(Value left, Value right) throws NotKnown;
    }

    /** The result is undefined if an operand is, and secret if an operand is. */
    private static Optional<Value> combine(
            Optional<Value> left, Optional<Value> right, Operator operator) throws NotKnown {
        if (left.isEmpty() || right.isEmpty()) {
            return Optional.empty();
        }
        if (VaultDetector.isIn(left.get()) || VaultDetector.isIn(right.get())) {
            throw new NotKnown();
        }
        Value result = operator.apply(bare(left.get()), bare(right.get()));
        return Optional.of(isSecret(left) || isSecret(right) ? new Value.Secret(result) : result);
    }

    private static Value add(Value left, Value right) throws NotKnown {
        if (left instanceof Value.Whole(long augend, _)
                && right instanceof Value.Whole(long addend, _)) {
            try {
                return new Value.Whole(Math.addExact(augend, addend));
            } catch (ArithmeticException e) {
                throw new NotKnown();
            }
        }
        if (left instanceof Value.Text && right instanceof Value.Text) {
            return concatenate(left, right);
        }
        throw new NotKnown();
    }

    private static Value concatenate(Value left, Value right) throws NotKnown {
        return new Value.Text(JinjaRenderer.whole(written(left) + written(right)));
    }

    /** Jinja's {@code int} filter: truncates fractions, and returns 0 for what is not a number. */
    private static long toInt(Value value) throws NotKnown {
        String text = written(value).strip().replaceAll("(?<=\\d)_(?=\\d)", "");
        return switch (bare(value)) {
            case Value.Whole(long number, _) -> number;
            case Value.Bool(boolean truth, _) -> truth ? 1 : 0;
            case Value.Decimal(double number, _) -> truncate(number);
            default -> NUMBER.matcher(text).matches() ? truncate(Double.parseDouble(text)) : 0;
        };
    }

    private static long truncate(double number) throws NotKnown {
        if (Math.abs(number) < MAX_EXACT_DOUBLE) {
            return (long) number;
        }
        throw new NotKnown();
    }

    private static boolean isSecret(Optional<Value> value) {
        return value.filter(Value.Secret.class::isInstance).isPresent();
    }

    private Optional<Value> filtered() throws NotKnown {
        Optional<Value> value = field();
        while (true) {
            if (take("|")) {
                value = filter(next(), value);
            } else if (take("is")) {
                boolean not = take("not");
                boolean defined =
                        switch (next()) {
                            case "defined" -> value.isPresent();
                            case "undefined" -> value.isEmpty();
                            default -> throw new NotKnown();
                        };
                value = truth(defined != not);
            } else {
                return value;
            }
        }
    }

    private Optional<Value> filter(String name, Optional<Value> value) throws NotKnown {
        List<Optional<Value>> arguments = new ArrayList<>();
        if (take("(") && !take(")")) {
            do {
                arguments.add(choice());
            } while (take(","));
            need(")");
        }
        if (name.equals("default") || name.equals("d")) {
            boolean alsoFalse = arguments.size() > 1 && isTrue(arguments.get(1));
            boolean kept = alsoFalse ? isTrue(value) : value.isPresent();
            return kept || arguments.isEmpty() ? value : arguments.getFirst();
        }
        if (value.isEmpty()) {
            return value;
        }
        if (!arguments.isEmpty()) {
            throw new NotKnown();
        }
        Value given = value.get();
        if (bare(given) instanceof Value.Items(List<Value> items)) {
            return switch (name) {
                case "first" -> items.stream().findFirst();
                case "last" -> items.reversed().stream().findFirst();
                default -> throw new NotKnown();
            };
        }
        String text = written(given);
        Value made =
                switch (name) {
                    case "lower" -> new Value.Text(text.toLowerCase(Locale.ROOT));
                    case "upper" -> new Value.Text(text.toUpperCase(Locale.ROOT));
                    case "trim" -> new Value.Text(text.strip());
                    case "string" -> new Value.Text(text);
                    case "int" -> new Value.Whole(toInt(given));
                    default -> throw new NotKnown();
                };
        return Optional.of(given instanceof Value.Secret ? new Value.Secret(made) : made);
    }

    private Optional<Value> field() throws NotKnown {
        Optional<Value> value = single();
        while (true) {
            if (take(".")) {
                value = field(value, next());
            } else if (take("[")) {
                String name = written(choice());
                need("]");
                value = field(value, name);
            } else {
                return value;
            }
        }
    }

    private static Optional<Value> field(Optional<Value> value, String name) throws NotKnown {
        if (value.isEmpty()) {
            return value;
        }
        return switch (bare(value.get())) {
            case Value.Fields(var fields) -> Optional.ofNullable(fields.get(name));
            case Value.Items(List<Value> items) when name.matches("\\d{1,6}") ->
                    items.stream().skip(Integer.parseInt(name)).findFirst();
            default -> throw new NotKnown();
        };
    }

    private Optional<Value> single() throws NotKnown {
        String token = next();
        char first = token.charAt(0);
        if (first == '\'' || first == '"') {
            return Optional.of(new Value.Text(token.substring(1, token.length() - 1)));
        } else if (Character.isDigit(first) && token.length() < 10) {
            return Optional.of(new Value.Whole(Integer.parseInt(token)));
        } else if (first == '(') {
            Optional<Value> inner = choice();
            need(")");
            return inner;
        } else if (!Character.isJavaIdentifierStart(first) || WORDS.contains(token)) {
            throw new NotKnown();
        }
        return switch (token) {
            case "true", "True" -> truth(true);
            case "false", "False" -> truth(false);
            case "none", "None", "omit" -> Optional.of(new Value.Nothing());
            case "hostvars" -> ofOtherHost();
            case "lookup" -> environment();
            default -> names.find(token);
        };
    }

    /** {@code hostvars[HOST].NAME}, or with the name in brackets. */
    private Optional<Value> ofOtherHost() throws NotKnown {
        need("[");
        Optional<Value> host = choice();
        need("]");
        String name;
        if (take(".")) {
            name = next();
        } else {
            need("[");
            name = written(choice());
            need("]");
        }
        Optional<JinjaRenderer> other =
                host.isPresent() ? names.of(written(host)) : Optional.empty();
        return other.isPresent() ? other.get().find(name) : Optional.empty();
    }

    private Optional<Value> environment() throws NotKnown {
        need("(");
        String kind = written(choice());
        need(",");
        String name = written(choice());
        need(")");
        if (!kind.equals("env") && !kind.equals("ansible.builtin.env")) {
            throw new NotKnown();
        }
        return Optional.of(names.environment(name));
    }

    /** Whether Python takes the value for true; what is undefined is false. */
    static boolean isTrue(Optional<Value> value) {
        return value.isPresent()
                && switch (bare(value.get())) {
                    case Value.Bool(boolean truth, _) -> truth;
                    case Value.Whole(long number, _) -> number != 0;
                    case Value.Text(String text) -> !text.isEmpty();
                    case Value.Items(List<Value> items) -> !items.isEmpty();
                    case Value.Fields(var fields) -> !fields.isEmpty();
                    case Value.Nothing _ -> false;
                    case Value.Scalar _, Value.Secret _ -> true;
                };
    }

    private static String written(Optional<Value> value) throws NotKnown {
        return written(value.orElseThrow(NotKnown::new));
    }

    /** The value as a part of a text. */
    static String written(Value value) throws NotKnown {
        if (bare(value) instanceof Value.Scalar scalar && !VaultDetector.isIn(value)) {
            return scalar.written();
        }
        throw new NotKnown();
    }

    private static Value bare(Value value) {
        return value instanceof Value.Secret secret ? secret.reveal() : value;
    }
}
