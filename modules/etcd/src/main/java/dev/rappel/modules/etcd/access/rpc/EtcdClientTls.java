package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.text.Failure;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * A client's TLS settings.
 *
 * @param trusted the trusted CAs or pinned member certificates
 * @param identity the client certificate; empty if members do not require one
 */
public record EtcdClientTls(List<X509Certificate> trusted, Optional<Identity> identity) {
    public EtcdClientTls {
        trusted = List.copyOf(trusted);
    }

    /** A client certificate chain and its private key. */
    public record Identity(List<X509Certificate> chain, PrivateKey key) {
        public Identity {
            chain = List.copyOf(chain);
        }

        @Override
        public String toString() {
            return "a client certificate";
        }
    }

    SslContext forGrpc() throws Failure {
        return build(GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK));
    }

    SslContext forHttp() throws Failure {
        return build(SslContextBuilder.forClient().sslProvider(SslProvider.JDK));
    }

    private SslContext build(SslContextBuilder builder) throws Failure {
        builder.trustManager(trusted.toArray(X509Certificate[]::new));
        // The key store is only in memory. PKCS#12, the default, would spend 10,000 rounds
        // encrypting the key
        // for each connection.
        builder.keyStoreType("JKS");
        identity.ifPresent(o -> builder.keyManager(o.key, o.chain.toArray(X509Certificate[]::new)));
        try {
            return builder.build();
        } catch (SSLException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot set up TLS with these certificates")
                    .reason(RpcReason.TLS)
                    .why(String.valueOf(e.getMessage()))
                    .help("check that the key matches the certificate");
        }
    }
}
