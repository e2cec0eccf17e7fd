package dev.rappel.lab.cluster;

import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.release.EtcdVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Persists a cluster's static configuration between commands, as {@code cluster.json} in the lab
 * directory. Runtime state is always queried from the members.
 */
final class ClusterMetadataFile {

    private ClusterMetadataFile() {}

    static void save(LabCluster cluster) throws Failure {
        ClusterSpec spec = cluster.spec();
        ObjectNode root = JsonMapper.shared().createObjectNode();
        root.put("version", spec.version().toString());
        root.put("members", spec.members());
        root.put(
                "tls",
                switch (spec.tls()) {
                    case TlsMode.Off() -> "off";
                    case TlsMode.Mutual(KeyFormat form) -> form.word();
                });
        root.put("config", spec.style().word());
        root.put("separateWal", spec.separateWal());
        root.put("learner", spec.learner());
        root.put("restart", spec.restart().name());
        root.set("flags", JsonMapper.shared().valueToTree(spec.flags()));
        root.set("environment", JsonMapper.shared().valueToTree(spec.environment()));
        root.put("token", cluster.token());
        ArrayNode hosts = root.putArray("hosts");
        for (PlacedMember placed : cluster.placedMembers()) {
            hosts.addObject()
                    .put("name", placed.member().name())
                    .put("learner", placed.member().learner());
        }
        AtomicFile.writePublic(file(cluster.directory()), root.toPrettyString() + "\n");
    }

    /**
     * Loads the cluster from the lab directory.
     *
     * @param hosts all hosts of the lab; those without a member are ignored
     * @return empty if the file does not exist
     */
    static Optional<LabCluster> load(Path directory, List<LabHost> hosts) throws Failure {
        Path file = file(directory);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            JsonNode root = JsonMapper.shared().readTree(Files.readString(file));
            ClusterSpec spec = spec(root);
            List<PlacedMember> placedMembers = new ArrayList<>();
            for (JsonNode entry : root.path("hosts")) {
                String name = entry.path("name").asString("");
                LabHost host = hosts.stream()
                        .filter(h -> h.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> unreadable(file, "unknown host " + name));
                boolean learner = entry.path("learner").asBoolean(false);
                placedMembers.add(new PlacedMember(LabMember.of(name, host.address(), spec.tls(), learner), host));
            }
            Optional<CertificateAuthority> pki = switch (spec.tls()) {
                case TlsMode.Off() -> Optional.empty();
                case TlsMode.Mutual(KeyFormat form) ->
                    Optional.of(CertificateAuthority.open(directory.resolve("pki"), form, Clock.systemUTC()));
            };
            return Optional.of(new LabCluster(spec, root.path("token").asString(""), placedMembers, directory, pki));
        } catch (IOException | JacksonException | IllegalArgumentException e) {
            throw unreadable(file, String.valueOf(e.getMessage())).cause(e);
        }
    }

    static void delete(Path directory) throws Failure {
        try {
            Files.deleteIfExists(file(directory));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot remove " + file(directory))
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    private static ClusterSpec spec(JsonNode root) throws Failure {
        String tls = root.path("tls").asString("");
        ClusterSpec spec = ClusterSpec.of(
                        root.path("members").asInt(0),
                        EtcdVersion.parse(root.path("version").asString("")))
                .style(ConfigStyle.of(root.path("config").asString("")))
                .tls(tls.equals("off") ? TlsMode.off() : TlsMode.mutual(KeyFormat.of(tls)))
                .restart(RestartPolicy.valueOf(root.path("restart").asString("")));
        spec = root.path("separateWal").asBoolean(false) ? spec.withSeparateWal() : spec;
        spec = root.path("learner").asBoolean(false) ? spec.withLearner() : spec;
        for (var flag : root.path("flags").properties()) {
            spec = spec.flag(flag.getKey(), flag.getValue().asString(""));
        }
        for (var variable : root.path("environment").properties()) {
            spec = spec.variable(variable.getKey(), variable.getValue().asString(""));
        }
        return spec;
    }

    private static Path file(Path directory) {
        return directory.resolve("cluster.json");
    }

    private static Failure unreadable(Path file, String why) {
        return Failure.of(Failure.Kind.FAILED, "cannot use " + file)
                .why(why)
                .help("run rappel lab down, then rappel lab up");
    }
}
