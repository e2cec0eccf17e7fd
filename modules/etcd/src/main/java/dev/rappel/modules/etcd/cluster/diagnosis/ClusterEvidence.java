package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.module.Remedy;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterSplit;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import dev.rappel.modules.etcd.member.start.StartCheck;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What was observed of a cluster and its hosts.
 *
 * @param listed the member list; empty if it is unknown
 * @param problems why it is unhealthy; empty if it is healthy
 * @param hosts empty for a healthy cluster
 */
public record ClusterEvidence(
        ClusterState cluster,
        List<ListedMember> listed,
        List<ClusterProblem> problems,
        Reach reach,
        Peering peering,
        DataComparison comparison,
        List<HostEvidence> hosts) {

    /**
     * The hosts that could not be examined.
     *
     * @param excluded those that the operator's limit leaves out
     * @param declaredLost those whose data the operator knows to be gone
     */
    public record Reach(List<String> excluded, List<String> unreachable, List<String> declaredLost) {
        int unexamined() {
            return excluded.size() + unreachable.size();
        }
    }

    /**
     * How the members relate to each other, by host.
     *
     * @param waiting those that have had no leader since they started
     * @param undialable those that run, but have no new connections with their peers
     * @param strays those that run a cluster of their own
     * @param ahead those that do not serve, but have a higher revision than the quorum
     */
    public record Peering(
            Optional<ClusterSplit> split,
            Set<String> waiting,
            Set<String> undialable,
            Set<String> strays,
            Set<String> ahead) {
        public static final Peering NONE = new Peering(Optional.empty(), Set.of(), Set.of(), Set.of(), Set.of());
    }

    List<HostEvidence> where(Predicate<HostEvidence> test) {
        return hosts.stream().filter(test).toList();
    }

    HostEvidence on(String host) {
        return where(each -> each.host().equals(host)).stream()
                .findFirst()
                .orElseGet(() -> HostEvidence.without(host, HostEvidence.Presence.UNKNOWN));
    }

    boolean serves(HostEvidence host) {
        return cluster.on(host.host()).filter(MemberReport.Answered::isHealthy).isPresent();
    }

    /**
     * Returns the servers beside a member that is down, any of which may be the real member. A server is explained if it
     * is another host's member, or belongs to another cluster.
     */
    public List<OtherEtcdInstances.Server> unexplained(String name) {
        HostEvidence host = on(name);
        return host.neighbours().others().stream()
                .filter(other ->
                        other.collides() || !(isMemberOfOtherHost(host, other) || isOfOtherCluster(host, other)))
                .map(Neighbours.Neighbour::server)
                .toList();
    }

    private boolean isMemberOfOtherHost(HostEvidence host, Neighbours.Neighbour other) {
        return hosts.stream()
                .map(HostEvidence::neighbours)
                .anyMatch(each -> each.machine().equals(host.neighbours().machine())
                        && each.pid() == other.server().pid());
    }

    private boolean isOfOtherCluster(HostEvidence host, Neighbours.Neighbour other) {
        if (other.members().isEmpty()) {
            return false;
        }
        Set<Long> own = listed.stream().map(ListedMember::id).collect(Collectors.toCollection(HashSet::new));
        if (cluster.hasQuorum()) {
            return Collections.disjoint(own, other.members());
        }
        // The list may come from a package's unit that ran once. Such a unit cannot start beside the real member.
        boolean canRunBeside = host.faults().stream().noneMatch(fault -> fault.check() == StartCheck.LISTEN_URLS);
        boolean inUse = host.neighbours().enabled() || host.data().revision() > 1;
        own.addAll(host.data().members());
        return canRunBeside && inUse && Collections.disjoint(own, other.members());
    }

    /** Returns the entry of a host's member in the member list. Names need not be unique, or match the inventory. */
    Optional<ListedMember> entryOf(HostEvidence host) {
        Optional<Long> id =
                cluster.on(host.host()).map(answered -> answered.status().id());
        if (id.isPresent()) {
            return listed.stream().filter(member -> member.id() == id.get()).findFirst();
        }
        String name = host.name().isEmpty() ? host.host() : host.name();
        boolean onlySilentHost = cluster.unresponsive().size() == 1 && reach.unexamined() == 0;
        // A host without data may be a new one, beside a member whose own host is not in the inventory.
        return only(silent().stream()
                        .filter(member -> member.name().equals(name))
                        .toList())
                .or(() -> only(silent())
                        .filter(member ->
                                onlySilentHost && host.data().members().contains(member.id())));
    }

    /** Whether a host's member, if it has one, is known not to be in the quorum's member list. */
    boolean isOutsider(HostEvidence host) {
        return cluster.hasQuorum()
                && !serves(host)
                && entryOf(host).isEmpty()
                && withoutHost().stream().allMatch(member -> member.name().isEmpty());
    }

    /** Returns the members that neither answer nor belong to an examined host. */
    List<ListedMember> withoutHost() {
        Set<ListedMember> found =
                hosts.stream().flatMap(host -> entryOf(host).stream()).collect(Collectors.toSet());
        return silent().stream().filter(member -> !found.contains(member)).toList();
    }

    private List<ListedMember> silent() {
        return listed.stream()
                .filter(member -> cluster.byId(member.id()).isEmpty())
                .toList();
    }

    private static Optional<ListedMember> only(List<ListedMember> members) {
        return members.stream().findFirst().filter(_ -> members.size() == 1);
    }

    static List<String> names(List<HostEvidence> hosts) {
        return hosts.stream().map(HostEvidence::host).toList();
    }

    /** Returns what it does to these members if a person changes their options. */
    Remedy.Interruption interruptionByEdit(List<HostEvidence> edited) {
        return edited.stream().anyMatch(host -> serves(host) && host.controls().restartsOnEdit())
                ? Remedy.Interruption.RESTART
                : Remedy.Interruption.NONE;
    }
}
