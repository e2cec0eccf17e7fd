package dev.rappel.engine.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes and reads the {@link ResumeState} of a plan. */
final class ResumeStateJson {
    private ResumeStateJson() {}

    static ObjectNode write(ResumeState state, ValueJson values, ActJson acts) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        ArrayNode finished = node.putArray("finished");
        for (FinishedChange change : state.finished()) {
            ObjectNode one = finished.addObject()
                    .put("host", change.host())
                    .put("play", change.play())
                    .put("task", change.task())
                    .put("turn", change.iteration())
                    .put("batch", change.batch());
            one.set("title", values.text(change.title()));
            one.putObject("module")
                    .put("name", change.moduleUse().module())
                    .put("index", change.moduleUse().index())
                    .put("count", change.moduleUse().count());
            change.arguments().ifPresent(digest -> one.put("arguments", digest));
            ArrayNode list = one.putArray("acts");
            change.acts().forEach(act -> list.add(acts.write(act)));
            one.set("done", values.write(change.done()));
            change.reversal().ifPresent(reversal -> write(reversal, one.putObject("reversal"), values));
        }
        ArrayNode results = node.putArray("results");
        for (ResumeState.TaskResult result : state.results()) {
            results.addObject()
                    .put("host", result.host())
                    .put("play", result.play())
                    .put("task", result.task())
                    .put("module", result.module())
                    .set("result", values.write(result.result()));
        }
        ArrayNode batches = node.putArray("batches");
        for (ResumeState.Batch batch : state.batches()) {
            ArrayNode hosts = batches.addObject().put("play", batch.play()).putArray("hosts");
            batch.hosts().forEach(hosts::add);
        }
        return node;
    }

    private static void write(FinishedChange.Reversal reversal, ObjectNode node, ValueJson values) {
        ArrayNode subjects = node.putArray("subjects");
        reversal.subjects().forEach(subject -> subjects.add(values.text(subject)));
        node.put("play", reversal.play()).put("task", reversal.task()).put("turn", reversal.iteration());
    }

    static ResumeState read(JsonNode node) {
        List<FinishedChange> finished = new ArrayList<>();
        for (JsonNode one : node.path("finished")) {
            List<Act> acts = new ArrayList<>();
            one.path("acts").forEach(act -> acts.add(ActJson.act(act)));
            finished.add(new FinishedChange(
                    one.path("host").asText(),
                    one.path("play").asInt(),
                    one.path("task").asInt(),
                    one.path("turn").asInt(),
                    one.path("batch").asInt(FinishedChange.UNKNOWN_BATCH),
                    one.path("title").asText(),
                    new ModuleUse(
                            one.at("/module/name").asText(),
                            one.at("/module/index").asInt(),
                            one.at("/module/count").asInt()),
                    Optional.ofNullable(one.path("arguments").textValue()),
                    acts,
                    fields(one.path("done")),
                    Optional.ofNullable(one.get("reversal")).map(ResumeStateJson::reversal)));
        }
        List<ResumeState.TaskResult> results = new ArrayList<>();
        for (JsonNode one : node.path("results")) {
            results.add(new ResumeState.TaskResult(
                    one.path("host").asText(),
                    one.path("play").asInt(),
                    one.path("task").asInt(),
                    one.path("module").asText(),
                    fields(one.path("result"))));
        }
        List<ResumeState.Batch> batches = new ArrayList<>();
        for (JsonNode one : node.path("batches")) {
            batches.add(new ResumeState.Batch(one.path("play").asInt(), texts(one.path("hosts"))));
        }
        return new ResumeState(finished, results, batches);
    }

    private static FinishedChange.Reversal reversal(JsonNode node) {
        return new FinishedChange.Reversal(
                texts(node.path("subjects")),
                node.path("play").asInt(),
                node.path("task").asInt(),
                node.path("turn").asInt());
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(text -> texts.add(text.asText()));
        return texts;
    }

    private static Value.MapValue fields(JsonNode node) {
        if (ValueJson.read(node) instanceof Value.MapValue fields) {
            return fields;
        }
        throw new IllegalArgumentException("not a mapping: " + node);
    }
}
