package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where a running member accepts peer connections.
 *
 * @param name the member's name
 * @param listenUrls its {@code listen-peer-urls}
 * @param clientUrls its {@code advertise-client-urls}, which it publishes in the member list at each start
 * @param urls the addresses at which its own host reaches it
 */
public record PeerListener(String name, List<String> listenUrls, List<String> clientUrls, List<Endpoint.Url> urls) {
    private static final String DEFAULT_URL = "http://localhost:2380";
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    public PeerListener {
        listenUrls = List.copyOf(listenUrls);
        clientUrls = List.copyOf(clientUrls);
        urls = List.copyOf(urls);
    }

    /** Reads the options of the unit's process. */
    public static PeerListener of(HostAccess host, String unit) throws Failure, InterruptedException {
        RunningMemberOptions options = RunningMemberOptions.of(host, unit);
        List<String> listenUrls = urls(options, "listen-peer-urls", DEFAULT_URL);
        List<Endpoint.Url> urls = new ArrayList<>();
        for (String written : listenUrls) {
            Endpoint.Url url = Endpoint.Url.parse(written);
            if (url.host().equals("0.0.0.0") || url.host().equals("::")) {
                urls.add(new Endpoint.Url(url.tls(), "127.0.0.1", url.port()));
                // etcd checks the caller's address against its certificate, which may not name the loopback address.
                ownAddresses(host, options).forEach(own -> urls.add(new Endpoint.Url(url.tls(), own, url.port())));
            } else {
                urls.add(url);
            }
        }
        return new PeerListener(
                options.option("name").orElse("default"), listenUrls, urls(options, "advertise-client-urls", ""), urls);
    }

    /** Prefers the name or address that the member first advertised, unless the host no longer has that address. */
    private static List<String> ownAddresses(HostAccess host, RunningMemberOptions options)
            throws Failure, InterruptedException {
        String initialUrl =
                urls(options, "initial-advertise-peer-urls", DEFAULT_URL).getFirst();
        String initial = Endpoint.Url.parse(initialUrl).host();
        if (!ADDRESS.matcher(initial).matches() && !Endpoint.isLocalUrl(initialUrl)) {
            return List.of(initial);
        }
        List<String> current = Stream.of(
                        SafetyQuery.of("the IP addresses", ScriptFactory.text(PeerListener.class, "addresses.sh"))
                                .output(host)
                                .split("\\s+", -1))
                .filter(address -> !address.isEmpty())
                .toList();
        return current.isEmpty() || current.contains(initial) ? List.of(initial) : current;
    }

    private static List<String> urls(RunningMemberOptions options, String option, String unset) {
        return Stream.of(options.option(option).orElse(unset).split(",", -1))
                .map(String::strip)
                .toList();
    }

    /** Returns this member's entry in a member list. Names need not be unique, so its URLs decide among equals. */
    public Optional<ListedMember> entryIn(List<ListedMember> members) {
        List<ListedMember> named =
                members.stream().filter(member -> member.name().equals(name)).toList();
        return only(named)
                .or(() -> only(named.stream()
                        .filter(member -> !Collections.disjoint(member.peerUrls(), listenUrls))
                        .toList()))
                .or(() -> only(named.stream()
                        .filter(member -> !Collections.disjoint(member.clientUrls(), clientUrls))
                        .toList()));
    }

    private static Optional<ListedMember> only(List<ListedMember> candidates) {
        return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
    }
}
