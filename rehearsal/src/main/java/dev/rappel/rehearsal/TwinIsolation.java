package dev.rappel.rehearsal;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.Isolation;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a twin away from production, in two independent ways: its hosts have no route out of an internal Docker
 * network, and a firewall in each permits only the other members and connections from this machine.
 */
final class TwinIsolation implements Isolation {
    private final Manifest manifest;
    private final TwinTopology topology;

    TwinIsolation(Manifest manifest) {
        this.manifest = manifest;
        this.topology = new TwinTopology(manifest);
    }

    @Override
    public List<String> reservedAddresses() {
        return topology.productionAddresses();
    }

    @Override
    public BootScript bootScript(LabHost host, List<LabHost> hosts, String gateway) {
        CapturedMember member = manifest.members().get(hosts.indexOf(host));
        TwinTopology.ClientEndpoint endpoint = topology.clientEndpoint(member);
        return new BootScript(
                TwinScripts.load("boot"),
                List.of(
                        member.host().hostname(),
                        gateway,
                        words(hosts.stream().map(LabHost::address).filter(other -> !other.equals(host.address()))),
                        words(topology.ownAddresses(member).stream().map(InetAddress::getHostAddress)),
                        words(topology.remoteAddresses(member).stream().map(remote -> route(member, remote))),
                        topology.hostsFile(member),
                        Integer.toString(endpoint.outerPort()),
                        endpoint.url().at(endpoint.address().getHostAddress()).authority()));
    }

    /**
     * Requires positive evidence of the isolation from Docker and from every host. Each host must fail to reach a port
     * that is open on this machine for the purpose, and must find production's addresses inside the twin.
     *
     * @throws Failure REFUSED without that evidence
     */
    void verify(LabHosts hosts, List<TwinMember> members) throws Failure, InterruptedException {
        if (!hosts.isOnInternalNetwork()) {
            throw unverified("Docker does not report the hosts as attached to one internal network only");
        }
        String gateway = hosts.gateway();
        try (ServerSocket canary = new ServerSocket(0, members.size(), InetAddress.ofLiteral(gateway))) {
            Parallel.untilFailure(members, member -> verify(member, gateway + ":" + canary.getLocalPort()));
        } catch (IOException e) {
            throw unverified("cannot listen on " + gateway + ": " + e.getMessage())
                    .cause(e);
        }
    }

    private TwinMember verify(TwinMember member, String canary) throws Failure, InterruptedException {
        CapturedMember captured = member.captured();
        Stream<InetAddress> addresses = Stream.concat(
                topology.ownAddresses(captured).stream(),
                topology.remoteAddresses(captured).stream()
                        .filter(remote -> topology.source(captured, remote).isPresent()));
        LocalCommand.Result result = member.script(
                        "verify-isolation", List.of(canary, words(addresses.map(InetAddress::getHostAddress))))
                .run();
        if (!result.ok() || !result.out().strip().equals("isolated")) {
            throw unverified(member.name() + ": " + result.lastLine());
        }
        return member;
    }

    private String route(CapturedMember member, InetAddress remote) {
        return remote.getHostAddress()
                + topology.source(member, remote)
                        .map(source -> "," + source.getHostAddress())
                        .orElse("");
    }

    private static String words(Stream<String> words) {
        return words.collect(Collectors.joining(" "));
    }

    private static Failure unverified(String why) {
        return Failure.of(Failure.Kind.REFUSED, "cannot verify that the twin is isolated from production")
                .why(why)
                .help("etcd was not started; rehearse on a Linux machine with a local Docker, nftables and VXLAN");
    }
}
