package dev.rappel.engine.report;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Abbreviates consecutively numbered host names as inventory ranges, such as {@code web[01:20]}.
 */
public final class HostNameRanges {
    private static final Pattern NUMBERED = Pattern.compile("(.*?)([0-9]+)([^0-9]*)");
    private static final int MIN_RANGE_SIZE = 4;

    private HostNameRanges() {}

    public static String brief(List<String> hosts) {
        List<String> parts = new ArrayList<>();
        int at = 0;
        while (at < hosts.size()) {
            int end = at + 1;
            while (end < hosts.size() && follows(hosts.get(end - 1), hosts.get(end))) {
                end++;
            }
            if (end - at >= MIN_RANGE_SIZE) {
                parts.add(range(hosts.get(at), hosts.get(end - 1)));
            } else {
                parts.addAll(hosts.subList(at, end));
            }
            at = end;
        }
        return String.join(" ", parts);
    }

    private static boolean follows(String before, String name) {
        Matcher a = NUMBERED.matcher(before);
        Matcher b = NUMBERED.matcher(name);
        return a.matches()
                && b.matches()
                && a.group(1).equals(b.group(1))
                && a.group(3).equals(b.group(3))
                && successor(a.group(2)).equals(b.group(2));
    }

    private static String successor(String digits) {
        String next = new BigInteger(digits).add(BigInteger.ONE).toString();
        return "0".repeat(Math.max(0, digits.length() - next.length())) + next;
    }

    private static String range(String first, String last) {
        Matcher a = NUMBERED.matcher(first);
        Matcher b = NUMBERED.matcher(last);
        if (!a.matches() || !b.matches()) {
            return first + " " + last;
        }
        return a.group(1) + "[" + a.group(2) + ":" + b.group(2) + "]" + a.group(3);
    }
}
