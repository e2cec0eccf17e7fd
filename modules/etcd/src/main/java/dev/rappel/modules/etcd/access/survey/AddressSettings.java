package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The addresses that the inventory gives a member. */
public record AddressSettings(
        @Doc(
                "The DNS name or IP address at which peers reach the member, and clients too unless `client_address` is set.")
        @DefaultFromVariable(AddressSettings.VARIABLE)
        @ExampleValue("10.0.0.14")
        Optional<String> address,

        @Doc("The DNS name or IP address at which clients reach the member.")
        @DefaultFromVariable("etcd_client_address")
        @ExampleValue("10.1.0.14")
        Optional<String> clientAddress,

        @Doc(
                "A new member without `address` gets this address if it is one of the host's own, or else the source address of its default route.")
        @DefaultFromVariable("ansible_host")
        @ExampleValue("10.0.0.14")
        Optional<String> sshAddress) {
    public static final String VARIABLE = "etcd_address";

    /** Reserved for documentation, so only the default route leads there. Nothing is sent to it. */
    private static final String ELSEWHERE = "192.0.2.255";

    public AddressSettings {
        for (String given :
                Stream.concat(address.stream(), clientAddress.stream()).toList()) {
            if (!given.matches("[A-Za-z0-9][A-Za-z0-9._-]*|[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*")) {
                throw new IllegalArgumentException(
                        "`" + given + "` is not a DNS name or an IP address; omit the scheme, port and prefix length");
            }
        }
    }

    /** Returns the name or address that a new member on this host advertises to its peers. */
    public String ofNewMember(HostAccess host) throws Failure, InterruptedException {
        if (address.isPresent()) {
            return address.get();
        }
        for (HostRoute route : HostRoute.to(host, sshAddress.orElse(host.name()))) {
            if (route.local() && !Endpoint.isLocal(route.address())) {
                return route.address();
            }
        }
        return HostRoute.to(host, ELSEWHERE).stream()
                .flatMap(route -> route.source().stream())
                .findFirst()
                .orElseThrow(() -> Failure.of(Failure.Kind.REFUSED, "cannot determine the address of " + host.name())
                        .help("set " + VARIABLE + " for that host in the inventory"));
    }

    /**
     * Returns the IP address on which the host listens for a name, because etcd binds only to those.
     *
     * @throws Failure of kind REFUSED unless the name leads to this host
     */
    public static String listenAddress(HostAccess host, String name) throws Failure, InterruptedException {
        // A host often resolves its own name to a loopback address, so its peers are asked too.
        for (HostAccess resolver :
                Stream.concat(Stream.of(host), host.partitionHosts().stream()).toList()) {
            for (HostRoute resolved : HostRoute.to(resolver, name)) {
                if ((resolved.address().equals(name) || !Endpoint.isLocal(resolved.address()))
                        && HostRoute.to(host, resolved.address()).stream().noneMatch(HostRoute::isRemote)) {
                    return resolved.address();
                }
            }
        }
        throw Failure.of(Failure.Kind.REFUSED, "%s is not an address of %s".formatted(name, host.name()))
                .help("add the address to the host first, or correct " + VARIABLE + " in the inventory");
    }

    /** Returns the addresses that the peers at these names will see as the source of the host's connections. */
    public static List<String> sourcesTowards(HostAccess host, Collection<String> peers)
            throws Failure, InterruptedException {
        return Parallel.all(List.copyOf(peers), peer -> HostRoute.to(host, peer)).stream()
                .flatMap(List::stream)
                .filter(HostRoute::isRemote)
                .flatMap(route -> route.source().stream())
                .distinct()
                .toList();
    }
}
