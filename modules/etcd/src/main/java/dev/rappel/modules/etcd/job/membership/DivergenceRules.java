package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides from a comparison by hash whether members may be removed and the CORRUPT alarm disarmed. The member that an
 * alarm names is no evidence: etcd names whichever differs from the leader. Performs no I/O.
 */
final class DivergenceRules {
    private DivergenceRules() {}

    /** Fails unless a majority of all voters has the same hash. */
    static void requireMajority(DataComparison comparison) throws Failure {
        if (comparison.majority().filter(group -> group.hash().isPresent()).isPresent()) {
            return;
        }
        List<ClusterProblem> why = comparison.obstacles().isEmpty() ? comparison.differences() : comparison.obstacles();
        throw comparison.failure(
                Failure.Kind.REFUSED,
                "no member is removed without a majority that agrees by hash",
                why.isEmpty() ? List.of(uncompared(comparison)) : why);
    }

    /** Fails unless the majority contradicts each of these voters. Learners have no say in it, and may always go. */
    static void requireDissent(DataComparison comparison, List<ListedMember> members) throws Failure {
        requireMajority(comparison);
        for (ListedMember member : members) {
            if (!member.learner() && !dissents(comparison, member)) {
                throw notDissenting(comparison, member);
            }
        }
    }

    /** Whether the member differs from a majority that agrees by hash. */
    static boolean dissents(DataComparison comparison, ListedMember member) {
        return comparison.majority().filter(group -> group.hash().isPresent()).isPresent()
                && comparison.dissenters().stream()
                        .anyMatch(dissenter -> dissenter.status().id() == member.id());
    }

    private static Failure notDissenting(DataComparison comparison, ListedMember member) {
        String name = MembersToRemove.name(member);
        if (!comparison.majority().orElseThrow().contains(member.id())) {
            return Failure.of(Failure.Kind.REFUSED, name + " is not removed: its data could not be compared")
                    .why(ClusterProblem.seen(comparison.obstacles()))
                    .help("to remove it as a lost member, stop etcd on its host and run again");
        }
        String what = name + " is not removed: it holds the same data as the majority";
        return comparison.isDiverged()
                ? comparison.failure(Failure.Kind.REFUSED, what, comparison.differences())
                : Failure.of(Failure.Kind.REFUSED, what)
                        .why("no member that answers differs from the others")
                        .help("disarm the alarm first: etcd-replace-member.yml without etcd_remove");
    }

    /** Fails unless serving voters may leave: all voters agree, or these are the ones that differ. */
    static void requireSafeLeave(DataComparison comparison, List<ListedMember> members) throws Failure {
        if (comparison.isDiverged()) {
            requireDissent(comparison, members);
        } else {
            comparison.requireAgreement(Failure.Kind.REFUSED);
        }
    }

    /** Fails unless every voter has the same hash, and no alarm names a learner, whose data cannot be compared. */
    static void requireUnanimity(DataComparison comparison) throws Failure {
        List<ClusterProblem> why = new ArrayList<>(comparison.problems());
        ClusterState cluster = comparison.cluster();
        if (why.isEmpty()
                && (cluster.voters().isEmpty() || !comparison.uncomparedVoters().isEmpty())) {
            why.add(uncompared(comparison));
        } else if (why.isEmpty()) {
            cluster.listed().stream()
                    .filter(member -> member.learner()
                            && cluster.alarms().contains(new MemberAlarm(member.id(), MemberAlarm.CORRUPT)))
                    .map(learner -> cluster.name(learner.id()))
                    .forEach(name -> why.add(new ClusterProblem(
                            name,
                            "the alarm names this learner, whose data cannot be compared",
                            "remove it, keeping a copy of its data: etcd-replace-member.yml -e etcd_remove=" + name)));
        }
        if (!why.isEmpty()) {
            throw comparison.failure(
                    Failure.Kind.REFUSED, "the CORRUPT alarm stays until all voters agree by hash", why);
        }
    }

    private static ClusterProblem uncompared(DataComparison comparison) {
        List<String> voters = comparison.uncomparedVoters();
        return new ClusterProblem(
                voters.isEmpty() ? "the cluster" : String.join(", ", voters),
                "its data could not be compared",
                "start the members that are down, and include their hosts in the play");
    }
}
