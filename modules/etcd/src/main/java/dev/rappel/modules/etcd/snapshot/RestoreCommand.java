package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.Map;

/** Builds the command that restores a snapshot, using the tools of the version that took it. */
final class RestoreCommand {
    private static final MinorVersion FIRST_WITH_ETCDUTL = new MinorVersion(3, 5);

    /**
     * The first patch releases known to support {@code --bump-revision}. Only late 3.4 patches do;
     * 3.4.32 is the oldest that a cluster can be downgraded to.
     */
    private static final Map<MinorVersion, Integer> CAN_BUMP =
            Map.of(new MinorVersion(3, 4), 32, new MinorVersion(3, 5), 10);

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
        MinorVersion minor = MinorVersion.of(version);
        return (minor.compareTo(FIRST_WITH_ETCDUTL) >= 0 ? "etcdutl" : "etcdctl")
                + " snapshot restore "
                + file
                + " --name NAME --initial-cluster NAME=PEER_URL,…"
                + " --initial-advertise-peer-urls PEER_URL --data-dir NEW_FOLDER"
                + (version.patch() >= CAN_BUMP.getOrDefault(minor, 0)
                        ? " --bump-revision 1000000000 --mark-compacted"
                        : "");
    }
}
