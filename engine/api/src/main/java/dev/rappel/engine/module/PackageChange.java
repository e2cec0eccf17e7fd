package dev.rappel.engine.module;

import java.util.List;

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

    public PackageChange {
        units = List.copyOf(units);
    }

    /** Returns the change that reverts this one. */
    public PackageChange reversed() {
        return new PackageChange(name, after, before, units);
    }

    /** Returns the versions as an {@link Act#details detail}. */
    public String detail() {
        return (before.isEmpty() ? "absent" : before) + " → " + (after.isEmpty() ? "absent" : after);
    }
}
