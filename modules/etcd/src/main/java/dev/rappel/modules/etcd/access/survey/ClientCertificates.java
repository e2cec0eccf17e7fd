package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.EtcdClientTls;
import dev.rappel.modules.etcd.access.tls.HostTls;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.format.tls.Validity;
import dev.rappel.modules.tls.CertificateNames;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The TLS material for connecting to one member. Files that the user did not supply default to the
 * member's own.
 *
 * @param client the trusted certificates and the client identity
 * @param servingCertificate the member's serving certificate; empty if the user supplied a CA
 */
record ClientCertificates(EtcdClientTls client, Optional<X509Certificate> servingCertificate) {

    static ClientCertificates of(HostAccess host, MemberAccess access, RunningMemberOptions running)
            throws Failure, InterruptedException {
        try {
            return load(host, access, running);
        } catch (Failure e) {
            throw e.is(Failure.Reason.UNKNOWN) ? e.reason(MemberReason.TLS) : e;
        }
    }

    /** Returns the files on the member's host that {@link #of} reads. */
    static List<String> files(MemberAccess access, RunningMemberOptions running) {
        Stream<Optional<String>> trusted = access.cacert().isPresent()
                ? Stream.empty()
                : Stream.of(running.path("trusted-ca-file"), running.certificate());
        Stream<Optional<String>> own = access.cert().isPresent()
                ? Stream.empty()
                : Stream.of(own(running, TlsRole::certificateOption), own(running, TlsRole::keyOption));
        return Stream.concat(trusted, own).flatMap(Optional::stream).toList();
    }

    /**
     * Since 3.5 a member may have a separate client certificate, because its serving certificate may be for server use
     * only (client/pkg/transport/listener.go, TLSInfo).
     */
    private static Optional<String> own(RunningMemberOptions running, Function<TlsRole, String> option) {
        return running.path(option.apply(
                TlsRole.DIALS_CLIENTS.effective(name -> running.path(name).isPresent())));
    }

    private static ClientCertificates load(HostAccess host, MemberAccess access, RunningMemberOptions running)
            throws Failure, InterruptedException {
        Optional<EtcdClientTls.Identity> own = clientIdentity(host, access, running);
        if (access.cacert().isPresent()) {
            List<X509Certificate> given = PemReader.read(access.cacert().get()).certificates();
            return new ClientCertificates(new EtcdClientTls(given, own), Optional.empty());
        }
        List<X509Certificate> trusted = new ArrayList<>();
        Optional<String> ca = running.path("trusted-ca-file");
        if (ca.isPresent()) {
            // The member runs with the CAs that it loaded at its start, so a file that is unusable now must not cut
            // Rappel off.
            trusted.addAll(MemberTls.of(Map.of(TlsSide.CLIENT.caOption(), readRemote(host, ca.get())))
                    .cas(TlsSide.CLIENT));
        }
        // The serving certificate was read from the member's host over trusted SSH, so pinning it
        // is as safe
        // as verifying it against a CA.
        Optional<String> file = running.certificate();
        Optional<X509Certificate> shown = Optional.empty();
        if (file.isPresent()) {
            List<X509Certificate> chain = readRemote(host, file.get()).chain();
            shown = Optional.of(chain.getFirst());
            // Clients cannot verify a certificate of auto-tls, so they do not notice its expiry.
            if (running.option("cert-file").isPresent()) {
                requireUnexpired(host, file.get(), chain.getFirst());
            }
            trusted.addAll(chain);
        }
        if (trusted.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "no CA is known for the member on " + host.name())
                    .why("neither its trusted-ca-file nor its cert-file is set")
                    .help("set etcd_client_cacert");
        }
        return new ClientCertificates(new EtcdClientTls(trusted, own), shown);
    }

    /**
     * Returns the name to verify the serving certificate against: {@code wanted}, or one of the
     * certificate's own names if it is pinned. With {@code auto-tls} the certificate is issued for
     * the listen address, which may be {@code ::}.
     */
    String name(String wanted) {
        return servingCertificate
                .map(c -> CertificateNames.of(c).nearest(wanted))
                .orElse(wanted);
    }

    /**
     * Fails if a pinned certificate has expired. Java skips this check for pinned certificates, whereas etcd's
     * clients do not.
     */
    private static void requireUnexpired(HostAccess host, String path, X509Certificate shown) throws Failure {
        if (Validity.hasExpired(shown, Instant.now())) {
            throw Failure.of(Failure.Kind.FAILED, "the certificate of the member on " + host.name() + " has expired")
                    .why(path + " expired on " + Validity.end(shown))
                    .help("renew the certificate; the member reloads it without a restart");
        }
    }

    private static Optional<EtcdClientTls.Identity> clientIdentity(
            HostAccess host, MemberAccess access, RunningMemberOptions running) throws Failure, InterruptedException {
        if (access.cert().isPresent() && access.key().isPresent()) {
            return Optional.of(new EtcdClientTls.Identity(
                    PemReader.read(access.cert().get()).certificates(),
                    PemReader.read(access.key().get()).privateKey()));
        }
        Optional<String> cert = own(running, TlsRole::certificateOption);
        Optional<String> key = own(running, TlsRole::keyOption);
        if (cert.isEmpty() || key.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new EtcdClientTls.Identity(
                readRemote(host, cert.get()).chain(),
                readRemote(host, key.get()).privateKey()));
    }

    private static TlsFile readRemote(HostAccess host, String path) throws Failure, InterruptedException {
        String name = path + " on " + host.name();
        return new TlsFile(
                name,
                HostTls.file(host, path)
                        .map(TlsFile::text)
                        .orElseThrow(() -> Failure.of(Failure.Kind.FAILED, "cannot read " + name)
                                .why("no such file")
                                .help("set etcd_client_cacert, etcd_client_cert and" + " etcd_client_key")));
    }
}
