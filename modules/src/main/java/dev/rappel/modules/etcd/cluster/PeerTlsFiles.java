package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import java.util.Optional;

/**
 * The files with which a running member calls its peers.
 *
 * @param trustedCa empty if the member has none, as with {@code peer-auto-tls}
 */
public record PeerTlsFiles(String certificate, String key, Optional<String> trustedCa) {
    /** Reads the paths from the member's options; empty if it presents no certificate. */
    public static Optional<PeerTlsFiles> of(HostAccess host, String unit)
            throws Failure, InterruptedException {
        RunningMemberOptions options = RunningMemberOptions.of(host, unit);
        String prefix =
                options.path("peer-client-cert-file").isPresent() ? "peer-client-" : "peer-";
        return options.path(prefix + "cert-file")
                .flatMap(certificate ->
                        options.path(prefix + "key-file")
                                .map(key ->
                                        new PeerTlsFiles(
                                                certificate,
                                                key,
                                                options.path("peer-trusted-ca-file"))));
    }
}
