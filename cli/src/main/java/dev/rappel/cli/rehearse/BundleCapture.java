package dev.rappel.cli.rehearse;

import dev.rappel.cli.session.PlaybookSession;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.member.capture.ClusterCapture;
import dev.rappel.modules.etcd.member.capture.HostEntry;
import dev.rappel.modules.etcd.member.capture.InspectedMember;
import dev.rappel.rehearsal.Blob;
import dev.rappel.rehearsal.BundleWriter;
import dev.rappel.rehearsal.CapturedMember;
import dev.rappel.rehearsal.CertificateProfile;
import dev.rappel.rehearsal.Manifest;
import dev.rappel.rehearsal.TwinBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Reads a cluster into a bundle. Everything that can be checked is checked before the first large transfer. */
final class BundleCapture {
    /** Stands in for content while a member's description is validated. */
    private static final Blob NO_CONTENT = new Blob("0".repeat(64), 0);

    private final ClusterCapture cluster;
    private final Inventory inventory;
    private final PortableInventory portable;
    private final Duration snapshotTimeout;

    private BundleCapture(
            ClusterCapture cluster, Inventory inventory, PortableInventory portable, Duration snapshotTimeout) {
        this.cluster = cluster;
        this.inventory = inventory;
        this.portable = portable;
        this.snapshotTimeout = snapshotTimeout;
    }

    /** @param session the open connections to the members' hosts */
    static BundleCapture open(MemberHosts members, PlaybookSession session, PortableInventory portable)
            throws Failure, InterruptedException {
        // A learner cannot authenticate a user, so its connection needs access to the voters.
        List<HostAccess> hosts =
                HostAccessWithPeers.partitionHosts(session.connections(), members.names(), RunAs.of("root"));
        Map<String, MemberAccess> access = new HashMap<>();
        for (String host : members.names()) {
            access.put(host, members.access(host, session.secrets()));
        }
        ClusterCapture cluster = ClusterCapture.open(hosts, host -> Objects.requireNonNull(access.get(host.name())));
        return new BundleCapture(cluster, session.inventory(), portable, members.snapshotTimeout());
    }

    void write(Path file, ProgressListener progress) throws Failure, InterruptedException {
        BundleWriter.deleteAbandoned(file.toAbsolutePath().resolveSibling(""));
        List<InspectedMember> members;
        try (ProgressListener.Step step = progress.start("capture: inspecting the members")) {
            members = cluster.inspect();
            check(members, file);
            step.done(QuantityText.count(members.size(), "member"));
        }
        try (BundleWriter bundle = BundleWriter.create(file)) {
            Map<String, Map<HostEntry, Blob>> contents = new HashMap<>();
            for (InspectedMember member : members) {
                contents.put(member.host(), copyFiles(member, bundle, progress));
            }
            ClusterCapture.SnapshotOrigin origin = cluster.origin();
            List<CapturedMember> captured = new ArrayList<>();
            for (InspectedMember member : members) {
                Map<HostEntry, Blob> own = Objects.requireNonNull(contents.get(member.host()));
                captured.add(describe(member, members, origin, entry -> Objects.requireNonNull(own.get(entry))));
            }
            Blob snapshot;
            try (ProgressListener.Step step = progress.start("capture: snapshot")) {
                snapshot = bundle.add(out ->
                        cluster.snapshot(new ProgressOutput(out, step, cluster.databaseBytes()), snapshotTimeout));
                step.done(QuantityText.size(snapshot.size()) + " at revision " + origin.revision());
            }
            bundle.finish(manifest(members, captured, snapshot, origin));
        }
    }

    private void check(List<InspectedMember> members, Path file) throws Failure, InterruptedException {
        List<String> blockers = new ArrayList<>(byHosts(members, InspectedMember::blockers));
        spaceProblem(members, file).ifPresent(blockers::add);
        if (!blockers.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot capture the cluster")
                    .why(String.join("\n", blockers))
                    .help("no snapshot was taken, and nothing was changed");
        }
        ClusterCapture.SnapshotOrigin origin = cluster.origin();
        List<CapturedMember> described = new ArrayList<>();
        for (InspectedMember member : members) {
            described.add(describe(member, members, origin, _ -> NO_CONTENT));
        }
        TwinBuilder.checkManifest(manifest(members, described, NO_CONTENT, origin));
    }

    private Optional<String> spaceProblem(List<InspectedMember> members, Path file) {
        Map<String, Long> sizes = new HashMap<>();
        members.forEach(member -> member.files()
                .forEach(entry -> sizes.put(member.sha256(entry).orElse(entry.path() + entry.size()), entry.size())));
        long needed = cluster.databaseBytes()
                + sizes.values().stream().mapToLong(Long::longValue).sum();
        Path directory = file.toAbsolutePath().resolveSibling("");
        try {
            long free = Files.getFileStore(directory).getUsableSpace();
            return free >= needed
                    ? Optional.empty()
                    : Optional.of("the bundle needs %s, but %s has only %s free"
                            .formatted(QuantityText.size(needed), directory, QuantityText.size(free)));
        } catch (IOException e) {
            return Optional.of("the directory " + directory + " does not exist or cannot be accessed");
        }
    }

    private Map<HostEntry, Blob> copyFiles(InspectedMember member, BundleWriter bundle, ProgressListener progress)
            throws Failure, InterruptedException {
        Map<HostEntry, Blob> contents = new HashMap<>();
        try (ProgressListener.Step step = progress.start("capture: files of " + member.host())) {
            for (HostEntry file : member.files()) {
                Optional<String> sha256 = member.sha256(file);
                Optional<Blob> stored = sha256.flatMap(bundle::find);
                Blob blob = stored.isPresent()
                        ? stored.get()
                        : bundle.add(out -> cluster.copy(member, file, new ProgressOutput(out, step, file.size())));
                if (!sha256.orElse(blob.sha256()).equals(blob.sha256())) {
                    throw Failure.of(Failure.Kind.FAILED, "cannot copy " + file.path() + " from " + member.host())
                            .why("it changed during the capture");
                }
                contents.put(file, blob);
            }
            step.done(QuantityText.count(contents.size(), "file"));
        }
        return contents;
    }

    private CapturedMember describe(
            InspectedMember member,
            List<InspectedMember> members,
            ClusterCapture.SnapshotOrigin origin,
            Function<HostEntry, Blob> contents)
            throws Failure {
        Host host = inventory.host(member.host()).orElseThrow();
        try {
            return new MemberDescription(member, members, origin.clientCertificate())
                    .describe(host.groups(), portable.scalars(host), contents);
        } catch (IllegalArgumentException | CertificateParsingException e) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot capture the member on " + member.host())
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    private Manifest manifest(
            List<InspectedMember> members,
            List<CapturedMember> captured,
            Blob snapshot,
            ClusterCapture.SnapshotOrigin origin)
            throws Failure {
        try {
            return new Manifest(
                    Instant.now(),
                    origin.clusterVersion(),
                    members.getFirst().config().value("initial-cluster-token").orElse("etcd-cluster"),
                    origin.authEnabled(),
                    snapshot,
                    origin.revision(),
                    origin.clientCertificate().isPresent()
                            ? Optional.of(CertificateProfile.of(
                                    origin.clientCertificate().get()))
                            : Optional.empty(),
                    captured,
                    portable.yaml(),
                    byHosts(members, InspectedMember::notes));
        } catch (IllegalArgumentException | CertificateParsingException e) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot capture the cluster")
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    /** Returns each distinct line once, preceded by the hosts that it applies to. */
    private static List<String> byHosts(List<InspectedMember> members, Function<InspectedMember, List<String>> lines) {
        Map<String, List<String>> hosts = new LinkedHashMap<>();
        members.forEach(member -> lines.apply(member)
                .forEach(line ->
                        hosts.computeIfAbsent(line, _ -> new ArrayList<>()).add(member.host())));
        return hosts.entrySet().stream()
                .map(line -> String.join(", ", line.getValue()) + ": " + line.getKey())
                .toList();
    }
}
