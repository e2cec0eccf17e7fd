package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.io.ByteArrayInputStream;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that etcd can parse a member's CRL files. etcd does not read them at startup, but an unparsable file makes
 * it refuse every connection that presents a certificate (client/pkg/transport/listener_tls.go, checkCRL).
 */
final class RevocationListRule implements StartRule {

    private static final long MAX_BYTES = 64 << 20;
    private static final byte DER_SEQUENCE = 0x30;

    @Override
    public List<String> files(MemberStart start) {
        return List.copyOf(paths(start).values());
    }

    /** Returns the CRL file of each listener that has a certificate, by option. */
    private static Map<String, String> paths(MemberStart start) {
        Map<String, String> paths = new LinkedHashMap<>();
        for (String side : List.of("peer-", "")) {
            String option = side.isEmpty() ? "client-crl-file" : "peer-crl-file";
            start.config()
                    .value(side + "cert-file")
                    .filter(file -> !file.isEmpty())
                    .flatMap(_ -> start.file(option))
                    .ifPresent(path -> paths.put(option, path));
        }
        return paths;
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        List<Fault> faults = new ArrayList<>();
        for (Map.Entry<String, String> file : paths(start).entrySet()) {
            probe.host()
                    .read(file.getValue(), MAX_BYTES)
                    .flatMap(content ->
                            start.minor().flatMap(minor -> problem(file.getKey(), file.getValue(), content, minor)))
                    .map(Fault::harm)
                    .ifPresent(faults::add);
        }
        return faults;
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
        if (!EtcdVersions.DER_ONLY_CRL.includes(minor)) {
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
