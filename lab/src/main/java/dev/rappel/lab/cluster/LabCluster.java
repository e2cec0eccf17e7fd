package dev.rappel.lab.cluster;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.Release;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An etcd cluster running on lab hosts. Holds only the membership; member status is queried on each
 * call.
 *
 * @param pki the CA and this machine's client certificate; empty without TLS
 */
public record LabCluster(
        ClusterSpec spec,
        String token,
        List<PlacedMember> placedMembers,
        Path directory,
        Optional<CertificateAuthority> pki) {
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);

    public LabCluster {
        placedMembers = List.copyOf(placedMembers);
    }

    /** Starts a cluster with a startup timeout of one minute. */
    public static LabCluster start(
            ClusterSpec spec, List<LabHost> hosts, Release release, Path directory, ProgressListener progress)
            throws Failure, InterruptedException {
        return start(spec, hosts, release, directory, progress, STARTUP_TIMEOUT);
    }

    /**
     * Creates a new, empty cluster, removing any existing etcd and its data from the hosts. Returns
     * when every member reports its version and there is a leader. The cluster version may lag by a
     * few seconds; see {@link #settle}.
     *
     * <p>On failure or interruption, etcd is removed from the hosts.
     *
     * @param hosts exactly {@link ClusterSpec#hosts} hosts; the last becomes the learner, if any
     * @param directory the lab directory, which stores the metadata and certificates
     * @throws Failure with the last journal lines if a member does not start
     */
    public static LabCluster start(
            ClusterSpec spec,
            List<LabHost> hosts,
            Release release,
            Path directory,
            ProgressListener progress,
            Duration timeout)
            throws Failure, InterruptedException {
        return ClusterInstallation.run(spec, hosts, release, directory, progress, timeout);
    }

    /**
     * Opens the cluster that {@link #start} created on these hosts, possibly in another process.
     *
     * @return empty if there is none
     */
    public static Optional<LabCluster> open(Path directory, List<LabHost> hosts) throws Failure {
        return ClusterMetadataFile.load(directory, hosts);
    }

    /** Returns the members in host order, voters first. */
    public List<LabMember> members() {
        return placedMembers.stream().map(PlacedMember::member).toList();
    }

    /** Returns the members' client URLs, in host order. */
    public List<URI> clientUrls() {
        return members().stream().map(LabMember::clientUrl).map(URI::create).toList();
    }

    /**
     * Runs etcdctl as root on the first active member's host. By default, etcdctl connects to all members using that
     * member's certificates. The arguments may override the endpoints and the certificates.
     *
     * @throws Failure if no member is active; etcdctl's own errors are returned in the result
     */
    public LocalCommand.Result etcdctl(String... args) throws Failure, InterruptedException {
        List<String> urls = members().stream().map(LabMember::clientUrl).toList();
        List<String> arguments = new ArrayList<>();
        arguments.add("env");
        ClientToolSettings.etcdctl(spec.tls(), urls).forEach((variable, value) -> {
            // Some etcdctl versions reject an option that is set by both flag and variable.
            if (!ClientToolSettings.isGiven(variable, args)) {
                arguments.add(variable + "=" + value);
            }
        });
        arguments.add(MemberFileLayout.of(spec.style()).binDir() + "/etcdctl");
        arguments.addAll(List.of(args));
        return firstActive().host().exec("exec \"$@\"", arguments.toArray(String[]::new));
    }

    /** Queries all members. Unresponsive members are included in the result. */
    public ClusterStatus status() throws Failure, InterruptedException {
        return new ClusterStatus(Parallel.untilFailure(placedMembers, placed -> MemberProbe.query(placed, spec)));
    }

    /**
     * Waits until the cluster and storage versions match the members' version. The first leader
     * reports 3.0 until it has heard from all members, and rechecks every 4 s ({@code
     * monitorVersions} in etcd's server.go).
     */
    public ClusterStatus settle(Duration timeout) throws Failure, InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        ClusterStatus status = status();
        while (!status.settled()) {
            if (System.nanoTime() > end) {
                throw Failure.of(Failure.Kind.FAILED, "the cluster version did not converge")
                        .why("after " + timeout.toSeconds() + " s: " + status.members());
            }
            // A query starts a dozen processes, so frequent ones would take the CPU from the members.
            Thread.sleep(Duration.ofSeconds(1));
            status = status();
        }
        return status;
    }

    /** Moves a member from systemd to a kubelet, to simulate a migration in progress. */
    public void moveToKubelet(String name, Release release, ProgressListener progress)
            throws Failure, InterruptedException {
        PlacedMember placed = placedMember(name);
        try (ProgressListener.Step step = progress.start("etcd: moving to a kubelet on " + name)) {
            placed.expect(
                    "stopping etcd",
                    "systemctl disable --now etcd && rm /etc/systemd/system/etcd.service"
                            + " && systemctl daemon-reload");
            MemberInstallation installation =
                    new MemberInstallation(spec.style(ConfigStyle.KUBEADM), pki, release, token, STARTUP_TIMEOUT);
            installation.install(placed, step);
            installation.begin(placed, members(), MemberOptions.InitialClusterState.JOINS);
            installation.readiness().await(List.of(placed), step);
            step.done();
        }
    }

    /** Stops every member, keeping its data. */
    public void stop() throws Failure, InterruptedException {
        Parallel.untilFailure(placedMembers, placed -> placed.expect("stopping etcd", "systemctl stop etcd"));
    }

    /** Starts every member and waits until all respond. */
    public void startAgain(ProgressListener progress) throws Failure, InterruptedException {
        Parallel.untilFailure(
                placedMembers,
                placed ->
                        placed.expect("starting etcd", "systemctl reset-failed etcd; systemctl start --no-block etcd"));
        try (ProgressListener.Step step =
                progress.start("etcd: " + QuantityText.count(placedMembers.size(), "member") + " starting")) {
            new ReadinessCheck(Optional.empty(), spec.tls(), STARTUP_TIMEOUT).await(placedMembers, step);
            step.done();
        }
    }

    /** Removes the cluster from its hosts and deletes its metadata. */
    public void wipe() throws Failure, InterruptedException {
        wipe(placedMembers.stream().map(PlacedMember::host).toList());
        ClusterMetadataFile.delete(directory);
    }

    /** Removes etcd from the hosts, regardless of who installed it. */
    public static void wipe(List<LabHost> hosts) throws Failure, InterruptedException {
        Parallel.untilFailure(hosts, host -> host.exec(LabMemberScripts.CLEAR + LabMemberScripts.FORGET));
    }

    /** Returns the inventory variables of each member. */
    public List<MemberVariables> vars() {
        return placedMembers.stream()
                .map(placed -> MemberVariables.of(placed.member(), spec))
                .toList();
    }

    PlacedMember placedMember(String name) throws Failure {
        return placedMembers.stream()
                .filter(placed -> placed.member().name().equals(name))
                .findFirst()
                .orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "the cluster has no member '" + name + "'")
                        .help("members: "
                                + String.join(
                                        ", ",
                                        members().stream().map(LabMember::name).toList())));
    }

    private PlacedMember firstActive() throws Failure, InterruptedException {
        Map<String, String> unitStates = new LinkedHashMap<>();
        for (PlacedMember placed : placedMembers) {
            String unit = MemberProbe.unit(placed);
            if (unit.equals("active")) {
                return placed;
            }
            unitStates.put(placed.member().name(), unit);
        }
        throw Failure.of(Failure.Kind.FAILED, "no member of the cluster is active")
                .why("" + unitStates);
    }
}
