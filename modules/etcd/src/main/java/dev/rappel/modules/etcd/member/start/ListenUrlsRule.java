package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that the host has the addresses at which the member listens, and that their ports are free. */
final class ListenUrlsRule implements StartRule {
    /** Captures the IP address and port of a listen URL. IPv4-mapped IPv6 addresses are skipped. */
    private static final Pattern ADDRESS = Pattern.compile("https?://(\\[[0-9a-fA-F:]+]|[0-9.]+):(\\d+)");

    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        Member member = start.member();
        // The network of a stopped container is unknown.
        String owner =
                member.process().map(process -> Long.toString(process.pid())).orElse(member.accountUnit());
        List<String> listeners = Stream.of("client", "peer", "client-http", "metrics")
                .flatMap(listener -> start.config().value("listen-" + listener + "-urls").stream())
                .flatMap(urls -> ADDRESS.matcher(urls).results())
                .flatMap(url -> Stream.of(url.group(1).replaceAll("[\\[\\]]", ""), url.group(2)))
                .toList();
        return owner.isEmpty() || listeners.isEmpty()
                ? List.of()
                : List.of(SafetyQuery.of(
                        "the member's addresses and ports",
                        MemberDiscovery.text("places.sh"),
                        Stream.concat(Stream.of(owner, ""), listeners.stream()).toArray(String[]::new)));
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        KeywordLines lines = KeywordLines.parse(String.join("\n", probe.lines(queries(start))));
        // A boot may bring up the address or free the port, and so may the unit itself.
        boolean proven = start.occasion() != Occasion.REBOOT
                && start.unit().list("Unit", "Conflicts").isEmpty()
                && start.unit().value("NetworkNamespacePath").isEmpty();
        return Stream.concat(
                        lines.all("absent").stream().map(address -> address + ", which is not an address of this host"),
                        lines.all("taken").stream()
                                .map(use -> "port " + use.replaceFirst(" ", ", where ") + " is already listening"))
                .map(where -> Fault.harmIf(
                        proven,
                        new HostProblem(
                                "the member is configured to listen on " + where + ", so it would fail to start",
                                "free the port or add the address, or correct the member's listen-*-urls options")))
                .toList();
    }
}
