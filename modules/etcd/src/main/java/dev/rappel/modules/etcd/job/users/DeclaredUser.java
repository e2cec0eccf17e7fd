package dev.rappel.modules.etcd.job.users;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A user in the arguments of {@code etcd.auth}. */
public record DeclaredUser(
        @Doc("All of its roles.") Optional<List<String>> roles,
        @Doc("Its password.") Optional<Value.Secret> password,

        @Doc("Whether it logs in only with a certificate.") @DefaultValue("false")
        boolean noPassword) {
    /** bcrypt ignores the rest, and newer releases of etcd reject it. */
    private static final int MAX_PASSWORD_BYTES = 72;

    public DeclaredUser {
        if (password.isPresent() && noPassword) {
            throw new IllegalArgumentException("give either `password` or `no_password`");
        }
        if (password.map(secret -> EtcdCredentials.reveal(secret).getBytes(StandardCharsets.UTF_8).length)
                .filter(length -> length == 0 || length > MAX_PASSWORD_BYTES)
                .isPresent()) {
            throw new IllegalArgumentException(
                    "a password must have 1 to 72 bytes; for a user with a certificate, set `no_password: true`");
        }
    }
}
