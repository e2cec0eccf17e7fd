package dev.rappel.modules.host;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A kernel release as printed by {@code uname -r}.
 *
 * @param version the upstream version and the distribution's revision
 * @param flavor the part that is constant across updates, such as {@code cloud-amd64}
 */
record KernelRelease(String name, String version, String flavor) {
    /** Matches {@code 4.18.0-553.16.1.el8_10.x86_64+debug}. */
    private static final Pattern RPM = Pattern.compile("(.*)\\.((?:x86_64|aarch64|ppc64|s390x|riscv64|i686).*)");

    /**
     * Matches {@code 6.1.0-27-cloud-amd64}, {@code 6.12.74+deb13+1-amd64} and {@code
     * 6.4.0-150600.21-default}.
     */
    private static final Pattern DASHED = Pattern.compile("([^-]*(?:-rc\\d+)?(?:-\\d+(?:[.+][^-]*)?)?)(?:-(.*))?");

    private static final Pattern DISTRIBUTION_TAG = Pattern.compile("\\.(el|fc|amzn)\\d+");
    private static final Pattern SEGMENT = Pattern.compile("\\d+|[A-Za-z]+");

    static KernelRelease parse(String name) {
        Matcher rpm = RPM.matcher(name);
        if (rpm.matches()) {
            // Letters other than the distribution tag indicate a different kernel package: uek, rt,
            // elrepo.
            String variant =
                    DISTRIBUTION_TAG.matcher(rpm.group(1)).replaceAll("").replaceAll("[^a-z]", "");
            return new KernelRelease(name, rpm.group(1), variant + "." + rpm.group(2));
        }
        Matcher dashed = DASHED.matcher(name);
        return dashed.matches()
                ? new KernelRelease(name, dashed.group(1), Objects.requireNonNullElse(dashed.group(2), ""))
                : new KernelRelease(name, name, "");
    }

    /** Returns the newest installed kernel of the same flavor, or empty if this release is already the newest. */
    Optional<String> replacement(List<String> installed) {
        return installed.stream()
                .map(KernelRelease::parse)
                .filter(other -> other.flavor.equals(flavor))
                .max((one, other) -> Arrays.compare(one.segments(), other.segments(), KernelRelease::compareSegments))
                .map(KernelRelease::name)
                .filter(newest -> !newest.equals(name));
    }

    private String[] segments() {
        return SEGMENT.matcher(version).results().map(MatchResult::group).toArray(String[]::new);
    }

    /**
     * Compares two version segments. As in rpm, a numeric segment is newer than an alphabetic one, so {@code
     * 553.16.el8} is newer than {@code 553.el8}.
     */
    private static int compareSegments(String one, String other) {
        boolean oneIsNumber = Character.isDigit(one.charAt(0));
        boolean otherIsNumber = Character.isDigit(other.charAt(0));
        if (oneIsNumber != otherIsNumber) {
            return Boolean.compare(oneIsNumber, otherIsNumber);
        }
        return oneIsNumber ? new BigInteger(one).compareTo(new BigInteger(other)) : one.compareTo(other);
    }
}
