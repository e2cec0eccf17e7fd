package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.job.snapshot.SalvagedSnapshot;
import dev.rappel.modules.etcd.job.snapshot.SnapshotReader;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Collects what {@code etcd.restore_preflight} decides on. */
final class RestoreInspection {
    private final HostAccess host;
    private final List<HostAccess> hosts;
    private final ModuleCall<RestorePreflightArguments> call;
    private final RestorePreflightArguments args;
    private final MemberDiscovery discovery;
    private final MemberAccessByHost connections;
    private final Map<String, String> inventory;
    private final SurvivorSearch survivors;
    private final RestoreSource.Finder sources;

    private record Restore(RestoreSource source, RestoredCluster cluster) {}

    RestoreInspection(
            HostAccess host,
            ModuleCall<RestorePreflightArguments> call,
            MemberDiscovery discovery,
            SnapshotReader snapshots) {
        this.host = host;
        this.hosts = host.partitionHosts();
        this.call = call;
        this.args = call.args();
        this.discovery = discovery;
        this.connections = MemberAccessByHost.of(call);
        this.inventory = call.excludedHosts().get();
        this.survivors = new SurvivorSearch(host, discovery, connections, inventory.keySet());
        this.sources = new RestoreSource.Finder(call, snapshots, survivors);
    }

    RestorePreflightModule.State inspect() throws Failure, InterruptedException {
        // A file that cannot be read fails the task before it waits for a quorum.
        Optional<SnapshotSummary> given = sources.given();
        // The play may cover only some of the hosts, so one member with a quorum means that the cluster serves.
        List<QuorumProbe> quorum =
                Parallel.all(hosts, each -> QuorumProbe.at(each, connections.of(each), QuorumProbe.FULL_TIMEOUT));
        Restore restore = choose(quorum.stream().anyMatch(QuorumProbe::serves));
        RestoredCluster cluster = restore.cluster;
        Optional<Hazard> serving = RestoreNotices.ofQuorum(quorum, args.whileServing());
        boolean mayServe = serving.isPresent() || new Value.Bool(true).equals(resumed("may_serve"));
        if (cluster.isDone()) {
            return new RestorePreflightModule.State(restore.source, cluster, mayServe, List.of(), Notices.NONE);
        }

        List<ExcludedMemberProbe> excluded = probeExcluded(cluster);
        RestoredStartCheck.Result start = RestoredStartCheck.of(hosts, cluster, call);
        List<ClusterProblem> problems = problems(restore, quorum, excluded, start);
        Notices notices = start.notices();
        if (problems.isEmpty() && !cluster.lacksMembers()) {
            Notices ofData = Notices.of(serving.stream().toList())
                    .and(mayServe ? Notices.NONE : newerData(restore, given))
                    .and(RestoreNotices.of(cluster, args, isFromOtherMachines(cluster.snapshot())))
                    .and(LostV2Keys.of(hosts, cluster));
            // Half of the hosts have the restored data by then, and only finishing the restore gives a cluster again.
            notices = notices.and(cluster.isUnderWay() && serving.isEmpty() ? Notices.of(ofData.notes()) : ofData)
                    .and(RestoreNotices.ofExcluded(excluded, cluster.members()))
                    .and(call.variables().read(RestoreNotices.Hooks.class).notices());
        }
        return new RestorePreflightModule.State(restore.source, cluster, mayServe, problems, notices);
    }

    private Value resumed(String result) {
        return call.resumed().map(earlier -> earlier.fields().get(result)).orElseGet(ModuleCall::nothing);
    }

    /** A survivor that was restored itself stands for its former data only while that restore counts as this one. */
    private Restore choose(boolean serves) throws Failure, InterruptedException {
        Optional<RestoreSource.Earlier> earlier = sources.ofEarlierRestore();
        if (earlier.isPresent()) {
            Restore continued = from(earlier.get().source(), serves);
            if (continued.cluster.token().equals(earlier.get().token())) {
                return continued;
            }
        }
        return from(sources.find(), serves);
    }

    private Restore from(RestoreSource source, boolean serves) throws Failure, InterruptedException {
        SnapshotSummary snapshot = RestoreVersion.choose(
                source.snapshot(),
                hosts,
                discovery,
                each -> connections.of(each).unit());
        List<MemberToRestore> found = Parallel.all(
                hosts,
                each -> MemberToRestore.on(each, discovery, connections.of(each).unit(), snapshot.minor()));
        List<MemberToRestore> members = PeerNetwork.assignUrls(hosts, found, snapshot, call.resumedText("members"));
        RestoredCluster cluster = RestoredCluster.of(snapshot, members, serves, args.whileServing(), Instant.now())
                .withRequestedBump(args.bumpRevision());
        boolean sameSnapshot =
                source.salvaged().isPresent() || new Value.Int(snapshot.revision()).equals(resumed("revision"));
        return new Restore(
                source,
                call.resumedText("token")
                        .map(earlier -> cluster.resuming(new RestoreToken(earlier), sameSnapshot))
                        .orElse(cluster));
    }

    private List<ExcludedMemberProbe> probeExcluded(RestoredCluster cluster) throws Failure, InterruptedException {
        List<MemberToRestore> members = cluster.members();
        Predicate<ListedMember> included =
                listed -> ExcludedMember.isIncluded(listed, members, cluster.initialCluster());
        List<ExcludedMemberProbe> probes = ExcludedMemberProbe.all(
                ExcludedMember.of(
                        members,
                        cluster.initialCluster(),
                        cluster.snapshot().backend().members(),
                        inventory),
                hosts,
                connections,
                included,
                QuorumProbe.FULL_TIMEOUT);
        return new ExcludedHostCheck(discovery, members.getFirst(), connections, included, QuorumProbe.FULL_TIMEOUT)
                .refine(probes, host, inventory);
    }

    private List<ClusterProblem> problems(
            Restore restore,
            List<QuorumProbe> quorum,
            List<ExcludedMemberProbe> excluded,
            RestoredStartCheck.Result start) {
        RestoredCluster cluster = restore.cluster;
        List<ClusterProblem> problems = new ArrayList<>();
        ClusterLineage lineage = new ClusterLineage(cluster.members());
        lineage.split(quorum).or(lineage::problem).ifPresent(problems::add);
        excluded.forEach(probe -> probe.problem(cluster.members()).ifPresent(problems::add));
        problems.addAll(cluster.problems());
        problems.addAll(start.problems());
        if (!args.keptVersion()) {
            problems.addAll(cluster.keptVersionProblems());
        }
        if (call.resumed().isPresent()) {
            problems.addAll(cluster.resumeProblems());
        }
        if (restore.source.survivor().isPresent()) {
            SalvagedSnapshot.directoryProblem(
                            args.folder(), cluster.snapshot().content().size())
                    .ifPresent(why -> problems.add(
                            new ClusterProblem("the control machine", why, "set etcd_backups to another directory")));
        }
        return problems;
    }

    private Notices newerData(Restore restore, Optional<SnapshotSummary> given) throws Failure, InterruptedException {
        RestoredCluster cluster = restore.cluster;
        ClusterLineage lineage = new ClusterLineage(cluster.members());
        // An interrupted return to older data has stopped the members itself.
        boolean isDecided = cluster.isUnderWay() || (args.whileServing() && cluster.isStaged());
        if (isDecided || lineage.originOf(cluster.snapshot()) == ClusterLineage.Origin.FOREIGN) {
            return Notices.NONE;
        }
        NewerData newer = new NewerData(restore.source, lineage);
        return Notices.of(Stream.concat(
                        newer.onSurvivors(survivors.newerThan(cluster.snapshot(), lineage)).stream(),
                        newer.inBackups(hosts, args.directory(), given).stream())
                .toList());
    }

    private boolean isFromOtherMachines(SnapshotSummary snapshot) throws Failure, InterruptedException {
        return !snapshot.machines().isEmpty()
                && Parallel.all(hosts, MachineIdentity::of).stream()
                        .noneMatch(machine -> snapshot.machines().stream().anyMatch(machine::mayBe));
    }
}
