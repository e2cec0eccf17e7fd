package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Operators;
import dev.rappel.ansible.jinja.runtime.Py;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tests of types, comparisons and task results. */
final class ValueTests {
    static final Map<String, String> OPERATORS =
            Map.of("eq", "==", "ne", "!=", "lt", "<", "le", "<=", "gt", ">", "ge", ">=");

    private ValueTests() {}

    static void register(Map<String, Plugins.Plugin> tests) {
        tests.put("string", (value, _) -> value instanceof String);
        tests.put("mapping", (value, _) -> value instanceof Map);
        tests.put("number", (value, _) -> Py.isNumber(value));
        tests.put("integer", (value, _) -> Py.isInteger(value));
        tests.put("float", (value, _) -> value instanceof Double);
        tests.put("boolean", (value, _) -> value instanceof Boolean);
        tests.put("none", (value, _) -> value == Py.Constant.NONE);
        tests.put("true", (value, _) -> value.equals(true));
        tests.put("false", (value, _) -> value.equals(false));
        tests.put("iterable", (value, _) -> isSequence(value));
        tests.put("sequence", (value, _) -> isSequence(value));
        tests.put("truthy", ValueTests::isTruthy);
        tests.put("falsy", (value, arguments) -> !isTruthy(value, arguments));
        tests.put(
                "divisibleby",
                (value, arguments) -> !Py.isTrue(
                        Operators.apply("%", Py.number(value), arguments.get("num"), arguments.evaluation())));
        tests.put("even", (value, _) -> !Py.big(value).testBit(0));
        tests.put("odd", (value, _) -> Py.big(value).testBit(0));
        tests.put("any", (value, _) -> Py.items(value).stream().anyMatch(Py::isTrue));
        tests.put("all", (value, _) -> Py.items(value).stream().allMatch(Py::isTrue));
        tests.put("in", (value, arguments) -> Py.contains(arguments.get("seq"), value));
        tests.put("contains", (value, arguments) -> Py.contains(value, arguments.get("value")));
        tests.put("subset", (value, arguments) -> isSubset(value, arguments.get("b")));
        tests.put("superset", (value, arguments) -> isSubset(arguments.get("b"), value));
        tests.put("sameas", (value, arguments) -> {
            Object other = arguments.get("other");
            if (!(other instanceof Boolean || other instanceof Py.Constant)) {
                throw JinjaException.unsupported("`sameas` with " + Py.type(other));
            }
            return value.equals(other);
        });
        OPERATORS.forEach((name, operator) -> {
            tests.put(name, comparison(operator));
            tests.put(operator, comparison(operator));
        });
        tests.put("equalto", comparison("=="));
        tests.put("greaterthan", comparison(">"));
        tests.put("lessthan", comparison("<"));
        tests.put("issubset", tests.get("subset"));
        tests.put("issuperset", tests.get("superset"));
        registerResultTests(tests);
    }

    private static void registerResultTests(Map<String, Plugins.Plugin> tests) {
        Stream.of("failed", "failure").forEach(name -> tests.put(name, (value, _) -> hasFlag(value, "failed")));
        Stream.of("success", "succeeded", "successful")
                .forEach(name -> tests.put(name, (value, _) -> !hasFlag(value, "failed")));
        Stream.of("skipped", "skip").forEach(name -> tests.put(name, (value, _) -> hasFlag(value, "skipped")));
        Stream.of("changed", "change").forEach(name -> tests.put(name, (value, _) -> isChanged(value)));
        Stream.of("started", "finished")
                .forEach(name ->
                        tests.put(name, (value, _) -> Py.entry(value, name).isEmpty() || hasFlag(value, name)));
        // Ansible's own versions would see plain values, and always be false.
        Stream.of("timedout", "vault_encrypted")
                .forEach(name -> tests.put(name, (_, _) -> {
                    throw JinjaException.unsupported("the test `" + name + "`");
                }));
        tests.put("unreachable", (value, _) -> hasFlag(value, "unreachable"));
        tests.put("reachable", (value, _) -> !hasFlag(value, "unreachable"));
    }

    private static boolean isChanged(Object result) {
        return Py.entry(result, "changed")
                .map(Py::isTrue)
                .orElseGet(() -> Py.items(Py.entry(result, "results").orElse(List.of())).stream()
                        .anyMatch(item -> item instanceof Map && hasFlag(item, "changed")));
    }

    private static boolean isTruthy(Object value, Arguments arguments) {
        boolean convert = arguments.flag("convert_bool");
        return Py.isTrue(value)
                && !(convert && value instanceof String text && text.strip().matches("(?i)n|no|off|0|false|f"));
    }

    private static Plugins.Plugin comparison(String operator) {
        return (value, arguments) -> Operators.compare(operator, value, arguments.get(""), arguments.evaluation());
    }

    private static boolean isSequence(Object value) {
        return value instanceof String || value instanceof List || value instanceof Map;
    }

    private static boolean isSubset(Object part, Object whole) {
        List<Object> items = Py.items(whole);
        return Py.items(part).stream().allMatch(item -> Py.contains(items, item));
    }

    private static boolean hasFlag(Object result, String name) {
        return Py.entry(result, name).filter(Py::isTrue).isPresent();
    }
}
