package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.Map;

/** Builds the command that restores a snapshot, using the tools of the version that took it. */
public final class RestoreCommand {
    private static final MinorVersion FIRST_WITH_ETCDUTL = new MinorVersion(3, 5);

    /** The first patch release of each minor version with {@code --bump-revision}. From 3.6 on, all have it. */
    private static final Map<MinorVersion, Integer> FIRST_BUMPING_PATCH =
            Map.of(new MinorVersion(3, 4), 27, new MinorVersion(3, 5), 10);

    private RestoreCommand() {}

    /** Whether the restore tools of this release support {@code --bump-revision}. */
    public static boolean canBumpRevision(VersionNumber version) {
        MinorVersion minor = MinorVersion.of(version);
        return minor.compareTo(new MinorVersion(3, 4)) >= 0
                && version.patch() >= FIRST_BUMPING_PATCH.getOrDefault(minor, 0);
    }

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
                + (canBumpRevision(version) ? " --bump-revision 1000000000 --mark-compacted" : "");
    }
}
