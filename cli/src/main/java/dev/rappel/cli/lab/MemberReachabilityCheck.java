package dev.rappel.cli.lab;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.CopiedCluster;
import dev.rappel.lab.RunningLab;
import dev.rappel.lab.cluster.LabMemberStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks that this machine can reach a lab's members. Without this check, every request of a load test would fail and
 * the report would not say why.
 */
record MemberReachabilityCheck(RunningLab runningLab) {
    private static final int CONNECT_MILLIS = 1_000;

    /**
     * Fails if no member is reachable. One reachable member is enough, because a load test may be measuring the
     * effect of losing the others.
     */
    void check() throws Failure, InterruptedException {
        if (runningLab.loadSpec().endpoints().stream().anyMatch(MemberReachabilityCheck::isOpen)) {
            return;
        }
        String lab = runningLab.name();
        List<LabMemberStatus> members = runningLab.clusterStatus().orElseThrow().members();
        String unit = runningLab.twin().map(CopiedCluster::firstUnit).orElse("etcd");
        if (members.stream().anyMatch(member -> member.answer().isPresent())) {
            throw Failure.of(Failure.Kind.UNREACHABLE, "this machine cannot reach the members of lab " + lab)
                    .why("the members respond on their own hosts but do not accept connections from this machine")
                    .help("a lab created with --jump is reachable only through its jump host; create one without it"
                            + " (rappel lab up --name OTHER)");
        }
        throw Failure.of(Failure.Kind.UNREACHABLE, "no member of lab " + lab + " responds")
                .why("state of etcd.service: "
                        + members.stream()
                                .map(m -> m.member().name() + " " + m.unit())
                                .collect(Collectors.joining(", ")))
                // Without --no-block, the first member to start would wait for the others.
                .help("rappel lab status --name "
                        + lab
                        + " shows faults; to start a stopped member: rappel lab ssh --name "
                        + lab
                        + " "
                        + members.getFirst().member().name()
                        + " 'sudo systemctl start --no-block " + unit + "'");
    }

    private static boolean isOpen(URI endpoint) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
