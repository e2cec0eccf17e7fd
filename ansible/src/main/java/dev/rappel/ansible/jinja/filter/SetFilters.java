package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Budget;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Py;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Set operations on lists. Integers come out in Python's order. Other items keep the input order: Ansible does that for
 * lists and dictionaries, and orders strings differently in every run.
 */
final class SetFilters {
    private SetFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put("unique", (value, arguments) -> unique(Py.items(value), ListFilters.sortKey(arguments), arguments));
        filters.put("union", operation(IntegerSet::union, (_, _) -> true));
        filters.put("intersect", operation(IntegerSet::intersection, (inLeft, inRight) -> inLeft && inRight));
        filters.put("difference", operation(IntegerSet::difference, (inLeft, inRight) -> inLeft && !inRight));
        filters.put(
                "symmetric_difference",
                operation(
                        (_, _) -> {
                            throw JinjaException.unimplemented("`symmetric_difference` of integers");
                        },
                        (inLeft, inRight) -> !inLeft.equals(inRight)));
    }

    private static Plugins.Plugin operation(
            BiFunction<IntegerSet, IntegerSet, List<Object>> onIntegers, BiPredicate<Boolean, Boolean> keep) {
        return (value, arguments) -> {
            List<Object> left = Py.items(value);
            List<Object> right = Py.items(arguments.get("b"));
            List<Object> all = Py.list(Stream.concat(left.stream(), right.stream()));
            if (!all.isEmpty() && all.stream().allMatch(Long.class::isInstance)) {
                return onIntegers.apply(new IntegerSet(left), new IntegerSet(right));
            }
            Predicate<Object> inLeft = membership(left, arguments);
            Predicate<Object> inRight = membership(right, arguments);
            return Py.list(unique(all, item -> item, arguments).stream()
                    .filter(item -> keep.test(inLeft.test(item), inRight.test(item))));
        };
    }

    private static Predicate<Object> membership(List<Object> items, Arguments arguments) {
        ValueSet members = new ValueSet(arguments.evaluation().budget());
        items.forEach(members::add);
        return members::contains;
    }

    private static List<Object> unique(List<Object> items, UnaryOperator<Object> key, Arguments arguments) {
        ValueSet seen = new ValueSet(arguments.evaluation().budget());
        return Py.list(items.stream().filter(item -> seen.add(key.apply(item))));
    }

    /** A set with Python's equality. Strings are hashed, so that long lists of host names stay fast. */
    private static final class ValueSet {
        private final Set<String> strings = new HashSet<>();
        private final List<Object> others = new ArrayList<>();
        private final Budget budget;

        ValueSet(Budget budget) {
            this.budget = budget;
        }

        boolean contains(Object item) {
            budget.spend(others.size());
            return item instanceof String text ? strings.contains(text) : Py.contains(others, item);
        }

        boolean add(Object item) {
            return !contains(item) && (item instanceof String text ? strings.add(text) : others.add(item));
        }
    }
}
