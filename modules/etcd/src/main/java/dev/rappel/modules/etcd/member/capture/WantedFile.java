package dev.rappel.modules.etcd.member.capture;

/**
 * A file to copy from a member's host.
 *
 * @param required whether the member cannot start without it
 */
public record WantedFile(String path, Use use, boolean required) {
    /** What the member uses a file for. */
    public enum Use {
        /** etcd, etcdctl or etcdutl. */
        ETCD_BINARY,
        /** A script or binary that the unit runs. */
        COMMAND,
        CONFIGURATION
    }
}
