package dev.rappel.engine.plan.saved;

import static dev.rappel.engine.json.StoredField.derived;
import static dev.rappel.engine.json.StoredField.field;
import static dev.rappel.engine.json.StoredField.inline;
import static dev.rappel.engine.json.StoredField.omitEmpty;
import static dev.rappel.engine.json.StoredField.unmasked;
import static dev.rappel.engine.json.StoredField.unstored;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.command.InferredReload;
import dev.rappel.engine.json.Codec;
import dev.rappel.engine.json.Encoding;
import dev.rappel.engine.json.Schema;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.ledger.HadProcesses;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ActDetails;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.ControlMachineWrite;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.RevertedByPlaybook;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceReplacement;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The stored form of acts, steps and rollbacks, for plans and journals. */
public final class ActJson {
    /** The base of the other schemas. */
    public static final Schema SCHEMA = new Schema();

    /** An act without its steps, which are stored in the plan and in the journal's change event. */
    public static final Codec<Act> BRIEF = new Codec<>(ActJson::writeBrief, ActJson::read);

    /** In a journal, also what the act interrupts and starts, which the guards of a later rollback need. */
    public static final Codec<Act> FOR_ROLLBACK =
            new Codec<>((act, to) -> to.journal() ? writeWithDisruptions(act, to) : writeBrief(act, to), ActJson::read);

    private static final Codec<Act.Kind> KIND = Codec.ofEnum(Act.Kind.class);
    private static final Codec<Value> CONTENT =
            new Codec<>((value, to) -> to.content().apply(value), ValueJson::read);

    static {
        SCHEMA.define(FileContent.class, new Codec<>(ActJson::writeContent, ActJson::readContent));
        SCHEMA.record(
                Upload.class,
                "content",
                "target",
                unmasked("mode"),
                unmasked("owner"),
                unstored("differs", _ -> false));
        SCHEMA.record(
                Script.class,
                field("script").of("text"),
                "parameters",
                field("environment").using(Codec.REQUIRED_MAP.map(Value.MapValue::fields, Value.MapValue::new)),
                field("deadline").using(Codec.UNMASKED.map(Duration::parse, Duration::toString)),
                unstored("impact", _ -> Script.Impact.ANY),
                unstored("command", _ -> ""));
        SCHEMA.record(Step.Run.class, field("run").of("script"));
        SCHEMA.record(Step.Put.class, field("put").of("upload"));
        SCHEMA.sealed(Step.class, node -> node.has("run") ? Step.Run.class : Step.Put.class);

        SCHEMA.record(Undo.Steps.class, "steps", "then", "tidy");
        SCHEMA.record(Undo.Nothing.class, derived("nothing", Codec.BOOLEAN, _ -> true));
        SCHEMA.record(Undo.Impossible.class, field("impossible").of("why"));
        SCHEMA.sealed(
                Undo.class,
                node -> node.has("impossible")
                        ? Undo.Impossible.class
                        : node.has("nothing") ? Undo.Nothing.class : Undo.Steps.class);

        SCHEMA.record(Disruption.Unit.class, field("unit").of("name"));
        SCHEMA.record(Disruption.Container.class, field("container").of("name"));
        SCHEMA.record(Disruption.WholeHost.class);
        SCHEMA.sealed(
                Disruption.Target.class,
                node -> node.has("unit")
                        ? Disruption.Unit.class
                        : node.has("container") ? Disruption.Container.class : Disruption.WholeHost.class);
        SCHEMA.define(Disruption.Extent.class, Codec.UNMASKED.map(Disruption.Extent::valueOf, Enum::name));
        SCHEMA.record(Disruption.class, inline("target"), "extent");
        SCHEMA.record(ServiceStart.class, inline("target"));
        SCHEMA.record(InferredReload.class, inline("unit"));
        SCHEMA.record(HadProcesses.class, inline("unit"), unmasked("invocation"));
        SCHEMA.record(PackageChange.class, "name", "before", "after", omitEmpty("units"));
        SCHEMA.record(ResumePoint.class, field("state").using(Codec.UNMASKED.byName()), "timeout");

        SCHEMA.record(
                Act.Difference.class,
                field("before").using(CONTENT),
                field("after").using(CONTENT));
        SCHEMA.define(Act.class, new Codec<>(ActJson::write, ActJson::read));
    }

    private ActJson() {}

    private static ObjectNode writeBrief(Act act, Encoding to) {
        ObjectNode node = Codec.JSON.objectNode();
        node.set("kind", KIND.write(act.kind(), to));
        node.set("subject", Codec.TEXT.write(act.subject(), to));
        node.set("description", Codec.TEXT.write(act.description(), to));
        return node.put("disrupts", act.disrupts());
    }

    private static ObjectNode write(Act act, Encoding to) {

        ObjectNode node = Codec.JSON.objectNode();
        node.set("kind", KIND.write(act.kind(), to));
        node.set("subject", Codec.TEXT.write(act.subject(), to));
        if (!act.place().equals(act.subject())) {
            node.set("place", Codec.TEXT.write(act.place(), to));
        }
        node.set("description", Codec.TEXT.write(act.description(), to));
        Act stored = PrivateContentJson.conceal(act, node, to);
        Encoding masking = new Encoding(to.secrets(), to.journal(), to.values()::content);
        stored.difference()
                .ifPresent(d -> node.set(
                        "difference", SCHEMA.codec(Act.Difference.class).write(d, masking)));
        if (!stored.details().isEmpty()) {
            node.set("details", Codec.TEXT.byName().write(stored.details(), to));
        }
        if (act.followsRole()) {
            node.put("follows_role", true);
        }
        if (act.isPrecaution()) {
            node.put("precaution", true);
        }
        if (act.causesOutage()) {
            node.put("outage", true);
        }
        act.effects(Disruption.Stall.class).forEach(_ -> node.put("stalls", true));
        node.put("disrupts", act.disrupts());
        return node.set("steps", SCHEMA.codec(Step.class).list().write(stored.steps(), masking));
    }

    private static ObjectNode writeWithDisruptions(Act act, Encoding to) {
        ObjectNode node = write(act, to);
        act.effects(Disruption.class)
                .filter(disruption -> disruption.extent() != Disruption.Extent.OUTAGE)
                .forEach(disruption -> append(node, "interrupts", disruption, to));
        act.effects(ServiceStart.class).forEach(start -> append(node, "starts", start, to));
        if (act.reloadsService()) {
            node.put("reloads", true);
        }
        if (act.replacesService()) {
            node.put("replaces_service", true);
        }
        act.effects(ControlMachineWrite.class).forEach(_ -> node.put("control_machine", true));
        act.effects(RevertedByPlaybook.class).forEach(by -> node.put("reverted_by", by.playbook()));
        act.effects(HadProcesses.class).forEach(running -> append(node, "had_processes", running, to));
        act.effects(PackageChange.class).forEach(change -> append(node, "packages", change, to));
        act.effects(ResumePoint.class).forEach(point -> append(node, "resume_points", point, to));
        act.effects(InferredReload.class).forEach(reload -> append(node, "inferred_reloads", reload, to));
        act.effects(InferredEffects.class)
                .forEach(inferred -> node.set(
                        "inferred",
                        writeWithDisruptions(Act.quiet(act.kind(), "", "").withEffects(inferred.effects()), to)));
        return node;
    }

    private static void append(ObjectNode node, String array, Effect effect, Encoding to) {
        node.withArrayProperty(array).add(SCHEMA.write(effect, to));
    }

    private static Act read(JsonNode node) {
        String subject = Codec.requireText(node, "subject");
        return new Act(
                KIND.read(node.path("kind")),
                subject,
                node.path("place").asString(subject),
                Codec.requireText(node, "description"),
                SCHEMA.codec(Act.Difference.class).optional().read(node.path("difference")),
                node.path("disrupts").booleanValue(false),
                SCHEMA.codec(Step.class).list().read(node.path("steps")),
                readEffects(node));
    }

    private static List<Effect> readEffects(JsonNode act) {
        List<Effect> effects = new ArrayList<>();
        if (act.has("details")) {
            effects.add(new ActDetails(Codec.TEXT.byName().read(act.get("details"))));
        }
        PrivateContentJson.read(act).ifPresent(effects::add);
        if (act.path("follows_role").booleanValue(false)) {
            effects.add(Approval.FOLLOWS_ROLE);
        }
        if (act.path("precaution").booleanValue(false)) {
            effects.add(Approval.PRECAUTION);
        }
        if (act.path("outage").booleanValue(false)) {
            // The target is not saved: no guard is asked about an outage.
            effects.add(new Disruption(new Disruption.WholeHost(), Disruption.Extent.OUTAGE));
        }
        effects.addAll(SCHEMA.codec(Disruption.class).list().read(act.path("interrupts")));
        effects.addAll(SCHEMA.codec(ServiceStart.class).list().read(act.path("starts")));
        if (act.path("stalls").booleanValue(false)) {
            effects.add(new Disruption.Stall());
        }
        if (act.path("reloads").booleanValue(false)) {
            effects.add(new Disruption.Reload());
        }
        if (act.path("replaces_service").booleanValue(false)) {
            effects.add(new ServiceReplacement());
        }
        if (act.path("control_machine").booleanValue(false)) {
            effects.add(new ControlMachineWrite());
        }
        if (act.has("reverted_by")) {
            effects.add(new RevertedByPlaybook(act.get("reverted_by").asString("")));
        }
        effects.addAll(SCHEMA.codec(HadProcesses.class).list().read(act.path("had_processes")));
        effects.addAll(SCHEMA.codec(PackageChange.class).list().read(act.path("packages")));
        effects.addAll(SCHEMA.codec(ResumePoint.class).list().read(act.path("resume_points")));
        effects.addAll(SCHEMA.codec(InferredReload.class).list().read(act.path("inferred_reloads")));
        if (act.has("inferred")) {
            effects.add(new InferredEffects(readEffects(act.get("inferred"))));
        }
        return effects;
    }

    private static ObjectNode writeContent(FileContent content, Encoding to) {
        ObjectNode node = Codec.JSON.objectNode();
        switch (content) {
            case FileContent.Local local ->
                node.set("file", to.values().text(local.file().toString()));
            case FileContent.Inline text -> node.set("text", CONTENT.write(text.text(), to));
        }
        // Omit the hash of content that is not stored: a short one could be brute-forced.
        return node.path("text").equals(to.values().write(PrivateContentJson.HIDDEN))
                ? node
                : node.put("sha256", content.sha256()).put("size", content.size());
    }

    private static FileContent readContent(JsonNode node) {
        String sha256 = node.path("sha256").asString("");
        long size = node.path("size").longValue(0);
        return node.has("file")
                ? new FileContent.Local(Path.of(Codec.requireText(node, "file")), sha256, size)
                : new FileContent.Inline(ValueJson.read(node.path("text")), sha256, size);
    }
}
