package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.format.version.EtcdVersions;

/** Builds the command that restores a snapshot, using the tools of the version that took it. */
public final class RestoreCommand {

    private RestoreCommand() {}

    /**
     * Returns the command. It bumps the revision and marks older ones as compacted, because
     * otherwise clients with a cache, such as Kubernetes controllers, miss changes
     * (etcd.io/docs/v3.7/op-guide/recovery, "Restoring with revision bump").
     *
     * @param file the snapshot's file name
     * @param server the version of the member that it was taken from
     */
    static String of(String file, String server) {
        VersionNumber version = VersionNumber.parse(server).orElseThrow();
        return (EtcdVersions.ETCDUTL.includes(version) ? "etcdutl" : "etcdctl")
                + " snapshot restore "
                + file
                + " --name NAME --initial-cluster NAME=PEER_URL,…"
                + " --initial-advertise-peer-urls PEER_URL --data-dir NEW_FOLDER"
                + (EtcdVersions.BUMP_REVISION.includes(version) ? " --bump-revision 1000000000 --mark-compacted" : "");
    }
}
