package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.HostRoute;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Chooses the addresses of a new member. It may advertise DNS names, but etcd listens on IP
 * addresses only.
 *
 * @param host the new host
 * @param source the host of the member that is copied
 * @param given {@code etcd_address}: a name or an IP address
 */
record NewMemberAddresses(HostAccess host, HostAccess source, Optional<String> given) {
    /**
     * @param names maps the source's names to those of the new member
     * @param peerUrls the source member's peer URLs
     * @param learnerUrls the URLs with which an earlier run added the new member; empty if none did
     */
    NameAndAddressMapping map(
            SequencedMap<String, String> names, MemberConfig config, List<String> peerUrls, List<String> learnerUrls)
            throws Failure, InterruptedException {
        NameAndAddressMapping named = new NameAndAddressMapping(names, Map.of(), Map.of());
        Map<String, String> advertised = new LinkedHashMap<>();
        if (given.isEmpty() && learnerUrls.size() == peerUrls.size()) {
            for (int i = 0; i < peerUrls.size(); i++) {
                advertised.put(
                        Endpoint.Url.parse(peerUrls.get(i)).host(),
                        Endpoint.Url.parse(learnerUrls.get(i)).host());
            }
        }
        Map<String, String> listening = new LinkedHashMap<>();
        Set<String> listenHosts = NameAndAddressMapping.listenHosts(config);
        for (String old : NameAndAddressMapping.advertisedHosts(config, peerUrls)) {
            String now = advertised.containsKey(old) ? advertised.get(old) : advertise(old, named.name(old));
            advertised.put(old, now);
            List<String> resolved = resolveOnSource(now);
            for (HostRoute route : HostRoute.to(host, old)) {
                if (listenHosts.contains(route.address())) {
                    listening.putIfAbsent(route.address(), ownAddress(now, resolved));
                }
            }
        }
        for (String old : listenHosts) {
            if (!listening.containsKey(old)) {
                listening.put(old, unadvertised(old));
            }
        }
        return new NameAndAddressMapping(names, advertised, listening);
    }

    private String advertise(String old, String renamed) throws Failure, InterruptedException {
        if (given.isPresent()) {
            return given.get();
        }
        return NameAndAddressMapping.isAddress(old) || renamed.equals(old) ? routeSource(old) : renamed;
    }

    /**
     * Resolves a name on the source host, as the peers would. On the new host itself, its own name often resolves to
     * a loopback address.
     */
    private List<String> resolveOnSource(String name) throws Failure, InterruptedException {
        List<String> addresses = NameAndAddressMapping.isAddress(name)
                ? List.of(name)
                : HostRoute.to(source, name).stream().map(HostRoute::address).toList();
        if (addresses.isEmpty()) {
            throw refused(
                    "%s does not resolve on %s, so the members could not reach %s"
                            .formatted(name, source.name(), host.name()),
                    "add the name to DNS, or set etcd_address for %s in the inventory".formatted(host.name()));
        }
        return addresses;
    }

    private String ownAddress(String advertised, List<String> resolved) throws Failure, InterruptedException {
        List<HostRoute> routes = new ArrayList<>();
        for (String address : resolved) {
            routes.addAll(HostRoute.to(host, address));
        }
        return routes.stream()
                .filter(HostRoute::local)
                .findFirst()
                .or(() -> routes.stream().filter(route -> !route.isRemote()).findFirst())
                .map(HostRoute::address)
                .orElseThrow(() -> refused(
                        "%s is not an address of %s, so etcd could not listen on it".formatted(advertised, host.name()),
                        "set etcd_address to a name or address of that host"));
    }

    /**
     * Returns the new member's counterpart of an address that the source member listens on but does not advertise,
     * such as behind NAT or a load balancer.
     */
    private String unadvertised(String old) throws Failure, InterruptedException {
        Optional<String> own = given.filter(NameAndAddressMapping::isAddress);
        return own.isPresent() && HostRoute.to(host, own.get()).stream().noneMatch(HostRoute::isRemote)
                ? own.get()
                : routeSource(old);
    }

    /** Whether one of the URLs resolves, and is not known to lead to another host. */
    boolean mayBeOwn(List<String> urls) throws Failure, InterruptedException {
        for (String url : urls) {
            String name = Endpoint.Url.parse(url).host();
            if (given.equals(Optional.of(name))
                    || (!Endpoint.isLocal(name)
                            && HostRoute.to(host, name).stream().anyMatch(route -> !route.isRemote()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the address from which the new host connects to another. */
    String routeSource(String other) throws Failure, InterruptedException {
        return HostRoute.to(host, other).stream()
                .flatMap(route -> route.source().stream())
                .findFirst()
                .orElseThrow(() -> refused(
                        "cannot determine the source address from which the host reaches " + other,
                        "set etcd_address for this host in the inventory"));
    }

    /** Checks that the new host can resolve the names of its peers. */
    void checkResolves(List<ListedMember> peers) throws Failure, InterruptedException {
        for (ListedMember peer : peers) {
            boolean resolves = false;
            for (String url : peer.peerUrls()) {
                String name = Endpoint.Url.parse(url).host();
                resolves = resolves
                        || NameAndAddressMapping.isAddress(name)
                        || !HostRoute.to(host, name).isEmpty();
            }
            if (!resolves) {
                throw refused(
                        "%s cannot resolve %s".formatted(host.name(), String.join(", ", peer.peerUrls())),
                        "fix DNS or /etc/hosts on " + host.name());
            }
        }
    }

    private static Failure refused(String why, String help) {
        return Failure.of(Failure.Kind.REFUSED, why).help(help);
    }
}
