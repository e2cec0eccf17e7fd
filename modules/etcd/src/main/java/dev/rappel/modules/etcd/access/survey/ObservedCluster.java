package dev.rappel.modules.etcd.access.survey;

import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterSplit.Activity;
import dev.rappel.modules.etcd.access.survey.ClusterSplit.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The hosts that hold one cluster, and how that cluster relates to another through restores. Performs no I/O. */
record ObservedCluster(List<Member> members) {
    /** All single members with etcd's default peer settings have this ID, so it links no two hosts. */
    private static final String DEFAULT_ID = "cdf818194e3a8c32";

    /** Half of the bump that etcd recommends, which is also the least that a restore chooses by itself. */
    private static final long MIN_BUMP = 500_000_000;

    ObservedCluster {
        members = List.copyOf(members);
    }

    /** Groups members by cluster. One whose cluster ID is unknown is placed by its restore token, or else left out. */
    static List<ObservedCluster> group(List<Member> members) {
        Map<String, List<Member>> groups = new LinkedHashMap<>();
        for (Member member : members) {
            member.cluster()
                    .or(() -> member.history()
                            .token()
                            .map(token -> clusterOf(token, members).orElse(token)))
                    .ifPresent(key ->
                            groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(member));
        }
        return groups.values().stream().map(ObservedCluster::new).toList();
    }

    private static Optional<String> clusterOf(String token, List<Member> members) {
        return members.stream()
                .filter(member -> member.history().token().equals(Optional.of(token)))
                .flatMap(member -> member.cluster().stream())
                .findFirst();
    }

    /** Whether a restore has created this cluster to replace the other one. */
    boolean supersedes(ObservedCluster other) {
        return !equals(other)
                && other.id().isPresent()
                && !other.isLocal()
                && !hasStray(other)
                && !other.recordsAncestor(this)
                && (isRestoredFrom(other) || isLaterSiblingOf(other));
    }

    boolean isRestoredFrom(ObservedCluster other) {
        return recordsAncestor(other) || hasTakenAddressOf(other);
    }

    private boolean recordsAncestor(ObservedCluster other) {
        return other.id().filter(ancestors()::contains).isPresent();
    }

    /**
     * Recognizes a restore that has not recorded the other cluster's ID, by members that run at addresses where the
     * other cluster misses its own. Without any record, as after a restore by hand, the revision bump is the evidence.
     */
    private boolean hasTakenAddressOf(ObservedCluster other) {
        List<Member> usurpers = members.stream()
                .filter(member -> other.missesMemberAt(peerUrls(member)))
                .toList();
        return new ObservedCluster(usurpers).restoreTime().compareTo(other.restoreTime()) > 0
                || (usurpers.equals(members) && revision() - other.revision() >= MIN_BUMP);
    }

    /** Two copies of a third cluster, restored on hosts that never belonged to it, are not siblings. */
    private boolean isLaterSiblingOf(ObservedCluster other) {
        return !other.restoreTime().isEmpty()
                && restoreTime().compareTo(other.restoreTime()) > 0
                && !(Collections.disjoint(ids(RestoreHistory::replaced), other.ancestors())
                        && Collections.disjoint(other.ids(RestoreHistory::replaced), ancestors()));
    }

    /** One of this cluster's own members may have lost its data, and bootstrapped an ancestor's ID again. */
    private boolean hasStray(ObservedCluster other) {
        List<ListedMember> listed = other.state().listed();
        return listed.size() == 1 && missesMemberAt(listed.getFirst().peerUrls());
    }

    /** Whether its members listen only on localhost, in which case unrelated hosts have the same IDs. */
    private boolean isLocal() {
        List<String> urls = state().listed().stream()
                .flatMap(member -> member.peerUrls().stream())
                .toList();
        return !urls.isEmpty() && urls.stream().allMatch(Endpoint::isLocalUrl);
    }

    private boolean missesMemberAt(List<String> peerUrls) {
        ClusterState state = state();
        return state.listed().stream()
                .filter(listed -> state.byId(listed.id()).isEmpty())
                .flatMap(listed -> listed.peerUrls().stream())
                .anyMatch(url -> !Endpoint.isLocalUrl(url) && peerUrls.contains(url));
    }

    private List<String> peerUrls(Member member) {
        return member.answer().stream()
                .flatMap(answer -> state().listed().stream()
                        .filter(listed -> listed.id() == answer.status().id()))
                .flatMap(listed -> listed.peerUrls().stream())
                .toList();
    }

    private ClusterState state() {
        return new ClusterState(
                members.stream()
                        .<MemberReport>flatMap(member -> member.answer().stream())
                        .toList(),
                Map.of());
    }

    private long revision() {
        return state().answered().stream()
                .mapToLong(answer -> answer.status().revision())
                .max()
                .orElse(0);
    }

    private Set<String> ancestors() {
        return Stream.concat(ids(RestoreHistory::origins).stream(), ids(RestoreHistory::replaced).stream())
                .collect(Collectors.toSet());
    }

    private Set<String> ids(Function<RestoreHistory, Set<String>> kind) {
        return members.stream()
                .flatMap(member -> kind.apply(member.history()).stream())
                .filter(id -> !id.equals(DEFAULT_ID))
                .collect(Collectors.toSet());
    }

    /** See {@link RestoreHistory#time}. */
    String restoreTime() {
        return members.stream()
                .map(member -> member.history().time())
                .max(Comparator.naturalOrder())
                .orElse("");
    }

    Optional<String> id() {
        return members.stream().flatMap(member -> member.cluster().stream()).findFirst();
    }

    List<String> hosts() {
        return members.stream().map(Member::host).toList();
    }

    Activity activity() {
        return members.stream()
                .map(Member::activity)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Whether the restore that created this cluster has staged data on a host of the other one. */
    boolean isStagedOn(ObservedCluster other) {
        return members.stream()
                .map(member -> member.history().token())
                .filter(Optional::isPresent)
                .anyMatch(token -> other.members.stream()
                        .anyMatch(member -> member.history().staged().equals(token)));
    }
}
