package dev.rappel.modules.etcd.job.restore;

import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/**
 * A possible member of the old cluster that is not part of the restore.
 *
 * @param via the restored host on which this member was found, and through which it is queried
 */
record ExcludedMember(String name, String peerUrl, List<String> clientUrls, Source source, MemberToRestore via) {
    /** Where the member was found, most reliable source first. */
    enum Source {
        DATA,
        CONFIGURATION,
        INVENTORY
    }

    ExcludedMember {
        clientUrls = List.copyOf(clientUrls);
    }

    /**
     * Returns the distinct excluded members that appear in the hosts' data, in their configuration or in the
     * inventory.
     *
     * @param initialCluster the members of the new cluster, which are omitted from the result
     * @param snapshot the member list of the snapshot
     * @param inventory the addresses of the hosts that are not in the play, by name
     */
    static List<ExcludedMember> of(
            List<MemberToRestore> hosts,
            String initialCluster,
            List<ListedMember> snapshot,
            Map<String, String> inventory) {
        Set<String> seen = new HashSet<>(InitialCluster.peerUrls(initialCluster).values().stream()
                .flatMap(List::stream)
                .toList());
        hosts.stream()
                .flatMap(host -> host.data().members().stream())
                .filter(listed -> isIncluded(listed, hosts, initialCluster))
                .forEach(listed -> seen.addAll(listed.peerUrls()));
        List<ExcludedMember> found = new ArrayList<>();
        for (MemberToRestore host : hosts) {
            for (ListedMember listed : knownMembers(host, hosts, snapshot)) {
                if (addUnseen(seen, listed.peerUrls())) {
                    String url = listed.peerUrls().getFirst();
                    found.add(new ExcludedMember(
                            listed.name().isEmpty() ? url : listed.name(),
                            url,
                            clientUrls(listed.clientUrls(), url, host),
                            Source.DATA,
                            host));
                }
            }
        }
        // The initial-* options keep the addresses that the members had at their first start.
        hosts.forEach(host -> seen.addAll(host.configuredPeerUrls()));
        Set<String> listedNames = found.stream().map(ExcludedMember::name).collect(Collectors.toSet());
        for (MemberToRestore host : hosts) {
            InitialCluster.peerUrls(host.member().option("initial-cluster").orElse(""))
                    .forEach((name, urls) -> {
                        if (!listedNames.contains(name) && addUnseen(seen, urls)) {
                            found.add(new ExcludedMember(
                                    name,
                                    urls.getFirst(),
                                    clientUrls(List.of(), urls.getFirst(), host),
                                    Source.CONFIGURATION,
                                    host));
                        }
                    });
        }
        MemberToRestore first = hosts.getFirst();
        inventory.forEach((name, address) -> {
            String url = withHost(first.peerUrls(), address);
            if (!Endpoint.isLocal(address) && addUnseen(seen, List.of(url))) {
                found.add(new ExcludedMember(name, url, clientUrls(List.of(), url, first), Source.INVENTORY, first));
            }
        });
        return found;
    }

    /** Returns the host's member list or, if no host has one left, that of a snapshot in which the host is a member. */
    private static List<ListedMember> knownMembers(
            MemberToRestore host, List<MemberToRestore> hosts, List<ListedMember> snapshot) {
        boolean fromSnapshot =
                hosts.stream().allMatch(each -> each.data().members().isEmpty())
                        && snapshot.stream()
                                .flatMap(listed -> listed.peerUrls().stream())
                                .anyMatch(url -> !Endpoint.isLocalUrl(url) && host.hasPeerUrl(url));
        return fromSnapshot ? snapshot : host.data().members();
    }

    /** Whether a member of the old cluster is also in the new cluster, matched by ID or peer URL. */
    static boolean isIncluded(ListedMember member, List<MemberToRestore> hosts, String initialCluster) {
        return hosts.stream().anyMatch(host -> host.data().member().equals(Optional.of(member.id())))
                || InitialCluster.peerUrls(initialCluster).values().stream()
                        .anyMatch(urls -> !Collections.disjoint(urls, member.peerUrls()));
    }

    /** Adds a member's URLs, and returns whether all were new. */
    private static boolean addUnseen(Set<String> seen, List<String> urls) {
        return Collections.disjoint(seen, urls) && seen.addAll(urls);
    }

    /**
     * Returns the member's usable advertised client URLs, or else its peer address with the scheme
     * and port of {@code via}.
     */
    private static List<String> clientUrls(List<String> advertised, String peerUrl, MemberToRestore via) {
        List<String> usable = advertised.stream()
                .filter(url -> !Endpoint.isLocalUrl(url) || Endpoint.isLocalUrl(peerUrl))
                .toList();
        return !usable.isEmpty()
                ? usable
                : List.of(withHost(
                        via.member().option("advertise-client-urls").orElse("http://localhost:" + Endpoint.PORT),
                        peerUrl.replaceFirst("^.*//\\[?(.*?)]?:[0-9]+/?$", "$1")));
    }

    private static String withHost(String urls, String host) {
        return urls.split(",", -1)[0]
                .strip()
                .replaceFirst(
                        "//.*:", Matcher.quoteReplacement("//" + (host.contains(":") ? "[" + host + "]" : host) + ":"));
    }

    /** Whether its peer URL has this address. */
    boolean isAt(String address) {
        return !Endpoint.isLocal(address) && withHost(peerUrl, address).equals(peerUrl);
    }

    /** Whether this is the member of that inventory host, which is configured with those peer URLs. */
    boolean isOn(String host, List<String> peerUrls) {
        return (source == Source.INVENTORY && name.equals(host))
                || (!Endpoint.isLocalUrl(peerUrl) && peerUrls.contains(peerUrl));
    }

    @Override
    public String toString() {
        return name.equals(peerUrl) ? name : name + " (" + peerUrl + ")";
    }
}
