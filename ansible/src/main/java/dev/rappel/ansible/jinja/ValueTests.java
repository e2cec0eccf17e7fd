package dev.rappel.ansible.jinja;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Tests of types, comparisons, versions and task results. */
final class ValueTests {
    private static final Map<String, String> OPERATORS =
            Map.of("eq", "==", "ne", "!=", "lt", "<", "le", "<=", "gt", ">", "ge", ">=");
    private static final Pattern VERSION_PART = Pattern.compile("\\d+|[a-z]+|[^\\da-z.]+");

    private ValueTests() {}

    static void register(Map<String, Plugins.Plugin> tests) {
        tests.put("string", (value, _) -> value instanceof String);
        tests.put("mapping", (value, _) -> value instanceof Map);
        tests.put("number", (value, _) -> Py.isNumber(value));
        tests.put("integer", (value, _) -> value instanceof Long);
        tests.put("float", (value, _) -> value instanceof Double);
        tests.put("boolean", (value, _) -> value instanceof Boolean);
        tests.put("none", (value, _) -> value == Py.Constant.NONE);
        tests.put("true", (value, _) -> value.equals(true));
        tests.put("false", (value, _) -> value.equals(false));
        tests.put("iterable", (value, _) -> value instanceof Py.View || isSequence(value));
        tests.put("sequence", (value, _) -> isSequence(value));
        tests.put("truthy", (value, _) -> Py.isTrue(value));
        tests.put("falsy", (value, _) -> !Py.isTrue(value));
        tests.put("even", (value, _) -> Py.integer(value) % 2 == 0);
        tests.put("odd", (value, _) -> Py.integer(value) % 2 != 0);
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
        tests.put("version", ValueTests::version);
        tests.put("failed", (value, _) -> hasFlag(value, "failed"));
        tests.put("skipped", (value, _) -> hasFlag(value, "skipped"));
        for (String name : List.of("success", "succeeded")) {
            tests.put(name, (value, _) -> !hasFlag(value, "failed"));
        }
        tests.put("changed", (value, _) -> {
            Map<Object, Object> result = Py.dict(value);
            return result.containsKey("changed")
                    ? hasFlag(value, "changed")
                    : Py.items(result.getOrDefault("results", List.of())).stream()
                            .anyMatch(item -> hasFlag(item, "changed"));
        });
    }

    private static Plugins.Plugin comparison(String operator) {
        return (value, arguments) -> Operators.compare(operator, value, arguments.get(""), arguments.evaluation());
    }

    private static boolean isSequence(Object value) {
        if (value instanceof Py.View) {
            throw JinjaException.unsupported("this test of a range or a dictionary view");
        }
        return value instanceof String || value instanceof List || value instanceof Map;
    }

    private static boolean isSubset(Object part, Object whole) {
        List<Object> items = Py.items(whole);
        return Py.items(part).stream().allMatch(item -> Py.contains(items, item));
    }

    private static boolean hasFlag(Object result, String name) {
        return Py.isTrue(Py.dict(result).getOrDefault(name, false));
    }

    private static Object version(Object value, Arguments arguments) {
        Object other = arguments.get("version");
        String name = arguments.string("operator", "eq");
        String operator = name.equals("=") ? "==" : OPERATORS.getOrDefault(name, name);
        if (!OPERATORS.containsValue(operator)) {
            throw JinjaException.badValue("unknown operator `" + name + "`");
        }
        return Operators.compare(
                operator, (long) Py.compare(versionParts(value), versionParts(other)), 0L, arguments.evaluation());
    }

    private static List<Object> versionParts(Object version) {
        if (!Py.isTrue(version)) {
            throw JinjaException.badValue("a version cannot be empty");
        }
        return Py.list(VERSION_PART
                .matcher(Printer.str(version))
                .results()
                .map(match -> match.group().matches("\\d+")
                        ? (Object) new BigInteger(match.group()).longValueExact()
                        : match.group()));
    }
}
