package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.LogPosition;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The JSON file stored alongside a snapshot, which describes where the snapshot came from and how to restore it.
 *
 * @param snapshot the snapshot file
 */
record SnapshotMetadataFile(Path snapshot) {
    Path file() {
        return snapshot.resolveSibling(nameFor(String.valueOf(snapshot.getFileName())));
    }

    static String nameFor(String snapshot) {
        return snapshot + ".json";
    }

    void write(SnapshotFile taken, MemberStatus status, StoredSnapshot stored, boolean omitsV2Keys) throws IOException {
        Map<String, Object> tree = new LinkedHashMap<>();
        String name = String.valueOf(snapshot.getFileName());
        tree.put("file", name);
        tree.put("time", stored.time().toString());
        tree.put("job", stored.job());
        tree.put("size", taken.size());
        tree.put("sha256", taken.sha256());
        tree.put("revision", stored.revision());
        tree.put("generation", stored.generation());
        stored.losses().relatedUntil().ifPresent(time -> tree.put("data_lost_after", time.toString()));
        tree.put("cluster", MemberStatus.hex(status.cluster()));
        tree.put("member", MemberStatus.hex(status.id()));
        tree.put(
                "hosts",
                stored.hosts().stream().map(SnapshotMetadataFile::write).toList());
        tree.put("server_version", status.version());
        tree.put("cluster_version", stored.clusterVersion());
        status.storage().ifPresent(s -> tree.put("storage_version", s));
        if (omitsV2Keys) {
            tree.put("omits_v2_keys", true);
        }
        tree.put("restore", RestoreCommand.of(name, status.version()));
        tree.put(
                "note",
                "restore with the same minor version as server_version, every member from this"
                        + " file; the restored cluster is a new one"
                        + status.downgrade()
                                .filter(MemberStatus.Downgrade::enabled)
                                .map(d -> ", and its downgrade to "
                                        + d.target()
                                        + " is enabled, as it was here: etcdctl downgrade"
                                        + " cancel")
                                .orElse(""));
        write(tree);
    }

    /** Describes a snapshot that was made from a member's files. When its last write happened is unknown. */
    void write(SnapshotFile made, SnapshotSummary.Salvage origin, Optional<String> cluster, String version)
            throws IOException {
        Map<String, Object> tree = new LinkedHashMap<>();
        String name = String.valueOf(snapshot.getFileName());
        tree.put("file", name);
        tree.put("size", made.size());
        tree.put("sha256", made.sha256());
        cluster.ifPresent(id -> tree.put("cluster", id));
        tree.put("salvaged_from", origin.host());
        tree.put("raft_term", origin.end().term());
        tree.put("raft_index", origin.end().index());
        tree.put("server_version", version);
        tree.put("restore", RestoreCommand.of(name, version));
        write(tree);
    }

    Optional<SnapshotSummary.Salvage> salvage() {
        JsonNode json = read();
        if (!json.has("salvaged_from")) {
            return Optional.empty();
        }
        return Optional.of(new SnapshotSummary.Salvage(
                json.path("salvaged_from").asString(""),
                new LogPosition(
                        json.path("raft_term").asLong(0),
                        json.path("raft_index").asLong(0))));
    }

    private void write(Map<String, Object> tree) throws IOException {
        Files.write(
                file(),
                JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsBytes(tree),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE,
                StandardOpenOption.SYNC);
        DurableFiles.flushName(file());
    }

    private static Map<String, Object> write(SnapshotHost host) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("name", host.name());
        tree.put("unit", host.unit());
        tree.put("machine_id", host.machine().id());
        tree.put("addresses", new TreeSet<>(host.machine().addresses()));
        return tree;
    }

    private static List<SnapshotHost> hosts(JsonNode json) {
        return json.path("hosts").valueStream().map(SnapshotMetadataFile::host).toList();
    }

    private static SnapshotHost host(JsonNode json) {
        return new SnapshotHost(
                json.path("name").asString(""),
                json.path("unit").asString(""),
                new MachineIdentity(
                        json.path("machine_id").asString(""),
                        json.path("addresses")
                                .valueStream()
                                .map(each -> each.asString(""))
                                .collect(Collectors.toSet())));
    }

    /**
     * Returns the snapshot if the metadata is complete, names a job, and describes this very file. A renamed or
     * truncated snapshot, a symlink and a snapshot without a job give empty.
     */
    Optional<StoredSnapshot> stored() {
        try {
            BasicFileAttributes actual =
                    Files.readAttributes(snapshot, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return actual.isRegularFile() ? describing(snapshot, actual.size()) : Optional.empty();
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    /** Like {@link #stored}, for a snapshot of this size that is stored elsewhere. */
    Optional<StoredSnapshot> describing(Path file, long size) {
        JsonNode json = read();
        String job = json.path("job").asString("");
        boolean complete = json.path("file").asString("").equals(String.valueOf(file.getFileName()))
                && json.path("size").asLong(-1) == size
                && !job.isEmpty()
                && json.path("revision").isIntegralNumber();
        return time(json.path("time"))
                .filter(_ -> complete)
                .map(time -> new StoredSnapshot(
                        file,
                        job,
                        json.path("cluster").asString(""),
                        hosts(json),
                        json.path("cluster_version").asString(""),
                        new StoredSnapshot.Losses(json.path("generation").asInt(0), time(json.path("data_lost_after"))),
                        json.path("revision").asLong(0),
                        time));
    }

    /** Returns the version of the member that the snapshot was taken from; empty if unknown. */
    String serverVersion() {
        return read().path("server_version").asString("");
    }

    /** Returns the SHA-256 of the database; empty if unknown. */
    String sha256() {
        return read().path("sha256").asString("");
    }

    boolean omitsV2Keys() {
        return read().path("omits_v2_keys").asBoolean(false);
    }

    /** Returns the cluster ID; empty if unknown. */
    Optional<String> cluster() {
        return Optional.of(read().path("cluster").asString("")).filter(id -> !id.isEmpty());
    }

    /** Returns the machines of the cluster's members; empty if unknown. */
    List<MachineIdentity> machines() {
        return hosts(read()).stream().map(SnapshotHost::machine).toList();
    }

    /** Returns when the snapshot was taken; empty if unknown. */
    Optional<Instant> time() {
        return time(read().path("time"));
    }

    private static Optional<Instant> time(JsonNode field) {
        try {
            return Optional.of(Instant.parse(field.asString("")));
        } catch (DateTimeParseException unknown) {
            return Optional.empty();
        }
    }

    /** Returns a lower bound for the snapshot's revision; 0 if unknown. */
    long revision() {
        return read().path("revision").asLong(0);
    }

    /** A restore must not take a damaged file for a missing one, and so skip the checks of version and cluster. */
    void requireReadable() throws Failure {
        if (Files.exists(file()) && !read().isObject()) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read the snapshot's description " + file())
                    .why(Files.isReadable(file()) ? "it is not a JSON object" : "permission denied")
                    .help("repair it, or move it away to restore without knowing the snapshot's version and cluster");
        }
    }

    private JsonNode read() {
        try {
            return JsonMapper.shared().readTree(Files.readAllBytes(file()));
        } catch (IOException | JacksonException gone) {
            return MissingNode.getInstance();
        }
    }
}
