package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.tls.HostTls;
import dev.rappel.modules.etcd.format.tls.ExpiringCertificate;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the certificate and CA files of a running member for expiry. */
public final class CertificateExpiryCheck {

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
            Map<String, TlsFile> files = new HashMap<>();
            for (Map.Entry<String, String> path : pathsByOption(running).entrySet()) {
                HostTls.file(host, path.getValue())
                        .ifPresentOrElse(
                                file -> files.put(path.getKey(), file),
                                () -> errors.add(path.getValue() + " does not exist"));
            }
            MemberTls tls = MemberTls.of(files);
            earliest.addAll(tls.expiries(Instant.now()));
            tls.faults(TlsFault.Kind.UNUSABLE, Instant.now()).forEach(fault -> errors.add(fault.what()));
        } catch (Failure e) {
            Failures.throwIfUnreachable(e);
            errors.add("could not check all certificates: " + e.getMessage());
        }
        return new Certificates(earliest, errors.stream().distinct().toList(), generated);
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
        return pathsByOption(running).values().stream().distinct().toList();
    }

    private static Map<String, String> pathsByOption(RunningMemberOptions running) {
        Map<String, String> paths = new LinkedHashMap<>();
        running.certificate().ifPresent(path -> paths.put(TlsRole.SERVES_CLIENTS.certificateOption(), path));
        running.peerCertificate().ifPresent(path -> paths.put(TlsRole.SERVES_PEERS.certificateOption(), path));
        MemberTls.fileOptions().stream()
                .filter(option -> !option.endsWith("key-file"))
                .forEach(option -> running.path(option).ifPresent(path -> paths.put(option, path)));
        return paths;
    }
}
