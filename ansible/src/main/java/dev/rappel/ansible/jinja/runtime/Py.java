package dev.rappel.ansible.jinja.runtime;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Python's data model over String, Long, Double, Boolean, List, Map and the types declared here. An integer is a BigInteger exactly if it does not fit in a Long. */
public final class Py {
    /** Python refuses to print much longer integers too. */
    static final int MAX_INTEGER_BITS = 3300;

    public enum Constant {
        NONE,
        OMIT,
        /** The result of a false inline {@code if} without {@code else}, which is false and prints as nothing. */
        NO_ELSE
    }

    public record Undefined(String name) {}

    @FunctionalInterface
    public interface Callable {
        Object call(Arguments arguments);
    }

    /** An immutable sequence that is not equal to a list. */
    public abstract static sealed class Frozen extends AbstractList<Object> permits Tuple, Range {
        private final List<Object> items;

        Frozen(List<Object> items) {
            this.items = items;
        }

        @Override
        public Object get(int index) {
            return items.get(index);
        }

        @Override
        public int size() {
            return items.size();
        }
    }

    public static final class Tuple extends Frozen {
        /** The attribute names of the items, if this is a named tuple. */
        final List<String> names;

        public Tuple(List<Object> items) {
            this(items, List.of());
        }

        public Tuple(List<Object> items, List<String> names) {
            super(items);
            this.names = names;
        }
    }

    public static final class Range extends Frozen {
        Range(List<Object> items) {
            super(items);
        }
    }

    private Py() {}

    public static Object defined(Object value) {
        if (value instanceof Undefined undefined) {
            throw JinjaException.of(undefined);
        }
        return value;
    }

    public static Object orNone(@Nullable Object value) {
        return value == null ? Constant.NONE : value;
    }

    public static String type(Object value) {
        return switch (defined(value)) {
            case String _ -> "str";
            case Long _, BigInteger _ -> "int";
            case Double _ -> "float";
            case Boolean _ -> "bool";
            case ExternalObject object -> object.type();
            case Tuple _ -> "tuple";
            case Range _ -> "range";
            case List<?> _ -> "list";
            case Map<?, ?> _ -> "dict";
            case Constant constant when constant == Constant.NONE -> "NoneType";
            case Constant constant when constant == Constant.OMIT -> "omit";
            default -> "an object";
        };
    }

    public static JinjaException expected(String what, Object value) {
        return JinjaException.badValue("expected " + what + ", got " + type(value));
    }

    public static boolean isTrue(Object value) {
        return switch (defined(value)) {
            case Boolean truth -> truth;
            case Number number -> number.doubleValue() != 0;
            case String text -> !text.isEmpty();
            case ExternalObject object -> object.isTrue();
            case Constant constant -> constant == Constant.OMIT;
            case List<?> list -> !list.isEmpty();
            case Map<?, ?> map -> !map.isEmpty();
            default -> true;
        };
    }

    public static String string(Object value) {
        if (value instanceof String text) {
            return text;
        }
        throw expected("a string", value);
    }

    public static boolean isNumber(Object value) {
        return value instanceof Number || value instanceof Boolean;
    }

    public static Number number(Object value) {
        if (value instanceof Boolean truth) {
            return truth ? 1L : 0L;
        }
        if (value instanceof Number number) {
            return number;
        }
        throw expected("a number", value);
    }

    public static long integer(Object value) {
        if (number(value) instanceof Long number) {
            return number;
        }
        throw value instanceof BigInteger ? JinjaException.overflow() : expected("an integer", value);
    }

    public static boolean isInteger(Object value) {
        return value instanceof Long || value instanceof BigInteger;
    }

    public static BigInteger big(Object value) {
        return value instanceof BigInteger number ? number : BigInteger.valueOf(integer(value));
    }

    public static Number whole(BigInteger number) {
        if (number.bitLength() > MAX_INTEGER_BITS) {
            throw JinjaException.limit("too many bits in an integer", MAX_INTEGER_BITS);
        }
        return number.bitLength() < Long.SIZE ? (Number) number.longValueExact() : number;
    }

    /** Checks a dictionary key. Floats and booleans are refused because Python equates them with integers. */
    public static Object key(Object value) {
        if (value instanceof String || isInteger(value) || value == Constant.NONE) {
            return value;
        }
        throw JinjaException.unsupported(type(value) + " as a key");
    }

    /** Returns a copy of a dictionary. */
    public static Map<Object, Object> dict(Object value) {
        if (value instanceof Map<?, ?> map) {
            return new LinkedHashMap<>(map);
        }
        throw expected("a dictionary", value);
    }

    /** Returns a copy of the items of an iterable. */
    public static List<Object> items(Object value) {
        return switch (value) {
            case List<?> list -> new ArrayList<>(list);

            case Map<?, ?> map -> new ArrayList<>(map.keySet());
            case String text -> list(text.codePoints().mapToObj(Character::toString));
            default -> throw expected("an iterable", value);
        };
    }

    /** Returns a view of the items of an iterable, which are evaluated on access and may be undefined. */
    public static List<?> view(Object value) {
        if (value instanceof LazyList lazy) {
            return new AbstractList<>() {
                @Override
                public Object get(int index) {
                    return lazy.peek(index);
                }

                @Override
                public int size() {
                    return lazy.size();
                }
            };
        }
        return value instanceof List<?> list ? list : items(value);
    }

    public static int length(Object value) {
        return value instanceof Map<?, ?> map ? map.size() : view(value).size();
    }

    /** Returns a dictionary's entry without evaluating the others. */
    public static Optional<Object> entry(Object dict, Object key) {
        if (dict instanceof Map<?, ?> map) {
            return Optional.ofNullable(map.get(KeyTypes.forLookup(map, key)));
        }
        throw expected("a dictionary", dict);
    }

    public static List<Object> pair(Object value) {
        List<Object> pair = items(value);
        if (pair.size() != 2) {
            throw expected("a pair", value);
        }
        return pair;
    }

    public static List<Object> pairs(Object value) {
        return list(dict(value).entrySet().stream().map(entry -> new Tuple(List.of(entry.getKey(), entry.getValue()))));
    }

    public static List<Object> list(Stream<?> items) {
        return new ArrayList<>(items.toList());
    }

    public static boolean areEqual(Object left, Object right) {
        defined(left);
        defined(right);
        if (isNumber(left) && isNumber(right)) {
            return compare(left, right) == 0;
        }
        if (left instanceof ExternalObject && right instanceof ExternalObject) {
            return isTrue(ExternalObject.apply("==", left, right).orElseThrow());
        }
        if (left instanceof List<?> a && right instanceof List<?> b) {
            return type(a).equals(type(b))
                    && a.size() == b.size()
                    && IntStream.range(0, a.size()).allMatch(i -> areEqual(a.get(i), b.get(i)));
        }
        if (left instanceof Map<?, ?> a && right instanceof Map<?, ?> b) {
            return a.keySet().equals(b.keySet())
                    && a.entrySet().stream()
                            .allMatch(
                                    entry -> areEqual(entry.getValue(), Objects.requireNonNull(b.get(entry.getKey()))));
        }
        return left.equals(right);
    }

    public static int compare(Object left, Object right) {
        if (isNumber(left) && isNumber(right)) {
            return exact(left).compareTo(exact(right));
        }
        if (left instanceof ExternalObject || right instanceof ExternalObject) {
            return (int) integer(ExternalObject.apply("compare", left, right).orElseThrow());
        }
        if (left instanceof String a && right instanceof String b) {
            return Arrays.compare(a.codePoints().toArray(), b.codePoints().toArray());
        }
        if (left instanceof List<?> a && right instanceof List<?> b && type(a).equals(type(b))) {
            for (int i = 0; i < Math.min(a.size(), b.size()); i++) {
                if (!areEqual(a.get(i), b.get(i))) {
                    return compare(a.get(i), b.get(i));
                }
            }
            return Integer.compare(a.size(), b.size());
        }
        throw JinjaException.badValue("cannot compare " + type(left) + " with " + type(right));
    }

    public static BigDecimal exact(Object value) {
        return value instanceof Double number ? new BigDecimal(finite(number)) : new BigDecimal(big(value));
    }

    public static double finite(double number) {
        if (!Double.isFinite(number)) {
            throw JinjaException.unsupported("infinity or NaN");
        }
        return number;
    }

    public static boolean contains(Object container, Object item) {
        defined(item);
        return switch (container) {
            case String text -> text.contains(string(item));
            case Map<?, ?> map -> map.containsKey(KeyTypes.forLookup(map, item));
            default -> view(container).stream().anyMatch(other -> areEqual(other, item));
        };
    }
}
