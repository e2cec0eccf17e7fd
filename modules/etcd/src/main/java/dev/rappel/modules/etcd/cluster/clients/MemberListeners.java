package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.HostRoute;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Where a member listens for clients, and what it tells them. */
public record MemberListeners(HostAccess host, List<Endpoint.Url> listeners, List<Endpoint.Url> advertised) {

    /** Leaves out URLs that only systemd or a script can expand. */
    public static MemberListeners of(HostAccess host, Function<String, Optional<String>> option) throws Failure {
        Function<String, String> urls =
                name -> option.apply(name).filter(ConfigSetting::isLiteral).orElse("");
        String listeners = option.apply("listen-client-urls").isEmpty()
                ? "http://localhost:" + Endpoint.PORT
                : urls.apply("listen-client-urls");
        return new MemberListeners(
                host,
                Endpoint.Url.allIn(listeners + "," + urls.apply("listen-client-http-urls")),
                Endpoint.Url.allIn(urls.apply("advertise-client-urls")));
    }

    /** Whether a client on the given host reaches this member at an endpoint. */
    public boolean isReachedAt(Endpoint.Url endpoint, HostAccess from) throws Failure, InterruptedException {
        if (listeners.stream().noneMatch(url -> url.port() == endpoint.port())) {
            return false;
        } else if (advertised.stream()
                .anyMatch(url -> !Endpoint.isLocal(url.host()) && url.host().equals(endpoint.host()))) {
            return true;
        }
        for (HostRoute resolved : HostRoute.to(from, endpoint.host())) {
            if (Endpoint.isLocal(resolved.address())
                    ? from.name().equals(host.name())
                    : HostRoute.to(host, resolved.address()).stream().anyMatch(HostRoute::local)) {
                return true;
            }
        }
        return false;
    }
}
