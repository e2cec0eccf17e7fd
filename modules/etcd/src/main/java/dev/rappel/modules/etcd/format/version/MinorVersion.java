package dev.rappel.modules.etcd.format.version;

import dev.rappel.engine.value.VersionNumber;
import java.util.Optional;

/**
 * A minor version of etcd, such as 3.6, which determines the compatibility of options, data and
 * members.
 */
public record MinorVersion(long major, long minor) implements Comparable<MinorVersion> {

    /** Returns the minor version of a full version. */
    public static MinorVersion of(VersionNumber version) {
        return new MinorVersion(version.major(), version.minor());
    }

    /** Parses {@code 3.6} or {@code 3.6.14}; empty for anything else. */
    public static Optional<MinorVersion> parse(String text) {
        return VersionNumber.parse(text).filter(v -> v.parts().size() >= 2).map(MinorVersion::of);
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

    public boolean isSupported() {
        return compareTo(EtcdVersions.OLDEST) >= 0 && compareTo(EtcdVersions.NEWEST) <= 0;
    }

    /** Returns the bundled playbook that rolls a downgraded cluster back to this version. */
    public String rollbackPlaybook() {
        return "etcd-back-to-" + this + ".yml";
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
