package dev.rappel.ansible.jinja.runtime;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Arithmetic, concatenation and comparison. */
public final class Operators {
    private static final MathContext EXACT_ENOUGH = new MathContext(120);

    private Operators() {}

    public static boolean compare(String operator, Object first, Object second, Evaluation evaluation) {
        Object left = evaluation.budget().charge(evaluation.read(first));
        Object right = evaluation.budget().charge(evaluation.read(second));
        boolean lenient = evaluation.isLenient();
        if (!lenient && Py.isNumber(left) != Py.isNumber(right)) {
            evaluation.keyTypes().requireCertain(Py.isNumber(left) ? right : left);
        }
        return switch (operator) {
            case "==" -> {
                if (lenient && (left instanceof Py.Undefined || right instanceof Py.Undefined)) {
                    yield false;
                }
                yield Py.areEqual(left, right)
                        || (lenient && evaluation.print(first).equals(evaluation.print(second)));
            }
            case "!=" -> !compare("==", first, second, evaluation);
            case "in" -> Py.contains(right, lenient && !(right instanceof List) ? evaluation.print(first) : left);
            case "not in" -> !compare("in", first, second, evaluation);
            case "<" -> Py.compare(left, right) < 0;
            case "<=" -> Py.compare(left, right) <= 0;
            case ">" -> Py.compare(left, right) > 0;
            default -> Py.compare(left, right) >= 0;
        };
    }

    public static Object apply(String operator, Object left, Object right, Evaluation evaluation) {
        if (evaluation.isLenient() && (left instanceof Py.Undefined || right instanceof Py.Undefined)) {
            return left instanceof Py.Undefined ? left : right;
        }
        return evaluation
                .budget()
                .charge(
                        operator.equals("~")
                                ? evaluation.print(left) + evaluation.print(right)
                                : arithmetic(operator, evaluation.read(left), evaluation.read(right)));
    }

    private static Object arithmetic(String operator, Object left, Object right) {
        if (Py.isNumber(left) && Py.isNumber(right)) {
            Number x = Py.number(left);
            Number y = Py.number(right);
            if (y.doubleValue() == 0 && List.of("/", "//", "%").contains(operator)) {
                throw JinjaException.badValue("division by zero");
            }
            if (Py.isInteger(x) && Py.isInteger(y) && !(operator.equals("**") && y.doubleValue() < 0)) {
                BigInteger a = Py.big(x);
                BigInteger b = Py.big(y);
                return operator.equals("/") ? (Object) divide(a, b) : (Object) Py.whole(integers(operator, a, b));
            }
            return Py.finite(decimals(operator, x.doubleValue(), y.doubleValue()));
        }
        if (operator.equals("+") && left instanceof String a && right instanceof String b) {
            return a + b;
        }
        if (operator.equals("+")
                && Set.of("list", "tuple").contains(Py.type(left))
                && Py.type(left).equals(Py.type(right))) {
            List<Object> items = Py.list(Stream.concat(Py.view(left).stream(), Py.view(right).stream()));
            return left instanceof Py.Tuple ? new Py.Tuple(items) : items;
        }
        Optional<Object> external =
                left instanceof String ? Optional.empty() : ExternalObject.apply(operator, left, right);
        if (external.isPresent()) {
            return external.get();
        }
        if (operator.equals("*") && left instanceof Long count) {
            return repeat(right, count);
        }
        if (operator.equals("*") && right instanceof Long count) {
            return repeat(left, count);
        }
        if (operator.equals("%") && left instanceof String format) {
            return Formats.percent(format, right);
        }
        throw JinjaException.badValue("cannot apply `" + operator + "` to " + Py.type(left) + " and " + Py.type(right));
    }

    private static Object repeat(Object value, long times) {
        List<Object> items = Py.items(value);
        Budget.checkSize((double) times * Math.max(1, items.size()));
        int count = (int) Math.max(0, times);
        if (value instanceof String text) {
            return text.repeat(count);
        }
        if (!Py.type(value).equals("list")) {
            throw Py.expected("a string or a list", value);
        }
        return Py.list(Collections.nCopies(count, items).stream().flatMap(List::stream));
    }

    private static BigInteger integers(String operator, BigInteger a, BigInteger b) {
        return switch (operator) {
            case "+" -> a.add(b);
            case "-" -> a.subtract(b);
            case "*" -> a.multiply(b);
            case "//" -> a.subtract(floorMod(a, b)).divide(b);
            case "%" -> floorMod(a, b);
            default -> {
                if (b.compareTo(BigInteger.valueOf(Py.MAX_INTEGER_BITS)) > 0) {
                    throw JinjaException.limit("exponent too large", Py.MAX_INTEGER_BITS);
                }
                yield a.pow(b.intValueExact());
            }
        };
    }

    /** The result has the sign of the divisor. */
    private static BigInteger floorMod(BigInteger a, BigInteger b) {
        return b.signum() > 0 ? a.mod(b) : a.negate().mod(b.negate()).negate();
    }

    private static double decimals(String operator, double a, double b) {
        double remainder = a % b;
        boolean adjust = remainder != 0 && (remainder < 0) != (b < 0);
        return switch (operator) {
            case "+" -> a + b;
            case "-" -> a - b;
            case "*" -> a * b;
            case "/" -> a / b;
            case "//" -> Math.copySign(Math.rint((a - remainder) / b - (adjust ? 1 : 0)), a / b);
            case "%" -> Math.copySign(adjust ? remainder + b : remainder, b);
            default -> power(a, b);
        };
    }

    /** Rounds once, as Python does; converting the operands first would round them too. */
    private static double divide(BigInteger a, BigInteger b) {
        double quotient =
                new BigDecimal(a).divide(new BigDecimal(b), EXACT_ENOUGH).doubleValue();
        return Py.finite(Math.copySign(quotient, (a.signum() < 0) == (b.signum() < 0) ? 1 : -1));
    }

    /** Computes only the powers that can be rounded correctly, because math libraries differ in the last digit. */
    public static double power(double base, double exponent) {
        if (exponent == 0.5 && base >= 0) {
            return Math.sqrt(base);
        }
        if (exponent != Math.rint(exponent) || Math.abs(exponent) > 999 || (base == 0 && exponent < 0)) {
            throw JinjaException.unsupported("this exponent");
        }
        return Py.finite(Py.exact(base).pow((int) exponent, EXACT_ENOUGH).doubleValue());
    }
}
