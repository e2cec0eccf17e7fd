package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.FileContent;
import dev.rappel.modules.etcd.member.discovery.FileRevert;

/**
 * A member's TLS file and its new content.
 *
 * @param description the description for the plan
 * @param needsRestart whether etcd reads it only when it starts
 */
record RenewedFile(HostFile old, FileContent content, String description, boolean needsRestart) {
    /**
     * Returns the temporary path on the host at which the new file is staged until all files are moved into place.
     */
    String staged() {
        return sibling(old.path(), ".rappel-new");
    }

    /** Returns the revert from the backup that {@code exchange.sh} keeps. */
    FileRevert revert() {
        return new FileRevert(old.path(), old.sha256(), content.sha256(), backupOf(old.path()));
    }

    static String backupOf(String path) {
        return sibling(path, ".rappel-before");
    }

    private static String sibling(String path, String suffix) {
        int slash = path.lastIndexOf('/');
        return path.substring(0, slash + 1) + "." + path.substring(slash + 1) + suffix;
    }
}
