package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BackendProgress;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.member.start.WalComparison;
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
                boolean empty = now.database().isEmpty()
                        || revision(now.database().get().path()).equals(Optional.of(1L));
                return deny("data", before.database().get(), now.database().filter(_ -> old.isPresent() || !empty));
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
        // A member that has bootstrapped again soon passes the raft index of a quiet cluster, but has none of its keys.
        Optional<Long> oldRevision = revision(old);
        if (revision(now.database().get().path())
                .filter(current -> current < oldRevision.orElse(0L))
                .isPresent()) {
            return false;
        }
        long oldIndex = progress(host, old).map(BackendProgress::index).orElse(-1L);
        // A running member's latest entries may not be in its database file yet.
        return progress(host, now.database().get().path())
                .map(current -> serving ? current.index() >= oldIndex : current.index() > oldIndex)
                .orElse(serving);
    }

    private Optional<Long> revision(String directory) throws Failure, InterruptedException {
        return HostDatabase.read(host, directory + "/db", BackendSummary::read).map(BackendSummary::revision);
    }

    private boolean isWalAhead(String old) throws Failure, InterruptedException {
        return now.wal().isPresent()
                && WalComparison.continues(host, old, now.wal().get().path());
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
                current.isEmpty()
                        ? "stop the member, put its data back in " + display(old)
                                + ", and restore the setting; if the data is lost, run etcd-health.yml"
                        : "check that the member has all its keys. If so, keep the new directory and revert the other changes with a playbook; or stop the member, set "
                                + display(old) + " aside, move the data back there, and restore the setting",
                ModuleCall.nothing()));
    }

    private static String display(MemberDirectory directory) {
        return directory.path().replaceFirst(MemberCheckpoint.DATABASE_DIRECTORY + "$", "");
    }
}
