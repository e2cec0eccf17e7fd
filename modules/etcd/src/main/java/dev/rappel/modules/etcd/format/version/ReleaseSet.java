package dev.rappel.modules.etcd.format.version;

import dev.rappel.engine.value.VersionNumber;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The releases of etcd that share a capability or defect. A pre-release counts as its release. */
public final class ReleaseSet {
    private static final long ANY = Long.MAX_VALUE;

    private record Bound(MinorVersion minor, long patch) {
        static Bound of(VersionNumber release) {
            return new Bound(MinorVersion.of(release), release.patch());
        }

        static Bound parse(String version) {
            return of(VersionNumber.parse(version).orElseThrow());
        }

        Bound endOfMinor() {
            return new Bound(minor, ANY);
        }

        boolean isAtMost(Bound other) {
            return minor.equals(other.minor) ? patch <= other.patch : minor.compareTo(other.minor) < 0;
        }

        @Override
        public String toString() {
            return minor + "." + patch;
        }
    }

    private record Interval(Bound first, Bound last) {}

    private final List<Interval> intervals;

    private ReleaseSet(List<Interval> intervals) {
        this.intervals = intervals;
    }

    private ReleaseSet(Bound first, Bound last) {
        this(List.of(new Interval(first, last)));
    }

    static ReleaseSet since(String version) {
        return new ReleaseSet(Bound.parse(version), new Bound(new MinorVersion(ANY, ANY), ANY));
    }

    static ReleaseSet through(String minor) {
        return new ReleaseSet(Bound.parse("0.0.0"), Bound.parse(minor).endOfMinor());
    }

    static ReleaseSet only(String minor) {
        return restOfMinor(minor + ".0");
    }

    static ReleaseSet restOfMinor(String release) {
        Bound first = Bound.parse(release);
        return new ReleaseSet(first, first.endOfMinor());
    }

    static ReleaseSet between(String firstRelease, String lastRelease) {
        return new ReleaseSet(Bound.parse(firstRelease), Bound.parse(lastRelease));
    }

    ReleaseSet or(ReleaseSet later) {
        return new ReleaseSet(
                Stream.concat(intervals.stream(), later.intervals.stream()).toList());
    }

    public boolean includes(VersionNumber release) {
        return covers(Bound.of(release), Bound.of(release));
    }

    /** Whether every release of this minor version is included. */
    public boolean includes(MinorVersion minor) {
        return covers(new Bound(minor, 0), new Bound(minor, ANY));
    }

    private boolean covers(Bound first, Bound last) {
        return intervals.stream().anyMatch(interval -> interval.first.isAtMost(first) && last.isAtMost(interval.last));
    }

    /** Returns the newest minor version of a set that has an upper bound. */
    public MinorVersion lastMinor() {
        return intervals.getLast().last.minor;
    }

    /** Describes a set whose bounds are all releases, such as {@code 3.4.44 to 3.4.45}. */
    public String describe() {
        return intervals.stream()
                .map(interval -> interval.first + " to " + interval.last)
                .collect(Collectors.joining(" and "));
    }
}
