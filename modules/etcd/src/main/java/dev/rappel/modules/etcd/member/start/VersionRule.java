package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.PendingDowngradeProbe;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.UnreadableWalEntries;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the binary can start on the version of the member's data. */
final class VersionRule implements StartRule {
    private static final String COMPATIBILITY = "next-cluster-version-compatible";

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        if (start.version().isEmpty()) {
            return List.of();
        }
        MinorVersion next = MinorVersion.of(start.version().get());
        boolean sameMinor =
                start.member().isRunning() && start.member().runningMinor().equals(Optional.of(next));
        Optional<MinorVersion> data = sameMinor ? Optional.of(next) : dataVersion(start, probe);
        if (data.isEmpty()) {
            return List.of();
        }
        Optional<Fault> fault;
        if (!next.equals(data.get()) && !next.isNextTo(data.get())) {
            fault = Optional.of(skippedMinor(start, probe, data.get(), next));
        } else if (EtcdVersions.DOWNGRADE_BY_OPTION.includes(next)) {
            fault = compatibility(start, probe, data.get());
        } else if (next.compareTo(data.get()) < 0) {
            fault = downgradeNotEnabled(probe, data.get(), next);
        } else {
            fault = sameMinor && EtcdVersions.HIDDEN_DOWNGRADE.includes(next)
                    ? hiddenDowngrade(start, probe)
                    : Optional.empty();
        }
        if (fault.isPresent() && !sameMinor && startsOnAnySnapshot(probe, data.get(), next)) {
            return List.of(Fault.advice(fault.get().problem()));
        }
        return fault.stream().toList();
    }

    /** Returns the newer of the storage version and the cluster version; empty if the member has no data. */
    private static Optional<MinorVersion> dataVersion(MemberStart start, StartProbe probe)
            throws Failure, InterruptedException {
        boolean keepsDirectory =
                start.directories().map(MemberStart.Directories::data).equals(start.previousData())
                        || probe.nextData().map(NextData::isSame).orElse(true);
        if (!keepsDirectory) {
            return probe.storedVersion();
        }
        Optional<MinorVersion> reported = probe.self().stream()
                .flatMap(self -> Stream.concat(self.status().storage().stream(), Stream.of(self.clusterVersion())))
                .flatMap(text -> MinorVersion.parse(text).stream())
                .max(MinorVersion::compareTo);
        return reported.isPresent() ? reported : probe.storedVersion().or(start.member()::runningMinor);
    }

    /** A restored cluster decides its version again. Only the storage version binds it, which 3.6 has introduced. */
    private static boolean startsOnAnySnapshot(StartProbe probe, MinorVersion data, MinorVersion next)
            throws Failure, InterruptedException {
        Optional<NextData> stored = probe.nextData();
        return (next.compareTo(data) > 0 || !EtcdVersions.STORAGE_VERSION.includes(next))
                && stored.isPresent()
                && probe.nextDatabase().filter(stored.get()::isFreshlyRestored).isPresent();
    }

    private static Fault skippedMinor(MemberStart start, StartProbe probe, MinorVersion data, MinorVersion next)
            throws Failure, InterruptedException {
        // A newer etcd may read the data, but cannot work with peers that are two versions behind.
        boolean proven = next.compareTo(data) < 0
                || (!start.has(MemberStart.Trait.OUTAGE_ALLOWED)
                        && !probe.peers().isEmpty());
        return Fault.harmIf(
                proven,
                new HostProblem(
                        "the member's data is at version %s, and etcd %s cannot skip a minor version"
                                .formatted(data, next),
                        "keep %s installed, and change one minor version at a time: etcd-change-version.yml"
                                .formatted(start.member().runningMinor().orElse(data))));
    }

    private static Optional<Fault> downgradeNotEnabled(StartProbe probe, MinorVersion data, MinorVersion next)
            throws Failure, InterruptedException {
        boolean enabled = probe.own().enabledDowngrade().isPresent();
        if (enabled && probe.host().isPlanning()) {
            return Optional.empty(); // The leader lowers the version within seconds.
        }
        return Optional.of(Fault.harm(new HostProblem(
                        "the member has storage version %s, on which etcd %s cannot start: the downgrade %s"
                                .formatted(data, next, enabled ? "has not taken effect yet" : "is not enabled"),
                        ("enable it first, with `etcd.downgrade: {target: \"%2$s\", state: enabled}`, or run etcd-downgrade-%1$s-to-%2$s.yml;"
                                        + " to stay at %1$s, keep it installed")
                                .formatted(data, next)))
                .restingOn(StartInput.CLUSTER));
    }

    /** 3.4 needs its option on the data of 3.5, and then until a raft snapshot covers the entry that has set 3.5. */
    private static Optional<Fault> compatibility(MemberStart start, StartProbe probe, MinorVersion data)
            throws Failure, InterruptedException {
        VersionNumber version = start.version().orElseThrow();
        boolean configured =
                start.config().value(COMPATIBILITY).filter(EtcdOptions::isOn).isPresent();
        if (start.isUnchanged() || (configured && !EtcdVersions.ONE_WAY_UPGRADE.includes(version))) {
            return Optional.empty();
        }
        boolean known = start.config().parseError().isEmpty();
        MinorVersion successor = EtcdVersions.DOWNGRADE_BY_OPTION.lastMinor().next();
        if (data.equals(successor) || start.member().runningMinor().equals(Optional.of(successor))) {
            // While the cluster is still at 3.4, it would start, but leave metadata that a later 3.5 trusts.
            return Optional.of(Fault.harmIf(
                            known && data.equals(successor),
                            new HostProblem(
                                    "etcd " + version.written() + " cannot start on 3.5 data without " + COMPATIBILITY
                                            + (configured ? ", which needs 3.4.32" : ""),
                                    "to downgrade, run etcd-downgrade-3.5-to-3.4.yml; to stay at 3.5, reinstall 3.5: "
                                            + successor.rollbackPlaybook()))
                    .restingOn(StartInput.OPTIONS));
        }
        return known && !configured && MinorStepRules.replays(probe, UnreadableWalEntries.VERSION_3_5)
                ? Optional.of(Fault.harm(new HostProblem(
                                "the member's WAL still sets the cluster version 3.5, on which etcd 3.4 exits without "
                                        + COMPATIBILITY,
                                "set " + COMPATIBILITY + "=true again, until the member has written a raft snapshot"))
                        .restingOn(StartInput.OPTIONS))
                : Optional.empty();
    }

    /** A 3.5 member that is stopped while a downgrade is enabled cannot start again, even after it is cancelled. */
    private static Optional<Fault> hiddenDowngrade(MemberStart start, StartProbe probe)
            throws Failure, InterruptedException {
        // The status reports it for the whole cluster.
        if (start.occasion() == Occasion.HEALTH
                || PendingDowngradeProbe.pending(new Etcd(probe.host(), probe.connections()), probe.own())
                        != DowngradeStatus.ON) {
            return Optional.empty();
        }
        // With a newer peer, it is the downgrade to 3.5 itself.
        return PendingDowngradeProbe.pending(
                                new Etcd(probe.host(), probe.connections()),
                                new Etcd(probe.host(), probe.connections()).survey(Scope.CLUSTER, Wait.BRIEF))
                        == DowngradeStatus.ON
                ? Optional.of(Fault.harm(new HostProblem(
                                "a downgrade is enabled on the cluster, which prevents etcd 3.5 from starting",
                                PendingDowngradeProbe.CANCEL_HELP))
                        .restingOn(StartInput.CLUSTER))
                : Optional.empty();
    }
}
