package dev.rappel.rehearsal;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.CopiedCluster;
import dev.rappel.lab.cluster.ClusterStatus;
import dev.rappel.lab.host.LabDirectory;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.load.ClientPemFiles;
import dev.rappel.lab.load.LoadSpec;
import java.net.URI;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** A running copy of a production cluster. It is a lab, and is removed like one. */
public record Twin(LabDirectory directory, List<TwinMember> members, TwinMetadata metadata) implements CopiedCluster {

    /** Opens the twin on these hosts; empty if they are an ordinary lab's. */
    public static Optional<Twin> open(LabHosts hosts) throws Failure {
        Optional<TwinMetadata> metadata = TwinMetadata.load(hosts.directory());
        return metadata.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Twin(hosts.directory(), TwinMember.of(metadata.get().manifest(), hosts), metadata.get()));
    }

    /** Returns the lab's name. */
    public String name() {
        return directory.lab();
    }

    @Override
    public String description() {
        Manifest manifest = metadata.manifest();
        return "twin of an etcd %s cluster, captured at %s"
                .formatted(manifest.version(), manifest.capturedAt().truncatedTo(ChronoUnit.SECONDS));
    }

    public Path inventory() {
        return directory.inventory();
    }

    public List<String> inventoryNames() {
        return members.stream().map(TwinMember::name).toList();
    }

    /** Returns the first member's unit. */
    @Override
    public String firstUnit() {
        return members.getFirst().unit();
    }

    /**
     * Returns the voters' client URLs for this machine. The members still advertise production's URLs, so a client
     * must not replace these with those from the member list, as etcd's auto-sync does.
     */
    public List<URI> clientUrls() {
        return voters().map(TwinMember::outerUrl).toList();
    }

    /** Returns {@link #clientUrls} by inventory name. */
    public SequencedMap<String, URI> clientUrlsByHost() {
        SequencedMap<String, URI> urls = new LinkedHashMap<>();
        voters().forEach(voter -> urls.put(voter.name(), voter.outerUrl()));
        return urls;
    }

    /** Returns the CA and the client certificate for {@link #clientUrls}; empty without TLS. */
    public Optional<ClientPemFiles> clientFiles() {
        return members.stream().anyMatch(member -> member.endpoint().url().isTls())
                ? Optional.of(TwinPki.clientFiles(directory.path()))
                : Optional.empty();
    }

    /**
     * Like {@link #clientFiles}, but also trusts production's CAs, because a playbook may install their certificates.
     * Only for clients that cannot reach production.
     */
    public Optional<ClientPemFiles> playbookClientFiles() {
        return clientFiles().map(files -> new ClientPemFiles(TwinPki.allCas(directory.path()), files.own()));
    }

    /** Returns the default load, with the twin's endpoints and credentials. */
    @Override
    public LoadSpec loadSpec() {
        LoadSpec plain = LoadSpec.of(clientUrls());
        LoadSpec load = clientFiles().map(plain::tls).orElse(plain);
        return metadata.login().map(load::login).orElse(load);
    }

    /** Returns what the twin could not reproduce, as one line each. */
    public List<String> differences() {
        return metadata.differences();
    }

    /** Queries all members. Unresponsive members are included in the result. */
    @Override
    public ClusterStatus status() throws Failure, InterruptedException {
        return new ClusterStatus(Parallel.untilFailure(
                members, member -> member.probe(metadata.login()).status()));
    }

    /**
     * Runs etcdctl against the voters, on the first voter's host whose unit is active.
     *
     * @throws Failure if no voter is active; etcdctl's own errors are returned in the result
     */
    @Override
    public LocalCommand.Result etcdctl(String... args) throws Failure, InterruptedException {
        for (TwinMember member : voters().toList()) {
            if (member.host()
                    .exec("systemctl is-active --quiet \"$1\"", member.unit())
                    .ok()) {
                List<MemberUrl> reachable = voters().filter(voter -> voter.equals(member)
                                || !voter.endpoint().address().isLoopbackAddress())
                        .map(voter -> voter.endpoint().url())
                        .toList();
                return member.etcdctl(reachable, metadata.login(), List.of(args))
                        .within(TwinBuilder.DEFAULT_TIMEOUT)
                        .run();
            }
        }
        throw Failure.of(Failure.Kind.FAILED, "no member of the twin is active")
                .help("rappel lab status --name " + name());
    }

    /** Returns what systemd logged when a member last failed, and its memory limit; empty if it has never failed. */
    public List<String> exitReason(String inventoryName) throws Failure, InterruptedException {
        return member(inventoryName).exitReason();
    }

    public LabHost host(String inventoryName) throws Failure {
        return member(inventoryName).host();
    }

    private Stream<TwinMember> voters() {
        return members.stream().filter(member -> !member.captured().learner());
    }

    private TwinMember member(String inventoryName) throws Failure {
        return members.stream()
                .filter(member -> member.name().equals(inventoryName))
                .findFirst()
                .orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "the twin has no host " + inventoryName)
                        .help("hosts: " + String.join(", ", inventoryNames())));
    }
}
