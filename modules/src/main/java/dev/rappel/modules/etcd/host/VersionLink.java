package dev.rappel.modules.etcd.host;

/**
 * A symlink in a binary's path that selects its version, such as {@code current → v3.7.1}.
 *
 * @param path the path of the symlink
 * @param leads its literal target, which contains the version
 */
public record VersionLink(String path, String leads) {
    /** Returns this link retargeted to another version. */
    VersionLink turned(String before, String after) {
        return new VersionLink(path, leads.replace(before, after));
    }
}
