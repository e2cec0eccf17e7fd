package dev.rappel.engine.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.engine.event.EventJson;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.text.KnownSecrets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Serializes fleet logs and plans, with secrets masked. */
public record FleetJson(KnownSecrets secrets) {
    static final int FORMAT = 1;

    ObjectNode write(FleetEntry entry) {
        ObjectNode node =
                JsonNodeFactory.instance.objectNode().put("at", entry.at().toString());
        switch (entry) {
            case FleetEntry.Started started -> {
                node.put("event", "started")
                        .put("format", FORMAT)
                        .put("shards", started.shards())
                        .put("by", started.by());
                node.set("policy", write(started.policy()));
                node.setAll(write(started.request()));
                started.revision().ifPresent(revision -> node.set("revision", write(revision)));
            }
            case FleetEntry.Resumed resumed -> {
                node.put("event", "resumed").set("policy", write(resumed.policy()));
                resumed.revision().ifPresent(revision -> node.set("revision", write(revision)));
            }
            case FleetEntry.Updated updated -> {
                ArrayNode clusters = node.put("event", "updated").putArray("clusters");
                updated.clusters()
                        .forEach(cluster -> clusters.add(write(cluster).<ObjectNode>setAll(write(cluster.baseline()))));
            }
        }
        return node;
    }

    private static ObjectNode write(ClusterBaseline baseline) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        ArrayNode services = node.putArray("services");
        baseline.services().forEach(service -> write(service, services.addObject()));
        baseline.clusterIds().stream().sorted().forEach(node.putArray("cluster_ids")::add);
        baseline.revision().ifPresent(revision -> node.set("revision", write(revision)));
        baseline.footprint().ifPresent(footprint -> {
            ObjectNode digests = node.putObject("footprint");
            new TreeMap<>(footprint.digests()).forEach((entry, digest) -> digests.put(entry.toString(), digest));
        });
        return node;
    }

    private static ObjectNode write(Revision revision) {
        ObjectNode node = JsonNodeFactory.instance.objectNode().put("id", revision.id());
        ObjectNode files = node.putObject("files");
        revision.files().forEach(file -> files.put(file.path(), file.sha256()));
        return node;
    }

    ObjectNode write(FleetRequest request) {
        ObjectNode node = JsonNodeFactory.instance.objectNode().put("each", request.each());
        request.clusters().forEach(node.putArray("clusters")::add);
        return node.set("plan", new PlanJson(secrets).write(request.plan()));
    }

    private static ObjectNode write(RolloutPolicy policy) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("waves", policy.waves().written())
                .put("parallel", policy.parallel())
                .put("max_failed", policy.maxFailed())
                .put("wave_soak_ms", policy.soak().toMillis());
    }

    /** Serializes the fields of a cluster that {@code --json} prints. */
    public ObjectNode write(ClusterRecord cluster) {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("cluster", cluster.name())
                .put("state", cluster.state().id())
                .put("wave", cluster.wave())
                .put("shard", cluster.shard())
                .put("took", cluster.took().toMillis() / 1000.0);
        cluster.runs().forEach(node.putArray("runs")::add);
        cluster.supersededRuns()
                .forEach(run -> node.withArrayProperty("superseded_runs").add(run));
        EventJson events = new EventJson(secrets);
        cluster.failure().ifPresent(failure -> node.set("failure", events.failure(failure)));
        return node.set("next", events.commands(cluster.next()));
    }

    /** @throws IllegalArgumentException if the node is not an entry in this format */
    static FleetEntry read(JsonNode node) {
        Instant at = Instant.parse(node.path("at").asText());
        return switch (node.path("event").asText()) {
            case "started" ->
                new FleetEntry.Started(
                        at,
                        readRequest(node),
                        readPolicy(node.path("policy")),
                        node.path("shards").asInt(),
                        node.path("by").asText(),
                        readRevision(node));
            case "resumed" -> new FleetEntry.Resumed(at, readPolicy(node.path("policy")), readRevision(node));
            case "updated" ->
                new FleetEntry.Updated(
                        at,
                        node.path("clusters")
                                .valueStream()
                                .map(FleetJson::readCluster)
                                .toList());
            default -> throw new IllegalArgumentException("unknown event " + node.path("event"));
        };
    }

    static FleetRequest readRequest(JsonNode node) {
        if (node.path("format").asInt() != FORMAT) {
            throw new IllegalArgumentException(
                    "it has format " + node.path("format") + ", but this version of rappel requires format " + FORMAT);
        }
        return new FleetRequest(
                PlanJson.read(node.path("plan")), node.path("each").asText(), texts(node.path("clusters")));
    }

    private static RolloutPolicy readPolicy(JsonNode node) {
        return new RolloutPolicy(
                new WaveSizes(List.of(node.path("waves").asText().split(",", -1))),
                node.path("parallel").asInt(),
                node.path("max_failed").asInt(),
                Duration.ofMillis(node.path("wave_soak_ms").asLong()));
    }

    private static ClusterRecord readCluster(JsonNode node) {
        return new ClusterRecord(
                node.path("cluster").asText(),
                ClusterRecord.State.valueOf(node.path("state").asText().toUpperCase(Locale.ROOT)),
                node.path("wave").asInt(),
                node.path("shard").asInt(),
                texts(node.path("runs")),
                texts(node.path("superseded_runs")),
                Duration.ofMillis(Math.round(node.path("took").asDouble() * 1000)),
                EventJson.readFailure(node),
                EventJson.readCommands(node),
                readBaseline(node));
    }

    private static void write(RunningService service, ObjectNode node) {
        ServiceInstance instance = service.instance();
        node.put("host", service.host())
                .put("unit", service.unit())
                .put("member", service.member())
                .put("restarts", instance.restarts().orElse(0));
        if (!instance.invocation().isEmpty()) {
            node.put("invocation", instance.invocation()).put("needs_process", instance.needsProcess());
            instance.failedDependents().forEach(node.putArray("failed_dependents")::add);
        }
    }

    /** The log of an older version has only the number of restarts. */
    private static RunningService readService(JsonNode node) {
        String unit = node.path("unit").asText();
        return new RunningService(
                node.path("host").asText(),
                unit,
                node.path("member").asBoolean(),
                new ServiceInstance(
                        Optional.of(unit),
                        node.path("invocation").asText(),
                        OptionalInt.of(node.path("restarts").asInt()),
                        node.path("needs_process").asBoolean(),
                        texts(node.path("failed_dependents"))));
    }

    private static ClusterBaseline readBaseline(JsonNode node) {
        return new ClusterBaseline(
                node.path("services").valueStream().map(FleetJson::readService).toList(),
                Set.copyOf(texts(node.path("cluster_ids"))),
                readRevision(node),
                node.optional("footprint")
                        .map(digests -> new Footprint(digests.propertyStream()
                                .collect(Collectors.toMap(
                                        entry -> Long.valueOf(entry.getKey()),
                                        entry -> entry.getValue().asText())))));
    }

    private static Optional<Revision> readRevision(JsonNode parent) {
        return parent.optional("revision")
                .map(node -> new Revision(
                        node.path("id").asText(),
                        node.path("files")
                                .propertyStream()
                                .map(file -> new Plan.FileHash(
                                        file.getKey(), file.getValue().asText()))
                                .toList()));
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
