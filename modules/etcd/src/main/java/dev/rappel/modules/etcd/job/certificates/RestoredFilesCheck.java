package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.tls.CertificateChainCheck;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that a member would still work with the files that a renewal has replaced. They age, and CAs change. */
final class RestoredFilesCheck {
    private RestoredFilesCheck() {}

    /** @param paths the files that would be restored from their backups */
    static Optional<String> problem(HostAccess host, MemberTlsFiles member, Set<String> paths)
            throws Failure, InterruptedException {
        Map<String, String> backups = new HashMap<>();
        member.files().forEach((option, file) -> {
            if (paths.contains(file.path()) && !HostFile.isKey(option)) {
                backups.put(option, RenewedFile.backupOf(file.path()));
            }
        });
        Map<String, TlsFile> restored = new HashMap<>();
        HostFile.readAll(host, backups).forEach((option, file) -> restored.put(option, file.parsed()));
        return problem(member.withFiles(Map.of()), member.withFiles(restored), Instant.now());
    }

    private static Optional<String> problem(MemberTls present, MemberTls restored, Instant now) {
        List<TlsFault> expired = restored.faults(TlsFault.Kind.EXPIRED, now);
        if (!expired.isEmpty() && present.faults(TlsFault.Kind.EXPIRED, now).isEmpty()) {
            return Optional.of(expired.getFirst().what());
        }
        for (TlsRole role : TlsRole.values()) {
            if (isTrusted(present, role) && !isTrusted(restored, role)) {
                return Optional.of("the member's %s would not have the CA that signed %s"
                        .formatted(
                                role.side().caOption(),
                                restored.certificatePath(role).orElse(role.certificateOption())));
            }
        }
        return Optional.empty();
    }

    private static boolean isTrusted(MemberTls tls, TlsRole role) {
        List<X509Certificate> chain = tls.chain(role);
        return !chain.isEmpty() && CertificateChainCheck.of(chain, tls.cas(role.side()));
    }
}
