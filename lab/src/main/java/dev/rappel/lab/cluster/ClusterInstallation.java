package dev.rappel.lab.cluster;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.platform.RandomHex;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.Release;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Installs a cluster on empty hosts and waits until its members respond. */
final class ClusterInstallation {
    private ClusterInstallation() {}

    static LabCluster run(
            ClusterSpec spec,
            List<LabHost> hosts,
            Release release,
            Path directory,
            ProgressListener progress,
            Duration timeout)
            throws Failure, InterruptedException {
        if (hosts.size() != spec.hosts()) {
            throw Failure.of(
                    Failure.Kind.USAGE,
                    "a cluster of %d members needs %d hosts, not %d"
                            .formatted(spec.members(), spec.hosts(), hosts.size()));
        }
        if (!release.version().equals(spec.version())) {
            throw Failure.of(
                    Failure.Kind.USAGE,
                    "etcd " + release.version() + " does not match the requested cluster version " + spec.version());
        }
        try (ProgressListener.Step step =
                progress.start("etcd " + spec.version() + ": " + QuantityText.count(spec.members(), "member"))) {
            boolean succeeded = false;
            try {
                LabCluster cluster = install(spec, hosts, release, directory, step, timeout);
                succeeded = true;
                step.done("all ready");
                return cluster;
            } finally {
                if (!succeeded) {
                    clearAfterFailure(hosts, directory);
                }
            }
        }
    }

    private static LabCluster install(
            ClusterSpec spec,
            List<LabHost> hosts,
            Release release,
            Path directory,
            ProgressListener.Step step,
            Duration timeout)
            throws Failure, InterruptedException {
        step.now("removing any previous installation");
        ClusterMetadataFile.delete(directory);
        MemberInstallation.clear(hosts);
        step.now("installing");

        List<LabHost> voting = hosts.subList(0, spec.members());
        List<PlacedMember> placedMembers =
                voting.stream().map(host -> place(spec, host, false)).toList();
        Optional<CertificateAuthority> pki = pki(spec, directory);
        MemberInstallation installation =
                new MemberInstallation(spec, pki, release, "rappel-" + RandomHex.of(8), timeout);
        List<LabMember> all = placedMembers.stream().map(PlacedMember::member).toList();
        Parallel.untilFailure(placedMembers, placed -> {
            installation.install(placed, step);
            installation.begin(placed, all, MemberOptions.InitialClusterState.NEW);
            return placed;
        });
        step.now("waiting for the members");
        installation.readiness().await(placedMembers, step);
        LabCluster cluster = new LabCluster(spec, installation.token(), placedMembers, directory, pki);
        awaitHealthy(cluster, timeout);
        if (spec.learner()) {
            cluster = join(cluster, hosts.getLast(), installation, step);
        }
        ClusterMetadataFile.save(cluster);
        return cluster;
    }

    private static LabCluster join(
            LabCluster cluster, LabHost host, MemberInstallation installation, ProgressListener.Step step)
            throws Failure, InterruptedException {
        step.now("adding " + host.name() + " as a learner");
        PlacedMember learner = place(cluster.spec(), host, true);
        installation.install(learner, step);
        add(cluster, learner.member(), installation.timeout());
        List<PlacedMember> placedMembers = new ArrayList<>(cluster.placedMembers());
        placedMembers.add(learner);
        List<LabMember> all = placedMembers.stream().map(PlacedMember::member).toList();
        installation.begin(learner, all, MemberOptions.InitialClusterState.JOINS);
        installation.readiness().await(List.of(learner), step);
        return new LabCluster(cluster.spec(), cluster.token(), placedMembers, cluster.directory(), cluster.pki());
    }

    /**
     * Adds the learner. Retries on "unhealthy cluster", because etcd rejects new members until the existing ones have
     * been connected for 5 s ({@code HealthInterval}).
     */
    private static void add(LabCluster cluster, LabMember learner, Duration timeout)
            throws Failure, InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (true) {
            LocalCommand.Result added =
                    cluster.etcdctl("member", "add", learner.name(), "--learner", "--peer-urls=" + learner.peerUrl());
            if (added.ok()) {
                return;
            }
            if (!added.err().contains("unhealthy cluster") || System.nanoTime() > end) {
                throw Failure.of(Failure.Kind.FAILED, "cannot add the learner " + learner.name())
                        .evidence(added.lastLines(10));
            }
            Thread.sleep(Duration.ofMillis(200));
        }
    }

    /**
     * Waits until all members agree on a leader. On a busy machine, another election may occur after the members
     * first respond.
     */
    private static void awaitHealthy(LabCluster cluster, Duration timeout) throws Failure, InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        ClusterStatus status = cluster.status();
        while (!status.isHealthy()) {
            if (System.nanoTime() > end) {
                throw Failure.of(Failure.Kind.FAILED, "the new cluster is not healthy")
                        .why(status.leader().isPresent() ? "a member is not responding" : "no leader")
                        .evidence(status.members().stream()
                                .map(LabMemberStatus::toString)
                                .toList());
            }
            Thread.sleep(Duration.ofMillis(200));
            status = cluster.status();
        }
    }

    private static PlacedMember place(ClusterSpec spec, LabHost host, boolean learner) {
        return new PlacedMember(LabMember.of(host.name(), host.address(), spec.tls(), learner), host);
    }

    private static Optional<CertificateAuthority> pki(ClusterSpec spec, Path directory) throws Failure {
        return switch (spec.tls()) {
            case TlsMode.Off() -> Optional.empty();
            case TlsMode.Mutual(KeyFormat format) ->
                Optional.of(CertificateAuthority.create(directory.resolve("pki"), format, Clock.systemUTC()));
        };
    }

    /** Removes etcd from the hosts, even if the thread is interrupted. */
    private static void clearAfterFailure(List<LabHost> hosts, Path directory) throws Failure {
        boolean interrupted = Thread.interrupted();
        try {
            ClusterMetadataFile.delete(directory);
            LabCluster.wipe(hosts);
        } catch (Failure e) {
            // Report the original failure instead. The next start removes any leftovers.
            return;
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
