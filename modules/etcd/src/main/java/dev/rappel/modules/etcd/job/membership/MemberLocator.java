package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Locates members that do not respond. A configured name does not identify a host, because a replacement may reuse
 * the name of the member that it replaces, so peer URLs are compared too.
 *
 * @param host the host that the task runs on
 * @param addresses returns the {@code etcd_address} of a host
 */
record MemberLocator(
        HostAccess host,
        ClusterState cluster,
        MemberDiscovery discovery,
        MemberAccessByHost connections,
        Function<String, Optional<String>> addresses) {
    private static final Pattern MEMBER_ID = Pattern.compile("[0-9a-f]{12,16}");

    /** Resolves the names of the members to remove, and finds the hosts of those that are stopped. */
    MembersToRemove resolve(List<String> names) throws Failure, InterruptedException {
        MembersToRemove leaving = MembersToRemove.find(names, cluster, LearnerHosts.find(host, cluster, addresses));
        if (names.isEmpty()) {
            return leaving;
        }
        Set<String> unresponsive = cluster.unresponsive().stream()
                .filter(report -> report.reason() != MemberReason.HOST_UNREACHABLE)
                .map(MemberReport::host)
                .collect(Collectors.toSet());
        Set<String> stoppedHosts = new HashSet<>();
        for (HostAccess candidate : host.partitionHosts()) {
            if (unresponsive.contains(candidate.name())
                    && !leaving.includesHost(candidate.name())
                    && ranLeavingMember(candidate, leaving)) {
                stoppedHosts.add(candidate.name());
            }
        }
        return leaving.withStoppedHosts(stoppedHosts);
    }

    private boolean ranLeavingMember(HostAccess candidate, MembersToRemove leaving)
            throws Failure, InterruptedException {
        Member discovered = discover(candidate);
        Optional<String> name = discovered.option("name").filter(leaving.names()::contains);
        if (!discovered.isDeployed() || name.isEmpty()) {
            return false;
        }
        Optional<ListedMember> listed = leaving.listed().stream()
                .filter(m -> m.name().equals(name.get()))
                .findFirst();
        if (listed.isPresent()) {
            return cluster.byId(listed.get().id()).isEmpty()
                    && isAt(listed.get().peerUrls(), candidate, discovered);
        }
        if (leaving.learnerHosts().containsValue(candidate.name())) {
            return false; // it is joining
        }
        // The member has been removed. initial-cluster may be out of date, so data takes precedence.
        if (discovered.data().stream().anyMatch(directory -> directory.dbBytes() > 0)) {
            return true;
        }
        List<String> urls = initialPeerUrls(name.get()::equals);
        return urls.isEmpty() || isAt(urls, candidate, discovered);
    }

    private boolean isAt(List<String> peerUrls, HostAccess candidate, Member discovered)
            throws Failure, InterruptedException {
        return discovered.option("initial-advertise-peer-urls").stream()
                        .flatMap(urls -> Stream.of(urls.split(",", -1)))
                        .anyMatch(peerUrls::contains)
                || LearnerHosts.isAt(peerUrls, candidate, addresses.apply(candidate.name()));
    }

    /** Returns the former peer URLs of the named members that have already been removed, as far as they are known. */
    List<String> removedPeerUrls(MembersToRemove leaving) throws Failure, InterruptedException {
        List<String> removed = leaving.names().stream()
                .filter(name -> cluster.listed().stream().noneMatch(m -> MembersToRemove.isCalled(m, name)))
                .toList();
        if (removed.isEmpty()) {
            return List.of();
        }
        // initial-cluster has no IDs, so an ID may stand for any entry that has left the member list.
        boolean byId = removed.stream().anyMatch(MEMBER_ID.asMatchPredicate());
        return initialPeerUrls(name -> byId || removed.contains(name)).stream()
                .filter(url ->
                        cluster.listed().stream().noneMatch(m -> m.peerUrls().contains(url)))
                .toList();
    }

    /**
     * Returns the peer URLs of the matching names in the {@code initial-cluster} option of the healthy voters, which
     * still names members that have been removed.
     */
    private List<String> initialPeerUrls(Predicate<String> name) throws Failure, InterruptedException {
        List<String> urls = new ArrayList<>();
        for (HostAccess voter : cluster.voters(host.partitionHosts())) {
            InitialCluster.peerUrls(discover(voter).option("initial-cluster").orElse(""))
                    .forEach((member, memberUrls) -> {
                        if (name.test(member)) {
                            urls.addAll(memberUrls);
                        }
                    });
        }
        return urls;
    }

    private Member discover(HostAccess at) throws Failure, InterruptedException {
        return discovery.on(at, connections.of(at).unit());
    }
}
