package dev.rappel.modules.etcd.rpc;

import dev.rappel.engine.text.Failure;

/** Whether a downgrade is enabled, as members of 3.5 tell it: their status does not have it. */
public enum DowngradeStatus {
    ON,
    OFF,
    /** The answer allows neither conclusion; never to be taken for {@link #OFF}. */
    UNKNOWN;

    /**
     * Reads the answer to {@link DowngradeAction#VALIDATE} for the minor below the cluster's. etcd
     * looks at the target first and then for a downgrade that is enabled (v3.5.33:
     * server/etcdserver/v3_server.go, downgradeValidate); the cluster's version may have fallen
     * since it was read, and falls only where none is.
     */
    static DowngradeStatus of(Failure refused) {
        if (refused.is(EtcdError.DOWNGRADE_IN_PROGRESS)) {
            return ON;
        }
        return refused.is(EtcdError.INVALID_DOWNGRADE_TARGET) ? OFF : UNKNOWN;
    }
}
