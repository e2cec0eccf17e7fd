package dev.rappel.modules.file.find;

import dev.rappel.engine.text.syntax.GlobPattern;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.edit.PythonPattern;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides which entries {@code find} reports. */
final class FindFilter {
    private static final Pattern QUANTITY = Pattern.compile("(-?[0-9]{1,18})([a-z]?)");
    private static final Map<String, Long> SECONDS =
            Map.of("", 1L, "s", 1L, "m", 60L, "h", 3600L, "d", 86_400L, "w", 604_800L);
    private static final Map<String, Long> BYTES =
            Map.of("", 1L, "b", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30, "t", 1L << 40);

    private final FindArguments args;
    private final List<Predicate<String>> patterns;
    private final List<Predicate<String>> excludes;

    FindFilter(FindArguments args) {
        this.args = args;
        patterns = args.patterns()
                .map(value -> compile("patterns", value, args.useRegex()))
                .orElse(List.of());
        excludes = args.excludes()
                .map(value -> compile("excludes", value, args.useRegex()))
                .orElse(List.of());
    }

    /** @param now the host's time in seconds since the epoch */
    boolean accepts(FoundEntry entry, double now) {
        String name = entry.name();
        boolean hasType = switch (args.fileType()) {
            case FILE -> entry.is("f");
            case DIRECTORY -> entry.is("d");
            case LINK -> entry.is("l");
            case ANY -> true;
        };
        return hasType
                && (args.hidden() || !name.startsWith("."))
                && (patterns.isEmpty() || matches(patterns, name))
                && !matches(excludes, name)
                && isWithin(args.age().map(FindFilter::seconds), now - entry.time(args.ageStamp()))
                && (!entry.is("f") || isWithin(args.size().map(FindFilter::bytes), (double) entry.size()));
    }

    private static boolean matches(List<Predicate<String>> patterns, String name) {
        return patterns.stream().anyMatch(pattern -> pattern.test(name));
    }

    private static boolean isWithin(Optional<Double> limit, double value) {
        return limit.map(bound -> bound >= 0 ? value >= bound : value <= -bound).orElse(true);
    }

    static double seconds(String age) {
        return quantity(age, SECONDS, "`age` must be a whole number with an optional unit: s, m, h, d or w");
    }

    static double bytes(String size) {
        return quantity(size, BYTES, "`size` must be a whole number with an optional unit: b, k, m, g or t");
    }

    private static double quantity(String written, Map<String, Long> units, String error) {
        Matcher match = QUANTITY.matcher(written.toLowerCase(Locale.ROOT));
        Long unit = match.matches() ? units.get(match.group(2)) : null;
        if (unit == null) {
            throw new IllegalArgumentException(error);
        }
        return Double.parseDouble(match.group(1)) * unit;
    }

    /** Reads a list as Ansible does: a string is split at commas, but the items of a list are not. */
    static List<String> texts(String argument, Value value) {
        return switch (value) {
            case Value.Secret secret -> texts(argument, secret.reveal());
            case Value.Scalar scalar -> List.of(scalar.written().split(",", -1));
            case Value.ListValue(List<Value> items)
            when items.stream().allMatch(Value.Scalar.class::isInstance) ->
                items.stream().map(item -> ((Value.Scalar) item).written()).toList();
            default -> throw new IllegalArgumentException("`" + argument + "` must be a string or a list of strings");
        };
    }

    static List<Predicate<String>> compile(String argument, Value value, boolean regex) {
        return texts(argument, value).stream()
                .map(text -> compile(argument, text, regex))
                .toList();
    }

    private static Predicate<String> compile(String argument, String text, boolean regex) {
        if (!regex) {
            return GlobPattern.of(text)::matches;
        }
        Pattern pattern = PythonPattern.of(argument, text, Pattern.UNICODE_CHARACTER_CLASS);
        return name -> pattern.matcher(name).lookingAt();
    }
}
