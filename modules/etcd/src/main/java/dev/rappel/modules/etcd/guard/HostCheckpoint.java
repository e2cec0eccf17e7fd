package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MemberRestart;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Failures;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.database.BackendProgress;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.StartFindings;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The members of a host as a rollback would restore them, and the check that they could still serve their data. */
record HostCheckpoint(List<MemberCheckpoint> members) {

    private static final String MEMBERS = "members";

    static HostCheckpoint observe(HostAccess host, GuardSettings settings) throws Failure, InterruptedException {
        String unit = EtcdGuardSettings.unit(settings, host.name());
        List<MemberCheckpoint> members = new ArrayList<>();
        for (HostMembers.Server member : HostMembers.ifAny(host, unit).members()) {
            members.add(MemberCheckpoint.observe(host, member, unit));
        }
        return new HostCheckpoint(members);
    }

    GuardVerdict canRevert(HostAccess host, GuardSettings settings) throws Failure, InterruptedException {
        Notices notices = Notices.NONE;
        for (MemberCheckpoint before : members) {
            Optional<GuardVerdict.Denied> denial;
            try {
                denial = check(host, before, settings);
            } catch (Failure failure) {
                Failures.throwIfUnreachable(failure);
                StartReview review = StartFindings.undiscovered(failure)
                        .toReview(host, settings.fromVariables(Waivers.class, host.name()), List.of());
                denial = review.denial();
                notices = notices.and(review.notices());
            }
            if (denial.isPresent()) {
                return denial.get();
            }
        }
        return new GuardVerdict.Allowed(ModuleCall.nothing(), false, notices);
    }

    /** Returns the restarts of the members that have started with something that is reverted. */
    List<MemberRestart> restartsAfter(MemberRestart.Reverted reverted, HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        List<MemberRestart> restarts = new ArrayList<>();
        for (MemberCheckpoint before : members) {
            if (reverted.controlled().stream()
                    .anyMatch(target -> target instanceof Disruption.Unit(String name)
                            && HostMembers.isSameUnit(name, before.unit()))) {
                continue;
            }
            Optional<Member> started = discover(host, before, settings)
                    .filter(now -> before.precedesStartOf(now) && hasLoaded(reverted, before, now));
            if (started.isPresent()) {
                Member member = started.get();
                Duration deadline = awaitLoaded(host, before.unit(), member, settings);
                restarts.add(new MemberRestart(
                        before.unit(),
                        member.supervisor().target(member),
                        member.supervisor().startRestored(member, MemberTimeouts.of(member, Optional.of(deadline)))));
            }
        }
        return restarts;
    }

    /** An act on a package or an image names none of the member's files. Its reversal shows in the installed binary. */
    private static boolean hasLoaded(MemberRestart.Reverted reverted, MemberCheckpoint before, Member now) {
        MemberStart start = MemberStart.of(Occasion.ROLLBACK, now);
        return !reverted.controlled().contains(now.supervisor().target(now))
                && (reverted.acts().stream().anyMatch(start::loads)
                        || (now.runsOldBinary() && now.installed().equals(before.installed())));
    }

    /** Returns empty if discovery fails. {@link #canRevert} refuses the rollback for that, unless it is waived. */
    private static Optional<Member> discover(HostAccess host, MemberCheckpoint before, GuardSettings settings)
            throws Failure, InterruptedException {
        try {
            return MemberCheckpoint.discover(host, before.unit(), EtcdGuardSettings.unit(settings, host.name()));
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return Optional.empty();
        }
    }

    /** Returns the deadline of a start. */
    private Duration awaitLoaded(HostAccess host, String unit, Member member, GuardSettings settings)
            throws Failure, InterruptedException {
        Duration deadline =
                settings.fromVariables(EtcdGuardSettings.class, host.name()).startDeadline();
        new LoadingMember(host, unit, EtcdGuardSettings.connections(settings, host, unit, members.size() == 1))
                .await(member, deadline);
        return deadline;
    }

    private Optional<GuardVerdict.Denied> check(HostAccess host, MemberCheckpoint before, GuardSettings settings)
            throws Failure, InterruptedException {
        HostMembers.Server member = HostMembers.query(host, before.unit()).findOrStopped(before.unit());
        MemberCheckpoint now = MemberCheckpoint.observe(host, member, EtcdGuardSettings.unit(settings, host.name()));
        MemberAccessByHost connections =
                EtcdGuardSettings.connections(settings, host, member.unit(), members.size() == 1);
        Optional<GuardVerdict.Denied> unlisted = checkPeerSetup(new Etcd(host, connections), before, now);
        if (unlisted.isPresent()) {
            return unlisted;
        }
        boolean runsSameMinor = now.isUp()
                && now.running().map(MinorVersion::of).equals(before.installed().map(MinorVersion::of))
                && now.readsNextMinor() == before.readsNextMinor();
        if (now.isUntouchedSince(before) || (runsSameMinor && !DirectoryCheck.isNeeded(before, now))) {
            return Optional.empty();
        }
        ClusterState cluster = new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF);
        Optional<Member> loading = cluster.on(host.name()).isEmpty() && VersionRules.mayRaiseData(before, now, cluster)
                ? discover(host, before, settings)
                : Optional.empty();
        if (loading.isPresent()) {
            var _ = awaitLoaded(host, before.unit(), loading.get(), settings);
            cluster = new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF);
        }
        boolean serving =
                cluster.on(host.name()).filter(MemberReport.Answered::isHealthy).isPresent();
        Optional<GuardVerdict.Denied> moved = new DirectoryCheck(host, before, now, serving).evaluate();
        if (moved.isPresent()) {
            return moved;
        }
        Optional<MinorVersion> stored = before.database().isEmpty()
                ? Optional.empty()
                : DirectoryCheck.progress(host, before.database().get().path()).flatMap(BackendProgress::version);
        return VersionRules.evaluate(before, now, stored, cluster);
    }

    private static Optional<GuardVerdict.Denied> checkPeerSetup(
            Etcd etcd, MemberCheckpoint before, MemberCheckpoint now) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        if (before.peer().isEmpty() || now.peer().isEmpty() || before.peer().equals(now.peer())) {
            return Optional.empty();
        }
        ClusterState cluster = ClusterQuery.of(host.partitionHosts(), etcd.connections(), Wait.FULL);
        Optional<MemberReport.Answered> self = cluster.on(host.name());
        List<ListedMember> listed = self.map(MemberReport.Answered::members).orElse(List.of());
        if (listed.isEmpty() && cluster.isOneCluster()) {
            listed = cluster.listed();
        }
        if (listed.isEmpty() && now.database().isPresent()) {
            listed = HostDatabase.read(host, now.database().get().path() + "/db", BackendSummary::read)
                    .map(BackendSummary::members)
                    .orElse(List.of());
        }
        return before.peer()
                .get()
                .whyNotFrom(
                        now.peer().get(),
                        listed,
                        self.map(answered -> answered.status().id()),
                        self.filter(MemberReport.Answered::isHealthy).isPresent());
    }

    Value.MapValue toValue() {
        return new ResultBuilder()
                .put(
                        MEMBERS,
                        new Value.ListValue(
                                members.stream().map(MemberCheckpoint::toValue).toList()))
                .fields();
    }

    static HostCheckpoint of(Value.MapValue value) {
        return new HostCheckpoint(
                value.fields().get(MEMBERS) instanceof Value.ListValue(List<Value> items)
                        ? items.stream()
                                .map(item -> MemberCheckpoint.of((Value.MapValue) item))
                                .toList()
                        : List.of());
    }
}
