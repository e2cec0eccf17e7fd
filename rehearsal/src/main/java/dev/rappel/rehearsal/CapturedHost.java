package dev.rappel.rehearsal;

import java.net.InetAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The host of a member.
 *
 * @param inventoryName its name in the inventory
 * @param hostname the output of {@code uname -n}
 * @param architecture the output of {@code uname -m}
 * @param addresses the IPv4 and IPv6 addresses of this host that any member's configuration uses, directly or by name
 * @param names each DNS name in this member's configuration, with the addresses that it resolved to on this host
 * @param groups its inventory groups
 * @param variables its inventory variables as JSON values, without secrets. The twin replaces the connection settings
 *     and the client certificate.
 */
public record CapturedHost(
        String inventoryName,
        String hostname,
        String architecture,
        List<String> addresses,
        Map<String, List<String>> names,
        List<String> groups,
        Map<String, Object> variables) {
    public CapturedHost {
        BundleSyntax.name("inventory name", inventoryName);
        BundleSyntax.name("hostname", hostname);
        BundleSyntax.name("architecture", architecture);
        addresses = List.copyOf(addresses);
        addresses.forEach(InetAddress::ofLiteral);
        names = Collections.unmodifiableMap(new LinkedHashMap<>(names));
        names.forEach((name, resolved) -> {
            BundleSyntax.name("DNS name", name);
            resolved.forEach(InetAddress::ofLiteral);
        });
        groups = List.copyOf(groups);
        groups.forEach(group -> BundleSyntax.name("inventory group", group));
        variables = Collections.unmodifiableMap(new LinkedHashMap<>(variables));
    }
}
