package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.CertificateExpiryCheck;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.tls.ExpiringCertificate;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.V2KeysCheck;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the operator must know about the member that a snapshot is taken from. */
record SourceNotices(boolean hasV2Keys, Notices notices) {
    private static final NoteKind UNUSED_V2_KEYS = new NoteKind("etcd-backup-unused-v2-keys");
    private static final NoteKind V2_KEYS_UNKNOWN = new NoteKind("etcd-backup-v2-keys-unknown");
    private static final NoteKind EXPIRED_AUTO_TLS = new NoteKind("etcd-backup-expired-auto-tls");

    /** Queries the host only if its version can have v2 keys, or a certificate has expired. */
    static SourceNotices of(Etcd etcd, MemberStatus status, Endpoint endpoint) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        List<Notice> notices = new ArrayList<>();
        boolean hasV2Keys = false;
        try {
            hasV2Keys = MinorVersion.parse(status.version())
                            .filter(EtcdVersions.V2_STORE::includes)
                            .isPresent()
                    && V2KeysCheck.isIn(host, MemberConnector.dataDir(etcd), MemberConnector.walDir(etcd));
        } catch (Failure unknown) {
            notices.add(
                    V2_KEYS_UNKNOWN.of("cannot check for v2 keys, which no snapshot holds: " + unknown.getMessage()));
        }
        if (hasV2Keys) {
            boolean isServed =
                    EtcdOptions.isOn(MemberConnector.runningOptions(etcd).getOrDefault("enable-v2", ""));
            notices.add(
                    isServed
                            ? BackupHazards.OMITS_V2_KEYS.of(
                                    "the cluster serves v2 keys, which the snapshot does not hold")
                            : UNUSED_V2_KEYS.of(
                                    "the member has v2 keys, which the snapshot does not hold; its v2 API is off"));
        }
        Instant now = Instant.now();
        if (endpoint.tls().stream()
                .flatMap(tls -> tls.trusted().stream())
                .anyMatch(certificate -> certificate.getNotAfter().toInstant().isBefore(now))) {
            MemberAccess access = etcd.access();
            Optional<String> unit =
                    MemberConnector.controls(new Etcd(host, access)).unit();
            CertificateExpiryCheck.Certificates certificates = CertificateExpiryCheck.read(host, access);
            certificates.earliest().stream()
                    .filter(ExpiringCertificate::hasExpired)
                    .forEach(expired -> certificates
                            .autoTlsDirectory(expired)
                            .ifPresent(directory -> notices.add(EXPIRED_AUTO_TLS.of(
                                    expired + "; " + CertificateExpiryCheck.autoTlsHelp(directory, unit)))));
        }
        return new SourceNotices(hasV2Keys, Notices.of(notices));
    }
}
