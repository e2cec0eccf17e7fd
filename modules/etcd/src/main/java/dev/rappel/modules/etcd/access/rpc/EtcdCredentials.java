package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.value.Value;

/** The credentials of an etcd user. */
public record EtcdCredentials(String user, Value.Secret password) {
    /** Returns a password as it is sent to etcd. */
    public static String reveal(Value.Secret password) {
        return password.reveal() instanceof Value.Scalar scalar ? scalar.written() : "";
    }
}
