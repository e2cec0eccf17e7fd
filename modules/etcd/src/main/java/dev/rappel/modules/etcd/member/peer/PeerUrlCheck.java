package dev.rappel.modules.etcd.member.peer;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a member keeps listening on its peer URL. Peers connect to the URL in the member list, which
 * configuration options cannot change once the member has joined.
 */
public final class PeerUrlCheck {
    public static final String OPTION = "listen-peer-urls";
    private static final String DEFAULT = "http://localhost:2380";

    private PeerUrlCheck() {}

    /**
     * The host's member as the cluster lists it; empty if it has no peers or cannot be queried.
     *
     * @param wanted the peer URLs that its next start puts into the list; empty if it keeps them
     */
    public static Optional<ListedMember> listed(Etcd etcd, List<String> wanted) throws Failure, InterruptedException {
        try (EtcdClient rpc = etcd.client()) {
            long id = rpc.status().id();
            List<ListedMember> members = rpc.members();
            return members.stream()
                    .filter(member -> member.id() == id && members.size() > 1)
                    .findFirst()
                    .map(member -> withPeerUrls(member, wanted));
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return Optional.empty();
        }
    }

    public static ListedMember withPeerUrls(ListedMember member, List<String> wanted) {
        return wanted.isEmpty()
                ? member
                : new ListedMember(member.id(), member.name(), wanted, member.clientUrls(), member.learner());
    }

    /** Returns the peer listeners of the running process if they differ from those of this configuration. */
    public static Optional<String> replacedListenUrls(Member member, MemberConfig config) {
        return member.process()
                .filter(_ ->
                        config.configFile().isEmpty() && config.parseError().isEmpty())
                .map(process -> process.options().getOrDefault(OPTION, DEFAULT))
                .filter(urls -> !urls.equals(listenUrls(config)));
    }

    /** Returns the value of {@code listen-peer-urls}, or its default. */
    public static String listenUrls(MemberConfig config) {
        return config.value(OPTION).filter(urls -> !urls.isEmpty()).orElse(DEFAULT);
    }

    /**
     * Returns a problem if the member would stop listening on its peer URL. Skips a member that was not listening on
     * that URL in the first place, such as one behind a proxy.
     */
    public static Optional<HostProblem> problem(ListedMember member, String before, String after) {
        if (!ConfigSetting.isLiteral(after) || !serves(before, member.peerUrls()) || serves(after, member.peerUrls())) {
            return Optional.empty();
        }
        return Optional.of(
                new HostProblem(
                        "with %s=%s the member would no longer listen at %s, its peer URL in the member list: its peers could not reach it"
                                .formatted(OPTION, after, String.join(",", member.peerUrls())),
                        "use etcd-change-address.yml or etcd-enable-tls.yml; for another port, give etcd.options and etcd.start the new `peer_urls`, in a play on all members"));
    }

    /** Whether a member with these listeners accepts connections at one of the peer URLs. */
    public static boolean serves(String listenUrls, List<String> peerUrls) {
        List<Endpoint.Url> listeners = parse(List.of(listenUrls.split(",", -1)));
        return parse(peerUrls).stream().anyMatch(url -> listeners.stream().anyMatch(listener -> serves(listener, url)));
    }

    /** Whether one of the URLs has the same host as another URL. */
    public static boolean hasHostOf(List<String> urls, String other) {
        return parse(urls).stream()
                .anyMatch(url -> parse(List.of(other)).stream()
                        .anyMatch(given -> given.host().equals(url.host())));
    }

    /** Returns the peer URL at which the listeners would serve, if the listed one differs from it only in its port. */
    public static Optional<String> withListeningPort(List<String> listenUrls, List<String> peerUrls) {
        return parse(listenUrls).stream()
                .flatMap(listener -> peerUrls.stream().map(url -> url.replaceFirst(":\\d+$", ":" + listener.port())))
                .filter(url -> serves(String.join(",", listenUrls), List.of(url)))
                .findFirst();
    }

    private static boolean serves(Endpoint.Url listener, Endpoint.Url url) {
        if (listener.tls() != url.tls() || listener.port() != url.port()) {
            return false;
        }
        if (listener.host().matches("[0:.]+")) {
            return true;
        }
        try {
            return InetAddress.ofLiteral(url.host()).equals(InetAddress.ofLiteral(listener.host()));
        } catch (IllegalArgumentException hostName) {
            // It may resolve to any address of the host.
            return Endpoint.isLocal(url.host()) == Endpoint.isLocal(listener.host());
        }
    }

    private static List<Endpoint.Url> parse(List<String> urls) {
        List<Endpoint.Url> parsed = new ArrayList<>();
        for (String url : urls) {
            try {
                parsed.add(Endpoint.Url.parse(url));
            } catch (Failure notHttp) {
                // A Unix socket serves no peer on another host.
            }
        }
        return parsed;
    }
}
