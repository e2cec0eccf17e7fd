package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Safeguard;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.snapshot.ChangeSnapshot;
import dev.rappel.modules.etcd.job.snapshot.SnapshotModule;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.start.ChangeHazards;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Saves a snapshot before a cluster changes its minor version, unless the playbook has.
 *
 * <p>The snapshot comes from a voter that serves. If none does and the member is stopped, its database is copied. Where
 * neither works, a rollback goes on with a note, and any other change has a hazard.
 *
 * @param member empty before a downgrade is enabled, which a task may do from any host
 */
record SnapshotSafeguard(
        HostAccess host,
        Optional<Member> member,
        MemberAccessByHost connections,
        GuardSettings settings,
        MinorVersion target,
        boolean isRollback)
        implements Safeguard {
    private static final NoteKind PLANNED = new NoteKind("etcd-snapshot-first");
    private static final NoteKind SKIPPED = new NoteKind("etcd-rollback-without-snapshot");

    /**
     * @param members those of the member's cluster that answer
     * @param strangers the hosts on which another cluster answers
     */
    private record Cluster(ClusterState members, Set<String> strangers) {}

    @FunctionalInterface
    private interface Attempt {
        Outcome run(Cluster cluster, ChangeSnapshot snapshot) throws Failure, InterruptedException;
    }

    @Override
    public String change() {
        return "etcd " + target;
    }

    @Override
    public Set<String> names() throws Failure, InterruptedException {
        return names(isStopped() ? cluster().members() : new Etcd(host, connections).survey(Scope.MEMBER, Wait.BRIEF));
    }

    private Set<String> names(ClusterState cluster) {
        Set<String> names = new HashSet<>(Set.of(nameOf(host)));
        for (MemberReport.Answered answered : cluster.answered()) {
            ClusterState.hostOf(answered, host).map(this::nameOf).ifPresent(names::add);
            // Single members with default settings share a cluster ID.
            if (answered.members().size() > 1) {
                names.add("etcd " + MemberStatus.hex(answered.status().cluster()));
            }
        }
        return names;
    }

    private String nameOf(HostAccess memberHost) {
        return memberHost.name() + " "
                + MemberDiscovery.fullName(connections.of(memberHost).unit());
    }

    @Override
    public Outcome preview(List<Work> earlier) throws Failure, InterruptedException {
        return unlessDone(earlier, (cluster, snapshot) -> {
            snapshot.requireSpace(size(cluster));
            boolean mayServeByThen = earlier.stream()
                    .anyMatch(work -> !UpcomingStart.startsOf(work.acts()).isEmpty()
                            && !work.host().equals(host.name()));
            if (!mayServeByThen && stoppedDatabase().isEmpty()) {
                ChangeSnapshot.requireSource(cluster.members(), host.name());
            }
            return outcome(
                    cluster,
                    PLANNED.of("before etcd changes to %s, Rappel saves a snapshot in %s/"
                            .formatted(target, snapshot.backups())));
        });
    }

    @Override
    public Outcome take(List<Work> earlier) throws Failure, InterruptedException {
        return unlessDone(earlier, (cluster, snapshot) -> {
            snapshot.requireSpace(size(cluster));
            host.reportProgress("saving a snapshot before etcd changes to " + target);
            return new Outcome(
                    names(cluster.members()),
                    Optional.of("Snapshot before etcd %s: %s".formatted(target, save(cluster.members(), snapshot))),
                    Notices.NONE);
        });
    }

    private String save(ClusterState cluster, ChangeSnapshot snapshot) throws Failure, InterruptedException {
        Optional<String> database = stoppedDatabase();
        if (cluster.healthyVoters().isEmpty() && database.isPresent()) {
            return snapshot.copy(host, database.get());
        }
        ChangeSnapshot.requireSource(cluster, host.name());
        List<HostAccess> hosts = candidates().stream()
                .filter(each -> cluster.on(each.name()).isPresent())
                .toList();
        return snapshot.save(new Etcd(host, connections), hosts);
    }

    private Outcome unlessDone(List<Work> earlier, Attempt attempt) throws Failure, InterruptedException {
        Cluster cluster = cluster();
        if (earlier.stream().anyMatch(work -> hasSaved(work, cluster))) {
            return outcome(cluster);
        }
        ChangeSnapshot snapshot = settings.fromVariables(ChangeSnapshot.class, host.name());
        String without = "etcd changes to " + target + " without a snapshot";
        if (!snapshot.snapshotFirst()) {
            return isRollback ? outcome(cluster) : outcome(cluster, ChangeHazards.NO_SNAPSHOT.of(without, true));
        }
        try {
            return attempt.run(cluster, snapshot);
        } catch (Failure failure) {
            String evidence = without + ": " + failure.getMessage();
            if (isRollback) {
                return outcome(cluster, SKIPPED.of(evidence));
            }
            Hazard hazard = new HostProblem(evidence, failure.help()).toHazard(ChangeHazards.NO_SNAPSHOT);
            return outcome(cluster, hazard.about(change()));
        }
    }

    private Outcome outcome(Cluster cluster, Notice... notices) {
        return new Outcome(names(cluster.members()), Optional.empty(), Notices.of(notices));
    }

    /** A command may save the snapshot from a host without a member, such as the control machine. */
    private static boolean hasSaved(Work work, Cluster cluster) {
        if (cluster.strangers().contains(work.host())) {
            return false;
        }
        Map<String, Value> result =
                work.result().<Map<String, Value>>map(Value.MapValue::fields).orElse(Map.of());
        if (work.module().equals(SnapshotModule.SPEC.name())) {
            return !(result.get("cluster_id") instanceof Value.Text(String id))
                    || cluster.members().answered().stream()
                            .allMatch(answered -> MemberStatus.hex(
                                            answered.status().cluster())
                                    .equals(id));
        }
        boolean failed = result.get("rc") instanceof Value.Int status && status.number() != 0;
        // Another module may only install a script with that text.
        boolean isCommand = work.module().matches("(.*\\.)?(command|shell|raw)");
        return isCommand && !failed && work.acts().stream().anyMatch(SnapshotSafeguard::savesSnapshot);
    }

    /** The journal of an earlier run has a command only as the parameters of its script. */
    private static boolean savesSnapshot(Act act) {
        Stream<String> scripts = act.steps().stream()
                .flatMap(step -> step instanceof Step.Run(Script script) ? Stream.of(script) : Stream.empty())
                .map(script -> script.parameters().stream()
                        .map(parameter -> parameter instanceof Value.Text(String text) ? text : "")
                        .collect(Collectors.joining(" ")));
        return Stream.concat(act.effects(CommandOutline.class).map(CommandOutline::text), scripts)
                .anyMatch(SaveCommand::succeedsOnlyWithSnapshot);
    }

    private boolean isStopped() {
        return member.isPresent() && member.get().process().isEmpty();
    }

    /** A rollback does not keep a cluster down for a copy. */
    private Optional<String> stoppedDatabase() {
        if (isRollback || !isStopped()) {
            return Optional.empty();
        }
        return MemberStart.of(Occasion.START, member.orElseThrow())
                .directories()
                .map(directories -> directories.data() + "/member/snap/db");
    }

    private static long size(Cluster cluster) {
        return cluster.members().answered().stream()
                .mapToLong(answered -> answered.status().dbSize())
                .max()
                .orElse(0);
    }

    private List<HostAccess> candidates() {
        List<HostAccess> partition = host.partitionHosts();
        return partition.stream().anyMatch(each -> each.name().equals(host.name())) ? partition : List.of(host);
    }

    /** A play may have several clusters, and hosts without etcd. */
    private Cluster cluster() throws Failure, InterruptedException {
        ClusterState all = ClusterQuery.of(candidates(), connections, Wait.BRIEF);
        Optional<MemberReport.Answered> witness = all.on(host.name())
                .or(() -> all.answered().stream().filter(this::listsMember).findFirst());
        List<MemberReport> own = new ArrayList<>();
        Set<String> strangers = new HashSet<>();
        for (MemberReport report : all.reports()) {
            if (report instanceof MemberReport.Answered answered && !isPeer(answered, witness)) {
                strangers.add(report.host());
            } else if (report instanceof MemberReport.Answered || report.host().equals(host.name())) {
                own.add(report);
            }
        }
        return new Cluster(new ClusterState(own, all.controls()), strangers);
    }

    private boolean listsMember(MemberReport.Answered other) {
        if (member.isEmpty()) {
            return true;
        }
        List<String> urls = CommaSeparated.split(
                member.get().option("initial-advertise-peer-urls").stream().toList());
        return other.members().stream()
                .flatMap(listed -> listed.peerUrls().stream())
                .anyMatch(url -> urls.contains(url) && !Endpoint.isLocalUrl(url));
    }

    private static boolean isPeer(MemberReport.Answered answered, Optional<MemberReport.Answered> witness) {
        if (witness.isEmpty()) {
            return false;
        }
        return answered.host().equals(witness.get().host())
                || (answered.status().cluster() == witness.get().status().cluster()
                        && answered.members().size() > 1);
    }
}
