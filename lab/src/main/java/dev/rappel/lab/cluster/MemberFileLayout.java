package dev.rappel.lab.cluster;

import java.util.Optional;

/**
 * The file paths used by a {@link ConfigStyle}, which match those of the production setup that the style imitates.
 *
 * @param binDir the directory containing etcdctl, etcdutl and, unless a container engine runs it, etcd
 * @param user the user that runs etcd and owns its data and keys
 * @param unitFile the path of the unit file
 */
record MemberFileLayout(String binDir, String user, String unitFile, String dataDir) {
    static final String UNIT = "etcd.service";
    static final String PKI = "/etc/etcd/pki";

    /**
     * The parent of the WAL directory. The etcd user owns it, because etcd creates and renames
     * directories there.
     */
    static final String WAL_HOME = "/var/lib/etcd-wal";

    private static final String ADMIN_UNIT = "/etc/systemd/system/" + UNIT;
    private static final String PACKAGE_UNIT = "/usr/lib/systemd/system/" + UNIT;

    static MemberFileLayout of(ConfigStyle style) {
        return switch (style) {
            case FLAGS, FILE -> new MemberFileLayout("/usr/local/bin", "etcd", ADMIN_UNIT, "/var/lib/etcd");
            case DEBIAN -> new MemberFileLayout("/usr/bin", "etcd", PACKAGE_UNIT, "/var/lib/etcd/default");
            case ENV, DOCKER -> new MemberFileLayout("/usr/local/bin", "root", ADMIN_UNIT, "/var/lib/etcd");
            case WRAPPER -> new MemberFileLayout("/usr/bin", "etcd", PACKAGE_UNIT, "/var/lib/etcd/default.etcd");
            case KUBEADM ->
                // The member runs the binaries in the image; the lab uses these copies to query
                // it.
                new MemberFileLayout("/opt/rappel-lab", "root", "/etc/kubernetes/manifests/etcd.yaml", "/var/lib/etcd");
            case PODMAN -> new MemberFileLayout("/opt/rappel-lab", "root", ADMIN_UNIT, "/var/lib/etcd");
            case DROPIN -> new MemberFileLayout("/usr/local/bin", "etcd", PACKAGE_UNIT, "/var/lib/etcd");
        };
    }

    static Optional<String> walDir(ClusterSpec spec) {
        return spec.separateWal() ? Optional.of(WAL_HOME + "/wal") : Optional.empty();
    }

    String etcd() {
        return binDir + "/etcd";
    }
}
