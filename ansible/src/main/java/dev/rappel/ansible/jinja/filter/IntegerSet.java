package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Py;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A set of integers with the iteration order of CPython's, which shows in the results of the set filters. */
final class IntegerSet {
    private static final int MIN_CAPACITY = 8;
    private static final int LINEAR_PROBES = 9;
    private static final long HASH_MODULUS = (1L << 61) - 1;

    private @Nullable Long[] table = new Long[MIN_CAPACITY];
    private int size;

    IntegerSet(List<Object> numbers) {
        numbers.forEach(number -> add(Py.integer(number)));
    }

    List<Object> union(IntegerSet other) {
        return new IntegerSet(List.of()).merge(this).merge(other).items();
    }

    List<Object> intersection(IntegerSet other) {
        return new IntegerSet(other.size > size ? other.select(items(), true) : select(other.items(), true)).items();
    }

    List<Object> difference(IntegerSet other) {
        return size / 4 > other.size
                ? other.select(new IntegerSet(List.of()).merge(this).items(), false)
                : new IntegerSet(other.select(items(), false)).items();
    }

    private List<Object> select(List<Object> numbers, boolean contained) {
        return Py.list(numbers.stream().filter(number -> (table[slot(Py.integer(number))] != null) == contained));
    }

    private List<Object> items() {
        return Py.list(Arrays.stream(table).filter(Objects::nonNull));
    }

    private IntegerSet merge(IntegerSet other) {
        if (other.size > 0 && isCrowded(size + other.size)) {
            resize((size + other.size) * 2);
        }
        if (size == 0 && table.length == other.table.length) {
            table = other.table.clone();
            size = other.size;
        } else {
            other.items().forEach(number -> add(Py.integer(number)));
        }
        return this;
    }

    private void add(long number) {
        int slot = slot(number);
        if (table[slot] == null) {
            table[slot] = number;
            size++;
            if (isCrowded(size)) {
                resize(size * (size > 50_000 ? 2 : 4));
            }
        }
    }

    private boolean isCrowded(int count) {
        return count * 5 >= (table.length - 1) * 3;
    }

    private void resize(int minimum) {
        List<Object> items = items();
        table = new Long[Math.max(MIN_CAPACITY, Integer.highestOneBit(minimum) * 2)];
        items.stream().map(Py::integer).forEach(number -> table[slot(number)] = number);
    }

    /** Returns the slot that holds the number, or the free slot for it. */
    private int slot(long number) {
        int mask = table.length - 1;
        long perturbation = number % HASH_MODULUS == -1 ? -2 : number % HASH_MODULUS;
        int start = (int) (perturbation & mask);
        while (true) {
            int last = start + LINEAR_PROBES <= mask ? start + LINEAR_PROBES : start;
            for (int i = start; i <= last; i++) {
                Long occupant = table[i];
                if (occupant == null || occupant == number) {
                    return i;
                }
            }
            perturbation >>>= 5;
            start = (int) ((start * 5L + 1 + perturbation) & mask);
        }
    }
}
