package dev.rappel.modules.etcd.job.tuning;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.etcd.change.options.KeepsStartConditions;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * The traffic control state of the interfaces through which a host reaches its peers.
 *
 * @param unit the desired prioritization
 * @param tc the path of {@code tc}; empty if it is not installed
 * @param installed the content of the installed unit file; empty if there is none
 * @param active whether that unit is active and enabled
 * @param queues the root qdisc of each interface, as printed by {@code tc}
 * @param below {@code VLAN INTERFACE} for each interface whose packets queue on an underlying one
 * @param filters the number of filters on each interface
 * @param lifted what may still install {@code tc}
 */
record PeerTrafficPriorityState(
        PeerTrafficPriorityUnit unit,
        String tc,
        String installed,
        boolean active,
        List<String> queues,
        List<String> below,
        List<Long> filters,
        Change.Lifted lifted) {
    PeerTrafficPriorityState {
        queues = List.copyOf(queues);
        below = List.copyOf(below);
        filters = List.copyOf(filters);
    }

    PeerTrafficPriorityState(
            PeerTrafficPriorityUnit unit,
            String tc,
            String installed,
            boolean active,
            List<String> queues,
            List<String> below,
            List<Long> filters) {
        this(unit, tc, installed, active, queues, below, filters, Change.Lifted.BY_ACTS);
    }

    PeerTrafficPriorityState after(List<Act> earlier) {
        return new PeerTrafficPriorityState(
                unit, tc, installed, active, queues, below, filters, KeepsStartConditions.liftedAfter(earlier));
    }

    /** Parses the output of {@code traffic.sh}. */
    static PeerTrafficPriorityState parse(ScriptResult reply, SortedSet<Integer> peers, SortedSet<Integer> clients)
            throws Failure {
        List<String> lines = reply.out().lines().toList();
        List<String> unknown = NameValueParser.values(lines, "unknown");
        if (!reply.ok() || !unknown.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot find the network route to the peers")
                    .why(
                            unknown.isEmpty()
                                    ? String.join(" ", reply.lastLines())
                                    : "the host cannot resolve " + String.join(", ", unknown));
        }
        List<String> queues = NameValueParser.values(lines, "queue");
        return new PeerTrafficPriorityState(
                new PeerTrafficPriorityUnit(
                        queues.stream().map(PeerTrafficPriorityState::firstWord).toList(), peers, clients),
                String.join("", NameValueParser.values(lines, "tc")),
                new String(
                        Base64.getDecoder().decode(String.join("", NameValueParser.values(lines, "unit"))),
                        StandardCharsets.UTF_8),
                NameValueParser.values(lines, "state").contains("active enabled"),
                queues,
                NameValueParser.values(lines, "below"),
                NameValueParser.values(lines, "filters").stream()
                        .map(line -> Long.valueOf(line.substring(line.indexOf(' ') + 1)))
                        .toList());
    }

    private static String firstWord(String line) {
        return line.substring(0, line.indexOf(' '));
    }

    /** The desired content of the unit file; empty if no peer is on another host. */
    String wanted() {
        return queues.isEmpty() ? "" : unit.text(tc);
    }

    /** Whether the interfaces have exactly the qdiscs and filters that the unit sets. */
    boolean inForce() {
        return active
                && queues.stream().allMatch(PeerTrafficPriorityState::isOurs)
                && filters.stream().allMatch(count -> count == unit.filters());
    }

    private static boolean isOurs(String queue) {
        return queue.contains(" " + PeerTrafficPriorityUnit.HANDLE + " ");
    }

    /** Whether this is the kernel's default qdisc, which has no handle. */
    private static boolean isKernels(String queue) {
        return !queue.contains(" qdisc ") || queue.contains(" 0: ");
    }

    /** Returns a refusal with the reason if traffic cannot be prioritized on this host. */
    Optional<Change<PeerTrafficPriorityState>> refusal() {
        if (tc.isEmpty()) {
            return Optional.of(new Change.Blocked<>(
                    "tc is not installed on the host", "install iproute2 (Debian) or iproute-tc (Red Hat)", lifted));
        }
        if (!below.isEmpty()) {
            String[] names = below.getFirst().split(" ", 2);
            return Optional.of(new Change.Blocked<>(
                    "peer traffic is routed through %s, but is queued on the underlying interface %s"
                            .formatted(names[0], names[1]),
                    "prioritize traffic on that interface manually, or omit `traffic` from `tune`"));
        }
        return queues.stream()
                .filter(queue -> !isOurs(queue) && !isKernels(queue))
                .findFirst()
                .map(queue -> {
                    String name = firstWord(queue);
                    return new Change.Blocked<>(
                            "another tool manages the queues of "
                                    + name
                                    + ": "
                                    + queue.substring(name.length() + 1).strip(),
                            "omit `traffic` from `tune`; or, if those qdiscs are not needed, run tc qdisc del dev "
                                    + name
                                    + " root");
                });
    }

    /** Describes the unit's effect for the plan. */
    String description() {
        return "on %s, port %s has priority over %s"
                .formatted(String.join(" and ", unit.interfaces()), ports(unit.peers()), ports(unit.clients()));
    }

    private static String ports(SortedSet<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /**
     * Returns the state that results from installing a unit with this content. Empty content means that the unit is
     * removed.
     */
    PeerTrafficPriorityState with(String text) {
        return new PeerTrafficPriorityState(
                unit,
                tc,
                text,
                !text.isEmpty(),
                queues.stream()
                        .map(queue -> firstWord(queue)
                                + (text.isEmpty() ? " " : " qdisc prio " + PeerTrafficPriorityUnit.HANDLE + " root"))
                        .toList(),
                below,
                filters.stream().map(_ -> text.isEmpty() ? 0L : unit.filters()).toList());
    }
}
