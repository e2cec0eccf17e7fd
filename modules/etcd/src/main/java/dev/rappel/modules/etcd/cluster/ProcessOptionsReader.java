package dev.rappel.modules.etcd.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Reads the effective options of an etcd process from its command line and environment. */
public final class ProcessOptionsReader {
    /** The strings that Go parses as true (strconv.ParseBool). */
    private static final Set<String> TRUE = Set.of("true", "True", "TRUE", "t", "T", "1");

    private ProcessOptionsReader() {}

    /** Whether the value of a boolean option means true. */
    public static boolean isOn(String value) {
        return TRUE.contains(value);
    }

    /**
     * Parses the options.
     *
     * @param command the command line, starting with the binary
     * @param environment the variables, as {@code NAME=value}
     * @return the values by flag name, without leading dashes
     */
    public static Map<String, String> of(List<String> command, List<String> environment) {
        Map<String, String> options = new HashMap<>();
        for (String line : environment) {
            int equals = line.indexOf('=');
            if (equals > 0 && line.startsWith("ETCD_")) {
                options.put(
                        line.substring("ETCD_".length(), equals)
                                .toLowerCase(Locale.ROOT)
                                .replace('_', '-'),
                        line.substring(equals + 1));
            }
        }
        flags(command, options);
        return options;
    }

    /** Reads flags as Go does: {@code -f v}, {@code --f v}, {@code --f=v}, and bare bools. */
    private static void flags(List<String> args, Map<String, String> into) {
        for (int i = 1; i < args.size(); i++) {
            String arg = args.get(i);
            if (!arg.startsWith("-")) {
                continue;
            }
            String name = arg.substring(arg.startsWith("--") ? 2 : 1);
            int equals = name.indexOf('=');
            if (equals >= 0) {
                into.put(name.substring(0, equals), name.substring(equals + 1));
            } else if (i + 1 < args.size() && !args.get(i + 1).startsWith("-")) {
                into.put(name, args.get(++i));
            } else {
                into.put(name, "true");
            }
        }
    }
}
