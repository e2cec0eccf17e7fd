package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.snapshot.BackendProgress;
import dev.rappel.modules.etcd.snapshot.HostDatabase;
import java.util.Optional;

/**
 * Checks that the directories of a checkpoint still hold a member's latest data.
 *
 * <p>A changed setting alone proves nothing: the member may have failed to start on the new directory, or have created
 * an empty database there. So the contents decide. The member has moved if the old directory is gone, or if the new one
 * has raft entries that the old one lacks.
 *
 * @param serving whether the member serves clients now
 */
record DirectoryCheck(HostAccess host, MemberCheckpoint before, MemberCheckpoint now, boolean serving) {

    /** Whether the member's directories are not those of the checkpoint. */
    static boolean isNeeded(MemberCheckpoint before, MemberCheckpoint now) {
        return differs(before.database(), now.database()) || differs(before.wal(), now.wal());
    }

    private static boolean differs(Optional<MemberDirectory> before, Optional<MemberDirectory> now) {
        return before.isPresent() && now.filter(before.get()::isSamePlace).isEmpty();
    }

    /** Returns the denial, if any. */
    Optional<GuardVerdict.Denied> evaluate() throws Failure, InterruptedException {
        boolean databaseDiffers = differs(before.database(), now.database());
        if (databaseDiffers) {
            Optional<String> old = locate(before.database().orElseThrow());
            if (old.isEmpty() || isDatabaseAhead(old.get())) {
                return deny("data", before.database().get(), now.database());
            }
        }
        if (differs(before.wal(), now.wal())) {
            Optional<String> old = locate(before.wal().orElseThrow());
            // A member that serves from a new, empty database has a new WAL too.
            if (old.isEmpty() || (serving && !databaseDiffers) || isWalAhead(old.get())) {
                return deny("WAL", before.wal().get(), now.wal());
            }
        }
        return Optional.empty();
    }

    /** Returns where the content that a rollback leaves in the directory is now; empty if it is gone or mounted over. */
    private Optional<String> locate(MemberDirectory directory) throws Failure, InterruptedException {
        return MemberDirectory.at(host, directory.path())
                        .getFirst()
                        .filter(directory::isSamePlace)
                        .isPresent()
                ? Optional.of(directory.path())
                : directory.backup(host);
    }

    private boolean isDatabaseAhead(String old) throws Failure, InterruptedException {
        if (now.database().isEmpty()) {
            return false;
        }
        long oldIndex = progress(host, old).map(BackendProgress::index).orElse(-1L);
        // A running member's latest entries may not be in its database file yet.
        return progress(host, now.database().get().path())
                .map(current -> serving ? current.index() >= oldIndex : current.index() > oldIndex)
                .orElse(serving);
    }

    private boolean isWalAhead(String old) throws Failure, InterruptedException {
        String script = ScriptFactory.text(DirectoryCheck.class, "wal-continues.sh");
        return now.wal().isPresent()
                && host.run(ScriptFactory.reading(script, old, now.wal().get().path()))
                        .ok();
    }

    static Optional<BackendProgress> progress(HostAccess host, String directory) throws Failure, InterruptedException {
        return HostDatabase.read(host, directory + "/db", BackendProgress::read);
    }

    private Optional<GuardVerdict.Denied> deny(String kind, MemberDirectory old, Optional<MemberDirectory> current) {
        String state = current.map(directory -> directory.path().equals(old.path())
                        ? "is on the file system mounted at " + directory.mount() + " now"
                        : "is in " + display(directory) + " now")
                .orElse("is no longer there");
        return Optional.of(new GuardVerdict.Denied(
                GuardVerdict.Reason.DATA_MOVED,
                "%s would start on the %s directory %s, but its latest data %s"
                        .formatted(now.unit(), kind, display(old), state),
                "keep the new directory and revert the other changes with a playbook; or stop the member, move its data"
                        + " back to " + display(old) + ", and restore the setting",
                ModuleCall.nothing()));
    }

    private static String display(MemberDirectory directory) {
        return directory.path().replaceFirst(MemberCheckpoint.DATABASE_DIRECTORY + "$", "");
    }
}
