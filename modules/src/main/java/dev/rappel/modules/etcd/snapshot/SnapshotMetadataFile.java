package dev.rappel.modules.etcd.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The JSON beside a snapshot: what it is of, and how to restore it.
 *
 * @param snapshot the file that it is about
 */
record SnapshotMetadataFile(Path snapshot) {
    Path file() {
        return snapshot.resolveSibling(snapshot.getFileName() + ".json");
    }

    void write(
            SnapshotFile taken,
            MemberStatus status,
            String clusterVersion,
            long revision,
            Instant now)
            throws IOException {
        Map<String, Object> tree = new LinkedHashMap<>();
        String name = String.valueOf(snapshot.getFileName());
        tree.put("file", name);
        tree.put("time", now.toString());
        tree.put("size", taken.size());
        tree.put("sha256", taken.sha256());
        tree.put("revision", revision);
        tree.put("cluster", MemberStatus.hex(status.cluster()));
        tree.put("member", MemberStatus.hex(status.id()));
        tree.put("server_version", status.version());
        tree.put("cluster_version", clusterVersion);
        status.storage().ifPresent(s -> tree.put("storage_version", s));
        tree.put("restore", RestoreCommand.of(name, status.version()));
        tree.put(
                "note",
                "restore with the same minor version as server_version, every member from this"
                        + " file; the restored cluster is a new one"
                        + status.downgrade()
                                .filter(MemberStatus.Downgrade::enabled)
                                .map(d ->
                                        ", and its downgrade to "
                                                + d.target()
                                                + " is enabled, as it was here: etcdctl downgrade"
                                                + " cancel")
                                .orElse(""));
        Files.write(
                file(),
                new ObjectMapper()
                        .enable(SerializationFeature.INDENT_OUTPUT)
                        .writeValueAsBytes(tree));
    }

    /** The cluster's version when it was taken; empty where nobody can tell any more. */
    String clusterVersion() {
        return read().path("cluster_version").asText();
    }

    /** The version of the member that it was taken from; empty where nobody can tell any more. */
    String serverVersion() {
        return read().path("server_version").asText();
    }

    /** The SHA-256 of the database that it describes; empty likewise. */
    String sha256() {
        return read().path("sha256").asText();
    }

    /** The id of the cluster that it was taken from; empty likewise. */
    Optional<String> cluster() {
        return Optional.of(read().path("cluster").asText()).filter(id -> !id.isEmpty());
    }

    /** The time at which it was taken; empty likewise. */
    Optional<Instant> time() {
        try {
            return Optional.of(Instant.parse(read().path("time").asText()));
        } catch (DateTimeParseException unknown) {
            return Optional.empty();
        }
    }

    /** The revision that it holds at least; 0 where nobody can tell any more. */
    long revision() {
        return read().path("revision").asLong();
    }

    private JsonNode read() {
        try {
            return new ObjectMapper().readTree(Files.readAllBytes(file()));
        } catch (IOException gone) {
            return MissingNode.getInstance();
        }
    }
}
