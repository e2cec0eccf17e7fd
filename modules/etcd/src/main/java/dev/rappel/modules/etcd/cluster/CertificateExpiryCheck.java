package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.tls.ExpiringCertificate;
import dev.rappel.modules.tls.PemReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the certificate and CA files of a running member for expiry. */
public final class CertificateExpiryCheck {
    private static final long MAX_FILE_SIZE = 1 << 20;

    private static final List<String> CERTIFICATE_OPTIONS =
            List.of("client-cert-file", "peer-client-cert-file", "trusted-ca-file", "peer-trusted-ca-file");

    private CertificateExpiryCheck() {}

    /**
     * Returns a message for each certificate that has expired or expires soon, and for each that
     * could not be read.
     *
     * @param within how far ahead to look
     */
    public static List<String> expiring(HostAccess host, MemberAccess access, Duration within)
            throws Failure, InterruptedException {
        List<String> found = new ArrayList<>();
        try {
            for (String path : paths(RunningMemberOptions.of(host, access.unit()))) {
                Optional<byte[]> text = host.read(path, MAX_FILE_SIZE);
                if (text.isEmpty()) {
                    found.add(path + " does not exist");
                    continue;
                }
                ExpiringCertificate.of(new PemReader(path, text.get()), Instant.now(), within)
                        .map(ExpiringCertificate::toString)
                        .ifPresent(found::add);
            }
        } catch (Failure e) {
            if (e.kind() == Failure.Kind.UNREACHABLE) {
                throw e;
            }
            found.add("could not check all certificates: " + e.getMessage());
        }
        return found;
    }

    private static Set<String> paths(RunningMemberOptions running) {
        Set<String> paths = new LinkedHashSet<>();
        running.certificate().ifPresent(paths::add);
        running.peerCertificate().ifPresent(paths::add);
        CERTIFICATE_OPTIONS.forEach(name -> running.path(name).ifPresent(paths::add));
        return paths;
    }
}
