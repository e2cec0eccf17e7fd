package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.host.DiscoveredMember;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The members that an operator wants to remove, as the cluster has them now.
 *
 * @param names as they were given
 * @param listed those that are members still
 * @param learnerHosts the hosts of learners that do not serve, by member id
 */
record MembersToRemove(
        List<String> names,
        List<ListedMember> listed,
        ClusterState cluster,
        Map<Long, String> learnerHosts) {
    MembersToRemove {
        names = List.copyOf(names);
        listed = List.copyOf(listed);
        learnerHosts = Map.copyOf(learnerHosts);
    }

    /**
     * Finds them; pure.
     *
     * @param names of members or of their hosts, or ids
     * @throws Failure of kind REFUSED where it cannot be told which one is meant
     */
    static MembersToRemove find(
            List<String> names, ClusterState cluster, Map<Long, String> learnerHosts)
            throws Failure {
        List<ListedMember> found = new ArrayList<>();
        Optional<String> unknown = Optional.empty();
        for (String name : names) {
            Optional<Long> onHost = cluster.on(name).map(a -> a.status().id());
            List<ListedMember> meant =
                    cluster.listed().stream()
                            .filter(m ->
                                    m.name().equals(name)
                                            || MemberStatus.hex(m.id()).equals(name)
                                            || name.equals(learnerHosts.get(m.id()))
                                            || onHost.equals(Optional.of(m.id())))
                            .toList();
            if (meant.size() > 1) {
                throw Failure.of(Failure.Kind.REFUSED, "two members are called " + name)
                        .why(names(meant))
                        .help(
                                "name it by its id: -e etcd_remove="
                                        + MemberStatus.hex(meant.getFirst().id()));
            }
            found.addAll(meant);
            unknown = meant.isEmpty() ? Optional.of(name) : unknown;
        }
        // One that is removed already is not called anything any more; nor is a slip of the pen.
        List<ListedMember> silent =
                cluster.listed().stream()
                        .filter(m -> isAway(m, cluster) && !found.contains(m))
                        .filter(m -> !learnerHosts.containsKey(m.id()))
                        .toList();
        if (unknown.isPresent() && !silent.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "no member is called " + unknown.get())
                    .why("these do not serve: " + names(silent))
                    .help(
                            "name one as the cluster does: -e etcd_remove="
                                    + name(silent.getFirst()));
        }
        return new MembersToRemove(names, found, cluster, learnerHosts);
    }

    /** Whether a member has lost touch with the others; one that is merely slow has not. */
    static boolean isAway(ListedMember member, ClusterState cluster) {
        return cluster.byId(member.id()).filter(a -> a.status().leader() != 0).isEmpty();
    }

    /** The members that do not serve: they leave before others join. */
    List<ListedMember> lost() {
        return listed.stream().filter(m -> isAway(m, cluster)).toList();
    }

    /** The member on a host; empty where none of these is there. */
    Optional<ListedMember> on(String host) {
        return cluster.on(host)
                .flatMap(a -> listed.stream().filter(m -> m.id() == a.status().id()).findFirst());
    }

    /** Whether a host is the one of such a member, which may have left already. */
    boolean concern(String host) {
        return on(host).isPresent() || (cluster.on(host).isEmpty() && names.contains(host));
    }

    /**
     * The same where a host may be called otherwise than its member.
     *
     * @param there what is on it; one that has left is still called by its name there
     */
    boolean concern(String host, DiscoveredMember there) {
        return concern(host)
                || (cluster.on(host).isEmpty()
                        && there.isUnit()
                        && there.option("name").filter(names::contains).isPresent());
    }

    /** The number of hosts in the play that keep or get a member. */
    long stayingHosts() {
        return cluster.seen().stream().filter(report -> !concern(report.host())).count();
    }

    /** The word by which a member can be named for certain. */
    static String name(ListedMember member) {
        return member.name().isEmpty() ? MemberStatus.hex(member.id()) : member.name();
    }

    /** Members for people, each with its id. */
    static String names(List<ListedMember> members) {
        return members.stream()
                .map(m ->
                        (m.name().isEmpty() ? "not yet started" : m.name())
                                + " ("
                                + MemberStatus.hex(m.id())
                                + ")")
                .collect(Collectors.joining(", "));
    }
}
