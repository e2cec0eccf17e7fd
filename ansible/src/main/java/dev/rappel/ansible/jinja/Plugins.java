package dev.rappel.ansible.jinja;

import dev.rappel.engine.value.NameBindings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds filters and tests by name, and decides how they treat undefined input. */
final class Plugins {
    @FunctionalInterface
    interface Plugin {
        Object apply(Object input, Arguments arguments);
    }

    private static final Map<String, Plugin> FILTERS = new HashMap<>();
    private static final Map<String, Plugin> TESTS = new HashMap<>();

    static {
        ScalarFilters.register(FILTERS);
        TextFilters.register(FILTERS);
        ListFilters.register(FILTERS);
        DictFilters.register(FILTERS);
        Regexes.register(FILTERS, TESTS);
        ValueTests.register(TESTS);
    }

    private Plugins() {}

    static String shortName(String name) {
        return name.replaceFirst("^ansible\\.builtin\\.", "");
    }

    static Plugin filter(String qualifiedName) {
        String name = shortName(qualifiedName);
        if (name.equals("default") || name.equals("d")) {
            return (input, arguments) -> {
                Object fallback = arguments.optional("default_value").orElse("");
                boolean replaceFalse = arguments.flag("boolean");
                return arguments.finish(
                        input instanceof Py.Undefined
                                        || (replaceFalse
                                                && !arguments.evaluation().isTrue(input))
                                ? fallback
                                : input);
            };
        }
        Plugin filter = find(FILTERS, "filter", name);
        boolean acceptsUndefinedItems = Set.of("map", "select", "reject").contains(name);
        boolean readsAsWritten = Set.of("string", "lower", "upper", "trim").contains(name);
        return (input, arguments) -> {
            if (input instanceof Py.Undefined && !name.equals("mandatory")) {
                return input;
            }
            Evaluation evaluation = arguments.evaluation();
            Object value = evaluation
                    .budget()
                    .charge(evaluation.isLenient() && readsAsWritten ? evaluation.print(input) : arguments.read(input));
            if (value instanceof List<?> items && !acceptsUndefinedItems) {
                items.forEach(Py::defined);
            }
            return arguments.finish(filter.apply(value, arguments));
        };
    }

    static Plugin test(String qualifiedName) {
        String name = shortName(qualifiedName);
        if (name.equals("defined") || name.equals("undefined")) {
            return (input, arguments) -> arguments.finish((input instanceof Py.Undefined) == name.equals("undefined"));
        }
        Plugin test = find(TESTS, "test", name);
        return (input, arguments) -> {
            Object value = arguments.read(input);
            return arguments.finish(test.apply(value, arguments));
        };
    }

    private static Plugin find(Map<String, Plugin> plugins, String kind, String name) {
        Plugin plugin = plugins.get(name);
        if (plugin == null) {
            throw JinjaException.unsupported("the " + kind + " `" + name + "`");
        }
        return plugin;
    }
}
