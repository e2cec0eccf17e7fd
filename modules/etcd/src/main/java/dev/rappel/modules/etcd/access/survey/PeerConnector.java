package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdClientTls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Connects from a host to other members using the certificates of the host's own member, which may
 * be stopped.
 */
public final class PeerConnector {
    private static final List<String> TLS_OPTIONS =
            List.of("trusted-ca-file", "cert-file", "key-file", "client-cert-file", "client-key-file");

    private PeerConnector() {}

    /**
     * Connects to the member at {@code url}.
     *
     * @param configured looks up an option of the host's member by name
     */
    public static EtcdClient open(
            HostAccess via, MemberAccess access, Function<String, Optional<String>> configured, Endpoint.Url url)
            throws Failure, InterruptedException {
        Optional<EtcdClientTls> tls = Optional.empty();
        if (url.tls()) {
            Map<String, String> options = new HashMap<>();
            TLS_OPTIONS.forEach(name -> configured.apply(name).ifPresent(value -> options.put(name, value)));
            tls = Optional.of(ClientCertificates.of(via, access, new RunningMemberOptions("", options, "/", List.of()))
                    .client());
        }
        return EtcdClient.open(
                via,
                new Endpoint(url.host(), url.port(), url.host(), tls, Optional.empty()),
                MemberLogins.atUrl(via, access, url));
    }
}
