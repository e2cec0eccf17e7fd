package dev.rappel.lab.release;

import dev.rappel.engine.text.Failure;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An etcd release version. The patch number is required, because each patch has its own archive.
 */
public record EtcdVersion(int major, int minor, int patch) implements Comparable<EtcdVersion> {
    private static final Pattern PATTERN =
            Pattern.compile("v?(0|[1-9]\\d{0,3})\\.(0|[1-9]\\d{0,3})\\.(0|[1-9]\\d{0,3})");
    private static final Pattern MINOR_ONLY = Pattern.compile("v?\\d{1,4}\\.\\d{1,4}");

    /**
     * Parses {@code 3.7.1} or {@code v3.7.1}.
     *
     * @throws Failure USAGE for any other format, including alphas and release candidates
     */
    public static EtcdVersion parse(String text) throws Failure {
        Matcher numbers = PATTERN.matcher(text);
        if (numbers.matches()) {
            return new EtcdVersion(
                    Integer.parseInt(numbers.group(1)),
                    Integer.parseInt(numbers.group(2)),
                    Integer.parseInt(numbers.group(3)));
        }
        Failure invalid = Failure.of(Failure.Kind.USAGE, "`" + text + "` is not a valid etcd version")
                .help("use major.minor.patch, such as 3.7.5");
        if (MINOR_ONLY.matcher(text).matches()) {
            throw invalid.why("the patch number is missing");
        }
        if (text.contains("-") || text.contains("+")) {
            throw invalid.why("the lab does not support alphas or release candidates");
        }
        throw invalid;
    }

    /** Returns the minor version, such as {@code 3.7}. */
    public String minorLine() {
        return major + "." + minor;
    }

    /** Whether this release includes {@code etcdutl}, which was added in 3.5. */
    public boolean hasEtcdutl() {
        return major > 3 || (major == 3 && minor >= 5);
    }

    @Override
    public int compareTo(EtcdVersion other) {
        return Comparator.comparingInt(EtcdVersion::major)
                .thenComparingInt(EtcdVersion::minor)
                .thenComparingInt(EtcdVersion::patch)
                .compare(this, other);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
