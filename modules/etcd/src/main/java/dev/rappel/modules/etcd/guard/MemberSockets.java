package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Determines from its TCP sockets whether a member has peers. A member keeps raft streams open to each running peer. */
final class MemberSockets {
    private static final String SCRIPT = ScriptFactory.text(MemberSockets.class, "sockets.sh");
    private static final String LISTEN = "0A";

    private record Connection(String localPort, String remotePort) {
        Connection otherEnd() {
            return new Connection(/* localPort= */ remotePort, /* remotePort= */ localPort);
        }
    }

    private MemberSockets() {}

    /** Whether the member is known to have no outgoing connection. It is then the only member, or part of no quorum. */
    static boolean proveNoPeers(HostAccess host, String unit) throws Failure, InterruptedException {
        List<String> pids = HostMembers.query(host, unit)
                .find(unit)
                .map(HostMembers.Server::pids)
                .orElse(List.of());
        for (String pid : pids) {
            try {
                if (!onlyAccepts(
                        SafetyQuery.of("the member's connections", SCRIPT, pid).output(host))) {
                    return false;
                }
            } catch (Failure unknown) {
                Failures.throwIfUnreachable(unknown);
                return false;
            }
        }
        return !pids.isEmpty();
    }

    private static boolean onlyAccepts(String sockets) {
        Set<String> listening = new HashSet<>();
        Set<Connection> established = new HashSet<>();
        for (String line : sockets.lines().toList()) {
            String[] fields = line.split(" ", 3);
            if (fields[0].equals(LISTEN)) {
                listening.add(fields[1]);
            } else {
                established.add(new Connection(fields[1], fields[2]));
            }
        }
        // The gRPC gateway connects to the member itself, which then owns both ends.
        return !listening.isEmpty()
                && established.stream()
                        .allMatch(connection -> listening.contains(connection.localPort())
                                || established.contains(connection.otherEnd()));
    }
}
