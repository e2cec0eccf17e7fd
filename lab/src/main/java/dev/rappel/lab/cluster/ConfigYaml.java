package dev.rappel.lab.cluster;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Renders options in etcd's YAML format: TLS options in two nested maps, durations as integer
 * nanoseconds, numbers and booleans unquoted. etcd ignores unknown keys and rejects values of the
 * wrong type.
 */
final class ConfigYaml {
    /** Options that are strings even if they look like numbers. */
    private static final Set<String> STRING_OPTIONS =
            Set.of("name", "initial-cluster-token", "auto-compaction-retention");

    private static final Set<String> LISTS = Set.of("log-outputs", "cipher-suites");
    private static final Set<String> TRANSPORT = Set.of(
            "cert-file",
            "key-file",
            "client-cert-file",
            "client-key-file",
            "client-cert-auth",
            "trusted-ca-file",
            "auto-tls");
    private static final Pattern DURATION = Pattern.compile("(\\d+)(h|m|s|ms|us|ns)");
    private static final Pattern NUMBER_OR_BOOLEAN = Pattern.compile("-?\\d+|true|false");

    private ConfigYaml() {}

    static String of(Map<String, String> options) {
        Map<String, String> client = new LinkedHashMap<>();
        Map<String, String> peer = new LinkedHashMap<>();
        StringBuilder text = new StringBuilder();
        options.forEach((flag, value) -> {
            String ofPeer = flag.startsWith("peer-") ? flag.substring(5) : "";
            if (TRANSPORT.contains(flag)) {
                client.put(flag, value);
            } else if (TRANSPORT.contains(ofPeer)) {
                peer.put(ofPeer, value);
            } else {
                text.append(line(flag, value));
            }
        });
        nested(text, "client-transport-security", client);
        nested(text, "peer-transport-security", peer);
        return text.toString();
    }

    private static void nested(StringBuilder text, String key, Map<String, String> options) {
        if (!options.isEmpty()) {
            text.append(key).append(":\n");
            options.forEach((flag, value) -> text.append("  ").append(line(flag, value)));
        }
    }

    private static String line(String flag, String value) {
        return flag + ": " + scalar(flag, value) + "\n";
    }

    private static String scalar(String flag, String value) {
        if (LISTS.contains(flag)) {
            return "[" + value + "]";
        }
        if (!STRING_OPTIONS.contains(flag)) {
            Matcher duration = DURATION.matcher(value);
            if (duration.matches()) {
                return nanoseconds(duration.group(1), duration.group(2));
            }
            if (NUMBER_OR_BOOLEAN.matcher(value).matches()) {
                return value;
            }
        }
        return '"' + value + '"';
    }

    private static String nanoseconds(String count, String unit) {
        long nanosPerUnit = switch (unit) {
            case "h" -> 3_600_000_000_000L;
            case "m" -> 60_000_000_000L;
            case "s" -> 1_000_000_000L;
            case "ms" -> 1_000_000L;
            case "us" -> 1_000L;
            default -> 1L;
        };
        return new BigDecimal(count).multiply(BigDecimal.valueOf(nanosPerUnit)).toPlainString();
    }
}
