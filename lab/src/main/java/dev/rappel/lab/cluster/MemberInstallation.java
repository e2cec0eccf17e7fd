package dev.rappel.lab.cluster;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.kubeadm.KubeadmEtcdHost;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.Release;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Installs members on hosts, replacing any previous installation, then starts them and waits until they respond. */
record MemberInstallation(
        ClusterSpec spec, Optional<CertificateAuthority> pki, Release release, String token, Duration timeout) {
    /**
     * Removes etcd from all hosts. Must finish before any new member starts, because the new member could otherwise
     * reach an old one and fail with "has already been bootstrapped".
     */
    static void clear(List<LabHost> hosts) throws Failure, InterruptedException {
        Parallel.untilFailure(hosts, host -> {
            LocalCommand.Result result = host.exec(LabMemberScripts.CLEAR);
            if (!result.ok()) {
                throw Failure.of(Failure.Kind.FAILED, host.name() + " cannot become a member")
                        .why("another process is still listening on port 2379 or 2380")
                        .help("reset the host: rappel lab down, then rappel lab up")
                        .evidence(result.lastLines(5));
            }
            return host;
        });
    }

    /** Installs the files that are identical for all members. */
    void install(PlacedMember placed, ProgressListener.Step step) throws Failure, InterruptedException {
        copyBinaries(placed.host());
        if (spec.style() == ConfigStyle.KUBEADM) {
            new KubeadmEtcdHost(placed.host()).install(release, step);
        }
        Optional<ContainerEngine> engine = spec.style().engine();
        if (engine.isPresent()) {
            engine.get().install(placed, release, step);
        }
    }

    /**
     * Copies all binaries in one call, because each {@code docker exec} costs more than the copy
     * itself.
     */
    private void copyBinaries(LabHost host) throws Failure, InterruptedException {
        List<String> binaries = new ArrayList<>(List.of("etcdctl"));
        if (spec.style().engine().isEmpty()) {
            binaries.add("etcd");
        }
        release.etcdutl().ifPresent(_ -> binaries.add("etcdutl"));
        host.putAll(
                release.directory(), binaries, MemberFileLayout.of(spec.style()).binDir());
    }

    /** The directory where kubeadm looks for an existing CA before generating one. */
    private static final String KUBEADM_PKI = "/etc/kubernetes/pki/etcd/";

    /**
     * Writes the member's files and starts its unit without waiting.
     *
     * @param all all cluster members, including this one
     */
    void begin(PlacedMember placed, List<LabMember> all, MemberOptions.InitialClusterState state)
            throws Failure, InterruptedException {
        MemberOptions options = MemberOptions.of(spec, placed.member(), all, token, state);
        List<InstalledFile> files = new ArrayList<>(certificates(placed));
        files.addAll(MemberConfigFiles.of(spec, options));
        if (spec.style() == ConfigStyle.KUBEADM) {
            new KubeadmEtcdHost(placed.host()).start(release, InstalledFileArchive.of(files), kubeadm(options));
            return;
        }
        List<String> arguments = new ArrayList<>();
        arguments.add(MemberFileLayout.of(spec.style()).user());
        arguments.add("/var/lib/etcd");
        if (spec.separateWal()) {
            arguments.add(MemberFileLayout.WAL_HOME);
        }
        placed.expect("installing etcd", LabMemberScripts.START, InstalledFileArchive.of(files), arguments);
    }

    /** Returns the options that kubeadm cannot derive, plus those from the spec. */
    private Map<String, String> kubeadm(MemberOptions options) {
        Map<String, String> extra = new LinkedHashMap<>(options.byFlag());
        extra.keySet()
                .removeIf(name ->
                        !name.startsWith("initial-cluster") && !spec.flags().containsKey(name));
        return extra;
    }

    private List<InstalledFile> certificates(PlacedMember placed) throws Failure {
        if (pki.isEmpty()) {
            return List.of();
        }
        String user = MemberFileLayout.of(spec.style()).user();
        String name = placed.member().name();
        List<String> names = List.of(placed.member().address(), "127.0.0.1", "localhost", name);
        List<InstalledFile> files = new ArrayList<>();
        files.add(
                InstalledFile.ofRoot(MemberFileLayout.PKI + "/ca.pem", pki.get().caText()));
        if (spec.style() == ConfigStyle.KUBEADM) {
            files.add(InstalledFile.ofRoot(KUBEADM_PKI + "ca.crt", pki.get().caText()));
            files.add(new InstalledFile(
                    KUBEADM_PKI + "ca.key", "0600", "root", pki.get().keyText()));
        }
        // Two certificates share one key, as in kubespray, because generating RSA keys is slow.
        KeyPair key = pki.get().newKey();
        for (String end : List.of("server", "peer")) {
            CertificateAuthority.Identity identity = pki.get().issue(name, names, key);
            files.add(InstalledFile.ofRoot(MemberFileLayout.PKI + "/" + end + ".pem", identity.certificate()));
            files.add(new InstalledFile(MemberFileLayout.PKI + "/" + end + "-key.pem", "0600", user, identity.key()));
        }
        return Collections.unmodifiableList(files);
    }

    ReadinessCheck readiness() {
        return new ReadinessCheck(Optional.of(spec.version()), spec.tls(), timeout);
    }
}
