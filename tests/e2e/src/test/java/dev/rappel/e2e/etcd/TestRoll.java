package dev.rappel.e2e.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterStatus;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.cluster.LabMember;
import dev.rappel.lab.cluster.LabMemberStatus;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.ClientPemFiles;
import dev.rappel.lab.load.LoadSpec;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A lab cluster, with helpers that run {@code rappel} against it in a separate process. */
public final class TestRoll {
    public static final String DOWN = "etcd-downgrade-3.7-to-3.6.yml";
    public static final String CANCEL = "etcd-downgrade-cancel.yml";

    /**
     * Writes per second, and reads, of a load that only has to notice lost writes and outages. A load costs the same CPU
     * time in each second, so at higher rates two tests leave Rappel too little of two slow cores.
     */
    public static final int RATE = Integer.getInteger("load.rate", 10);

    private static final Set<String> NO_ARCHIVE = Set.of(
            CANCEL,
            "etcd-auth.yml",
            "etcd-backup.yml",
            "etcd-change-address.yml",
            "etcd-change-version.yml",
            "etcd-clean-up.yml",
            "etcd-defrag.yml",
            "etcd-enable-tls.yml",
            "etcd-health.yml",
            "etcd-issue-certificates.yml",
            "etcd-reboot-hosts.yml",
            "etcd-renew-certificates.yml",
            "etcd-restore.yml",
            "etcd-replace-member.yml",
            "etcd-rolling-restart.yml",
            "etcd-tune.yml");

    private final LabCluster cluster;
    private final TestSite site;
    private final Path directory;
    private final Path inventory;
    private final Instant made = Instant.now();

    public TestRoll(LabCluster cluster, TestSite site, Path directory, Path inventory) {
        this.cluster = cluster;
        this.site = site;
        this.directory = directory;
        this.inventory = inventory;
    }

    public LabCluster cluster() {
        return cluster;
    }

    public TestSite site() {
        return site;
    }

    /** When the cluster became ready; the hosts' journals go further back. */
    public Instant made() {
        return made;
    }

    /** The command's working directory. */
    public Path directory() {
        return directory;
    }

    public Path inventory() {
        return inventory;
    }

    public LabHost host(String name) throws Failure {
        return site.host(name);
    }

    /** A fingerprint of the processes, binaries and files of all hosts. */
    public String untouched() throws Failure, InterruptedException {
        return Untouched.of(known(hosts()));
    }

    private List<LabHost> known(List<String> names) throws Failure {
        List<LabHost> known = new ArrayList<>();
        for (String name : names) {
            known.add(host(name));
        }
        return known;
    }

    /** Returns a copy whose inventory has only these hosts. */
    public TestRoll withInventoryOf(String... names) throws Failure, IOException {
        Path few = site.inventory(known(List.of(names)), directory);
        return new TestRoll(cluster, site, directory, few);
    }

    public List<String> hosts() {
        return cluster.members().stream().map(LabMember::name).toList();
    }

    /**
     * Runs {@code rappel VERB PLAYBOOK -i …} with these arguments to completion. Adds the 3.6
     * archive unless the arguments name one or the playbook takes none; rollbacks use the binaries
     * kept on the hosts and would report the variable as unused.
     */
    public LocalCommand.Result rappel(String verb, Path playbook, String... arguments)
            throws Failure, InterruptedException {
        List<String> all = new ArrayList<>(List.of(verb, playbook.toString()));
        all.addAll(List.of("-i", inventory.toString()));
        String name = playbook.getFileName().toString();
        if (!NO_ARCHIVE.contains(name)
                && !name.startsWith("etcd-back-to-")
                && Arrays.stream(arguments).noneMatch(argument -> argument.startsWith("etcd_archive="))) {
            all.addAll(
                    List.of("-e", "etcd_archive=" + site.release(TestSite.NEW).archive()));
        }
        all.addAll(Arrays.asList(arguments));
        return new Command(directory).run(all);
    }

    /**
     * Runs a playbook that needs no archive, and kills the run at the first JSON event that
     * matches.
     */
    public void killAt(String event, Path playbook, String... arguments) throws Failure, InterruptedException {
        List<String> all = new ArrayList<>(List.of("run", playbook.toString(), "-y", "-i", inventory.toString()));
        all.addAll(Arrays.asList(arguments));
        new Command(directory).killAt(event, all);
    }

    public LocalCommand.Result resume(String... arguments) throws Failure, InterruptedException {
        return new Command(directory)
                .run(Stream.concat(Stream.of("resume", "-y"), Stream.of(arguments))
                        .toList());
    }

    /** {@code rappel run PLAN}, of a plan that was saved in {@link #directory}. */
    public LocalCommand.Result runSaved(String plan) throws Failure, InterruptedException {
        return new Command(directory).run(List.of("run", "-y", plan));
    }

    public LocalCommand.Result plan(String... arguments) throws Failure, InterruptedException {
        return rappel("plan", Command.PLAYBOOKS.resolve(DOWN), arguments);
    }

    public LocalCommand.Result run() throws Failure, InterruptedException {
        return rappel("run", Command.PLAYBOOKS.resolve(DOWN), "-y");
    }

    /** Starts a run in the background. */
    public FutureTask<LocalCommand.Result> begin(Path playbook, String... arguments) {
        List<String> all = new ArrayList<>(List.of("-y"));
        all.addAll(Arrays.asList(arguments));
        return begin(() -> rappel("run", playbook, all.toArray(String[]::new)));
    }

    private static FutureTask<LocalCommand.Result> begin(Callable<LocalCommand.Result> work) {
        FutureTask<LocalCommand.Result> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("rappel").start(task);
        return task;
    }

    /** Writes a copy of the downgrade from 3.7 in which {@code text} is replaced. */
    public Path changed(String text, String by) throws IOException {
        return written(
                "changed.yml",
                StandalonePlaybook.replaced(StandalonePlaybook.of(Command.PLAYBOOKS.resolve(DOWN)), text, by));
    }

    /** Writes a file to the command's working directory. */
    public Path written(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    /** Waits for the condition, and fails if the run ends first. */
    public void until(FutureTask<LocalCommand.Result> run, Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            if (run.isDone()) {
                throw new AssertionError("the run ended early: " + run.get().err());
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    /** Waits until every member reports this storage version. */
    public void storageIs(String version) throws Failure, InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!cluster.status().members().stream()
                .flatMap(m -> m.answer().stream())
                .allMatch(a -> a.storageVersion().equals(Optional.of(version)))) {
            assertThat(System.nanoTime()).as("deadline for the storage version").isLessThan(end);
            TimeUnit.SECONDS.sleep(1);
        }
    }

    /** Whether the second play, the roll, has begun with its first batch. */
    public boolean isRolling() throws Exception {
        return new Command(directory).notes().isRolling();
    }

    /** The hosts of the successful batches of the given play, in order. */
    public List<String> rolled(int play) throws Exception {
        return new Command(directory).notes().rolled(play);
    }

    /** The etcd version that each member runs, by host. */
    public Map<String, String> versions() throws Failure, InterruptedException {
        Map<String, String> versions = new TreeMap<>();
        for (LabMemberStatus member : cluster.status().members()) {
            versions.put(
                    member.member().name(),
                    member.answer().map(a -> a.version().toString()).orElse(member.unit()));
        }
        return versions;
    }

    /** Identifies each member's process, by host; the value changes with every restart. */
    public Map<String, String> processes() throws Failure, InterruptedException {
        return Untouched.processes(known(hosts()));
    }

    /** Asserts that the cluster settles with all members on this version. */
    public void assertAllOn(String version) throws Failure, InterruptedException {
        ClusterStatus status = cluster.settle(Duration.ofSeconds(60));
        assertThat(status.members().stream().flatMap(m -> m.answer().stream()))
                .hasSize(hosts().size())
                .allSatisfy(a -> assertThat(a.version().toString()).isEqualTo(version));
    }

    /**
     * Waits until all members agree on a leader, and returns its name, which is also its host's.
     */
    public String leader() throws Failure, InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (true) {
            ClusterStatus now = cluster.status();
            if (now.isHealthy() && now.members().stream().allMatch(m -> m.unit().equals("active"))) {
                return now.leader().orElseThrow().name();
            }
            assertThat(System.nanoTime()).as("deadline for " + now).isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(200);
        }
    }

    /** Makes this member the leader. */
    public void lead(String name) throws Failure, InterruptedException {
        ClusterStatus status = cluster.status();
        if (status.leader().map(LabMember::name).filter(name::equals).isPresent()) {
            return;
        }
        LocalCommand.Result moved = cluster.etcdctl("move-leader", memberId(status, name));
        assertThat(moved.ok()).as(moved.err()).isTrue();
    }

    /** Returns the ID of a running member, in the form that etcdctl takes. */
    public String memberId(String name) throws Failure, InterruptedException {
        return memberId(cluster.status(), name);
    }

    private static String memberId(ClusterStatus status, String name) {
        return status.members().stream()
                .filter(m -> m.member().name().equals(name))
                .flatMap(m -> m.answer().stream())
                .map(LabMemberStatus.Answer::id)
                .findFirst()
                .orElseThrow();
    }

    public long keys(String prefix) throws Failure, InterruptedException {
        String out = cluster.etcdctl("get", prefix, "--prefix", "--count-only", "-w", "fields")
                .out();
        return out.lines()
                .filter(line -> line.startsWith("\"Count\" : "))
                .mapToLong(line -> Long.parseLong(line.substring("\"Count\" : ".length())))
                .findFirst()
                .orElseThrow(() -> new AssertionError(out));
    }

    /** A load that uses all members, as an application would. */
    public LoadSpec load(String prefix) {
        return load(
                prefix,
                cluster.members().stream().map(m -> URI.create(m.clientUrl())).toArray(URI[]::new));
    }

    /**
     * A load that uses these endpoints. It has no watches, which add 7 s to each member's stop, and no leases, whose
     * keys change the revision when they expire.
     */
    public LoadSpec load(String prefix, URI... urls) {
        LoadSpec spec = LoadSpec.of(List.of(urls)).prefix(prefix).leases(0).watches(0);
        return cluster.pki()
                .map(pki -> spec.tls(ClientPemFiles.mutual(pki.ca(), pki.client(), pki.clientKey())))
                .orElse(spec);
    }
}
