package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Operators;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Compares versions. The strict, semantic and PEP 440 schemes are supported for plain release numbers only. */
final class Versions {
    private static final Pattern PART = Pattern.compile("\\d+|[a-z]+|[^\\da-z.]+");
    private static final Map<String, String> OPERATOR_ALIASES = Map.of("=", "eq", "<>", "ne");

    private Versions() {}

    static void register(Map<String, Plugins.Plugin> filters, Map<String, Plugins.Plugin> tests) {
        tests.put("version", Versions::compare);
        tests.put("version_compare", Versions::compare);
        filters.put(
                "community.general.version_sort",
                (value, arguments) -> ListFilters.sorted(Py.items(value), Versions::parts, arguments.flag("reverse")));
    }

    private static Object compare(Object value, Arguments arguments) {
        Object other = arguments.get("version");
        String name = arguments.string("operator", "eq");
        String operator = ValueTests.OPERATORS.getOrDefault(OPERATOR_ALIASES.getOrDefault(name, name), name);
        if (!ValueTests.OPERATORS.containsValue(operator)) {
            throw JinjaException.badValue("unknown operator `" + name + "`");
        }
        String scheme = arguments.flag("strict") ? "strict" : arguments.string("version_type", "loose");
        return Operators.compare(
                operator, (long) Py.compare(parts(value, scheme), parts(other, scheme)), 0L, arguments.evaluation());
    }

    private static List<Object> parts(Object version, String scheme) {
        List<Object> parts = parts(version);
        if (scheme.equals("loose")) {
            return parts;
        }
        String release = switch (scheme) {
            case "strict" -> "\\d+(\\.\\d+){1,2}";
            case "semver", "semantic" -> "(0|[1-9]\\d*)(\\.(0|[1-9]\\d*)){2}";
            case "pep440" -> "\\d+(\\.\\d+){0,9}";
            default -> throw JinjaException.badValue("unknown version type `" + scheme + "`");
        };
        if (!Printer.str(version).matches(release)) {
            throw JinjaException.unimplemented("`" + Printer.str(version) + "` as a " + scheme + " version");
        }
        while (!parts.isEmpty() && parts.getLast().equals(0L)) {
            parts.removeLast();
        }
        return parts;
    }

    private static List<Object> parts(Object version) {
        if (!Py.isTrue(version)) {
            throw JinjaException.badValue("a version cannot be empty");
        }
        return Py.list(PART.matcher(Printer.str(version))
                .results()
                .map(MatchResult::group)
                .map(part -> part.matches("\\d+") ? (Object) Py.whole(new BigInteger(part)) : part));
    }
}
