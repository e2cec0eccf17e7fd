package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.job.restore.ExcludedMemberProbe.Finding;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Queries the members of excluded inventory hosts over those hosts' own SSH connections. To a restored host that is cut
 * off from its peers, a serving member looks like a lost one.
 *
 * @param via a host of the restore
 * @param included whether a member turns out to be part of the restore
 * @param timeout how long a login or a read may take
 */
record ExcludedHostCheck(
        MemberDiscovery discovery,
        MemberToRestore via,
        MemberAccessByHost connections,
        Predicate<ListedMember> included,
        Duration timeout) {
    private static final int MAX_PARALLEL = 16;

    /**
     * A probe of a member on its own host.
     *
     * @param superseded the other probes of that member
     */
    private record Answer(ExcludedMemberProbe probe, List<ExcludedMemberProbe> superseded) {}

    /**
     * Returns the probes, each replaced by the answer of the member's own host if that is more conclusive.
     *
     * @param inventory the addresses of the hosts that are not in the play, by name
     */
    List<ExcludedMemberProbe> refine(List<ExcludedMemberProbe> probes, HostAccess host, Map<String, String> inventory)
            throws InterruptedException {
        List<String> names = inventory.entrySet().stream()
                .filter(entry -> probes.stream()
                        .noneMatch(probe -> probe.finding() == Finding.SERVES
                                && probe.status().isPresent()
                                && probe.member().isAt(entry.getValue())))
                .map(Map.Entry::getKey)
                .toList();
        List<ExcludedMemberProbe> refined = new ArrayList<>(probes);
        for (Optional<Answer> answer : new Parallel(MAX_PARALLEL).each(names, name -> query(host, name, probes))) {
            answer.ifPresent(own -> {
                refined.removeAll(own.superseded());
                refined.add(own.probe());
            });
        }
        return refined;
    }

    /** Returns empty if the host cannot be reached, has no etcd, or adds nothing to the probes. */
    private Optional<Answer> query(HostAccess from, String name, List<ExcludedMemberProbe> probes)
            throws InterruptedException {
        HostAccess host;
        MemberAccess access;
        Member found;
        try {
            host = from.excludedHost(name, timeout);
            // A given endpoint may lead to another member.
            access = connections.of(host).withoutEndpoint();
            found = discovery.on(host, access.unit());
        } catch (Failure lost) {
            return Optional.empty();
        }
        // A member that has been moved still has its first address in initial-advertise-peer-urls.
        List<String> listening = urls(found, "listen-peer-urls").stream()
                .filter(url -> !Endpoint.isLocalUrl(url))
                .toList();
        List<String> peerUrls = listening.isEmpty() ? urls(found, "initial-advertise-peer-urls") : listening;
        ListedMember configured = new ListedMember(0, found.option("name").orElse(""), peerUrls, List.of(), false);
        if (!found.isDeployed() || included.test(configured)) {
            return Optional.empty();
        }
        List<ExcludedMemberProbe> same = probes.stream()
                .filter(probe -> probe.member().isOn(name, peerUrls)
                        || probe.member().isOn(name, urls(found, "initial-advertise-peer-urls")))
                .toList();
        ExcludedMember member = same.isEmpty()
                ? new ExcludedMember(
                        name,
                        peerUrls.isEmpty() ? name : peerUrls.getFirst(),
                        List.of(),
                        ExcludedMember.Source.INVENTORY,
                        via)
                : same.getFirst().member();
        ExcludedMemberProbe own = probe(member, found, host, access);
        return own.responder().filter(included).isEmpty()
                        && same.stream().allMatch(other -> own.finding().compareTo(other.finding()) < 0)
                ? Optional.of(new Answer(own, same))
                : Optional.empty();
    }

    private static List<String> urls(Member member, String option) {
        return member.option(option).map(urls -> List.of(urls.split(",", -1))).orElse(List.of());
    }

    private ExcludedMemberProbe probe(ExcludedMember member, Member found, HostAccess host, MemberAccess access)
            throws InterruptedException {
        if (found.process().isEmpty()) {
            return ExcludedMemberProbe.withoutStatus(member, Finding.STOPPED, "");
        }
        // QuorumProbe retries a member in a crash loop.
        return QuorumProbe.at(host, access, timeout).finding() == QuorumProbe.Finding.LOST
                ? ExcludedMemberProbe.withoutStatus(member, Finding.NO_QUORUM, "")
                : ExcludedMemberProbe.query(member, () -> new Etcd(host, access).client(), timeout);
    }
}
