package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.Safeguard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.database.BackendProgress;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.change.binary.VersionRollback;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.downgrade.DowngradeModule;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.PackagedBinary;
import dev.rappel.modules.etcd.member.start.ChangeHazards;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.PlannedPackage;
import dev.rappel.modules.etcd.member.start.StartForecast;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes the work that changes a cluster's minor version, whichever module does it. */
record MinorVersionChanges(HostAccess host, GuardSettings settings) {
    private static final Pattern ENABLE_COMMAND = Pattern.compile(
            "(?s)etcdctl.*downgrade['\"]?\\s+['\"]?enable\\b|maintenance/downgrade.*ENABLE|ENABLE.*maintenance/downgrade");

    /** Whether an act may enable a downgrade, or replace etcd's package. */
    static boolean mayBegin(Act act) {
        return mayEnableDowngrade(act) || PlannedPackage.mayBeIn(act);
    }

    private static boolean mayEnableDowngrade(Act act) {
        return act.effects().contains(DowngradeModule.Enabling.INSTANCE)
                || act.effects(CommandOutline.class)
                        .anyMatch(command ->
                                ENABLE_COMMAND.matcher(command.text()).find());
    }

    /** Reviews an act that {@link #mayBegin} a change. */
    StartReview review(Act act, List<PendingChange> before) throws Failure, InterruptedException {
        String unit = EtcdGuardSettings.unit(settings, host.name());
        return mayEnableDowngrade(act) ? beforeDowngrade(unit) : beforePackages(act, before, unit);
    }

    /** The snapshot must precede this, because the members then convert their data. */
    private StartReview beforeDowngrade(String unit) throws Failure, InterruptedException {
        MemberAccessByHost connections = EtcdGuardSettings.connections(settings, host, unit, true);
        // Without an answer, the snapshot precedes the first member's stop.
        List<Safeguard> safeguards = new Etcd(host, connections)
                .survey(Scope.MEMBER, Wait.BRIEF).answered().stream()
                        .flatMap(
                                answered -> MinorVersion.parse(answered.status().version()).stream())
                        .map(running -> new MinorVersion(running.major(), running.minor() - 1))
                        .<Safeguard>map(target ->
                                new SnapshotSafeguard(host, Optional.empty(), connections, settings, target, false))
                        .toList();
        return StartReview.NONE.withSafeguards(safeguards);
    }

    private StartReview beforePackages(Act act, List<PendingChange> before, String unit)
            throws Failure, InterruptedException {
        if (!act.effects().contains(new PackageChange.OfAllPackages())) {
            return StartReview.NONE; // A task that names the package means to change it.
        }
        Optional<Member> member = MemberCheckpoint.discover(host, unit, unit);
        Optional<VersionNumber> installed = member.flatMap(Member::installed);
        if (member.isEmpty() || installed.isEmpty()) {
            return StartReview.NONE;
        }
        Optional<PlannedPackage> update = PlannedPackage.of(host, member.get(), before, List.of(act));
        Optional<VersionNumber> next = update.flatMap(planned -> planned.versionAfter(act));
        if (next.isEmpty() || MinorVersion.of(next.get()).equals(MinorVersion.of(installed.get()))) {
            return StartReview.NONE;
        }
        PackagedBinary owner = update.orElseThrow().owner();
        Hazard hazard = ChangeHazards.PACKAGE_UPDATE
                .of("updating the package %s would replace etcd %s with %s"
                        .formatted(
                                owner.name(),
                                installed.get().written(),
                                next.get().written()))
                .withRemedy("keep it out of the update: %s; to change the minor version, use the playbook of that step"
                        .formatted(owner.holdCommand()));
        return new StartReview(List.of(), Notices.of(hazard), List.of());
    }

    /**
     * Returns the snapshot before a start, if that changes the member's minor version.
     *
     * @param checkpoints the member's in this run, oldest first
     */
    List<Safeguard> beforeStart(
            Member member,
            StartForecast forecast,
            List<MemberCheckpoint> checkpoints,
            UpcomingStart upcoming,
            MemberAccessByHost connections)
            throws Failure, InterruptedException {
        boolean reverts = upcoming.purpose() == ServiceMember.Purpose.ROLLBACK;
        // The acts of a reversal do not say which binary they restore.
        Optional<MinorVersion> target = (reverts && !upcoming.before().isEmpty()
                        ? checkpoints.stream().findFirst().flatMap(MemberCheckpoint::installed)
                        : forecast.nextVersion())
                .map(MinorVersion::of);
        if (target.isEmpty()) {
            return List.of();
        }
        Optional<MinorVersion> previous = forecast.previousVersion().map(MinorVersion::of);
        boolean changes = previous.isPresent() && !previous.equals(target);
        if (!changes && member.process().isEmpty() && !reverts && !forecast.followsStart()) {
            changes = wasReplacedWhileDown(member, target.get(), checkpoints, connections);
        }
        if (!changes) {
            return List.of();
        }
        boolean isRollback = reverts || forecast.putsBackVersion() || VersionRollback.isUnderWay(host);
        return List.of(
                new SnapshotSafeguard(host, Optional.of(member), connections, settings, target.get(), isRollback));
    }

    private boolean wasReplacedWhileDown(
            Member member, MinorVersion installed, List<MemberCheckpoint> checkpoints, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        for (MemberCheckpoint checkpoint : checkpoints.reversed()) {
            Optional<MinorVersion> then =
                    checkpoint.running().or(checkpoint::installed).map(MinorVersion::of);
            if (then.isPresent() && !then.get().equals(installed)) {
                return true;
            } else if (checkpoint.running().isPresent()) {
                return false;
            }
        }
        // It has been down since before the run, so only its data says what has run there.
        Optional<String> data =
                MemberStart.of(Occasion.START, member).directories().map(MemberStart.Directories::data);
        Optional<MinorVersion> stored = data.isEmpty()
                ? Optional.empty()
                : DirectoryCheck.progress(host, data.get() + MemberCheckpoint.DATABASE_DIRECTORY)
                        .flatMap(BackendProgress::version);
        if (stored.isEmpty() || stored.get().equals(installed)) {
            return false;
        }
        // Among mixed versions, the data of the newer members is at the older version too.
        ClusterState peers = ClusterQuery.of(host.partitionHosts(), connections, Wait.BRIEF);
        return peers.enabledDowngrade().isEmpty()
                && peers.answered().stream()
                        .noneMatch(peer ->
                                MinorVersion.parse(peer.status().version()).equals(Optional.of(installed)));
    }
}
