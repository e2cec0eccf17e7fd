package dev.rappel.modules.etcd.format.config;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An option to write to the configuration, usually replacing another.
 *
 * @param name the flag name
 * @param key the configuration file key, with nested keys joined by a dot
 * @param value the new value; empty to keep the existing one
 * @param type the flag's type, which determines the value's format in a configuration file
 */
record ReplacementOption(String name, String key, Optional<String> value, String type) {
    private static final String PREFIX = "ETCD_";

    /** One component of a Go duration such as {@code 1h30m}. */
    private static final Pattern PART = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(ns|us|µs|ms|s|m|h)");

    private static final Map<String, BigDecimal> UNITS = Map.of(
            "ns", new BigDecimal(1),
            "us", new BigDecimal(1_000),
            "µs", new BigDecimal(1_000),
            "ms", new BigDecimal(1_000_000),
            "s", new BigDecimal(1_000_000_000),
            "m", new BigDecimal(60_000_000_000L),
            "h", new BigDecimal(3_600_000_000_000L));

    /** The value types of a configuration file. */
    enum Kind {
        TRUTH,
        NUMBER,
        /** A duration. */
        NANOSECONDS,
        TEXT,
        /** A list of strings. */
        LIST
    }

    Kind kind() {
        return switch (type) {
            case "bool" -> Kind.TRUTH;
            case "duration" -> Kind.NANOSECONDS;
            case "int", "int64", "uint", "uint32", "uint64" -> Kind.NUMBER;
            default ->
                name.matches("log-outputs?|cipher-suites|.*-allowed-(cn|hostname)")
                        ? Kind.LIST
                        // These flags have custom types but are numbers in a file.
                        : name.matches("max-concurrent-streams|.*snapshot-catch-?up-entries") ? Kind.NUMBER : Kind.TEXT;
        };
    }

    /**
     * Returns the value in the format of the configuration file. For example, a duration such as {@code 5s} is
     * converted to nanoseconds.
     */
    String fileValue() {
        String text = value.orElse("");
        return switch (kind()) {
            case NANOSECONDS -> nanoseconds(text);
            case TRUTH -> text.matches("[1tT]|TRUE|True") ? "true" : text.matches("[0fF]|FALSE|False") ? "false" : text;
            default -> text;
        };
    }

    /** Whether the value is valid for its type in a configuration file. */
    boolean isReadable() {
        return switch (kind()) {
            case TRUTH -> fileValue().matches("true|false");
            case NUMBER, NANOSECONDS -> fileValue().matches("-?[0-9]+");
            default -> true;
        };
    }

    /**
     * Formats the value as YAML. etcd does not convert between numbers and strings, because it
     * decodes the file as JSON (server/embed/config.go).
     */
    String yaml() {
        return switch (kind()) {
            case TRUTH, NUMBER, NANOSECONDS -> fileValue();
            case TEXT -> ParsedConfigFile.quoted(fileValue());
            case LIST ->
                Arrays.stream(fileValue().split(","))
                        .map(ParsedConfigFile::quoted)
                        .collect(Collectors.joining(", ", "[", "]"));
        };
    }

    /** Converts a Go duration to nanoseconds, and returns any other string unchanged. */
    private static String nanoseconds(String duration) {
        if (!duration.matches("(" + PART + ")+")) {
            return duration;
        }
        return PART.matcher(duration)
                .results()
                .map(part -> new BigDecimal(part.group(1)).multiply(UNITS.get(part.group(2))))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .toBigInteger()
                .toString();
    }

    /** Returns the environment variable that corresponds to a flag. */
    static String variable(String flag) {
        return PREFIX + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /**
     * Returns the flag that corresponds to a variable; empty if it lacks the {@code ETCD_} prefix.
     */
    static Optional<String> flag(String variable) {
        return variable.startsWith(PREFIX)
                ? Optional.of(variable.substring(PREFIX.length())
                        .toLowerCase(Locale.ROOT)
                        .replace('_', '-'))
                : Optional.empty();
    }
}
