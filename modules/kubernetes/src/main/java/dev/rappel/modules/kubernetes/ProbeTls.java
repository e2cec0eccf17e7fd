package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.tls.TlsSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The TLS settings of a {@link ReadinessProbe}, built on first use and kept between its polls. */
final class ProbeTls {
    private static final long MAX_FILE_BYTES = 1 << 20;

    private final HostAccess host;
    private final Map<String, String> flags;
    private @Nullable TlsSettings anonymous;
    private @Nullable TlsSettings withCertificate;

    /** @param flags those of the host's API server */
    ProbeTls(HostAccess host, Map<String, String> flags) {
        this.host = host;
        this.flags = flags;
    }

    synchronized TlsSettings anonymous() throws Failure {
        if (anonymous == null) {
            anonymous = TlsSettings.of(List.of(), List.of(), Optional.empty(), false);
        }
        return anonymous;
    }

    /** Returns the settings with the API server's own client certificate; empty if that cannot be read. */
    synchronized Optional<TlsSettings> withCertificate() throws InterruptedException {
        if (withCertificate == null) {
            try {
                withCertificate = TlsSettings.of(
                        List.of(),
                        read("kubelet-client-certificate").certificates(),
                        Optional.of(read("kubelet-client-key").privateKey()),
                        false);
            } catch (Failure unreadable) {
                return Optional.empty();
            }
        }
        return Optional.of(withCertificate);
    }

    /** Discards a rejected certificate, so that a renewed one is picked up. */
    synchronized void discardCertificate() {
        withCertificate = null;
    }

    private PemReader read(String flag) throws Failure, InterruptedException {
        String path = flags.get(flag);
        return new PemReader(
                flag,
                path == null ? new byte[0] : host.read(path, MAX_FILE_BYTES).orElseGet(() -> new byte[0]));
    }
}
