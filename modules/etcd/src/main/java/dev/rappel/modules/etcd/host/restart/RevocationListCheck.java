package dev.rappel.modules.etcd.host.restart;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.RestartBlockers;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.io.ByteArrayInputStream;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that etcd can parse a member's CRL files. etcd does not read them at startup, but an unparsable file makes
 * it refuse every connection that presents a certificate (client/pkg/transport/listener_tls.go, checkCRL).
 */
public final class RevocationListCheck {
    /** From this version on etcd uses x509.ParseRevocationList, which takes only v2 CRLs in DER. */
    private static final MinorVersion DER_ONLY = new MinorVersion(3, 6);

    private static final long MAX_BYTES = 64 << 20;
    private static final byte DER_SEQUENCE = 0x30;

    private RevocationListCheck() {}

    /** Returns a problem for each CRL file of a running member that etcd {@code minor} could not use. */
    public static List<HostProblem> findings(HostAccess host, DiscoveredMember member, MinorVersion minor)
            throws Failure, InterruptedException {
        Optional<MemberConfig> config = RestartBlockers.minor(member).map(member::config);
        List<HostProblem> found = new ArrayList<>();
        for (String side : List.of("peer-", "")) {
            String option = side.isEmpty() ? "client-crl-file" : "peer-crl-file";
            Optional<String> path = config.filter(options -> options.value(side + "cert-file")
                            .filter(file -> !file.isEmpty())
                            .isPresent())
                    .flatMap(options -> options.value(option))
                    .filter(file -> !file.isEmpty() && RestartBlockers.isLiteral(file))
                    .flatMap(file -> member.process().map(_ -> member.locate(file)));
            if (path.isPresent()) {
                host.read(path.get(), MAX_BYTES)
                        .flatMap(content -> problem(option, path.get(), content, minor))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    static Optional<HostProblem> problem(String option, String path, byte[] content, MinorVersion minor) {
        String file = option + " " + path;
        String effect = ": the member would refuse every connection";
        X509CRL list;
        try {
            list = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(content));
        } catch (CRLException | CertificateException e) {
            return Optional.of(new HostProblem(file + " is not a CRL" + effect, "replace it with a valid one"));
        }
        if (minor.compareTo(DER_ONLY) < 0) {
            return Optional.empty();
        }
        if (list.getVersion() < 2) {
            return Optional.of(new HostProblem(
                    file + " is a version 1 CRL, which etcd " + minor + " cannot parse" + effect,
                    "issue a version 2 CRL in DER; `openssl ca` does so when `crlnumber` is configured"));
        }
        return content[0] == DER_SEQUENCE
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        file + " is in PEM format, but etcd " + minor + " supports only DER" + effect,
                        "convert it; older versions read DER too, and no restart is needed: openssl crl -in %1$s -outform DER -out %1$s.der && cat %1$s.der > %1$s"
                                .formatted(path)));
    }
}
