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
 * Evaluates the subset of Jinja expressions that inventories use in connection variables: names,
 * fields, {@code groups} and {@code hostvars}, concatenation, integer addition, conditions, some
 * filters, and {@code lookup('env', NAME)}. Operator precedence follows Jinja.
 *
 * <p>An empty {@code Optional} represents Jinja's undefined.
 */
final class JinjaExpression {
    private static final Pattern TOKEN =
            Pattern.compile("\\s*(?:(?<text>'[^'\\\\]*'|\"[^\"\\\\]*\")|(?<number>\\d+)|(?<name>[A-Za-z_]\\w*)"
                    + "|(?<sign>==|!=|[~+|.,()\\[\\]]))");

    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");

    private static final double MAX_EXACT_DOUBLE = 0x1p53;

    /** Jinja keywords, which cannot be used as names. */
    private static final Set<String> KEYWORDS = Set.of("if", "else", "and", "or", "not", "in", "is");

    /** Tokens that introduce a nested expression. */
    private static final Set<String> NESTING = Set.of("(", "[", "not", "else");

    /** Thrown for an expression that cannot be evaluated. It never escapes this package. */
    static final class UnresolvedException extends Exception {
        private static final long serialVersionUID = 1L;

        UnresolvedException() {
            super(null, null, false, false);
        }
    }

    private final List<String> tokens = new ArrayList<>();
    private final JinjaRenderer renderer;
    private int at;

    JinjaExpression(String text, JinjaRenderer renderer) throws UnresolvedException {
        this.renderer = renderer;
        String rest = text.strip();
        Matcher token = TOKEN.matcher(rest);
        int end = 0;
        while (end < rest.length()) {
            if (!token.find(end) || token.start() != end) {
                throw new UnresolvedException();
            }
            tokens.add(token.group().strip());
            end = token.end();
        }
        if (tokens.stream().filter(NESTING::contains).count() > JinjaRenderer.MAX_DEPTH) {
            throw new UnresolvedException();
        }
    }

    Optional<Value> value() throws UnresolvedException {
        Optional<Value> value = conditional();
        if (at < tokens.size()) {
            throw new UnresolvedException();
        }
        return value;
    }

    private boolean accept(String token) {
        boolean matches = at < tokens.size() && tokens.get(at).equals(token);
        at += matches ? 1 : 0;
        return matches;
    }

    private void expect(String token) throws UnresolvedException {
        if (!accept(token)) {
            throw new UnresolvedException();
        }
    }

    private String next() throws UnresolvedException {
        if (at == tokens.size()) {
            throw new UnresolvedException();
        }
        return tokens.get(at++);
    }

    private Optional<Value> conditional() throws UnresolvedException {
        Optional<Value> value = disjunction();
        if (!accept("if")) {
            return value;
        }
        boolean holds = isTrue(disjunction());
        Optional<Value> other = accept("else") ? conditional() : Optional.of(new Value.Text(""));
        return holds ? value : other;
    }

    private Optional<Value> disjunction() throws UnresolvedException {
        Optional<Value> value = conjunction();
        while (accept("or")) {
            Optional<Value> other = conjunction();
            value = isTrue(value) ? value : other;
        }
        return value;
    }

    private Optional<Value> conjunction() throws UnresolvedException {
        Optional<Value> value = negated();
        while (accept("and")) {
            Optional<Value> other = negated();
            value = isTrue(value) ? other : value;
        }
        return value;
    }

    private Optional<Value> negated() throws UnresolvedException {
        return accept("not") ? truth(!isTrue(negated())) : compared();
    }

    private Optional<Value> compared() throws UnresolvedException {
        Optional<Value> left = sum();
        if (accept("==")) {
            return truth(same(left, sum()));
        } else if (accept("!=")) {
            return truth(!same(left, sum()));
        } else if (accept("in")) {
            return truth(isIn(left, sum()));
        } else if (accept("not")) {
            expect("in");
            return truth(!isIn(left, sum()));
        }
        return left;
    }

    private static Optional<Value> truth(boolean truth) {
        return Optional.of(new Value.Bool(truth));
    }

    private static boolean same(Optional<Value> one, Optional<Value> other) throws UnresolvedException {
        return one.isPresent() && other.isPresent() && written(one).equals(written(other));
    }

    private static boolean isIn(Optional<Value> part, Optional<Value> whole) throws UnresolvedException {
        String text = written(part);
        return switch (bare(whole.orElseThrow(UnresolvedException::new))) {
            case Value.ListValue(List<Value> items) -> items.contains(bare(part.orElseThrow(UnresolvedException::new)));
            case Value.MapValue(var fields) -> fields.containsKey(text);
            case Value.Text(String all) -> all.contains(text);
            default -> throw new UnresolvedException();
        };
    }

    /**
     * Parses an integer addition or string concatenation with {@code +}. The {@code ~} operator binds more tightly.
     */
    private Optional<Value> sum() throws UnresolvedException {
        Optional<Value> value = concatenation();
        while (accept("+")) {
            value = combine(value, concatenation(), JinjaExpression::add);
        }
        return value;
    }

    private Optional<Value> concatenation() throws UnresolvedException {
        Optional<Value> value = filtered();
        while (accept("~")) {
            value = combine(value, filtered(), JinjaExpression::concatenate);
        }
        return value;
    }

    private interface Operator {
        Value apply(Value left, Value right) throws UnresolvedException;
    }

    /**
     * Combines two operands. The result is undefined if either operand is undefined, and secret if either operand is
     * secret.
     */
    private static Optional<Value> combine(Optional<Value> left, Optional<Value> right, Operator operator)
            throws UnresolvedException {
        if (left.isEmpty() || right.isEmpty()) {
            return Optional.empty();
        }
        if (VaultDetector.isIn(left.get()) || VaultDetector.isIn(right.get())) {
            throw new UnresolvedException();
        }
        Value result = operator.apply(bare(left.get()), bare(right.get()));
        return Optional.of(isSecret(left) || isSecret(right) ? new Value.Secret(result) : result);
    }

    private static Value add(Value left, Value right) throws UnresolvedException {
        if (left instanceof Value.Int(long augend, var _) && right instanceof Value.Int(long addend, var _)) {
            try {
                return new Value.Int(Math.addExact(augend, addend));
            } catch (ArithmeticException e) {
                throw new UnresolvedException();
            }
        }
        if (left instanceof Value.Text && right instanceof Value.Text) {
            return concatenate(left, right);
        }
        throw new UnresolvedException();
    }

    private static Value concatenate(Value left, Value right) throws UnresolvedException {
        return new Value.Text(JinjaRenderer.checkLength(written(left) + written(right)));
    }

    /** Implements Jinja's {@code int} filter, which truncates fractions and returns 0 for non-numeric input. */
    private static long toInt(Value value) throws UnresolvedException {
        String text = written(value).strip().replaceAll("(?<=\\d)_(?=\\d)", "");
        return switch (bare(value)) {
            case Value.Int(long number, var _) -> number;
            case Value.Bool(boolean truth, var _) -> truth ? 1 : 0;
            case Value.Decimal(double number, var _) -> truncate(number);
            default -> NUMBER.matcher(text).matches() ? truncate(Double.parseDouble(text)) : 0;
        };
    }

    private static long truncate(double number) throws UnresolvedException {
        if (Math.abs(number) < MAX_EXACT_DOUBLE) {
            return (long) number;
        }
        throw new UnresolvedException();
    }

    private static boolean isSecret(Optional<Value> value) {
        return value.filter(Value.Secret.class::isInstance).isPresent();
    }

    private Optional<Value> filtered() throws UnresolvedException {
        Optional<Value> value = field();
        while (true) {
            if (accept("|")) {
                value = filter(next(), value);
            } else if (accept("is")) {
                boolean not = accept("not");
                boolean defined = switch (next()) {
                    case "defined" -> value.isPresent();
                    case "undefined" -> value.isEmpty();
                    default -> throw new UnresolvedException();
                };
                value = truth(defined != not);
            } else {
                return value;
            }
        }
    }

    private Optional<Value> filter(String name, Optional<Value> value) throws UnresolvedException {
        List<Optional<Value>> arguments = new ArrayList<>();
        if (accept("(") && !accept(")")) {
            do {
                arguments.add(conditional());
            } while (accept(","));
            expect(")");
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
            throw new UnresolvedException();
        }
        Value given = value.get();
        if (bare(given) instanceof Value.ListValue(List<Value> items)) {
            return switch (name) {
                case "first" -> items.stream().findFirst();
                case "last" -> items.reversed().stream().findFirst();
                default -> throw new UnresolvedException();
            };
        }
        String text = written(given);
        Value made = switch (name) {
            case "lower" -> new Value.Text(text.toLowerCase(Locale.ROOT));
            case "upper" -> new Value.Text(text.toUpperCase(Locale.ROOT));
            case "trim" -> new Value.Text(text.strip());
            case "string" -> new Value.Text(text);
            case "int" -> new Value.Int(toInt(given));
            default -> throw new UnresolvedException();
        };
        return Optional.of(given instanceof Value.Secret ? new Value.Secret(made) : made);
    }

    private Optional<Value> field() throws UnresolvedException {
        Optional<Value> value = primary();
        while (true) {
            if (accept(".")) {
                value = field(value, next());
            } else if (accept("[")) {
                String name = written(conditional());
                expect("]");
                value = field(value, name);
            } else {
                return value;
            }
        }
    }

    private static Optional<Value> field(Optional<Value> value, String name) throws UnresolvedException {
        if (value.isEmpty()) {
            return value;
        }
        return switch (bare(value.get())) {
            case Value.MapValue(var fields) -> Optional.ofNullable(fields.get(name));
            case Value.ListValue(List<Value> items)
            when name.matches("\\d{1,6}") ->
                items.stream().skip(Integer.parseInt(name)).findFirst();
            default -> throw new UnresolvedException();
        };
    }

    private Optional<Value> primary() throws UnresolvedException {
        String token = next();
        char first = token.charAt(0);
        if (first == '\'' || first == '"') {
            return Optional.of(new Value.Text(token.substring(1, token.length() - 1)));
        } else if (Character.isDigit(first) && token.length() < 10) {
            return Optional.of(new Value.Int(Integer.parseInt(token)));
        } else if (first == '(') {
            Optional<Value> inner = conditional();
            expect(")");
            return inner;
        } else if (!Character.isJavaIdentifierStart(first) || KEYWORDS.contains(token)) {
            throw new UnresolvedException();
        }
        return switch (token) {
            case "true", "True" -> truth(true);
            case "false", "False" -> truth(false);
            case "none", "None", "omit" -> Optional.of(new Value.Nothing());
            case "hostvars" -> ofOtherHost();
            case "lookup" -> environment();
            default -> renderer.find(token);
        };
    }

    /** Evaluates {@code hostvars[HOST].NAME} or {@code hostvars[HOST]['NAME']}. */
    private Optional<Value> ofOtherHost() throws UnresolvedException {
        expect("[");
        Optional<Value> host = conditional();
        expect("]");
        String name;
        if (accept(".")) {
            name = next();
        } else {
            expect("[");
            name = written(conditional());
            expect("]");
        }
        Optional<JinjaRenderer> other = host.isPresent() ? renderer.of(written(host)) : Optional.empty();
        return other.isPresent() ? other.get().find(name) : Optional.empty();
    }

    private Optional<Value> environment() throws UnresolvedException {
        expect("(");
        String kind = written(conditional());
        expect(",");
        String name = written(conditional());
        expect(")");
        if (!kind.equals("env") && !kind.equals("ansible.builtin.env")) {
            throw new UnresolvedException();
        }
        return Optional.of(renderer.environment(name));
    }

    /** Applies Python's truthiness rules; undefined is false. */
    static boolean isTrue(Optional<Value> value) {
        return value.isPresent()
                && switch (bare(value.get())) {
                    case Value.Bool(boolean truth, var _) -> truth;
                    case Value.Int(long number, var _) -> number != 0;
                    case Value.Text(String text) -> !text.isEmpty();
                    case Value.ListValue(List<Value> items) -> !items.isEmpty();
                    case Value.MapValue(var fields) -> !fields.isEmpty();
                    case Value.Nothing _ -> false;
                    case Value.Scalar _, Value.Secret _ -> true;
                };
    }

    private static String written(Optional<Value> value) throws UnresolvedException {
        return written(value.orElseThrow(UnresolvedException::new));
    }

    /** Converts a value to a string for interpolation. */
    static String written(Value value) throws UnresolvedException {
        if (bare(value) instanceof Value.Scalar scalar && !VaultDetector.isIn(value)) {
            return scalar.written();
        }
        throw new UnresolvedException();
    }

    private static Value bare(Value value) {
        return value instanceof Value.Secret secret ? secret.reveal() : value;
    }
}
