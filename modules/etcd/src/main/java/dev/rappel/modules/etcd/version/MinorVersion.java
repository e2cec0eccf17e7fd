package dev.rappel.modules.etcd.version;

import dev.rappel.engine.value.VersionNumber;
import java.util.Optional;

/**
 * A minor version of etcd, such as 3.6, which determines the compatibility of options, data and
 * members.
 */
public record MinorVersion(long major, long minor) implements Comparable<MinorVersion> {
    private static final MinorVersion OLDEST = new MinorVersion(3, 4);
    private static final MinorVersion NEWEST = new MinorVersion(3, 7);

    /** The first 3.4 patch release that supports a downgrade from 3.5 (etcd.io/docs: downgrade to 3.4). */
    private static final int FIRST_DOWNGRADE_PATCH = 32;

    /** Returns the minor version of a full version. */
    public static MinorVersion of(VersionNumber version) {
        return new MinorVersion(version.major(), version.minor());
    }

    /** Parses {@code 3.6} or {@code 3.6.14}; empty for anything else. */
    public static Optional<MinorVersion> parse(String text) {
        return VersionNumber.parse(text).filter(v -> v.parts().size() >= 2).map(MinorVersion::of);
    }

    /**
     * Whether this is a 3.4 release that must never run on data that a newer etcd has opened. It leaves stale 3.5
     * metadata behind, which the next 3.5 would trust (etcd-io/etcd#13514).
     */
    public static boolean isOneWay(VersionNumber release) {
        return of(release).equals(OLDEST) && release.patch() < FIRST_DOWNGRADE_PATCH;
    }

    /** Whether the two minor versions are adjacent. */
    public boolean isNextTo(MinorVersion other) {
        return major == other.major && Math.abs(minor - other.minor) == 1;
    }

    /** Returns the next minor version. */
    public MinorVersion next() {
        return new MinorVersion(major, minor + 1);
    }

    /**
     * Returns the adjacent version in the direction of {@code other}, or this one if they are
     * equal.
     */
    public MinorVersion towards(MinorVersion other) {
        return new MinorVersion(major, minor + Integer.signum(other.compareTo(this)));
    }

    /** Returns the bundled playbook of the step from this version to another; empty if there is none. */
    public Optional<String> playbookTo(MinorVersion other) {
        return isNextTo(other) && isSupported() && other.isSupported()
                ? Optional.of(
                        "etcd-%s-%s-to-%s.yml".formatted(compareTo(other) < 0 ? "upgrade" : "downgrade", this, other))
                : Optional.empty();
    }

    private boolean isSupported() {
        return compareTo(OLDEST) >= 0 && compareTo(NEWEST) <= 0;
    }

    /** Returns the bundled playbook that rolls a downgraded cluster back to this version. */
    public String rollbackPlaybook() {
        return equals(NEWEST) ? "etcd-downgrade-cancel.yml" : "etcd-back-to-" + this + ".yml";
    }

    @Override
    public int compareTo(MinorVersion other) {
        int order = Long.compare(major, other.major);
        return order == 0 ? Long.compare(minor, other.minor) : order;
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
