package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.engine.value.Value;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The filters {@code random} and {@code shuffle}. Without a seed, the result is fixed for a position, task, host and loop item
 * within one process, so that a run does what its plan showed.
 */
final class RandomFilters {
    /** Holds the seed of this process, which is created on first use. */
    private static final class ProcessSeed {
        static final String VALUE = new BigInteger(256, new SecureRandom()).toString();
    }

    private RandomFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put("random", RandomFilters::random);
        filters.put("shuffle", (value, arguments) -> {
            Object seed = arguments.get("seed", Py.Constant.NONE);
            MersenneTwister random = generator(Py.isTrue(seed) ? seed : Py.Constant.NONE, arguments);
            if (Py.isNumber(value) || value == Py.Constant.NONE) {
                return value;
            }
            List<Object> items = Py.items(value);
            for (int i = items.size() - 1; i > 0; i--) {
                Collections.swap(items, i, (int) random.below(i + 1L));
            }
            return items;
        });
    }

    private static Object random(Object value, Arguments arguments) {
        Object start = arguments.get("start", 0L);
        Object step = arguments.get("step", 0L);
        MersenneTwister random = generator(arguments.get("seed", Py.Constant.NONE), arguments);
        if (value instanceof Long end) {
            long first = Py.isTrue(start) ? Py.integer(start) : 0;
            long stride = Py.isTrue(step) ? Py.integer(step) : 1;
            return first + stride * random.below(Math.ceilDivExact(Math.subtractExact(end, first), stride));
        }
        if (Py.isTrue(start) || Py.isTrue(step) || value instanceof Map) {
            throw Py.expected("an integer, or a list without `start` and `step`", value);
        }
        List<?> items = Py.view(value);
        return items.get((int) random.below(items.size()));
    }

    private static MersenneTwister generator(Object seed, Arguments arguments) {
        return switch (seed) {
            case Number number
            when Py.isInteger(number) -> new MersenneTwister(Py.big(number).abs());
            case String text -> MersenneTwister.seededWith(text);
            case Py.Constant constant
            when constant == Py.Constant.NONE -> MersenneTwister.seededWith(implicitSeed(arguments));
            default -> throw JinjaException.unsupported("a seed of type " + Py.type(seed));
        };
    }

    private static String implicitSeed(Arguments arguments) {
        Evaluation evaluation = arguments.evaluation();
        Function<String, Binding> variables = evaluation.context().variables();
        String loopVariable =
                variables.apply("ansible_loop_var") instanceof Binding.Known(Value.Text(String name)) ? name : "item";
        // An item is always a finished value, so anything else is an unrelated variable.
        Object item = variables.apply(loopVariable) instanceof Binding.Known known ? known : "";
        return List.of(
                        ProcessSeed.VALUE,
                        arguments.span().at(),
                        evaluation.context().task(),
                        evaluation.nextRandomDraw(),
                        variables.apply("inventory_hostname"),
                        item)
                .toString();
    }
}
