package dev.rappel.ansible.modules.probe;

import dev.rappel.engine.host.ProbeResult;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ScriptFactory;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the connections to a port of the task's host, from the kernel's socket tables. */
final class ActiveConnections {
    /** The TCP states in the kernel's order, which starts at 1. */
    static final List<String> STATES =
            List.of("ESTABLISHED", "SYN_SENT", "SYN_RECV", "FIN_WAIT1", "FIN_WAIT2", "TIME_WAIT");

    private static final String SCRIPT = ScriptFactory.text(ActiveConnections.class, "connections.sh");

    private ActiveConnections() {}

    static ProbeResult probe(HostAccess host, AnsibleWaitForArguments args) throws Failure, InterruptedException {
        String[] names = Stream.concat(Stream.of(args.host()), args.excludeHosts().stream())
                .toArray(String[]::new);
        String output = QueryModule.output(
                host.run(ScriptFactory.reading(SCRIPT, names)),
                "cannot list the connections",
                "correct `host` and `exclude_hosts`");
        long count = count(output, args.port().orElseThrow(), args.activeConnectionStates());
        return new ProbeResult(count == 0, "active connections: " + count, "");
    }

    static long count(String output, int port, List<String> states) {
        List<String[]> lines =
                output.lines().map(line -> line.strip().split("\\s+")).toList();
        Set<InetAddress> local = addresses(lines, "local");
        Set<InetAddress> ignored = addresses(lines, "ignored");
        boolean anyAddress = local.stream().anyMatch(InetAddress::isAnyLocalAddress);
        return lines.stream()
                .filter(socket -> socket.length > 3 && socket[0].matches("\\d+:"))
                .filter(socket -> socket[1].endsWith(":%04X".formatted(port)))
                .filter(socket ->
                        states.stream().anyMatch(state -> STATES.indexOf(state) + 1 == Integer.parseInt(socket[3], 16)))
                .filter(socket ->
                        (anyAddress || local.contains(decode(socket[1]))) && !ignored.contains(decode(socket[2])))
                .count();
    }

    private static Set<InetAddress> addresses(List<String[]> lines, String role) {
        return lines.stream()
                .filter(words -> words[0].equals(role))
                .map(words -> InetAddress.ofLiteral(words[1]))
                .collect(Collectors.toSet());
    }

    /** Decodes an address that is printed as little-endian 32-bit words. IPv4-mapped addresses become IPv4. */
    private static InetAddress decode(String endpoint) {
        String hex = endpoint.substring(0, endpoint.indexOf(':')).replaceAll("(..)(..)(..)(..)", "$4$3$2$1");
        return InetAddress.ofLiteral((hex.length() == 8 ? "::ffff:" : "") + hex.replaceAll("(.{4})(?=.)", "$1:"));
    }
}
