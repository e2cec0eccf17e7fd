package dev.rappel.modules.etcd.change.options;

import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.peer.PeerUrlCheck;
import java.util.List;
import java.util.Optional;

/** Checks that a member keeps listening where it tells its clients to connect. */
final class ClientUrlCheck {
    private static final String LISTEN = "listen-client-urls";
    private static final String ADVERTISE = "advertise-client-urls";
    private static final String DEFAULT = "http://localhost:2379";

    private ClientUrlCheck() {}

    /** Skips a member that has not listened there before either, such as one behind a proxy. */
    static Optional<HostProblem> problem(MemberConfig before, MemberConfig after) {
        String listen = urls(after, LISTEN);
        String advertised = urls(after, ADVERTISE);
        // New advertised URLs are the operator's own statement of how clients reach the member.
        if (!advertised.equals(urls(before, ADVERTISE))
                || !ConfigSetting.isLiteral(listen)
                || !serves(urls(before, LISTEN), advertised)
                || serves(listen, advertised)) {
            return Optional.empty();
        }
        return Optional.of(new HostProblem(
                "with %s=%s the member would no longer listen at %s, which it advertises: clients could not reach it there"
                        .formatted(LISTEN, listen, advertised),
                "keep that URL in %s, or change %s too".formatted(LISTEN, ADVERTISE)));
    }

    private static boolean serves(String listen, String advertised) {
        return PeerUrlCheck.serves(listen, List.of(advertised.split(",", -1)));
    }

    private static String urls(MemberConfig config, String option) {
        return config.value(option).filter(urls -> !urls.isEmpty()).orElse(DEFAULT);
    }
}
