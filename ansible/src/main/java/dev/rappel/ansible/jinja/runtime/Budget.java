package dev.rappel.ansible.jinja.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Enforces the limits of one evaluation. */
public final class Budget {
    /** The maximum nesting of syntax, values, macro calls and includes. */
    public static final int MAX_DEPTH = 100;
    /** The maximum number of characters and items in a value or in the output. */
    public static final int MAX_SIZE = 4_000_000;
    /** The maximum number of loop iterations, macro calls and includes, and of items in a range. */
    static final int MAX_ITERATIONS = 100_000;
    /** The maximum number of characters and items processed. */
    static final int MAX_STEPS = 50_000_000;

    private long steps;
    private int iterations;

    public void spend(long count) {
        steps += count;
        if (steps > MAX_STEPS) {
            throw JinjaException.limit("too many evaluation steps", MAX_STEPS);
        }
    }

    public void iterate() {
        if (++iterations > MAX_ITERATIONS) {
            throw JinjaException.limit("too many iterations", MAX_ITERATIONS);
        }
    }

    public static void checkSize(double size) {
        if (size > MAX_SIZE) {
            throw JinjaException.limit("value too large", MAX_SIZE);
        }
    }

    public static void checkDepth(int depth) {
        if (depth > MAX_DEPTH) {
            throw JinjaException.limit("nested too deeply", MAX_DEPTH);
        }
    }

    /** Returns the value after charging the size of its evaluated part. A cyclic value exceeds the depth limit. */
    public Object charge(Object value) {
        spend(size(value, 0));
        return value;
    }

    private static long size(Object value, int depth) {
        checkDepth(depth);
        long size = value instanceof String text ? text.length() + 1L : 1;
        List<?> children = switch (value) {
            case LazyList list -> list.slots();
            case LazyDict dict -> entries(dict.visited());
            case List<?> list -> list;
            case Map<?, ?> map -> entries(map);
            default -> List.of();
        };
        for (Object child : children) {
            size += size(child, depth + 1);
            checkSize((double) size);
        }
        checkSize((double) size);
        return size;
    }

    private static List<Object> entries(Map<?, ?> map) {
        List<Object> entries = new ArrayList<>(map.keySet());
        entries.addAll(map.values());
        return entries;
    }
}
