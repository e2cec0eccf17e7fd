package dev.rappel.e2e.etcd;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.RunningLab;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.host.HostTrait;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.shards.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;

/** Hosts shared by the tests of one class; each test creates its own cluster on them. */
public final class TestSite {
    public static final EtcdVersion OLD = new EtcdVersion(3, 7, 5);
    public static final EtcdVersion NEW = new EtcdVersion(3, 6, 18);

    /** For the tests of a patch, and of the crash on WAL entries of 3.5. */
    public static final EtcdVersion EARLY_37 = new EtcdVersion(3, 7, 1);

    private static final CacheDirectory CACHE = CacheDirectory.ofThisUser();

    private final ReleaseStore store = ReleaseStore.ofThisUser();
    private final String name;
    private final DockerCli docker;
    private final LabHosts hosts;
    private int clusters;

    private TestSite(String name, DockerCli docker, LabHosts hosts) {
        this.name = name;
        this.docker = docker;
        this.hosts = hosts;
    }

    public static TestSite up(String name, int count, HostOptions options) throws Failure, InterruptedException {
        DockerCli docker = removeLeftovers(name);
        List<HostSpec> specs = IntStream.rangeClosed(1, count)
                .mapToObj(i -> new HostSpec("etcd" + i, options))
                .toList();
        return new TestSite(name, docker, LabHosts.up(docker, CACHE, name, specs, ProgressListener.NO_OP));
    }

    /** Returns options with traits that the seed chooses, for a test that needs only etcd's playbooks and SSH. */
    public static HostOptions variedHosts() {
        // A noexec /var needs a variable that only the lab's own inventory sets.
        List<HostTrait> traits = Seed.sample(4, List.copyOf(EnumSet.complementOf(EnumSet.of(HostTrait.NOEXEC_VAR))));
        System.out.println("host traits: " + traits);
        return HostOptions.standard().withTraits(traits);
    }

    /** Starts a lab as {@code rappel lab up} does, and returns its cluster with the lab's own inventory. */
    public static TestRoll up(LabSpec spec) throws Failure, InterruptedException, IOException {
        DockerCli docker = removeLeftovers(spec.name());
        RunningLab lab = LabLifecycle.ofThisUser().up(spec, ProgressListener.NO_OP);
        Path directory = Files.createDirectories(lab.hosts().directory().path().resolve("cluster"));
        return new TestRoll(
                lab.requireCluster(), new TestSite(spec.name(), docker, lab.hosts()), directory, lab.inventory());
    }

    /** Removes the lab that a killed run has left under this name. */
    private static DockerCli removeLeftovers(String name) throws Failure, InterruptedException {
        DockerCli docker = DockerCli.ready(CACHE, ProgressListener.NO_OP);
        LabHosts.down(docker, CACHE, name, ProgressListener.NO_OP);
        return docker;
    }

    public void down() throws Failure, InterruptedException {
        LabHosts.down(docker, CACHE, name, ProgressListener.NO_OP);
    }

    /** Returns the hosts to their state after boot. */
    void reset() throws Failure, InterruptedException {
        Parallel.untilFailure(hosts.all(), LabHost::reset);
    }

    public LabHost host(String name) throws Failure {
        return hosts.host(name);
    }

    public Release release(EtcdVersion version) throws Failure, InterruptedException {
        return store.get(version, ReleaseArch.current(), ProgressListener.NO_OP);
    }

    /**
     * Creates a cluster on the first hosts, replacing any earlier one, and waits until the cluster
     * version matches the members'.
     */
    public TestRoll cluster(ClusterSpec spec) throws Failure, InterruptedException, IOException {
        List<LabHost> members = hosts.targets().subList(0, spec.hosts());
        for (LabHost host : members) {
            // Remove the leftovers of earlier tests.
            host.exec("""
                    rm -rf /run/go /var/lib/rappel /etc/systemd/system/etcd.service.d/zz-test.conf
                    ip -4 address flush dev eth0 secondary
                    """);
        }
        // A member of an earlier, larger cluster would go on looking for the others.
        LabCluster.wipe(hosts.targets().subList(spec.hosts(), hosts.targets().size()));
        Path directory = hosts.directory().path().resolve("cluster-" + ++clusters);
        Files.createDirectories(directory);
        LabCluster cluster = LabCluster.start(
                spec, members, release(spec.version()), hosts.directory().path(), ProgressListener.NO_OP);
        cluster.settle(Duration.ofSeconds(60));
        return new TestRoll(cluster, this, directory, inventory(members, directory));
    }

    /**
     * Removes etcd from all hosts, and returns the first ones as the cluster that {@code etcd-create} will make of them.
     * That has the URLs and certificate paths of the lab's own.
     */
    public TestRoll emptyHosts(int members) throws Failure, InterruptedException, IOException {
        TestRoll own = cluster(ClusterSpec.of(members, NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        LabCluster.wipe(hosts.targets());
        return new TestRoll(own.cluster(), this, own.directory(), own.inventory());
    }

    /** Starts a second cluster, of a single member, beside that of {@link #cluster}. */
    public LabCluster otherCluster(String host, EtcdVersion version) throws Failure, InterruptedException, IOException {
        Path directory = Files.createDirectories(hosts.directory().path().resolve("cluster-" + ++clusters));
        return LabCluster.start(
                ClusterSpec.of(1, version), List.of(host(host)), release(version), directory, ProgressListener.NO_OP);
    }

    public List<LabHost> hosts() {
        return hosts.targets();
    }

    /** Writes an inventory with connection settings only; Rappel discovers etcd on the hosts. */
    public Path inventory(List<LabHost> members, Path directory) throws IOException {
        StringBuilder text = new StringBuilder("etcd:\n  hosts:\n");
        for (LabHost host : members) {
            text.append("    ").append(host.name()).append(":\n");
            text.append("      ansible_host: ").append(host.address()).append('\n');
            text.append("      ansible_port: ").append(host.port()).append('\n');
            text.append("      ansible_user: ").append(host.user()).append('\n');
        }
        text.append("  vars:\n    ansible_ssh_common_args: -F ")
                .append(hosts.directory().sshConfig())
                .append("\n    ansible_ssh_private_key_file: ")
                .append(hosts.directory().key())
                .append('\n');
        Path file = directory.resolve("inventory-" + members.size() + ".yml");
        Files.writeString(file, text);
        return file;
    }
}
