package dev.rappel.modules.etcd.rpc;

import dev.rappel.engine.value.Value;
import java.util.Optional;

/**
 * The credentials of an etcd user.
 *
 * @param token a token issued by another member; empty to authenticate with the member itself
 */
public record EtcdCredentials(String user, Value.Secret password, Optional<Value.Secret> token) {
    public EtcdCredentials(String user, Value.Secret password) {
        this(user, password, Optional.empty());
    }

    /** Returns a password as it is sent to etcd. */
    public static String reveal(Value.Secret password) {
        return password.reveal() instanceof Value.Scalar scalar ? scalar.written() : "";
    }
}
