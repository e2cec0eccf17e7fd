package dev.rappel.lab.release;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Identifies a release by version and architecture, and derives its file names. */
record ReleaseId(EtcdVersion version, ReleaseArch arch) {
    /** The name of the checksum file next to the archives. */
    static final String SUMS = "SHA256SUMS";

    private static final Pattern ARCHIVE =
            Pattern.compile("etcd-v(\\d+)\\.(\\d+)\\.(\\d+)-linux-([a-z0-9]+)\\.tar\\.gz");

    /** Parses an archive file name; empty if it is not the name of a release. */
    static Optional<ReleaseId> ofArchive(String fileName) {
        Matcher parts = ARCHIVE.matcher(fileName);
        if (!parts.matches()) {
            return Optional.empty();
        }
        for (ReleaseArch arch : ReleaseArch.values()) {
            if (arch.word().equals(parts.group(4))) {
                ReleaseId id = new ReleaseId(
                        new EtcdVersion(number(parts.group(1)), number(parts.group(2)), number(parts.group(3))), arch);
                // Reject non-canonical versions such as 3.07.1.
                return Optional.of(id).filter(i -> i.archiveName().equals(fileName));
            }
        }
        return Optional.empty();
    }

    private static int number(String digits) {
        return digits.length() > 4 ? 0 : Integer.parseInt(digits);
    }

    /** Returns the per-version directory name, such as {@code v3.7.1}. */
    String versionDirectory() {
        return "v" + version;
    }

    /** Returns the archive's top-level directory, which contains the binaries. */
    String topDirectory() {
        return "etcd-v" + version + "-linux-" + arch;
    }

    String archiveName() {
        return topDirectory() + ".tar.gz";
    }

    @Override
    public String toString() {
        return "etcd " + version + " for linux-" + arch;
    }
}
