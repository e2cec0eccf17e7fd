package dev.rappel.engine.fleet;

import static dev.rappel.engine.json.StoredField.derived;
import static dev.rappel.engine.json.StoredField.field;
import static dev.rappel.engine.json.StoredField.inline;
import static dev.rappel.engine.json.StoredField.omitEmpty;
import static dev.rappel.engine.json.StoredField.unmasked;

import dev.rappel.engine.journal.EventJson;
import dev.rappel.engine.json.Codec;
import dev.rappel.engine.json.Encoding;
import dev.rappel.engine.json.Schema;
import dev.rappel.engine.json.StoredField;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.secret.KnownSecrets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Serializes fleet logs and plans, with secrets masked. */
public record FleetJson(KnownSecrets secrets) {
    static final int FORMAT = 1;

    private static final Schema SCHEMA = EventJson.SCHEMA.extendLeniently();

    private record StoredInvocation(String id, boolean needsProcess, List<String> failedDependents) {}

    /** @param invocation absent if it is unknown, and in the log of an older version */
    private record StoredService(
            String host, String unit, boolean member, int restarts, Optional<StoredInvocation> invocation) {
        static StoredService of(RunningService service) {
            ServiceInstance instance = service.instance();
            var invocation =
                    new StoredInvocation(instance.invocation(), instance.needsProcess(), instance.failedDependents());
            return new StoredService(
                    service.host(),
                    service.unit(),
                    service.member(),
                    instance.restarts().orElse(0),
                    invocation.id().isEmpty() ? Optional.empty() : Optional.of(invocation));
        }

        RunningService toService() {
            StoredInvocation seen = invocation.orElse(new StoredInvocation("", false, List.of()));
            var instance = new ServiceInstance(
                    Optional.of(unit),
                    seen.id(),
                    OptionalInt.of(restarts),
                    seen.needsProcess(),
                    seen.failedDependents());
            return new RunningService(host, unit, member, instance);
        }
    }

    static {
        declareClusters();
        declareEntries();
    }

    private static void declareClusters() {
        Codec<Map<String, String>> digests = Codec.UNMASKED.byName();
        SCHEMA.record(
                Revision.class,
                unmasked("id"),
                field("files").using(digests.map(FleetJson::toFiles, FleetJson::byPath)));
        SCHEMA.define(Footprint.class, digests.map(FleetJson::toFootprint, FleetJson::byEntry));
        SCHEMA.record(
                StoredInvocation.class,
                unmasked("invocation").of("id"),
                "needs_process",
                unmasked("failed_dependents"));
        Codec<StoredService> service = SCHEMA.record(
                StoredService.class, unmasked("host"), unmasked("unit"), "member", "restarts", inline("invocation"));
        SCHEMA.define(RunningService.class, service.map(StoredService::toService, StoredService::of));
        SCHEMA.record(ClusterBaseline.class, "services", unmasked("cluster_ids"), "revision", "footprint");
        SCHEMA.record(
                ClusterRecord.class,
                unmasked("cluster").of("name"),
                "state",
                "wave",
                "shard",
                unmasked("runs"),
                omitEmpty("superseded_runs").unmasked(),
                "took",
                "failure",
                "next",
                inline("baseline").journalOnly());
    }

    private static void declareEntries() {
        SCHEMA.define(
                WaveSizes.class,
                Codec.UNMASKED.map(text -> new WaveSizes(List.of(text.split(",", -1))), WaveSizes::written));
        Codec<Duration> millis = SCHEMA.codec(long.class).map(Duration::ofMillis, Duration::toMillis);
        SCHEMA.record(
                RolloutPolicy.class,
                "waves",
                "parallel",
                "max_failed",
                field("wave_soak_ms").of("soak").using(millis),
                omitEmpty("skips_canary_soak"));
        Codec<Plan> plan = new Codec<>((value, to) -> new PlanJson(to.secrets()).write(value), PlanJson::read);
        SCHEMA.record(FleetRequest.class, field("plan").using(plan), unmasked("each"), unmasked("clusters"));
        SCHEMA.record(
                FleetEntry.Started.class,
                "at",
                event("started"),
                derived("format", SCHEMA.codec(int.class), _ -> FORMAT),
                inline("request"),
                "policy",
                "shards",
                unmasked("by"),
                "revision");
        SCHEMA.record(FleetEntry.Resumed.class, "at", event("resumed"), "policy", "revision", omitEmpty("accepted"));
        SCHEMA.record(FleetEntry.Updated.class, "at", event("updated"), "clusters");
        SCHEMA.sealed(FleetEntry.class, FleetJson::entryType);
    }

    /** The tag is the second field of an entry, whereas {@link Schema#tagged} would write it first. */
    private static StoredField event(String name) {
        return derived("event", Codec.UNMASKED, _ -> name);
    }

    private static Class<? extends FleetEntry> entryType(JsonNode node) {
        return switch (node.path("event").asString("")) {
            case "started" -> {
                requireFormat(node);
                yield FleetEntry.Started.class;
            }
            case "resumed" -> FleetEntry.Resumed.class;
            case "updated" -> FleetEntry.Updated.class;
            default -> throw new IllegalArgumentException("unknown event " + node.path("event"));
        };
    }

    ObjectNode write(FleetEntry entry) {
        return SCHEMA.write(entry, new Encoding(secrets, true));
    }

    ObjectNode write(FleetRequest request) {
        return SCHEMA.write(request, new Encoding(secrets, false));
    }

    /** Serializes the fields of a cluster that {@code --json} prints. */
    public ObjectNode write(ClusterRecord cluster) {
        return SCHEMA.write(cluster, new Encoding(secrets, false));
    }

    /** @throws IllegalArgumentException if the node is not an entry in this format */
    static FleetEntry read(JsonNode node) {
        return SCHEMA.codec(FleetEntry.class).read(node);
    }

    static FleetRequest readRequest(JsonNode node) {
        requireFormat(node);
        return SCHEMA.codec(FleetRequest.class).read(node);
    }

    private static void requireFormat(JsonNode node) {
        if (node.path("format").asInt(0) != FORMAT) {
            throw new IllegalArgumentException(
                    "it has format " + node.path("format") + ", but this version of rappel requires format " + FORMAT);
        }
    }

    private static Map<String, String> byPath(List<Plan.FileHash> files) {
        Map<String, String> digests = new LinkedHashMap<>();
        files.forEach(file -> digests.put(file.path(), file.sha256()));
        return digests;
    }

    private static List<Plan.FileHash> toFiles(Map<String, String> digests) {
        return digests.entrySet().stream()
                .map(file -> new Plan.FileHash(file.getKey(), file.getValue()))
                .toList();
    }

    private static Map<String, String> byEntry(Footprint footprint) {
        Map<String, String> digests = new LinkedHashMap<>();
        new TreeMap<>(footprint.digests()).forEach((entry, digest) -> digests.put(entry.toString(), digest));
        return digests;
    }

    private static Footprint toFootprint(Map<String, String> digests) {
        return new Footprint(digests.entrySet().stream()
                .collect(Collectors.toMap(entry -> Long.valueOf(entry.getKey()), Map.Entry::getValue)));
    }
}
