package dev.rappel.modules.etcd.job.downgrade;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.EmptyEntries;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.Poller;
import dev.rappel.modules.etcd.cluster.impact.ForecastText;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.cluster.impact.MemberTuning;
import dev.rappel.modules.etcd.cluster.impact.WalScan;
import dev.rappel.modules.etcd.member.start.ChangeHazards;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gets the members to write a raft snapshot right before a downgrade is enabled, so that their {@link WalScan} is short.
 *
 * <p>It appends entries that change nothing until {@code snapshot-count} is reached, and waits for etcd to purge the
 * segments beyond {@code max-wals}. That needs no restart, and can be
 * interrupted at any point.
 */
record WalShortening(HostAccess host, MemberAccessByHost connections, ImpactSettings settings) {
    private static final NoteKind MAY_STALL = new NoteKind("etcd-wal-not-shortened");

    /** After this, etcd's clients give their requests up, and short leases expire. */
    private static final Duration HARMFUL_STALL = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** etcd purges every 30 s. */
    private static final Duration PURGE_TIMEOUT = Duration.ofSeconds(35);

    private static final Duration PURGE_POLL_INTERVAL = Duration.ofSeconds(1);

    /** @param entries how many to append; 0 if none is needed, or none helps */
    private record Need(Map<String, WalScan> scans, Duration limit, long entries) {
        boolean needsSnapshot() {
            return scans.values().stream().anyMatch(scan -> scan.needsSnapshot(limit));
        }

        boolean needsPurge() {
            return scans.values().stream().anyMatch(scan -> scan.needsPurge(limit));
        }

        List<String> retainingTooMuch(Duration tolerated) {
            return scans.entrySet().stream()
                    .filter(scan -> scan.getValue().retainsTooMuch(tolerated))
                    .map(Map.Entry::getKey)
                    .sorted()
                    .toList();
        }

        /** Fails if a scan is too long even after these entries. */
        void requireAttainable() throws Failure {
            List<String> hosts = scans.keySet().stream()
                    .filter(host -> Objects.requireNonNull(scans.get(host)).needsSnapshotAfter(entries, limit))
                    .sorted()
                    .toList();
            if (!hosts.isEmpty()) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                "the WAL scan of " + String.join(", ", hosts) + " cannot be shortened enough")
                        .why(
                                entries == 0
                                        ? "the next raft snapshot is too many log entries away"
                                        : "the members write their raft snapshots at different log entries");
            }
        }
    }

    /** Returns the act unless the WAL is known to be short enough. */
    Optional<Act> plan(ClusterState cluster) throws InterruptedException {
        if (!settings.shortenWal()) {
            return Optional.empty();
        }
        Need need;
        try {
            need = measure(cluster);
        } catch (Failure unreadable) {
            return Optional.of(act("if the WAL is long; it could not be measured: " + unreadable.getMessage()));
        }
        if (!need.needsSnapshot()
                && !need.needsPurge()
                && need.retainingTooMuch(tolerated()).isEmpty()) {
            return Optional.empty();
        }
        WalScan longest = Collections.max(need.scans().values(), Comparator.comparing(WalScan::stall));
        String risk = "a member could stall for %s on %s of WAL"
                .formatted(ForecastText.seconds(longest.stall()), QuantityText.size(longest.bytes()));
        if (!need.needsSnapshot()) {
            return Optional.of(act("none is needed, but etcd reads all WAL segments; a member could stall for "
                    + ForecastText.seconds(longest.stall())
                    + (need.needsPurge() ? " until it has purged the oldest" : "")));
        }
        String description = need.entries() == 0
                ? "needed, but probably too many log entries away; " + risk
                : String.format(Locale.ROOT, "forced by up to %,d empty log entries, or %s", need.entries(), risk);
        return Optional.of(act(description));
    }

    /** Returns the longest stall that is no hazard. */
    private Duration tolerated() {
        return settings.maxStall().orElse(HARMFUL_STALL);
    }

    private static Act act(String description) {
        return Act.quiet(Act.Kind.CHANGE, "raft snapshots", description).withEffects(List.of(Approval.PRECAUTION));
    }

    private Need measure(ClusterState cluster) throws Failure, InterruptedException {
        record Measured(String host, MemberTuning tuning, WalScan scan) {}
        List<HostAccess> hosts = host.partitionHosts().stream()
                .filter(each -> cluster.on(each.name()).isPresent())
                .toList();
        List<Measured> members = Parallel.all(hosts, each -> {
            MemberStatus status = cluster.on(each.name()).orElseThrow().status();
            MemberTuning tuning = MemberTuning.read(new Etcd(each, connections), status);
            return new Measured(each.name(), tuning, WalScan.read(new Etcd(each, connections), status, tuning));
        });
        Map<String, WalScan> scans = members.stream().collect(Collectors.toMap(Measured::host, Measured::scan));
        Duration limit = settings.limit(members.stream().map(Measured::tuning).toList());
        return new Need(scans, limit, WalScan.emptyEntriesNeeded(scans.values(), limit));
    }

    /**
     * Performs the act. If that fails, the stall that remains is a hazard once it is long, or exceeds a limit that the operator has set.
     *
     * @param isRollback whether only the operator's own limit may stop the run
     */
    void run(Duration timeout, boolean isRollback) throws Failure, InterruptedException {
        try {
            host.reportOutcome(shorten(timeout));
        } catch (Failure failure) {
            boolean measures = !isRollback && settings.maxStall().isEmpty();
            goOnDespite(failure, measures ? remainingStall() : Duration.ZERO);
        }
    }

    /** @param stall zero if it was not measured */
    void goOnDespite(Failure failure, Duration stall) throws Failure {
        if (settings.maxStall().isPresent()) {
            Failures.throwIfUnreachable(failure);
            requireAccepted("for longer than etcd_max_stall", failure);
        } else if (stall.compareTo(HARMFUL_STALL) > 0) {
            requireAccepted("for " + ForecastText.seconds(stall), failure);
        } else {
            host.reportNote(MAY_STALL.of("enabling the downgrade may stall the members: " + failure.getMessage()));
        }
    }

    /** A stall that cannot be measured is no evidence. */
    private Duration remainingStall() throws InterruptedException {
        try {
            host.expireObservations();
            return WalScan.longestStall(
                    measure(new Etcd(host, connections).survey()).scans().values());
        } catch (Failure unreadable) {
            return Duration.ZERO;
        }
    }

    private void requireAccepted(String howLong, Failure cause) throws Failure {
        Hazard hazard = ChangeHazards.LONG_STALL.of(
                "enabling the downgrade could stall a member " + howLong + ": " + cause.getMessage());
        if (!host.proceedsDespite(hazard)) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "the downgrade was not enabled, because it could stall a member " + howLong)
                    .why(cause.getMessage())
                    .help(hazard.help())
                    .cause(cause);
        }
    }

    private String shorten(Duration timeout) throws Failure, InterruptedException {
        Countdown countdown = new Countdown(host, timeout);
        ClusterState cluster = new Etcd(host, connections).survey();
        Need need = measure(cluster);
        List<String> retaining = need.retainingTooMuch(tolerated());
        if (!retaining.isEmpty()) {
            throw Failure.of(
                            Failure.Kind.FAILED,
                            String.join(", ", retaining) + " would read all WAL segments that etcd keeps")
                    .why("no raft snapshot shortens that, but a lower `max-wals` does");
        }
        String outcome = need.needsSnapshot() ? forceSnapshots(cluster, need, countdown) : "no raft snapshot is needed";
        awaitPurge(cluster, need.needsSnapshot() ? measureAgain(cluster) : need);
        return outcome;
    }

    private Need measureAgain(ClusterState cluster) throws Failure, InterruptedException {
        host.expireObservations();
        return measure(cluster);
    }

    private void awaitPurge(ClusterState cluster, Need first) throws Failure, InterruptedException {
        Countdown countdown = new Countdown(host, PURGE_TIMEOUT);
        // The members purge at different times, and those that were first go on writing meanwhile.
        Set<String> waiting = new HashSet<>(first.scans().keySet());
        for (Need need = first; !countdown.isOver(); need = measureAgain(cluster)) {
            need.scans().forEach((name, scan) -> {
                if (!scan.needsPurge(first.limit())) {
                    waiting.remove(name);
                }
            });
            if (waiting.isEmpty()) {
                return;
            }
            host.reportProgress("waiting for etcd to purge its oldest WAL segments " + countdown);
            host.pause(PURGE_POLL_INTERVAL);
        }
    }

    private String forceSnapshots(ClusterState cluster, Need need, Countdown countdown)
            throws Failure, InterruptedException {
        if (need.entries() == 0 || settings.maxStall().isPresent()) {
            need.requireAttainable(); // otherwise a shorter stall is still worth having
        }
        List<HostAccess> due = host.partitionHosts().stream()
                .filter(each -> Optional.ofNullable(need.scans().get(each.name()))
                        .filter(scan -> scan.entriesUntilSnapshot() <= need.entries())
                        .isPresent())
                .toList();
        long target = 0;
        for (HostAccess member : due) {
            WalScan scan = Objects.requireNonNull(need.scans().get(member.name()));
            target = Math.max(target, scan.snapshotIndex() + scan.snapshotCount() + 1);
        }
        long appended = new EmptyEntries(new Etcd(host, connections), cluster).appendUntil(target, countdown);
        // A member that runs with another snapshot-count than its files say never gets there.
        Duration grace = Collections.min(List.of(countdown.remaining(), Duration.ofSeconds(10)));
        Poller.until(
                host,
                grace,
                POLL_INTERVAL,
                "raft snapshots",
                "not every member has written a raft snapshot",
                () -> withoutSnapshot(due, need.scans()));
        need.requireAttainable();
        return String.format(
                Locale.ROOT,
                "raft snapshots written on %s, after %,d empty log entries",
                due.stream().map(HostAccess::name).collect(Collectors.joining(", ")),
                appended);
    }

    private List<ClusterProblem> withoutSnapshot(List<HostAccess> due, Map<String, WalScan> before)
            throws Failure, InterruptedException {
        List<NewestRaftSnapshot> now = Parallel.all(due, each -> NewestRaftSnapshot.of(new Etcd(each, connections)));
        return now.stream()
                .filter(newest -> newest.index()
                        <= Objects.requireNonNull(before.get(newest.host().name()))
                                .snapshotIndex())
                .map(newest -> new ClusterProblem(
                        newest.host().name(), "its newest is still at log entry " + newest.index(), ""))
                .toList();
    }
}
