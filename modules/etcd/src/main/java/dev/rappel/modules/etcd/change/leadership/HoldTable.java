package dev.rappel.modules.etcd.change.leadership;

import dev.rappel.engine.module.Script;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClientSockets;
import dev.rappel.modules.etcd.access.survey.ListeningSocket;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nftables table that holds back one member's clients. Its rules drop only packets to the ports in a set, which is
 * empty except for {@link ImpactSettings#MAX_HOLD} after {@link #hold}. A table that a killed run leaves behind drops
 * nothing, and {@link #REMOVE_LEFTOVERS} deletes it.
 */
record HoldTable(long member, ClientSockets sockets) {
    static final Script REMOVE_LEFTOVERS =
            ScriptFactory.reading(ScriptFactory.text(HoldTable.class, "remove-tables.sh"));

    private String name() {
        return "inet rappel_hold_" + MemberStatus.hex(member);
    }

    /** Returns the command that creates the table with an empty set, in place of any that a killed run has left. */
    String create() {
        List<String> rules = new ArrayList<>();
        if (!sockets.ownPorts().isEmpty()) {
            rules.add("iif lo tcp sport " + set(sockets.ownPorts().stream()) + " accept");
        }
        // TCP repeats a lost SYN only after a second. The new connection's requests are held like any others.
        rules.add("tcp flags & syn == syn accept");
        for (ListeningSocket listener : sockets.listeners()) {
            rules.add(destination(listener.address()) + "tcp dport " + listener.port() + " tcp dport @held drop");
        }
        // From 1.1.2, nft stores metadata with a plain `type` on which older ones crash, such as kube-proxy's.
        String type = sockets.knowsTypeof() ? "typeof tcp dport" : "type inet_service";
        return "%s; table %s { set held { %s; flags timeout; timeout %dms; }; chain input { type filter hook input priority -10; %s; }; }"
                .formatted(delete(), name(), type, ImpactSettings.MAX_HOLD.toMillis(), String.join("; ", rules));
    }

    /** Returns the command that starts the hold. Unlike {@code add}, it fails instead of renewing one. */
    String hold() {
        return "create element " + name() + " held "
                + set(sockets.listeners().stream().map(ListeningSocket::port));
    }

    /** Returns the command that ends the hold, and succeeds if there is no table. */
    String delete() {
        return "add table " + name() + "; delete table " + name();
    }

    private static String destination(InetAddress address) {
        if (address.isAnyLocalAddress()) {
            return "";
        }
        return (address instanceof Inet4Address ? "ip" : "ip6") + " daddr " + address.getHostAddress() + " ";
    }

    private static String set(Stream<Integer> ports) {
        return ports.distinct().sorted().map(String::valueOf).collect(Collectors.joining(", ", "{ ", " }"));
    }
}
