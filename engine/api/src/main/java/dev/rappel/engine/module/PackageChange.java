package dev.rappel.engine.module;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an act does to one package.
 *
 * @param before the version before the act; empty if the package was not installed
 * @param after the version after the act; empty if it removes the package
 * @param units the units of the earlier version
 */
public record PackageChange(String name, String before, String after, List<String> units) implements Effect {
    /** The subject of an act that has these effects. */
    public static final String ACT_SUBJECT = "packages";

    /** Marks an act whose task updates whatever is installed, without naming a package. */
    public record OfAllPackages() implements Effect {}

    private static final Pattern DETAIL =
            Pattern.compile("Optional(?:\\.empty|\\[(.*?)]) Optional(?:\\.empty|\\[(.*?)])");

    public PackageChange {
        units = List.copyOf(units);
    }

    /** Returns the change that reverts this one. */
    public PackageChange reversed() {
        return new PackageChange(name, after, before, units);
    }

    /** Returns the versions as an {@link Act#details detail}. Released plans are compared with this exact form. */
    public String detail() {
        return Stream.of(before, after)
                .map(version -> version.isEmpty() ? "Optional.empty" : "Optional[" + version + "]")
                .collect(Collectors.joining(" "));
    }

    /** Reads the changes from the details of an act, which is all that a released journal has of them. */
    public static List<PackageChange> fromDetails(Map<String, String> details) {
        return new TreeMap<>(details)
                .entrySet().stream()
                        .flatMap(detail -> DETAIL.matcher(detail.getValue())
                                .results()
                                .map(versions -> new PackageChange(
                                        detail.getKey(),
                                        Objects.toString(versions.group(1), ""),
                                        Objects.toString(versions.group(2), ""),
                                        List.of())))
                        .toList();
    }
}
