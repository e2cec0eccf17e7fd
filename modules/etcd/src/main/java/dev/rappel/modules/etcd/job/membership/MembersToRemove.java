package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members that the operator asked to remove, resolved against the current cluster.
 *
 * @param names the names as given
 * @param listed the named members that are still in the member list
 * @param learnerHosts the hosts of learners that are not serving, by member ID
 * @param stoppedHosts the hosts on which a named member is stopped, as found by {@link MemberLocator}
 */
record MembersToRemove(
        List<String> names,
        List<ListedMember> listed,
        ClusterState cluster,
        Map<Long, String> learnerHosts,
        Set<String> stoppedHosts) {
    MembersToRemove {
        names = List.copyOf(names);
        listed = List.copyOf(listed);
        learnerHosts = Map.copyOf(learnerHosts);
        stoppedHosts = Set.copyOf(stoppedHosts);
    }

    /**
     * Resolves names to members. Has no side effects.
     *
     * @param names member names, host names or member IDs
     * @throws Failure of kind REFUSED if a name is ambiguous
     */
    static MembersToRemove find(List<String> names, ClusterState cluster, Map<Long, String> learnerHosts)
            throws Failure {
        List<ListedMember> found = new ArrayList<>();
        Optional<String> unknown = Optional.empty();
        for (String name : names) {
            Optional<Long> onHost = cluster.on(name).map(a -> a.status().id());
            List<ListedMember> matches = cluster.listed().stream()
                    .filter(m -> isCalled(m, name)
                            || name.equals(learnerHosts.get(m.id()))
                            || onHost.equals(Optional.of(m.id())))
                    .toList();
            if (matches.size() > 1) {
                throw ambiguous(name, matches, cluster);
            }
            found.addAll(matches);
            unknown = matches.isEmpty() ? Optional.of(name) : unknown;
        }
        // An unknown name is either an already removed member or a typo.
        List<ListedMember> unresponsive = cluster.listed().stream()
                .filter(m -> isUnavailable(m, cluster) && !found.contains(m))
                .filter(m -> !learnerHosts.containsKey(m.id()))
                .toList();
        if (unknown.isPresent() && !unresponsive.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "no member is named " + unknown.get())
                    .why("not serving: " + names(unresponsive))
                    .help("specify it as in the member list: -e etcd_remove="
                            + selector(unresponsive.getFirst(), cluster));
        }
        return new MembersToRemove(names, found, cluster, learnerHosts, Set.of());
    }

    /** Suggests the member that is down, or else the one on the host of that name. */
    private static Failure ambiguous(String name, List<ListedMember> matches, ClusterState cluster) {
        ListedMember likely = matches.stream()
                .min(Comparator.comparing((ListedMember m) -> !isUnavailable(m, cluster))
                        .thenComparing(m -> !cluster.name(m.id()).equals(name)))
                .orElseThrow();
        return Failure.of(Failure.Kind.REFUSED, name + " matches more than one member")
                .why(matches.stream()
                        .map(m -> names(List.of(m))
                                + (isUnavailable(m, cluster)
                                        ? " at %s, not serving".formatted(String.join(",", m.peerUrls()))
                                        : " on " + cluster.name(m.id())))
                        .collect(Collectors.joining("; ")))
                .help("specify the member ID: -e etcd_remove=" + MemberStatus.hex(likely.id()));
    }

    /** Returns what selects exactly this member in {@code etcd_remove}: its name, or its ID if that is ambiguous. */
    static String selector(ListedMember member, ClusterState cluster) {
        boolean namesOtherHost = cluster.on(member.name())
                .filter(other -> other.status().id() != member.id())
                .isPresent();
        return namesOtherHost ? MemberStatus.hex(member.id()) : cluster.uniqueName(member);
    }

    /** Whether this is the member's name or ID. */
    static boolean isCalled(ListedMember member, String name) {
        return member.name().equals(name) || MemberStatus.hex(member.id()).equals(name);
    }

    MembersToRemove withStoppedHosts(Set<String> hosts) {
        return new MembersToRemove(names, listed, cluster, learnerHosts, hosts);
    }

    /** Whether a member is down or has lost its leader; a merely slow member does not count. */
    static boolean isUnavailable(ListedMember member, ClusterState cluster) {
        return cluster.byId(member.id()).filter(a -> a.status().leader() != 0).isEmpty();
    }

    /** Returns the members to remove that are not serving. They are removed before new members join. */
    List<ListedMember> lost() {
        return listed.stream().filter(m -> isUnavailable(m, cluster)).toList();
    }

    /** Returns the members to remove that are serving. */
    List<ListedMember> serving() {
        return listed.stream().filter(m -> !isUnavailable(m, cluster)).toList();
    }

    /** The member to remove on a host, if any. */
    Optional<ListedMember> on(String host) {
        return cluster.on(host)
                .flatMap(a ->
                        listed.stream().filter(m -> m.id() == a.status().id()).findFirst());
    }

    /** Whether the host's member is to be removed, or has been removed already. */
    boolean includesHost(String host) {
        return on(host).isPresent()
                || stoppedHosts.contains(host)
                || (cluster.on(host).isEmpty() && names.contains(host));
    }

    /**
     * Refuses a name for a new member if later tasks would resolve it as a member to remove. The name of a serving
     * member is not checked here: it stays in use until the join has finished.
     */
    void checkNewName(String name) throws Failure {
        Optional<ListedMember> owner =
                listed.stream().filter(m -> m.name().equals(name)).findFirst();
        if (!names.contains(name)
                || owner.filter(m -> !isUnavailable(m, cluster)).isPresent()) {
            return;
        }
        String corrected = names.stream()
                .flatMap(given ->
                        given.equals(name) ? owner.map(m -> MemberStatus.hex(m.id())).stream() : Stream.of(given))
                .collect(Collectors.joining(","));
        throw Failure.of(Failure.Kind.REFUSED, "the new member's name, %s, is also in etcd_remove".formatted(name))
                .help((owner.isPresent()
                                ? "specify the lost member by its ID"
                                : "no member has that name any more, so omit it")
                        + ": -e etcd_remove=" + corrected);
    }

    /**
     * Returns the options of two runs: one that retires the earlier member of a new host, and one that lets the host
     * join. The first omits the serving members, which must stay until their replacement has joined.
     */
    String retireFirst(String host) {
        Stream<String> notServing = names.stream()
                .filter(name -> listed.stream()
                        .filter(m -> !isUnavailable(m, cluster))
                        .noneMatch(m -> isCalled(m, name) || on(name).equals(Optional.of(m))));
        return "-e etcd_remove=%s, then run again %s"
                .formatted(
                        Stream.concat(notServing, Stream.of(host)).collect(Collectors.joining(",")),
                        names.isEmpty() ? "without that option" : "with -e etcd_remove=" + String.join(",", names));
    }

    /** Returns the number of hosts in the play that will run a member afterwards. */
    long stayingHosts() {
        return cluster.reports().stream()
                .filter(report -> !includesHost(report.host()))
                .count();
    }

    /** The member's name, or its id if it has no name yet. */
    static String name(ListedMember member) {
        return member.name().isEmpty() ? MemberStatus.hex(member.id()) : member.name();
    }

    /** Formats members for messages, each with its id. */
    static String names(List<ListedMember> members) {
        return members.stream()
                .map(m -> (m.name().isEmpty() ? "not yet started" : m.name()) + " (" + MemberStatus.hex(m.id()) + ")")
                .collect(Collectors.joining(", "));
    }
}
