package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.text.Failure;

/** Whether a downgrade is enabled on a 3.5 cluster, whose members omit it from their status. */
public enum DowngradeStatus {
    ON,
    OFF,
    /** The response was inconclusive. Must not be treated as {@link #OFF}. */
    UNKNOWN;

    /**
     * Derives the status from the error that {@link DowngradeAction#VALIDATE} returns for the previous minor version.
     * etcd first validates the target and then checks for an enabled downgrade (v3.5.33:
     * server/etcdserver/v3_server.go, downgradeValidate). An invalid target means that the cluster version has
     * dropped since it was read, which happens only when no downgrade is enabled.
     */
    static DowngradeStatus of(Failure refused) {
        if (refused.is(EtcdError.DOWNGRADE_IN_PROGRESS)) {
            return ON;
        }
        return refused.is(EtcdError.INVALID_DOWNGRADE_TARGET) ? OFF : UNKNOWN;
    }
}
