package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import java.net.InetAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A host's IP addresses, and what host names resolve to there.
 */
record HostAddresses(Set<InetAddress> own, Map<String, Set<InetAddress>> names) {
    HostAddresses {
        own = Set.copyOf(own);
        names = Map.copyOf(names);
    }

    /** @param hosts host names and IP addresses */
    static HostAddresses on(HostAccess host, Stream<String> hosts) throws Failure, InterruptedException {
        String[] names = hosts.filter(HostAddresses::isName).distinct().sorted().toArray(String[]::new);
        return parse(SafetyQuery.of("the IP addresses", ScriptFactory.text(HostAddresses.class, "addresses.sh"), names)
                .output(host));
    }

    /** Parses the output of {@code addresses.sh}. */
    static HostAddresses parse(String output) {
        KeywordLines lines = KeywordLines.parse(output);
        Map<String, Set<InetAddress>> names = new HashMap<>();
        for (String line : lines.all("name")) {
            String[] fields = line.split(" ", 2);
            literal(fields[1]).ifPresent(names.computeIfAbsent(fields[0], _ -> new HashSet<>())::add);
        }
        return new HostAddresses(
                lines.all("own").stream()
                        .flatMap(text -> literal(text).stream())
                        .collect(Collectors.toSet()),
                names);
    }

    static boolean isName(String host) {
        return literal(host).isEmpty();
    }

    private static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException hostName) {
            return Optional.empty();
        }
    }

    Set<InetAddress> resolve(String host) {
        return literal(host).map(Set::of).orElseGet(() -> names.getOrDefault(host, Set.of()));
    }

    /** Whether an address or name is known to be this host's. */
    boolean has(String host) {
        return resolve(host).stream().anyMatch(address -> address.isLoopbackAddress() || own.contains(address));
    }

    /** Whether a connection to the URL arrives at a listener of this host without being forwarded. */
    boolean leadsTo(Endpoint.Url url, Endpoint.Url listener) {
        if (url.tls() != listener.tls() || url.port() != listener.port()) {
            return false;
        }
        if (isWildcard(listener)) {
            return own.isEmpty() || has(url.host());
        }
        // Debian maps the host's own name to 127.0.1.1, which says nothing about the address that its peers get.
        boolean ownName =
                !Endpoint.isLocal(url.host()) && resolve(url.host()).stream().anyMatch(InetAddress::isLoopbackAddress);
        return ownName
                ? !Endpoint.isLocal(listener.host())
                : url.host().equals(listener.host())
                        || !Collections.disjoint(resolve(url.host()), resolve(listener.host()));
    }

    static boolean isWildcard(Endpoint.Url listener) {
        return literal(listener.host()).filter(InetAddress::isAnyLocalAddress).isPresent();
    }
}
