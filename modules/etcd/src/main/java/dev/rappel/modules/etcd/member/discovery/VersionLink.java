package dev.rappel.modules.etcd.member.discovery;

/**
 * A symlink in a binary's path that selects its version, such as {@code current → v3.7.1}.
 *
 * @param path the path of the symlink
 * @param target its literal target, which contains the version
 */
public record VersionLink(String path, String target) {
    /** Returns this link retargeted to another version. */
    public VersionLink retargeted(String before, String after) {
        return new VersionLink(path, target.replace(before, after));
    }

    /** Returns the absolute path that the link leads to. */
    public String destination() {
        return target.startsWith("/") ? target : path.substring(0, path.lastIndexOf('/') + 1) + target;
    }
}
