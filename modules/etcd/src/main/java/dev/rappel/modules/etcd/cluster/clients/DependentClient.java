package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClientTls;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.format.tls.CommonName;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * A client of etcd, and how it connects.
 *
 * @param host where it runs; empty for Rappel
 * @param prefix that of its keys; empty if it also maintains the cluster, as an API server does by compacting it
 * @param newerFile a file that these settings were read from, and that has changed since the client started
 */
public record DependentClient(
        Kind kind,
        String host,
        List<Endpoint.Url> endpoints,
        Tls tls,
        Optional<EtcdCredentials> login,
        Optional<String> prefix,
        Release release,
        Optional<String> newerFile) {

    /** The program, which decides the API that it uses. */
    public enum Kind {
        RAPPEL("Rappel"),
        API_SERVER("the API server"),
        /** With {@code etcd3:}, which is the HTTP gateway. */
        PATRONI("Patroni"),
        /** With {@code etcd:}. */
        PATRONI_V2("Patroni");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    /**
     * @param certificate the path of its client certificate; empty if it has none
     * @param chain the content of that file; empty if it could not be read
     * @param cas those with which it verifies a member; empty if they are unknown
     */
    public record Tls(Optional<String> certificate, List<X509Certificate> chain, List<X509Certificate> cas) {
        public static final Tls NONE = new Tls(Optional.empty(), List.of(), List.of());

        Optional<String> commonName() {
            return chain.stream()
                    .findFirst()
                    .map(leaf -> CommonName.of(leaf.getSubjectX500Principal()))
                    .filter(name -> !name.isEmpty());
        }
    }

    /** What is known of the version that a client runs. */
    public sealed interface Release {
        /** It does not matter, or the operator vouches for it. */
        record Compatible() implements Release {}

        record Known(VersionNumber version) implements Release {}

        /** It has been installed again since its start. */
        record Replaced() implements Release {}

        record Unknown() implements Release {}
    }

    /** Returns Rappel itself, as it connects to one member. */
    public static DependentClient rappel(MemberAccess access, Endpoint endpoint) {
        Tls tls = endpoint.tls()
                .flatMap(EtcdClientTls::identity)
                .map(own -> new Tls(Optional.of("its certificate"), own.chain(), List.of()))
                .orElse(Tls.NONE);
        Endpoint.Url url = new Endpoint.Url(endpoint.tls().isPresent(), endpoint.address(), endpoint.port());
        return new DependentClient(
                Kind.RAPPEL,
                "",
                List.of(url),
                tls,
                access.credentials(),
                Optional.empty(),
                new Release.Compatible(),
                Optional.empty());
    }

    public boolean usesGrpc() {
        return kind == Kind.RAPPEL || kind == Kind.API_SERVER;
    }

    @Override
    public String toString() {
        return host.isEmpty() ? kind.text : kind.text + " on " + host;
    }
}
