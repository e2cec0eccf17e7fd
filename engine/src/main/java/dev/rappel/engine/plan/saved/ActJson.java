package dev.rappel.engine.plan.saved;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.engine.ledger.HadProcesses;
import dev.rappel.engine.ledger.HiddenContent;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ActDetails;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.plan.ValueJson;
import dev.rappel.engine.text.KnownSecrets;
import dev.rappel.engine.text.SecretMasker;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serializes acts, steps and rollbacks as JSON, for plans and journals. */
public final class ActJson {
    static final String HIDDEN_CONTENT = "hidden_content";

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final Value HIDDEN = new Value.Secret(new Value.Nothing());

    private final KnownSecrets secrets;
    private final ValueJson values;

    public ActJson(KnownSecrets secrets) {
        this.secrets = secrets;
        this.values = new ValueJson(secrets);
    }

    public ObjectNode write(Act act) {
        ObjectNode node = JSON.objectNode();
        node.put("kind", act.kind().name().toLowerCase(java.util.Locale.ROOT));
        node.set("subject", values.text(act.subject()));
        if (!act.place().equals(act.subject())) {
            node.set("place", values.text(act.place()));
        }
        node.set("description", values.text(act.description()));
        Optional<HiddenContent> hidden =
                HiddenContent.of(act).filter(mark -> mark.digest().isPresent() || secrets.hidesContent());
        hidden.ifPresent(mark -> node.put(
                HIDDEN_CONTENT,
                secrets.isForDisplay() ? SecretMasker.MASK : mark.digest().orElseGet(() -> digestOfContent(act))));
        Function<Value, JsonNode> content = hidden.isPresent() ? _ -> values.write(HIDDEN) : values::content;
        act.difference().ifPresent(d -> {
            ObjectNode difference = node.putObject("difference");
            difference.set("before", content.apply(d.before()));
            difference.set("after", content.apply(d.after()));
        });
        Map<String, String> details = act.details();
        if (!details.isEmpty()) {
            ObjectNode object = node.putObject("details");
            details.forEach((name, value) -> object.set(name, values.text(value)));
        }
        if (act.followsRole()) {
            node.put("follows_role", true);
        }
        if (act.causesOutage()) {
            node.put("outage", true);
        }
        node.put("disrupts", act.disrupts());
        ArrayNode steps = node.putArray("steps");
        act.steps().forEach(step -> steps.add(write(step, content)));
        return node;
    }

    /** Covers what an {@code ActSignature} would compare if the content were stored. */
    private String digestOfContent(Act act) {
        Stream<String> parts = act.difference().isPresent()
                ? Stream.of(
                                act.difference().get().before(),
                                act.difference().get().after())
                        .map(side -> side instanceof Value.Text(String text) ? text : "")
                : act.steps().stream()
                        .map(step -> step instanceof Step.Put(Upload upload) && !isSecret(upload.content())
                                ? upload.content().sha256()
                                : "");
        return secrets.digestOf(parts.collect(Collectors.joining("\0")));
    }

    /** Also writes what the act interrupts and starts, which the guards of a later rollback need. */
    public ObjectNode writeWithDisruptions(Act act) {
        ObjectNode node = write(act);
        act.effects(Disruption.class)
                .filter(disruption -> disruption.extent() != Disruption.Extent.OUTAGE)
                .forEach(disruption -> node.withArrayProperty("interrupts")
                        .add(target(disruption.target())
                                .put("extent", disruption.extent().name())));
        act.effects(ServiceStart.class)
                .forEach(start -> node.withArrayProperty("starts").add(target(start.target())));
        if (act.reloadsService()) {
            node.put("reloads", true);
        }
        act.effects(HadProcesses.class)
                .forEach(running -> node.withArrayProperty("had_processes")
                        .add(target(running.unit()).put("invocation", running.invocation())));
        return node;
    }

    private ObjectNode target(Disruption.Target target) {
        return switch (target) {
            case Disruption.Unit(String name) -> JSON.objectNode().set("unit", values.text(name));
            case Disruption.Container(String name) -> JSON.objectNode().set("container", values.text(name));
            case Disruption.WholeHost() -> JSON.objectNode();
        };
    }

    private static Disruption.Target target(JsonNode node) {
        if (node.has("unit")) {
            return new Disruption.Unit(text(node, "unit"));
        }
        return node.has("container") ? new Disruption.Container(text(node, "container")) : new Disruption.WholeHost();
    }

    public static Act act(JsonNode node) {
        Optional<Act.Difference> difference = node.has("difference")
                ? Optional.of(new Act.Difference(
                        ValueJson.read(node.at("/difference/before")), ValueJson.read(node.at("/difference/after"))))
                : Optional.empty();
        String subject = text(node, "subject");
        return new Act(
                Act.Kind.valueOf(text(node, "kind").toUpperCase(java.util.Locale.ROOT)),
                subject,
                node.path("place").asText(subject),
                text(node, "description"),
                difference,
                node.path("disrupts").booleanValue(),
                steps(node.path("steps")),
                effects(node));
    }

    private static List<Effect> effects(JsonNode act) {
        List<Effect> effects = new ArrayList<>();
        if (act.has("details")) {
            Map<String, String> details = new HashMap<>();
            act.get("details")
                    .properties()
                    .forEach(field ->
                            details.put(field.getKey(), field.getValue().asText()));
            effects.add(new ActDetails(details));
        }
        if (act.has(HIDDEN_CONTENT)) {
            effects.add(new HiddenContent(Optional.of(text(act, HIDDEN_CONTENT))));
        }
        if (act.path("follows_role").booleanValue()) {
            effects.add(Approval.FOLLOWS_ROLE);
        }
        if (act.path("outage").booleanValue()) {
            // The target is not saved: no guard is asked about an outage.
            effects.add(new Disruption(new Disruption.WholeHost(), Disruption.Extent.OUTAGE));
        }
        act.path("interrupts")
                .forEach(one ->
                        effects.add(new Disruption(target(one), Disruption.Extent.valueOf(text(one, "extent")))));
        act.path("starts").forEach(one -> effects.add(new ServiceStart(target(one))));
        if (act.path("reloads").booleanValue()) {
            effects.add(new Disruption.Reload());
        }
        act.path("had_processes")
                .forEach(one ->
                        effects.add(new HadProcesses(new Disruption.Unit(text(one, "unit")), text(one, "invocation"))));
        return effects;
    }

    public ObjectNode write(Undo undo) {
        ObjectNode node = JSON.objectNode();
        switch (undo) {
            case Undo.Steps(var steps, var then, var tidy) -> {
                node.set("steps", steps(steps));
                node.set("then", steps(then));
                node.set("tidy", steps(tidy));
            }
            case Undo.Nothing() -> node.put("nothing", true);
            case Undo.Impossible(String why) -> node.set("impossible", values.text(why));
        }
        return node;
    }

    public static Undo undo(JsonNode node) {
        if (node.has("impossible")) {
            return new Undo.Impossible(text(node, "impossible"));
        }
        return node.has("nothing")
                ? new Undo.Nothing()
                : new Undo.Steps(steps(node.path("steps")), steps(node.path("then")), steps(node.path("tidy")));
    }

    private ArrayNode steps(List<Step> steps) {
        ArrayNode list = JSON.arrayNode();
        steps.forEach(s -> list.add(write(s)));
        return list;
    }

    private static List<Step> steps(JsonNode list) {
        return list.valueStream().map(ActJson::step).toList();
    }

    /** Serializes a step that may be executed from its stored form, so that only restorable secrets are masked. */
    public ObjectNode write(Step step) {
        return write(step, values::write);
    }

    private ObjectNode write(Step step, Function<Value, JsonNode> inline) {
        ObjectNode node = JSON.objectNode();
        switch (step) {
            case Step.Run(Script script) -> {
                ObjectNode run = node.putObject("run");
                run.set("script", values.text(script.text()));
                ArrayNode parameters = run.putArray("parameters");
                script.parameters().forEach(p -> parameters.add(values.write(p)));
                run.set("environment", values.write(new Value.MapValue(script.environment())));
                run.put("deadline", script.deadline().toString());
            }
            case Step.Put(Upload upload) -> {
                ObjectNode put = node.putObject("put");
                put.set("content", content(upload.content(), inline));
                put.set("target", values.text(upload.target()));
                put.put("mode", upload.mode());
                upload.owner().ifPresent(o -> put.put("owner", o));
            }
        }
        return node;
    }

    public static Step step(JsonNode node) {
        if (node.has("run")) {
            JsonNode run = node.get("run");
            List<Value> parameters =
                    run.path("parameters").valueStream().map(ValueJson::read).toList();
            SequencedMap<String, Value> environment =
                    ValueJson.read(run.path("environment")) instanceof Value.MapValue(var fields)
                            ? fields
                            : new LinkedHashMap<>();
            return new Step.Run(
                    new Script(text(run, "script"), parameters, environment, Duration.parse(text(run, "deadline"))));
        }
        JsonNode put = node.path("put");
        return new Step.Put(new Upload(
                content(put.path("content")),
                text(put, "target"),
                text(put, "mode"),
                put.has("owner") ? Optional.of(text(put, "owner")) : Optional.empty()));
    }

    private ObjectNode content(FileContent content, Function<Value, JsonNode> inline) {
        ObjectNode node = JSON.objectNode();
        switch (content) {
            case FileContent.Local local ->
                node.set("file", values.text(local.file().toString()));
            case FileContent.Inline text -> node.set("text", inline.apply(text.text()));
        }
        // Omit the hash of content that is not stored: a short one could be brute-forced.
        return node.path("text").equals(values.write(HIDDEN))
                ? node
                : node.put("sha256", content.sha256()).put("size", content.size());
    }

    private static boolean isSecret(FileContent content) {
        return content instanceof FileContent.Inline inline && inline.text() instanceof Value.Secret;
    }

    private static FileContent content(JsonNode node) {
        String sha256 = node.path("sha256").asText("");
        long size = node.path("size").longValue();
        return node.has("file")
                ? new FileContent.Local(Path.of(text(node, "file")), sha256, size)
                : new FileContent.Inline(ValueJson.read(node.path("text")), sha256, size);
    }

    private static String text(JsonNode node, String field) {
        JsonNode found = node.path(field);
        if (!found.isTextual()) {
            throw new IllegalArgumentException("missing string field \"" + field + "\" in " + node);
        }
        return found.textValue();
    }
}
