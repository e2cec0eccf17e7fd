package dev.rappel.modules.etcd.member.discovery;

/**
 * A data directory.
 *
 * @param snapshot the name of the newest raft snapshot, {@code term-index.snap}; empty if there
 *     is none
 * @param snapshotTime when it was written, in seconds since the epoch; 0 if there is none
 * @param dbBytes the size of the database
 * @param freeBytes the free space on its file system
 * @param isOpen whether the running member uses this database
 */
public record DataDirectory(
        String path, String snapshot, double snapshotTime, long dbBytes, long freeBytes, boolean isOpen) {
    /** The raft index of the newest snapshot; 0 for none. */
    public long snapshotIndex() {
        return indexOf(snapshot);
    }

    static long indexOf(String snapshot) {
        return snapshot.isEmpty()
                ? 0
                : Long.parseUnsignedLong(
                        snapshot.substring(snapshot.indexOf('-') + 1, snapshot.length() - ".snap".length()), 16);
    }
}
