package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.HostRoute;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Refuses to continue if a host that should join is unreachable. The host of a lost member is expected to be
 * unreachable; skipping any other would leave fewer voters than the inventory has hosts.
 */
final class UnreachableHostsCheck {
    private UnreachableHostsCheck() {}

    /**
     * @param inventoryAddresses the inventory address of each unreachable host
     */
    static void check(
            List<String> unreachable,
            Map<String, String> inventoryAddresses,
            MembersToRemove leaving,
            MemberLocator locator)
            throws Failure, InterruptedException {
        ClusterState cluster = leaving.cluster();
        // The host of a learner that has not started is still to join.
        List<ListedMember> missing = cluster.listed().stream()
                .filter(m -> cluster.byId(m.id()).isEmpty())
                .filter(m -> !m.name().isEmpty() || leaving.listed().contains(m))
                .toList();
        List<String> unnamed = unreachable.stream()
                .filter(host -> !leaving.names().contains(host))
                .filter(host -> missing.stream().noneMatch(m -> m.name().equals(host)))
                .toList();
        if (unnamed.isEmpty()) {
            return;
        }
        List<String> urls = new ArrayList<>(locator.removedPeerUrls(leaving));
        for (ListedMember member : missing) {
            urls.addAll(member.peerUrls());
            urls.addAll(member.clientUrls());
        }
        Set<String> lostAddresses = resolve(locator.host(), hostsOf(urls));
        List<String> unexplained = new ArrayList<>();
        for (String host : unnamed) {
            List<String> names = new ArrayList<>(List.of(inventoryAddresses.getOrDefault(host, host)));
            locator.addresses().apply(host).ifPresent(names::add);
            if (!lostAddresses.contains(host) && Collections.disjoint(lostAddresses, resolve(locator.host(), names))) {
                unexplained.add(host);
            }
        }
        if (!unexplained.isEmpty()) {
            String ifLost = leaving.names().isEmpty()
                    ? ""
                    : "if it is a lost member's host, pass -e etcd_remove=%s,%s; otherwise "
                            .formatted(String.join(",", leaving.names()), String.join(",", unexplained));
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "%s cannot be reached and cannot join, so the cluster would have fewer voters than intended"
                                    .formatted(String.join(", ", unexplained)))
                    .help(ifLost
                            + "restore SSH access, or exclude the host explicitly: -l 'all:!%s'"
                                    .formatted(String.join(":!", unexplained)));
        }
    }

    private static List<String> hostsOf(List<String> urls) throws Failure {
        List<String> hosts = new ArrayList<>();
        for (String url : urls) {
            if (url.startsWith("http")) {
                hosts.add(Endpoint.Url.parse(url).host());
            }
        }
        return hosts;
    }

    /** Returns the names and the addresses that they resolve to on a host, except loopback and wildcard addresses. */
    private static Set<String> resolve(HostAccess on, List<String> names) throws Failure, InterruptedException {
        Set<String> addresses = new HashSet<>();
        for (String name : names) {
            if (addresses.add(name) && !NameAndAddressMapping.isAddress(name)) {
                HostRoute.to(on, name).forEach(route -> addresses.add(route.address()));
            }
        }
        addresses.removeIf(Endpoint::isLocal);
        return addresses;
    }
}
