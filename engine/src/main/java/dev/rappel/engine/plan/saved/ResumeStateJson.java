package dev.rappel.engine.plan.saved;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Outline;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.ValueJson;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The field {@code resumed} of a plan. In journals of format 2 it is all that a run knew of the run before it. Newer
 * journals store the whole ledger, and the field remains as a summary for readers of the JSON output.
 */
final class ResumeStateJson {
    private static final Undo UNRECORDED =
            new Undo.Impossible("an older version of rappel did not record its rollback");

    private ResumeStateJson() {}

    static ObjectNode write(Ledger ledger, ValueJson values, ActJson acts) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        ArrayNode finished = node.putArray("finished");
        for (Entry entry : ledger.entries()) {
            if (entry.state() == Entry.State.DONE && !entry.has(Entry.Mark.OUTDATED)) {
                Place place = entry.place();
                ObjectNode one = finished.addObject()
                        .put("host", place.host())
                        .put("play", place.play())
                        .put("task", place.task())
                        .put("turn", place.iteration())
                        .put("batch", entry.batch());
                one.set("title", values.text(place.title()));
                ArrayNode list = one.putArray("acts");
                entry.acts().forEach(act -> list.add(acts.write(act)));
                one.set("done", values.write(entry.progress().done().orElseGet(ModuleCall::nothing)));
            }
        }
        ArrayNode results = node.putArray("results");
        for (Ledger.Phase phase : ledger.phases()) {
            results.addObject()
                    .put("host", phase.host())
                    .put("play", phase.play())
                    .put("task", phase.task())
                    .put("module", phase.module())
                    .set("result", values.write(phase.result()));
        }
        ArrayNode batches = node.putArray("batches");
        for (Ledger.Batch batch : ledger.batches()) {
            ArrayNode hosts = batches.addObject().put("play", batch.play()).putArray("hosts");
            batch.hosts().forEach(hosts::add);
        }
        return node;
    }

    /** @param plays the plays of the plan, which list the tasks whose handlers are still due */
    static Ledger read(JsonNode node, List<PlayPlan> plays) {
        List<Entry> entries = new ArrayList<>();
        for (JsonNode one : node.path("finished")) {
            List<Act> acts = one.path("acts").valueStream().map(ActJson::act).toList();
            Place place = new Place(
                    one.path("play").asInt(),
                    one.path("task").asInt(),
                    one.path("turn").asInt(),
                    one.path("host").asText(),
                    one.path("title").asText());
            Optional<String> digest = Optional.ofNullable(one.path("arguments").textValue());
            entries.add(entry(entries.size(), place, digest, one.path("batch").asInt(Entry.UNKNOWN_BATCH), acts)
                    .withDone(fields(one.path("done"))));
        }
        for (PlayPlan play : plays) {
            for (TaskPlan task : play.tasks()) {
                for (String host : task.changedEarlier()) {
                    Place place = new Place(play.number(), task.number(), 0, host, task.title());
                    entries.add(entry(entries.size(), place, Optional.empty(), Entry.UNKNOWN_BATCH, List.of())
                            .with(Entry.Mark.COMMITTED));
                }
            }
        }
        List<Ledger.Phase> phases = new ArrayList<>();
        for (JsonNode one : node.path("results")) {
            phases.add(new Ledger.Phase(
                    one.path("host").asText(),
                    one.path("play").asInt(),
                    one.path("task").asInt(),
                    one.path("module").asText(),
                    fields(one.path("result"))));
        }
        List<Ledger.Batch> batches = new ArrayList<>();
        for (JsonNode one : node.path("batches")) {
            List<String> hosts = new ArrayList<>();
            one.path("hosts").forEach(host -> hosts.add(host.asText()));
            batches.add(new Ledger.Batch(one.path("play").asInt(), hosts, false, false));
        }
        return new Ledger("", Outline.NONE, entries, List.of(), phases, batches, List.of(), List.of(), List.of());
    }

    private static Entry entry(int id, Place place, Optional<String> digest, int batch, List<Act> acts) {
        return new Entry(
                        id,
                        place,
                        Invocation.legacy(digest, place.host(), RunAs.LOGIN),
                        batch,
                        new Entry.Intent(acts, UNRECORDED, false, Optional.empty()),
                        Entry.Progress.NONE)
                .withStarted(acts.size(), List.of());
    }

    private static Value.MapValue fields(JsonNode node) {
        if (ValueJson.read(node) instanceof Value.MapValue fields) {
            return fields;
        }
        throw new IllegalArgumentException("not a mapping: " + node);
    }
}
