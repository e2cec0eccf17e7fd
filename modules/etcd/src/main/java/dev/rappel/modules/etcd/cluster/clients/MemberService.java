package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.access.survey.RunningTls;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.format.version.ReleaseSet;
import dev.rappel.modules.etcd.member.passwords.AccessRules;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a member offers its clients, before or after a change.
 *
 * @param chain the certificate that it shows; empty if it is unknown
 * @param cas those with which it verifies clients; empty if it requires no certificate
 * @param users empty if they are unknown
 */
public record MemberService(
        Optional<VersionNumber> version,
        Set<Feature> features,
        List<X509Certificate> chain,
        List<X509Certificate> cas,
        Optional<Users> users) {
    /** A member of which only the address is known. */
    public static final MemberService OPEN =
            of(Optional.empty(), Set.of(Feature.PLAIN_HTTP, Feature.TLS, Feature.GATEWAY, Feature.V2_API));

    /** An address at which no member listens any more. */
    public static final MemberService GONE =
            OPEN.with(Feature.PLAIN_HTTP, false).with(Feature.TLS, false);

    /** What is on or off. */
    public enum Feature {
        PLAIN_HTTP,
        TLS,
        GATEWAY,
        V2_API,
        /** {@code client-cert-auth}, with which a certificate's common name stands for a user. */
        CERTIFICATE_USERS,
        AUTHENTICATION
    }

    /** @param accepts whether a user has a password */
    public record Users(AccessRules rules, BiPredicate<String, String> accepts) {}

    private static MemberService of(Optional<VersionNumber> version, Set<Feature> features) {
        return new MemberService(version, features, List.of(), List.of(), Optional.empty());
    }

    /** Returns the service of a member with these options and files, and without authentication. */
    public static MemberService of(
            Optional<VersionNumber> version, Function<String, Optional<String>> option, MemberTls tls) {
        String listeners = option.apply("listen-client-urls").orElse("http://")
                + option.apply("listen-client-http-urls").orElse("");
        return OPEN.withVersion(version)
                .with(Feature.PLAIN_HTTP, listeners.contains("http://"))
                .with(Feature.TLS, listeners.contains("https://"))
                .with(
                        Feature.GATEWAY,
                        option.apply("enable-grpc-gateway")
                                .map(EtcdOptions::isOn)
                                .orElse(true))
                .with(
                        Feature.V2_API,
                        option.apply("enable-v2").filter(EtcdOptions::isOn).isPresent())
                .with(
                        Feature.CERTIFICATE_USERS,
                        option.apply("client-cert-auth")
                                .filter(EtcdOptions::isOn)
                                .isPresent())
                .withCertificates(tls.chain(TlsRole.SERVES_CLIENTS), tls.cas(TlsSide.CLIENT));
    }

    /** Returns the service of the member that runs on a host, without authentication. */
    public static MemberService running(Etcd etcd, String version) throws Failure, InterruptedException {
        Map<String, String> options = MemberConnector.runningOptions(etcd);
        return of(
                VersionNumber.parse(version),
                name -> Optional.ofNullable(options.get(name)).filter(value -> !value.isEmpty()),
                RunningTls.forClients(etcd.host(), etcd.access().unit()));
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    public MemberService with(Feature feature, boolean isOn) {
        Set<Feature> changed = Stream.of(Feature.values())
                .filter(each -> each == feature ? isOn : has(each))
                .collect(Collectors.toUnmodifiableSet());
        return new MemberService(version, changed, chain, cas, users);
    }

    public MemberService withVersion(Optional<VersionNumber> other) {
        return new MemberService(other, features, chain, cas, users);
    }

    public MemberService withCertificates(List<X509Certificate> shown, List<X509Certificate> trusted) {
        return new MemberService(version, features, shown, trusted, users);
    }

    public MemberService withUsers(Users known) {
        return new MemberService(version, features, chain, cas, Optional.of(known))
                .with(Feature.AUTHENTICATION, known.rules().enabled());
    }

    boolean isIn(ReleaseSet releases) {
        return version.filter(releases::includes).isPresent();
    }
}
