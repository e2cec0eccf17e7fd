package dev.rappel.engine.inventory.read;

import dev.rappel.engine.inventory.HostNameAndPort;
import dev.rappel.engine.inventory.InventoryErrorCode;
import java.util.ArrayList;
import java.util.List;

/**
 * Expands ranges in a host name: {@code n[1:3]}, {@code n[01:10]} (zero-padded), {@code n[0:20:5]}
 * (with a step) or {@code n[a:f]}. A name may have several ranges, and both bounds are inclusive.
 */
final class HostRange {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

    /** The result of expanding a name. */
    sealed interface Expansion {}

    record Names(List<String> names) implements Expansion {}

    /**
     * An invalid range.
     *
     * @param from the start offset of the error in the name
     * @param to its end offset
     */
    record Invalid(InventoryErrorCode code, int from, int to, String title, String help) implements Expansion {}

    /** One bracketed range: its offsets in the name and its values. */
    private record Range(int from, int to, long begin, long end, long step, int width, boolean letters) {
        long size() {
            return (end - begin) / step + 1;
        }

        String text(long index) {
            long value = begin + index * step;
            if (letters) {
                return String.valueOf(LETTERS.charAt((int) value));
            }
            String digits = Long.toString(value);
            return "0".repeat(Math.max(0, width - digits.length())) + digits;
        }
    }

    private static final class InvalidRangeException extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient Invalid wrong;

        InvalidRangeException(int from, int to, String title, String help) {
            super(title, null, false, false);
            this.wrong = new Invalid(InventoryErrorCode.BAD_RANGE, from, to, title, help);
        }
    }

    private HostRange() {}

    /**
     * Expands a name into all the names it denotes, with the last range varying fastest.
     *
     * @param maxNames the maximum number of names
     */
    static Expansion expand(String name, int maxNames) {
        if (name.indexOf('[') < 0 && name.indexOf(']') < 0) {
            return new Names(List.of(name));
        }
        try {
            List<Range> runs = runs(name);
            long total = 1;
            for (Range run : runs) {
                total = run.size() > maxNames ? Long.MAX_VALUE : total * run.size();
                if (total > maxNames) {
                    return new Invalid(
                            InventoryErrorCode.TOO_LARGE,
                            runs.getFirst().from(),
                            runs.getLast().to(),
                            "the range expands to more than " + maxNames + " hosts",
                            "check the bounds of the range");
                }
            }
            List<String> names = new ArrayList<>((int) total);
            collect(name, runs, 0, 0, new StringBuilder(), names);
            return new Names(names);
        } catch (InvalidRangeException e) {
            return e.wrong;
        }
    }

    private static void collect(
            String name, List<Range> runs, int next, int from, StringBuilder head, List<String> names) {
        if (next == runs.size()) {
            names.add(head + name.substring(from));
            return;
        }
        Range run = runs.get(next);
        int length = head.length();
        for (long i = 0; i < run.size(); i++) {
            head.append(name, from, run.from()).append(run.text(i));
            collect(name, runs, next + 1, run.to(), head, names);
            head.setLength(length);
        }
    }

    private static List<Range> runs(String name) throws InvalidRangeException {
        List<Range> runs = new ArrayList<>();
        int at = 0;
        while (true) {
            int open = name.indexOf('[', at);
            int stray = name.indexOf(']', at);
            if (stray >= 0 && (open < 0 || stray < open)) {
                throw new InvalidRangeException(stray, stray + 1, "`]` without `[`", "write `name[1:9]`");
            }
            if (open < 0) {
                return runs;
            }
            if (stray < 0) {
                throw new InvalidRangeException(
                        open, name.length(), "this range has no closing bracket", "add the closing `]`");
            }
            if (runs.size() == 8) {
                throw new InvalidRangeException(open, stray + 1, "more than eight ranges in one name", "");
            }
            runs.add(run(name, open, stray + 1));
            at = stray + 1;
        }
    }

    private static Range run(String name, int from, int to) throws InvalidRangeException {
        String inner = name.substring(from + 1, to - 1);
        String range = "`[" + inner + "]`";
        String[] bounds = inner.split(":", -1);
        if (bounds.length != 2 && bounds.length != 3) {
            String help = HostNameAndPort.isIpv6(inner)
                    ? "an IPv6 address needs brackets only with a port: `" + inner + "` or `[" + inner + "]:22`"
                    : inner.matches("[0-9]+-[0-9]+")
                            ? "write `[" + inner.replace('-', ':') + "]`"
                            : "write `[first:last]` or `[first:last:step]`, such as `[01:10]`";
            throw new InvalidRangeException(from, to, range + " is not a range", help);
        }
        String first = bounds[0].isEmpty() ? "0" : bounds[0];
        String last = bounds[1];
        if (last.isEmpty()) {
            throw new InvalidRangeException(
                    from, to, range + " has no end", "add the upper bound: `[" + first + ":9]`");
        }
        long step = bounds.length == 2 ? 1 : number(bounds[2]);
        if (step < 1) {
            throw new InvalidRangeException(
                    from, to, "the step of " + range + " is not a positive integer", "write `[0:20:5]`");
        }
        boolean letters = first.length() == 1 && LETTERS.contains(first);
        if (letters) {
            int begin = LETTERS.indexOf(first);
            int end = last.length() == 1 ? LETTERS.indexOf(last) : -1;
            if (end < 0) {
                throw new InvalidRangeException(
                        from, to, range + " starts with a letter but does not end with one", "write `[a:f]`");
            }
            return ordered(new Range(from, to, begin, end, step, 0, true), range);
        }
        long begin = number(first);
        long end = number(last);
        if (begin < 0 || end < 0) {
            throw new InvalidRangeException(
                    from,
                    to,
                    range + " is not a range of numbers or of single letters",
                    "write `[1:9]`, `[01:10]` or `[a:f]`");
        }
        int width = first.length() > 1 && first.startsWith("0") ? first.length() : 0;
        if (width > 0 && width != last.length()) {
            throw new InvalidRangeException(
                    from,
                    to,
                    "the bounds of " + range + " have different numbers of digits",
                    "zero-pad both bounds to the same width: `[01:10]`");
        }
        return ordered(new Range(from, to, begin, end, step, width, false), range);
    }

    private static Range ordered(Range run, String range) throws InvalidRangeException {
        if (run.end() < run.begin()) {
            throw new InvalidRangeException(
                    run.from(), run.to(), range + " is reversed and matches no hosts", "put the lower bound first");
        }
        return run;
    }

    /** Parses a number of up to 15 digits, or returns -1. */
    private static long number(String text) {
        boolean digits = !text.isEmpty() && text.length() <= 15 && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return digits ? Long.parseLong(text) : -1;
    }
}
