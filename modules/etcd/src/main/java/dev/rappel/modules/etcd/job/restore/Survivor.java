package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.database.BackendProgress;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.BoltTree;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.database.LogPosition;
import dev.rappel.modules.etcd.access.database.WalTail;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A member whose database is intact, with what its WAL adds to that. Its etcd need not run.
 *
 * @param size that of a snapshot of its database
 */
record Survivor(MemberToRestore member, BackendSummary backend, long size, WalTail log) {

    /** Returns empty if the member has no database that can be read, or one to which nothing was ever written. */
    static Optional<Survivor> read(HostAccess host, MemberToRestore member) throws Failure, InterruptedException {
        Optional<BackendSummary> backend = member.data().backend();
        if (backend.isEmpty() || backend.get().members().isEmpty()) {
            return Optional.empty();
        }
        record Stored(long applied, long size) {}
        Optional<Stored> stored = HostDatabase.read(
                host,
                member.database(),
                (source, length) ->
                        new Stored(BackendProgress.read(source, length).index(), BoltTree.usedLength(source, length)));
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        long applied = stored.get().applied;
        WalTail log;
        try {
            log = WalTail.read(host, member.segmentDirectory(), applied);
        } catch (Failure unreadable) {
            // A failing disk must not hide the database. Salvaging it fails with this error.
            Failures.throwIfUnreachable(unreadable);
            log = new WalTail(new LogPosition(0, applied), Optional.empty(), List.of());
        }
        Survivor survivor = new Survivor(member, backend.get(), stored.get().size, log);
        boolean wasWritten = survivor.maxRevision() > 1 || backend.get().authRevision() > 1;
        return wasWritten ? Optional.of(survivor) : Optional.empty();
    }

    /** Returns the one that an election would choose. Logs are comparable only within one history, so revisions come first. */
    static Optional<Survivor> newest(List<Survivor> survivors) {
        long highest = survivors.stream()
                .mapToLong(each -> each.backend.revision())
                .max()
                .orElse(0);
        return survivors.stream()
                .filter(each -> each.backend.revision() + each.log.pending().size() >= highest)
                .max(Comparator.comparing((Survivor each) -> each.log.end()).thenComparingLong(Survivor::maxRevision));
    }

    String host() {
        return member.host();
    }

    /** Empty if its WAL is lost. */
    Optional<String> cluster() {
        return member.data().cluster();
    }

    /** The revision after the pending writes, unless some of them change nothing. */
    long maxRevision() {
        return backend.revision() + log.pendingWrites();
    }

    /** The version that has written its data: the installed one, unless the data is of a newer one. */
    Optional<VersionNumber> version() {
        Member found = member.member();
        Optional<VersionNumber> binary = found.runningVersion().or(found::installed);
        Optional<MinorVersion> storage = backend.storage();
        if (storage.isPresent() && (binary.isEmpty() || storage.get().compareTo(MinorVersion.of(binary.get())) > 0)) {
            return VersionNumber.parse(storage.get() + ".0");
        }
        return binary;
    }

    /** Describes its data as the snapshot that will be made of it. */
    SnapshotSummary asSnapshot() {
        // The bump is added to the revision of the last key, which a pending write raises to the database's.
        long lastKeyRevision = log.pendingWrites() > 0 ? backend.revision() : backend.lastKeyRevision();
        return SnapshotSummary.beforeSalvage(
                new SnapshotSummary.Salvage(host(), log.end()),
                size,
                version().map(MinorVersion::of),
                cluster(),
                new BackendSummary(
                        lastKeyRevision,
                        backend.revision(),
                        backend.storage(),
                        backend.members(),
                        backend.alarms(),
                        backend.auth(),
                        backend.authRevision(),
                        backend.downgrade()));
    }

    /** Whether it has writes that a snapshot of its cluster, or of one that it was restored from, lacks. */
    boolean isNewerThan(SnapshotSummary snapshot) {
        if (maxRevision() <= snapshot.revision()) {
            return hasNewerUsersThan(snapshot);
        }
        if (!sharesLogWith(snapshot)) {
            return !hasOnlyBumped(snapshot);
        }
        boolean hasHigherRevision = backend.revision() > snapshot.revision();
        Optional<LogPosition> lastWrite = log.lastWrite();
        if (snapshot.salvage().isEmpty()) {
            return hasHigherRevision
                    || (lastWrite.isPresent() && lastWrite.get().isAfter(snapshot.position()));
        }
        // It may merely have applied what the other member has pending.
        return lastWrite.isPresent()
                ? lastWrite.get().isAfter(snapshot.position())
                : hasHigherRevision && log.end().isAfter(snapshot.position());
    }

    private boolean hasNewerUsersThan(SnapshotSummary snapshot) {
        // Another survivor may have the same changes pending in its WAL.
        boolean isCovered = snapshot.salvage().isPresent() && !log.end().isAfter(snapshot.position());
        return backend.authRevision() > snapshot.backend().authRevision() && sharesLogWith(snapshot) && !isCovered;
    }

    private boolean sharesLogWith(SnapshotSummary snapshot) {
        if (snapshot.cluster().isPresent() && cluster().isPresent()) {
            return snapshot.cluster().equals(cluster());
        }
        // 3.4 keeps the former members in a restored database, so there only the member's own ID counts.
        return member.isFromRestore()
                ? snapshot.backend().members().stream()
                        .anyMatch(listed -> member.data().member().equals(Optional.of(listed.id())))
                : member.data().sharesMemberWith(snapshot.backend());
    }

    /** Whether its revision is higher only because a restore has bumped it. */
    private boolean hasOnlyBumped(SnapshotSummary snapshot) {
        boolean isWrittenSince = log.pendingWrites() > 0
                || backend.revision() > member.restoredRevision().orElse(Long.MAX_VALUE);
        return !isWrittenSince && backend.revision() - member.liveBump() <= snapshot.revision();
    }

    /** Completes "its data ends at". */
    String describeEnd() {
        long pending = log.pendingWrites();
        return "revision " + backend.revision()
                + (pending == 0 ? "" : ", plus " + QuantityText.count(pending, "write") + " in its WAL");
    }
}
