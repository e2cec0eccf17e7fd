package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.Failures;
import dev.rappel.modules.tls.ExpiringCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the certificate and CA files of a running member for expiry. */
public final class CertificateExpiryCheck {
    private static final long MAX_FILE_SIZE = 1 << 20;

    private static final List<String> CERTIFICATE_OPTIONS =
            List.of("client-cert-file", "peer-client-cert-file", "trusted-ca-file", "peer-trusted-ca-file");

    /** Reaches beyond the year 9999, the latest expiry that X.509 can express. */
    private static final Duration ANY_TIME = Duration.ofDays(366 * 10_000);

    private CertificateExpiryCheck() {}

    /**
     * The certificate files of a member.
     *
     * @param earliest the certificate of each file that expires first
     * @param errors a message for each file that could not be read
     * @param generated the files that etcd has generated, for {@code auto-tls} or {@code peer-auto-tls}
     */
    public record Certificates(List<ExpiringCertificate> earliest, List<String> errors, Set<String> generated) {
        public Certificates {
            earliest = List.copyOf(earliest);
            errors = List.copyOf(errors);
            generated = Set.copyOf(generated);
        }

        public Certificates(List<ExpiringCertificate> earliest, List<String> errors) {
            this(earliest, errors, Set.of());
        }

        /** Returns the directory of a certificate that etcd has generated; empty for any other. */
        public Optional<String> autoTlsDirectory(ExpiringCertificate certificate) {
            return Optional.of(certificate.file())
                    .filter(generated::contains)
                    .map(file -> file.substring(0, file.lastIndexOf('/')));
        }

        /** Returns the nearest expiry; empty without TLS. */
        public Optional<Instant> nearestExpiry() {
            return earliest.stream().map(ExpiringCertificate::end).min(Comparator.naturalOrder());
        }

        /** Returns a message for each certificate that expires before the limit. */
        public List<String> expiringBefore(Instant limit) {
            return earliest.stream()
                    .filter(certificate -> certificate.end().isBefore(limit))
                    .map(ExpiringCertificate::toString)
                    .toList();
        }
    }

    /**
     * Returns a message for each certificate that has expired or expires soon, and for each that
     * could not be read.
     *
     * @param within how far ahead to look
     */
    public static List<String> expiring(HostAccess host, MemberAccess access, Duration within)
            throws Failure, InterruptedException {
        Certificates certificates = read(host, access);
        return Stream.concat(
                        certificates.expiringBefore(Instant.now().plus(within)).stream(),
                        certificates.errors().stream())
                .toList();
    }

    /** Reads the files that the running member's options name. */
    public static Certificates read(HostAccess host, MemberAccess access) throws Failure, InterruptedException {
        List<ExpiringCertificate> earliest = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        Set<String> generated = new HashSet<>();
        try {
            RunningMemberOptions running = RunningMemberOptions.of(host, access.unit(), CertificateExpiryCheck::paths);
            running.certificate()
                    .filter(_ -> running.option("cert-file").isEmpty())
                    .ifPresent(generated::add);
            running.peerCertificate()
                    .filter(_ -> running.option("peer-cert-file").isEmpty())
                    .ifPresent(generated::add);
            for (String path : paths(running)) {
                Optional<byte[]> text = host.read(path, MAX_FILE_SIZE);
                if (text.isEmpty()) {
                    errors.add(path + " does not exist");
                    continue;
                }
                ExpiringCertificate.of(new PemReader(path, text.get()), Instant.now(), ANY_TIME)
                        .ifPresent(earliest::add);
            }
        } catch (Failure e) {
            Failures.throwIfUnreachable(e);
            errors.add("could not check all certificates: " + e.getMessage());
        }
        return new Certificates(earliest, errors, generated);
    }

    /** Says how to renew a generated certificate. etcd reads it for each handshake, so the restart cannot wait. */
    public static String autoTlsHelp(String directory, Optional<String> unit) {
        String removal = "rm -r " + ShellWords.quote(directory);
        return unit.map(name ->
                        "have auto-tls generate a new one, which restarts the member:\nrappel exec HOSTS -i INVENTORY -b -m shell -a "
                                + ShellWords.quote(removal + " && systemctl restart " + ShellWords.quote(name)))
                .orElseGet(() -> "to have auto-tls generate a new one, run `" + removal + "`, and restart the member; "
                        + Remedy.ONE_HOST_AT_A_TIME);
    }

    private static List<String> paths(RunningMemberOptions running) {
        Set<String> paths = new LinkedHashSet<>();
        running.certificate().ifPresent(paths::add);
        running.peerCertificate().ifPresent(paths::add);
        CERTIFICATE_OPTIONS.forEach(name -> running.path(name).ifPresent(paths::add));
        return List.copyOf(paths);
    }
}
