package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds filters and tests by name, and decides how they treat undefined input. */
public final class Plugins {
    @FunctionalInterface
    public interface Plugin {
        Object apply(Object input, Arguments arguments);
    }

    private static final Set<String> READ_AS_WRITTEN = Set.of("string", "lower", "upper", "trim");
    private static final Map<String, Plugin> FILTERS = new HashMap<>();
    private static final Map<String, Plugin> TESTS = new HashMap<>();

    static {
        ScalarFilters.register(FILTERS);
        TextFilters.register(FILTERS);
        ListFilters.register(FILTERS);
        SetFilters.register(FILTERS);
        DictFilters.register(FILTERS);
        EncodingFilters.register(FILTERS);
        JsonFilters.register(FILTERS);
        YamlFilters.register(FILTERS);
        UrlFilters.register(FILTERS);
        SizeFilters.register(FILTERS);
        RandomFilters.register(FILTERS);
        PathFilters.register(FILTERS, TESTS);
        AddressFilters.register(FILTERS);
        Regexes.register(FILTERS, TESTS);
        Versions.register(FILTERS, TESTS);
        ValueTests.register(TESTS);
    }

    private Plugins() {}

    /** Returns the names that the interpreter implements, for a suggestion. */
    public static Set<String> names(ExternalPlugins.Type type) {
        return switch (type) {
            case FILTER -> Set.copyOf(FILTERS.keySet());
            case TEST -> Set.copyOf(TESTS.keySet());
            default -> Set.of();
        };
    }

    public static String shortName(String name) {
        return name.replaceFirst("^ansible\\.(builtin|legacy)\\.", "");
    }

    private static Optional<Plugin> findFilter(String qualifiedName) {
        String name = shortName(qualifiedName);
        Optional<Plugin> found = switch (name) {
            case "default", "d" -> Optional.of(Plugins::applyDefault);
            case "mandatory" -> Optional.of(Plugins::requireDefined);
            default ->
                Optional.ofNullable(FILTERS.get(name))
                        .map(filter -> onDefinedInput(filter, READ_AS_WRITTEN.contains(name)));
        };
        return found.map(filter -> (input, arguments) -> arguments.invoke(_ -> {
            Object result = filter.apply(input, arguments);
            return result instanceof Py.Range ? Py.items(result) : result;
        }));
    }

    private static Optional<Plugin> findTest(String qualifiedName) {
        String name = shortName(qualifiedName);
        Optional<Plugin> found = switch (name) {
            case "defined" -> Optional.of((input, _) -> isDefined(input));
            case "undefined" -> Optional.of((input, _) -> !isDefined(input));
            default ->
                Optional.ofNullable(TESTS.get(name))
                        .map(test -> (input, arguments) -> test.apply(arguments.read(input), arguments));
        };
        return found.map(test -> (input, arguments) -> arguments.invoke(_ -> test.apply(input, arguments)));
    }

    /** Returns the interpreter's own filter or test, which leaves the calls that it lacks to the external one. */
    public static Optional<Plugin> find(ExternalPlugins.Reference plugin) {
        Optional<Plugin> found =
                plugin.type() == ExternalPlugins.Type.TEST ? findTest(plugin.name()) : findFilter(plugin.name());
        return found.map(own -> (input, arguments) -> {
            Arguments unconsumed = arguments.copy();
            try {
                return own.apply(input, arguments);
            } catch (JinjaException e) {
                if (!e.isUnimplemented()) {
                    throw e;
                }
                arguments.evaluation().externalCalls().require(plugin, e);
                return external(plugin).apply(input, unconsumed);
            }
        });
    }

    /** Returns the interpreter's own filter or test, or else the external one. Fails if there is neither. */
    public static Plugin require(ExternalPlugins.Reference plugin, Evaluation evaluation) {
        return find(plugin).orElseGet(() -> {
            evaluation.externalCalls().require(plugin);
            return external(plugin);
        });
    }

    private static Plugin external(ExternalPlugins.Reference plugin) {
        return (input, arguments) -> arguments.invoke(_ -> {
            List<Object> positional = new ArrayList<>(List.of(arguments.read(input)));
            positional.addAll(arguments.rest());
            return arguments.evaluation().externalCalls().call(plugin, positional, arguments);
        });
    }

    private static boolean isDefined(Object value) {
        return !(value instanceof Py.Undefined) && value != Py.Constant.NO_ELSE;
    }

    private static Plugin onDefinedInput(Plugin filter, boolean asWritten) {
        return (input, arguments) -> {
            if (input instanceof Py.Undefined) {
                arguments.discard();
                return input;
            }
            Evaluation evaluation = arguments.evaluation();
            Object value = evaluation.isLenient() && asWritten ? evaluation.print(input) : arguments.read(input);
            return filter.apply(evaluation.budget().charge(evaluation.share(value)), arguments);
        };
    }

    private static Object applyDefault(Object input, Arguments arguments) {
        Object fallback = arguments.optional("default_value").orElse("");
        if (!(arguments.get("boolean", false) instanceof Boolean replaceFalse)) {
            throw JinjaException.badValue("the second argument of `default` must be a boolean");
        }
        return input instanceof Py.Undefined
                        || (replaceFalse && !arguments.evaluation().isTrue(input))
                ? fallback
                : input;
    }

    private static Object requireDefined(Object input, Arguments arguments) {
        Object message = arguments.get("msg", Py.Constant.NONE);
        if (input instanceof Py.Undefined(String name)) {
            throw JinjaException.badValue(
                    message == Py.Constant.NONE
                            ? "the mandatory variable `" + name + "` is undefined"
                            : Printer.str(message));
        }
        return input;
    }
}
