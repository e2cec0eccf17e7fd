package dev.rappel.rehearsal;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.LabMember;
import dev.rappel.lab.cluster.LabMemberStatus;
import dev.rappel.lab.cluster.MemberProbe;
import dev.rappel.lab.cluster.UnitErrorLines;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.load.EtcdLogin;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A captured member and the lab host that runs its copy. */
record TwinMember(CapturedMember captured, LabHost host, TwinTopology.ClientEndpoint endpoint) {
    private static final int MAX_HOST_NAME = 63;
    private static final int LOG_LINES = 10;

    /** Pairs each member with its host; both are in the same order. */
    static List<TwinMember> of(Manifest manifest, LabHosts hosts) throws Failure {
        TwinTopology topology = new TwinTopology(manifest);
        List<TwinMember> members = new ArrayList<>();
        for (CapturedMember member : manifest.members()) {
            members.add(new TwinMember(member, hosts.host(hostName(member)), topology.clientEndpoint(member)));
        }
        return List.copyOf(members);
    }

    /** Returns the name of a member's lab host: its inventory name, as far as Docker and the lab allow. */
    static String hostName(CapturedMember member) {
        String name = member.host().inventoryName().replaceAll("[^\\w.-]", "-");
        name = name.startsWith("_") || name.equals(LabHosts.JUMP) ? "host-" + name : name;
        return name.substring(0, Math.min(name.length(), MAX_HOST_NAME));
    }

    String name() {
        return captured.host().inventoryName();
    }

    String unit() {
        return captured.service().unit().orElseThrow();
    }

    /** Returns the client URL for this machine. */
    URI outerUrl() {
        return URI.create(endpoint.url().scheme() + "://" + host.address() + ":" + endpoint.outerPort());
    }

    LocalCommand script(String name, List<String> arguments) {
        return host.script(TwinScripts.load(name), arguments.toArray(String[]::new));
    }

    /** Builds an etcdctl command on this member's host. */
    LocalCommand etcdctl(List<MemberUrl> endpoints, Optional<EtcdLogin> login, List<String> arguments) {
        String urls = endpoints.stream().map(MemberUrl::toString).collect(Collectors.joining(","));
        return script(
                        "etcdctl",
                        Stream.concat(Stream.of(urls), arguments.stream()).toList())
                .input(login.map(user -> user.user() + ":" + user.password()).orElse(""));
    }

    /** A member's status, whether it answers /version, and how often systemd has restarted it. */
    record Probe(LabMemberStatus status, boolean servesVersion, int restarts) {}

    Probe probe(Optional<EtcdLogin> login) throws Failure, InterruptedException {
        boolean fromMetrics = captured.learner() && login.isPresent();
        List<String> lines = script("status", List.of(unit(), endpoint.url().toString(), Boolean.toString(fromMetrics)))
                .run()
                .out()
                .lines()
                .toList();
        LabMember member = new LabMember(
                host.name(),
                host.address(),
                outerUrl().toString(),
                captured.peerUrls().getFirst(),
                captured.learner());
        if (lines.size() < 3 || !lines.get(1).matches("\\d{1,9}")) {
            return new Probe(new LabMemberStatus(member, "unreachable", Optional.empty()), false, 0);
        }
        Optional<LabMemberStatus.Answer> answer = lines.get(2).isBlank()
                ? Optional.empty()
                : MemberProbe.answer(
                        lines.get(2),
                        fromMetrics
                                ? LearnerStatus.json(lines)
                                : endpointStatus(login).out());
        return new Probe(
                new LabMemberStatus(member, lines.get(0), answer),
                !lines.get(2).isBlank(),
                Integer.parseInt(lines.get(1)));
    }

    LocalCommand.Result endpointStatus(Optional<EtcdLogin> login) throws Failure, InterruptedException {
        return etcdctl(List.of(endpoint.url()), login, List.of("endpoint", "status", "--write-out=json"))
                .run();
    }

    /** Returns etcd's last errors, followed by systemd's account of its last failure. */
    List<String> journal() throws Failure, InterruptedException {
        String log = host.exec("journalctl --unit=\"$1\" --lines=400 --no-pager --output=cat", unit())
                .out();
        return Stream.concat(UnitErrorLines.extract(log.lines().toList(), LOG_LINES).stream(), exitReason().stream())
                .toList();
    }

    List<String> exitReason() throws Failure, InterruptedException {
        return script("exit-reason", List.of(unit())).run().out().lines().toList();
    }
}
