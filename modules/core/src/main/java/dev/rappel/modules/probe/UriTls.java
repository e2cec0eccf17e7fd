package dev.rappel.modules.probe;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.tls.TlsSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Loads a task's certificates and key from local files on demand. */
public final class UriTls {
    private UriTls() {}

    public static TlsSettings of(ModuleCall<UriArguments> call) throws Failure {
        return of(
                pem(call, "ca_path"),
                pem(call, "client_cert"),
                pem(call, "client_key"),
                call.args().validateCerts());
    }

    public static TlsSettings of(
            Optional<PemReader> trusted,
            Optional<PemReader> clientCert,
            Optional<PemReader> clientKey,
            boolean validateCerts)
            throws Failure {
        Optional<PemReader> key = clientCert.map(clientKey::orElse);
        List<X509Certificate> none = List.of();
        Optional<PrivateKey> secret = key.isPresent() ? Optional.of(key.get().privateKey()) : Optional.empty();
        return TlsSettings.of(
                trusted.isPresent() ? trusted.get().certificates() : none,
                clientCert.isPresent() ? clientCert.get().certificates() : none,
                secret,
                validateCerts);
    }

    private static Optional<PemReader> pem(ModuleCall<UriArguments> call, String argument) throws Failure {
        FileContent content = call.contents().get(argument);
        return switch (content) {
            case null -> Optional.empty();
            case FileContent.Local(Path file, String _, long _) -> Optional.of(PemReader.read(file));
            case FileContent.Inline(Value text, String _, long _) -> {
                Value open = text instanceof Value.Secret hidden ? hidden.reveal() : text;
                String pem = open instanceof Value.Scalar scalar ? scalar.written() : "";
                yield Optional.of(new PemReader(argument, pem.getBytes(StandardCharsets.UTF_8)));
            }
        };
    }
}
