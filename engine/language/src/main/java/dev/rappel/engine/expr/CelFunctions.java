package dev.rappel.engine.expr;

import com.google.errorprone.annotations.Immutable;
import dev.cel.runtime.CelFunctionBinding;
import dev.rappel.engine.value.YamlScalarRules;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The functions that Rappel adds to CEL or overrides. */
final class CelFunctions {
    private CelFunctions() {}

    static List<CelFunctionBinding> all() {
        List<CelFunctionBinding> all = new ArrayList<>();
        all.add(CelFunctionBinding.from("text_to_version", String.class, ValueParsers::version));
        all.add(CelFunctionBinding.from("text_to_size", String.class, ValueParsers::size));
        all.add(CelFunctionBinding.from("version_to_text", CelVersion.class, CelVersion::toString));
        all.add(CelFunctionBinding.from("size_to_text", CelDataSize.class, CelDataSize::toString));
        all.addAll(comparison("less", c -> c < 0));
        all.addAll(comparison("less_equals", c -> c <= 0));
        all.addAll(comparison("greater", c -> c > 0));
        all.addAll(comparison("greater_equals", c -> c >= 0));
        all.add(CelFunctionBinding.from("equals", Object.class, Object.class, CelFunctions::same));
        all.add(CelFunctionBinding.from("not_equals", Object.class, Object.class, (a, b) -> !same(a, b)));
        // With an untyped operand, the runtime selects the overload by the function's name.
        all.addAll(CelFunctionBinding.fromOverloads(
                "duration",
                CelFunctionBinding.from("string_to_duration", String.class, ValueParsers::duration),
                CelFunctionBinding.from("duration_to_duration", Duration.class, d -> d)));
        all.addAll(CelFunctionBinding.fromOverloads(
                "@in",
                CelFunctionBinding.from("in_list", Object.class, List.class, CelFunctions::inList),
                CelFunctionBinding.from("in_map", Object.class, Map.class, CelFunctions::inMap)));
        return all;
    }

    /** Tests the result of {@code compareTo}. */
    @Immutable
    private interface Order {
        boolean test(int sign);
    }

    private static List<CelFunctionBinding> comparison(String id, Order holds) {
        return List.of(
                CelFunctionBinding.from(
                        id + "_version", CelVersion.class, CelVersion.class, (a, b) -> holds.test(a.compareTo(b))),
                CelFunctionBinding.from(
                        id + "_size", CelDataSize.class, CelDataSize.class, (a, b) -> holds.test(a.compareTo(b))));
    }

    /**
     * Tests two values for equality, and fails if their types differ. Standard CEL treats a string and a number as
     * unequal at run time, so {@code status.code == '200'} would always be false without any error. Only null can be
     * compared with any type.
     */
    static boolean same(Object a, Object b) {
        if (isComparable(a, b)) {
            return equal(a, b);
        }
        String left = kind(a);
        String right = kind(b);
        if (left.equals("null") || right.equals("null")) {
            return false;
        }
        throw new EvaluationError(
                ExpressionErrorCode.MIXED_KINDS,
                left + " cannot be compared with " + right,
                "convert one operand first: `string(…)`, `int(…)` or `version(…)`");
    }

    private static boolean isComparable(Object a, Object b) {
        return kind(a).equals(kind(b)) || (whole(a).isPresent() && whole(b).isPresent());
    }

    /** An integer beyond CEL's {@code int} arrives as its digits, and must still compare with a smaller one. */
    private static Optional<BigInteger> whole(Object value) {
        return switch (value) {
            case Double _ -> Optional.empty();
            case Number number -> Optional.of(new BigInteger(number.toString()));
            case String text -> YamlScalarRules.parseInteger(text).filter(number -> number.bitLength() >= Long.SIZE);
            default -> Optional.empty();
        };
    }

    private static boolean equal(Object a, Object b) {
        if ((a instanceof Number || b instanceof Number) && whole(a).isPresent() && whole(b).isPresent()) {
            return whole(a).equals(whole(b));
        }
        if (a instanceof Number x && b instanceof Number y) {
            return Double.compare(x.doubleValue(), y.doubleValue()) == 0;
        }
        if (a instanceof List<?> x && b instanceof List<?> y) {
            if (x.size() != y.size()) {
                return false;
            }
            for (int i = 0; i < x.size(); i++) {
                if (!same(x.get(i), y.get(i))) {
                    return false;
                }
            }
            return true;
        }
        if (a instanceof Map<?, ?> x && b instanceof Map<?, ?> y) {
            return x.keySet().equals(y.keySet())
                    && x.entrySet().stream()
                            .allMatch(e -> same(e.getValue(), Objects.requireNonNull(y.get(e.getKey()))));
        }
        return a.equals(b);
    }

    /**
     * Whether the list contains the value. Elements of other types are skipped, but the call fails if no element has
     * the same type as the value.
     */
    private static boolean inList(Object sought, List<?> list) {
        boolean comparable = list.isEmpty();
        for (Object item : list) {
            if (isComparable(item, sought)) {
                comparable = true;
                if (equal(item, sought)) {
                    return true;
                }
            }
        }
        return !comparable && same(sought, list.getFirst());
    }

    private static boolean inMap(Object sought, Map<?, ?> map) {
        if (!(sought instanceof String)) {
            throw new EvaluationError(
                    ExpressionErrorCode.MIXED_KINDS,
                    kind(sought) + " cannot be a mapping key: keys are strings",
                    "write `string(…) in …`");
        }
        return map.containsKey(sought);
    }

    /** Describes the run-time type of a value. */
    static String kind(Object value) {
        return switch (value) {
            case String _ -> "a string";
            case Number _ -> "a number";
            case Boolean _ -> "a boolean";
            case CelVersion _ -> "a version";
            case CelDataSize _ -> "a size";
            case Duration _ -> "a duration";
            case java.time.Instant _ -> "a timestamp";
            case List<?> _ -> "a list";
            case Map<?, ?> _ -> "a mapping";
            case dev.cel.common.values.NullValue _ -> "null";
            default -> "a value";
        };
    }
}
