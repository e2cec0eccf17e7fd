package dev.rappel.modules.etcd.change.binary;

import java.util.regex.Pattern;

/**
 * A directory whose name may contain the version of its binaries, such as {@code /opt/etcd-v3.7.1}.
 *
 * @param path the real path
 */
record VersionedDirectory(String path) {
    private static final Pattern VERSION = Pattern.compile("(?<![\\d.])\\d+\\.\\d+(\\.\\d+)?");

    /** Whether the path names version {@code before} but not {@code after}. */
    boolean isRightOnlyFor(String before, String after) {
        return VERSION.matcher(path)
                .results()
                .anyMatch(named -> isOf(named.group(), before) && !isOf(named.group(), after));
    }

    private static boolean isOf(String named, String version) {
        return (version + ".").startsWith(named + ".");
    }
}
