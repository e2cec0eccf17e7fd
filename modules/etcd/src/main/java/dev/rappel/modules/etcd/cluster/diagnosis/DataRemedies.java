package dev.rappel.modules.etcd.cluster.diagnosis;

import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.fallback;
import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.list;
import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.repair;
import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.run;
import static dev.rappel.modules.etcd.cluster.diagnosis.ClusterEvidence.names;

import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterSplit;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ExitExplainer;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.MembersOutsidePlay;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of a {@link Diagnosis} that decide whose data counts. Only these name a removal or a restore. */
record DataRemedies(ClusterEvidence evidence, ClusterCondition condition) {
    private static final String SNAPSHOT = "SNAPSHOT";
    private static final String CORRECT_HOST = "CORRECT_HOST";
    private static final String SURVIVOR_VARIABLE = "etcd_snapshot_from=";

    List<Remedy> split() {
        return evidence.peering().split().map(this::rejoin).stream().toList();
    }

    private Remedy rejoin(ClusterSplit split) {
        if (!names(evidence.hosts()).containsAll(split.restoredHosts())) {
            return repair(
                    List.of(),
                    "the restored cluster is on " + list(split.restoredHosts()),
                    List.of(new Remedy.ByHand("restore SSH access to those hosts, and check again")));
        }
        List<String> abandoned = split.abandonedHosts();
        List<Remedy.Action> actions = new ArrayList<>();
        if (!split.isUnfinished() && abandoned.stream().map(evidence::on).anyMatch(evidence::serves)) {
            actions.add(run("etcd-backup.yml").limitedTo(abandoned));
        }
        abandoned.stream().map(evidence::on).filter(host -> !host.isDown()).forEach(host -> actions.add(host.stop()));
        if (split.isUnfinished()) {
            actions.add(new Remedy.ByHand("continue the restore with `rappel resume`, on the machine that began it"));
            return repair(List.of(), "the restore is unfinished on " + list(abandoned), actions);
        }
        List<HostEvidence> restored =
                split.restoredHosts().stream().map(evidence::on).toList();
        if (!mayReachQuorum(restored, abandoned)) {
            Remedy again = restore(
                    "the restored cluster has no quorum without " + list(abandoned)
                            + "; unless their restored data is on a disk that is not mounted, keep it by restoring it on all hosts."
                            + " Nothing serves meanwhile, and what the abandoned one has accepted since the snapshot is only kept aside",
                    restored);
            actions.addAll(again.actions());
            return new Remedy(
                    again.kind(),
                    again.finding(),
                    again.hosts(),
                    actions.stream().distinct().toList());
        }
        restored.stream().filter(HostEvidence::isDown).forEach(host -> actions.add(host.start()));
        Collections.addAll(actions, Actions.remove(abandoned), run(Actions.REPLACE));
        return new Remedy(
                Remedy.Kind.LOSES_DATA,
                "to keep the restored cluster, add " + list(abandoned)
                        + " to it; what the abandoned one has accepted since the snapshot is only kept aside",
                List.of(),
                actions);
    }

    /** Any host but the abandoned ones may have a member of the restored cluster. */
    private boolean mayReachQuorum(List<HostEvidence> restored, List<String> abandoned) {
        int candidates = evidence.hosts().size() + evidence.reach().unexamined() - abandoned.size();
        return restored.stream()
                .anyMatch(host -> evidence.serves(host)
                        || Majority.isReached(candidates, host.data().members().size()));
    }

    /** Starting or replacing a member would silently decide between two histories. */
    List<Remedy> conflictingHistories() {
        List<HostEvidence> ahead =
                evidence.where(host -> evidence.peering().ahead().contains(host.host())
                        && !isDeclaredLost(host)
                        && (evidence.entryOf(host).isPresent() || !isForeign(host)));
        if (!ahead.isEmpty()) {
            List<String> serving = names(evidence.where(evidence::serves));
            return evidence.reach().declaredLost().containsAll(serving)
                    ? List.of(restore(list(serving) + " have lost the cluster's data", ahead))
                    : List.of(
                            repair(
                                    names(ahead),
                                    "its revision is higher than the serving members', as if they had started without their data",
                                    List.of(new Remedy.ByHand("start and remove nothing yet; check whether "
                                            + list(serving) + " serve the expected keys"))),
                            fallback("they do not", List.of(declareLost(serving))),
                            fallback("they do", List.of(declareLost(names(ahead)))));
        }
        List<HostEvidence> stored =
                evidence.where(host -> !host.data().members().isEmpty() && !isDeclaredLost(host));
        List<HostEvidence> others = stored.stream()
                .filter(host -> Collections.disjoint(
                        host.data().members(), stored.getFirst().data().members()))
                .toList();
        if (others.isEmpty() || condition != ClusterCondition.NO_QUORUM) {
            return List.of();
        }
        List<String> rest =
                names(stored.stream().filter(host -> !others.contains(host)).toList());
        return List.of(
                repair(
                        names(stored),
                        "their data belongs to different clusters, as after a restore of some hosts",
                        List.of(new Remedy.ByHand("start nothing yet; decide whose data to keep: "
                                + list(stored.stream()
                                        .map(host -> host.host() + " has revision "
                                                + host.data().revision())
                                        .toList())))),
                fallback("the data to keep is on " + list(rest), List.of(declareLost(names(others)))),
                fallback("it is on " + list(names(others)), List.of(declareLost(rest))));
    }

    List<Remedy> lostMajority() {
        // Without a list, every host may be a voter. With one, only a host that is identified as a voter counts.
        Set<Long> stored = evidence.where(host -> !isDeclaredLost(host)).stream()
                .flatMap(host -> host.data().members().stream())
                .collect(Collectors.toSet());
        if (condition != ClusterCondition.NO_QUORUM
                || (evidence.listed().isEmpty()
                        && !stored.isEmpty()
                        && Majority.isReached(
                                evidence.where(host -> !isLost(host)).size(), stored.size()))) {
            return List.of();
        }
        int voters = evidence.listed().isEmpty()
                ? evidence.hosts().size() + evidence.reach().unexamined()
                : KnownMembers.countVoters(evidence.listed());
        Set<String> lost = new TreeSet<>(names(evidence.where(host -> isLost(host)
                && (evidence.listed().isEmpty()
                        || evidence.entryOf(host).map(entry -> !entry.learner()).orElse(false)))));
        missing().stream().filter(evidence.reach().declaredLost()::contains).forEach(lost::add);
        return Majority.isReached(voters - lost.size(), voters)
                ? List.of()
                : List.of(restore(
                        "the data of " + list(List.copyOf(lost)) + " is lost, so no quorum can form again",
                        evidence.where(host -> !isDeclaredLost(host))));
    }

    /** Restores from the newest data among these hosts. Its plan compares that with the backups. */
    private Remedy restore(String finding, List<HostEvidence> candidates) {
        List<HostEvidence> survivors =
                candidates.stream().filter(host -> host.data().revision() > 1).toList();
        // A member that keeps starting without data could form an empty cluster, and one that serves blocks a restore.
        List<Remedy.Action> actions = new ArrayList<>();
        evidence.where(host -> host.exit().isPresent() || evidence.serves(host))
                .forEach(host -> actions.add(host.stop()));
        if (survivors.isEmpty()) {
            actions.add(restoreWith(
                    "etcd_snapshot=" + SNAPSHOT, List.of(new RollbackRecipe.Input(SNAPSHOT, "your latest backup"))));
            return new Remedy(Remedy.Kind.LOSES_DATA, finding, names(evidence.hosts()), actions);
        }
        // Only the restore reads the WALs, which decide between several survivors.
        actions.add(restoreWith(SURVIVOR_VARIABLE + String.join(",", names(survivors)), List.of()));
        String left = list(survivors.stream()
                .map(host -> host.host() + " still has revision " + host.data().revision())
                .toList());
        return new Remedy(Remedy.Kind.LOSES_DATA, finding + "; " + left, names(evidence.hosts()), actions);
    }

    private Remedy.Action restoreWith(String source, List<RollbackRecipe.Input> inputs) {
        Remedy.RunsPlaybook restore = run("etcd-restore.yml", List.of(source), inputs);
        List<HostEvidence> installed = evidence.where(host -> host.presence() != HostEvidence.Presence.ABSENT);
        return installed.equals(evidence.hosts())
                        && evidence.reach().unreachable().isEmpty()
                ? restore
                : restore.limitedTo(names(installed));
    }

    private boolean isDeclaredLost(HostEvidence host) {
        return evidence.reach().declaredLost().contains(host.host());
    }

    private boolean isLost(HostEvidence host) {
        return !evidence.serves(host)
                && (isDeclaredLost(host) || (host.isDown() && host.data().isLost()));
    }

    private boolean isForeign(HostEvidence host) {
        return !host.data().members().isEmpty()
                && evidence.listed().stream()
                        .noneMatch(member -> host.data().members().contains(member.id()));
    }

    /** Whether a member cannot return with its own data. While a quorum has the data, weaker evidence will do. */
    boolean needsReplacement(HostEvidence host) {
        boolean mayBeOnItsDisk = host.isDown() && !host.data().unmounted().isEmpty();
        return isLost(host)
                || (evidence.cluster().hasQuorum()
                        && !evidence.serves(host)
                        && !mayBeOnItsDisk
                        && (host.hasExitedWith(ExitExplainer.DAMAGED_DATA)
                                || isForeign(host)
                                || evidence.peering().strays().contains(host.host())));
    }

    List<Remedy> lostMembers() {
        List<HostEvidence> lost = evidence.where(
                host -> needsReplacement(host) && evidence.entryOf(host).isPresent());
        return lost.isEmpty() || !evidence.cluster().hasQuorum()
                ? List.of()
                : List.of(repair(
                        names(lost),
                        "its data is lost or unusable, but the quorum has it all; what is left is kept on the host",
                        replace(lost)));
    }

    /** Returns what to do if these members cannot be repaired. */
    Remedy giveUp(List<HostEvidence> hosts) {
        return fallback(
                "the data of " + list(names(hosts)) + " is lost for good",
                evidence.cluster().hasQuorum() ? replace(hosts) : List.of(declareLost(names(hosts))));
    }

    private Remedy.Action declareLost(List<String> hosts) {
        return run(
                Actions.HEALTH,
                DiagnosisSettings.LOST_HOSTS + "="
                        + Stream.concat(evidence.reach().declaredLost().stream(), hosts.stream())
                                .distinct()
                                .collect(Collectors.joining(",")));
    }

    private List<Remedy.Action> replace(List<HostEvidence> hosts) {
        List<String> selectors = hosts.stream()
                .flatMap(host -> Stream.concat(
                        evidence.entryOf(host).map(evidence.cluster()::uniqueName).stream(), Stream.of(host.host())))
                .distinct()
                .toList();
        return List.of(Actions.remove(selectors), join(hosts));
    }

    private static Remedy.Action join(List<HostEvidence> hosts) {
        return hosts.stream().allMatch(host -> host.controls().canJoin())
                ? run(Actions.REPLACE)
                : new Remedy.ByHand(
                        hosts.stream()
                                        .map(host -> "on %s, stop the member (`%s`)"
                                                .formatted(
                                                        host.host(),
                                                        host.controls().stop()))
                                        .collect(Collectors.joining("; "))
                                + "; then, one at a time: move its data aside, run `etcdctl member add`, and start it with the options which that prints");
    }

    /** Returns the hosts, or else the members, of which nothing could be seen. */
    private List<String> missing() {
        List<String> absent = names(evidence.where(host -> host.presence() == HostEvidence.Presence.ABSENT
                && evidence.entryOf(host).isPresent()
                && !evidence.serves(host)));
        Stream<String> unseen = evidence.listed().isEmpty()
                ? Stream.concat(evidence.reach().unreachable().stream(), evidence.reach().excluded().stream())
                : evidence.withoutHost().stream()
                        .filter(member ->
                                !member.learner() || evidence.cluster().hasQuorum())
                        .map(member -> ClusterState.uniqueName(member, evidence.listed()));
        return Stream.concat(absent.stream(), unseen).toList();
    }

    List<Remedy> missingHosts() {
        List<String> missing = missing();
        if (missing.isEmpty()
                || !evidence.where(host -> host.presence() == HostEvidence.Presence.UNKNOWN && !evidence.serves(host))
                        .isEmpty()) {
            return List.of();
        }
        boolean quorum = evidence.cluster().hasQuorum();
        String instruction = names(evidence.hosts()).containsAll(missing)
                ? "its host has no such unit: restore the unit's file, or correct the host's ansible_host or etcd_unit in the inventory"
                : "bring its host back, and make sure that it is in the inventory group etcd";
        List<String> unstarted = evidence.withoutHost().stream()
                .filter(member -> member.name().isEmpty())
                .map(evidence.cluster()::uniqueName)
                .toList();
        if (quorum && !unstarted.isEmpty()) {
            List<String> serving = names(evidence.where(evidence::serves));
            return List.of(new Remedy(
                    Remedy.Kind.REPAIR,
                    "member " + list(unstarted)
                            + " was added, but has never started; remove it, unless somebody is starting it",
                    names(evidence.hosts()),
                    List.of(Actions.remove(unstarted).limitedTo(serving))));
        }
        if (evidence.withoutHost().stream().anyMatch(evidence.cluster()::sharesMachine)) {
            return List.of(repair(
                    missing,
                    "it runs on the machine of another member, and has no name in the inventory",
                    List.of(new Remedy.ByHand(MembersOutsidePlay.LIST_EACH_MEMBER))));
        }
        return List.of(
                repair(
                        missing,
                        "no host that Rappel can reach has this member",
                        List.of(new Remedy.ByHand(instruction))),
                fallback(
                        "the data of " + list(missing) + " is lost for good",
                        List.of(quorum ? Actions.remove(missing) : declareLost(missing))));
    }

    List<Remedy> divergence() {
        DataComparison comparison = evidence.comparison();
        if (!comparison.isDiverged()) {
            return evidence.cluster().alarms().stream().noneMatch(MemberAlarm::isCorrupt)
                    ? List.of()
                    : List.of(repair(
                            List.of(),
                            "the CORRUPT alarm may name an intact member. This compares hashes, and disarms the alarm or names the member to remove",
                            List.of(run(Actions.REPLACE))));
        }
        List<String> dissenters =
                comparison.dissenters().stream().map(MemberReport::host).toList();
        // Members that have started without their data agree with each other too.
        if (comparison.majority().filter(group -> group.revision() > 1).isEmpty()) {
            return !comparison.uncomparedVoters().isEmpty()
                    ? List.of(
                            repair(
                                    comparison.uncomparedVoters(),
                                    "its data could not be compared, and may decide which is correct",
                                    List.of(
                                            new Remedy.ByHand(
                                                    "keep the data of every member; let this one answer, or raise etcd_hash_timeout, and check again"))))
                    : List.of(chooseByHand());
        }
        // Other hosts would join before a serving member leaves.
        List<HostEvidence> members = evidence.where(host -> !evidence.isOutsider(host));
        Remedy.RunsPlaybook remove = Actions.remove(comparison.membersToReplace());
        return List.of(repair(
                dissenters,
                "its data differs from the majority's; a copy is kept on the host",
                List.of(
                        members.equals(evidence.hosts()) ? remove : remove.limitedTo(names(members)),
                        join(dissenters.stream().map(evidence::on).toList()))));
    }

    private Remedy chooseByHand() {
        List<Remedy.Action> actions = new ArrayList<>(
                List.of(
                        new Remedy.ByHand(
                                "stop the clients, and find the member with the correct data: `etcdctl get --consistency=s` on each host")));
        evidence.where(host -> !host.isDown() && !evidence.isOutsider(host)).forEach(host -> actions.add(host.stop()));
        actions.add(restoreWith(
                SURVIVOR_VARIABLE + CORRECT_HOST,
                List.of(new RollbackRecipe.Input(CORRECT_HOST, "that member's host"))));
        return new Remedy(Remedy.Kind.LOSES_DATA, "no majority of the voters has the same keys", List.of(), actions);
    }

    List<Remedy> outsiders() {
        List<HostEvidence> hosts =
                evidence.where(host -> evidence.isOutsider(host) && host.presence() != HostEvidence.Presence.UNKNOWN);
        if (hosts.isEmpty()) {
            return List.of();
        }
        List<HostEvidence> withData = hosts.stream()
                .filter(host -> host.isDown()
                        && (host.data().state() != DataEvidence.State.MISSING
                                || host.exit().isPresent()))
                .toList();
        return List.of(
                repair(
                        names(hosts),
                        "not a member of this cluster; to add it"
                                + (withData.isEmpty() ? "" : ", keeping its old data aside"),
                        withData.isEmpty()
                                ? List.of(join(hosts))
                                : List.of(Actions.remove(names(withData)), join(hosts))),
                fallback(
                        "it is not meant to be one",
                        List.of(new Remedy.ByHand("delete it from the inventory group etcd"))));
    }

    List<Remedy> noSpace() {
        return evidence.cluster().alarms().stream().noneMatch(MemberAlarm::isNoSpace)
                ? List.of()
                : List.of(
                        repair(
                                List.of(),
                                "the database has reached its quota; compact the history, defragment and disarm the alarm",
                                List.of(run("etcd-defrag.yml"))),
                        fallback(
                                        "the current keys need the space",
                                        List.of(
                                                new Remedy.ByHand("raise quota-backend-bytes on all members"),
                                                run("etcd-rolling-restart.yml"),
                                                run("etcd-defrag.yml")))
                                .with(evidence.interruptionByEdit(evidence.hosts())));
    }
}
