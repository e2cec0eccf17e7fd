package dev.rappel.lab.load;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLException;

/** The TLS settings of all connections of one load client, read once from its files. */
final class LoadClientTls {
    private LoadClientTls() {}

    /**
     * Creates the TLS context from the PEM files.
     *
     * @throws Failure INVALID if a file is unreadable or malformed, or the key does not match the certificate
     */
    static SslContext of(ClientPemFiles files) throws Failure {
        SslContextBuilder builder = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                .trustManager(PemReader.read(files.ca()).certificates().toArray(X509Certificate[]::new));
        if (files.own().isPresent()) {
            var own = files.own().get();
            X509Certificate[] chain =
                    PemReader.read(own.certificate()).certificates().toArray(X509Certificate[]::new);
            builder.keyManager(PemReader.read(own.key()).privateKey(), chain);
        }
        try {
            return builder.build();
        } catch (SSLException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot set up TLS with these files")
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }
}
