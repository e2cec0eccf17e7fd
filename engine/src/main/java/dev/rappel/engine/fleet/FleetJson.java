package dev.rappel.engine.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.engine.event.EventJson;
import dev.rappel.engine.plan.PlanJson;
import dev.rappel.engine.text.KnownSecrets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Serializes fleet logs and plans, with secrets masked. */
public final class FleetJson {
    static final int FORMAT = 1;

    private final KnownSecrets secrets;

    public FleetJson(KnownSecrets secrets) {
        this.secrets = secrets;
    }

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
            }
            case FleetEntry.Resumed resumed -> node.put("event", "resumed").set("policy", write(resumed.policy()));
            case FleetEntry.Updated updated -> {
                ArrayNode clusters = node.put("event", "updated").putArray("clusters");
                for (ClusterRecord cluster : updated.clusters()) {
                    ArrayNode services = clusters.addObject()
                            .<ObjectNode>setAll(write(cluster))
                            .putArray("services");
                    cluster.services()
                            .forEach(service -> services.addObject()
                                    .put("host", service.host())
                                    .put("unit", service.unit())
                                    .put("member", service.member())
                                    .put("restarts", service.restarts()));
                }
            }
        }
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
                        node.path("by").asText());
            case "resumed" -> new FleetEntry.Resumed(at, readPolicy(node.path("policy")));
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
                Duration.ofMillis(Math.round(node.path("took").asDouble() * 1000)),
                EventJson.readFailure(node),
                EventJson.readCommands(node),
                node.path("services")
                        .valueStream()
                        .map(service -> new RunningService(
                                service.path("host").asText(),
                                service.path("unit").asText(),
                                service.path("member").asBoolean(),
                                service.path("restarts").asInt()))
                        .toList());
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
