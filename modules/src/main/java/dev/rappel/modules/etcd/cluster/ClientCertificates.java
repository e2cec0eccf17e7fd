package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.rpc.EtcdClientTls;
import dev.rappel.modules.tls.CertificateNames;
import dev.rappel.modules.tls.PemReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The certificates for speaking to one member: those that are given, and the member's own files for
 * the rest.
 *
 * @param client whom to trust, and who to be
 * @param shown the certificate that the member itself shows; empty where its authority is given
 */
record ClientCertificates(EtcdClientTls client, Optional<X509Certificate> shown) {
    private static final long LARGEST = 1 << 20;

    static ClientCertificates of(HostAccess host, MemberAccess access, RunningMemberOptions running)
            throws Failure, InterruptedException {
        try {
            return load(host, access, running);
        } catch (Failure e) {
            throw e.is(Failure.Reason.UNKNOWN) ? e.reason(MemberReason.TLS) : e;
        }
    }

    private static ClientCertificates load(
            HostAccess host, MemberAccess access, RunningMemberOptions running)
            throws Failure, InterruptedException {
        Optional<EtcdClientTls.Own> own = own(host, access, running);
        if (access.cacert().isPresent()) {
            List<X509Certificate> given = here(access.cacert().get()).certificates();
            return new ClientCertificates(new EtcdClientTls(given, own), Optional.empty());
        }
        List<X509Certificate> trusted = new ArrayList<>();
        Optional<String> ca = running.path("trusted-ca-file");
        if (ca.isPresent()) {
            trusted.addAll(there(host, ca.get()).certificates());
        }
        // What the member shows was read from the member itself, over a connection that we trust:
        // that very certificate is as good as any authority's word for it.
        Optional<String> file = running.certificate();
        Optional<X509Certificate> shown = Optional.empty();
        if (file.isPresent()) {
            List<X509Certificate> chain = there(host, file.get()).certificates();
            shown = Optional.of(chain.getFirst());
            stillGood(host, file.get(), chain.getFirst());
            trusted.addAll(chain);
        }
        if (trusted.isEmpty()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "no certificate authority is known for the member on " + host.name())
                    .why("neither its trusted-ca-file nor its cert-file is set")
                    .help("set etcd_client_cacert");
        }
        return new ClientCertificates(new EtcdClientTls(trusted, own), shown);
    }

    /**
     * The name to look for in the member's certificate: the wanted one, or one that it has where it
     * is known to be the member's whatever it is for. With {@code auto-tls} it is for the address
     * that the member listens on, which may be {@code ::}.
     */
    String name(String wanted) {
        return shown.map(c -> CertificateNames.of(c).nearest(wanted)).orElse(wanted);
    }

    /** Nobody looks at the dates of a certificate that is trusted itself, and clients do. */
    private static void stillGood(HostAccess host, String path, X509Certificate shown)
            throws Failure {
        Instant end = shown.getNotAfter().toInstant();
        if (end.isBefore(Instant.now())) {
            throw Failure.of(
                            Failure.Kind.FAILED,
                            "the certificate of the member on " + host.name() + " has expired")
                    .why(path + " expired on " + end)
                    .help("renew it; the member reloads it without a restart");
        }
    }

    private static Optional<EtcdClientTls.Own> own(
            HostAccess host, MemberAccess access, RunningMemberOptions running)
            throws Failure, InterruptedException {
        if (access.cert().isPresent() && access.key().isPresent()) {
            return Optional.of(
                    new EtcdClientTls.Own(
                            here(access.cert().get()).certificates(),
                            here(access.key().get()).privateKey()));
        }
        // Since 3.5 a member may have one of its own as a client, because the other is for servers
        // only (client/pkg/transport/listener.go, TLSInfo).
        String kind = running.path("client-cert-file").isPresent() ? "client-" : "";
        Optional<String> cert = running.path(kind + "cert-file");
        Optional<String> key = running.path(kind + "key-file");
        if (cert.isEmpty() || key.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new EtcdClientTls.Own(
                        there(host, cert.get()).certificates(),
                        there(host, key.get()).privateKey()));
    }

    private static PemReader here(Path file) throws Failure {
        try {
            return new PemReader(file.toString(), Files.readAllBytes(file));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + file)
                    .why(
                            e instanceof NoSuchFileException
                                    ? "there is no such file"
                                    : String.valueOf(e.getMessage()));
        }
    }

    private static PemReader there(HostAccess host, String path)
            throws Failure, InterruptedException {
        String name = path + " on " + host.name();
        return new PemReader(
                name,
                host.read(path, LARGEST)
                        .orElseThrow(() ->
                                Failure.of(Failure.Kind.FAILED, "cannot read " + name)
                                        .why("there is no such file")
                                        .help(
                                                "set etcd_client_cacert, etcd_client_cert and"
                                                        + " etcd_client_key")));
    }
}
