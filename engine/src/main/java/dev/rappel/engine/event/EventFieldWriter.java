package dev.rappel.engine.event;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.SummaryTable;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.ValueJson;
import dev.rappel.engine.plan.saved.ActJson;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Writes the fields of one event; {@link EventFieldReader} reads them back. */
final class EventFieldWriter {
    private final ObjectNode node = JsonNodeFactory.instance.objectNode();
    private final KnownSecrets secrets;
    private final ValueJson values;
    private final boolean journal;

    /**
     * @param journal whether to include the data needed for rollback
     */
    EventFieldWriter(KnownSecrets secrets, boolean journal) {
        this.secrets = secrets;
        this.values = new ValueJson(secrets);
        this.journal = journal;
    }

    ObjectNode node() {
        return node;
    }

    EventFieldWriter event(String name, Event event) {
        node.put("event", name).put("at", event.at().toString());
        return this;
    }

    EventFieldWriter text(String field, String text) {
        node.set(field, values.text(text));
        return this;
    }

    EventFieldWriter text(String field, Optional<String> text) {
        text.ifPresent(t -> text(field, t));
        return this;
    }

    EventFieldWriter texts(String field, List<String> texts) {
        ArrayNode list = node.putArray(field);
        texts.forEach(t -> list.add(values.text(t)));
        return this;
    }

    EventFieldWriter number(String field, long number) {
        node.put(field, number);
        return this;
    }

    EventFieldWriter bool(String field, boolean truth) {
        node.put(field, truth);
        return this;
    }

    /** Writes a boolean field only if it is true. */
    EventFieldWriter mark(String field, boolean truth) {
        return truth ? bool(field, true) : this;
    }

    EventFieldWriter seconds(String field, Duration time) {
        node.put(field, time.toMillis() / 1000.0);
        return this;
    }

    EventFieldWriter enumValue(String field, Enum<?> constant) {
        node.put(field, constant.name().toLowerCase(Locale.ROOT));
        return this;
    }

    EventFieldWriter value(String field, Value value) {
        node.set(field, values.write(value));
        return this;
    }

    EventFieldWriter value(String field, Optional<? extends Value> value) {
        value.ifPresent(present -> value(field, present));
        return this;
    }

    /** Writes a digest or a built-in name, which masking must not alter. */
    EventFieldWriter identifier(String field, String identifier) {
        node.put(field, identifier);
        return this;
    }

    EventFieldWriter numbers(String field, List<Long> numbers) {
        numbers.forEach(node.putArray(field)::add);
        return this;
    }

    EventFieldWriter enumValues(String field, Set<? extends Enum<?>> constants) {
        constants.stream()
                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                .sorted()
                .forEach(node.putArray(field)::add);
        return this;
    }

    <T> EventFieldWriter object(String field, T object, BiConsumer<EventFieldWriter, T> fields) {
        node.set(field, nested(object, fields));
        return this;
    }

    <T> EventFieldWriter objects(String field, List<T> objects, BiConsumer<EventFieldWriter, T> fields) {
        ArrayNode list = node.putArray(field);
        objects.forEach(object -> list.add(nested(object, fields)));
        return this;
    }

    private <T> ObjectNode nested(T object, BiConsumer<EventFieldWriter, T> fields) {
        EventFieldWriter nested = new EventFieldWriter(secrets, journal);
        fields.accept(nested, object);
        return nested.node();
    }

    EventFieldWriter plan(String field, Plan plan) {
        ObjectNode written = new PlanJson(secrets).write(plan);
        if (journal) {
            written.set("ledger", nested(plan.resumed(), LedgerJson::write));
        }
        node.set(field, written);
        return this;
    }

    EventFieldWriter place(Place place) {
        return number("play", place.play())
                .number("task", place.task())
                .number("turn", place.iteration())
                .text("host", place.host())
                .text("title", place.title());
    }

    /**
     * Writes an act without its steps, which are stored in the plan and in the journal's change
     * event.
     */
    EventFieldWriter act(String field, Act act) {
        return object(field, act, EventFieldWriter::brief);
    }

    private void brief(Act act) {
        enumValue("kind", act.kind())
                .text("subject", act.subject())
                .text("description", act.description())
                .bool("disrupts", act.disrupts());
    }

    EventFieldWriter acts(String field, List<Act> acts) {
        ArrayNode list = node.putArray(field);
        ActJson actJson = new ActJson(secrets);
        acts.forEach(
                act -> list.add(journal ? actJson.writeWithDisruptions(act) : nested(act, EventFieldWriter::brief)));
        return this;
    }

    EventFieldWriter receipt(Optional<Event.Receipt> receipt) {
        if (journal) {
            receipt.ifPresent(r -> node.put("arguments", r.arguments()).set("done", values.write(r.done())));
        }
        return this;
    }

    EventFieldWriter undo(String field, Undo undo) {
        if (journal) {
            node.set(field, new ActJson(secrets).write(undo));
        }
        return this;
    }

    EventFieldWriter step(String field, Step step) {
        if (journal) {
            node.set(field, new ActJson(secrets).write(step));
        }
        return this;
    }

    EventFieldWriter verdict(GuardVerdict verdict) {
        switch (verdict) {
            case GuardVerdict.Allowed _ -> bool("allowed", true);
            case GuardVerdict.Denied denied ->
                bool("allowed", false)
                        .enumValue("reason", denied.reason())
                        .text("why", denied.why())
                        .text("help", denied.help());
        }
        return value("seen", verdict.seen());
    }

    EventFieldWriter failure(String field, Optional<Failure> failure) {
        failure.ifPresent(f -> failure(field, f));
        return this;
    }

    EventFieldWriter failure(String field, Failure failure) {
        return object(field, failure, EventFieldWriter::failure);
    }

    static ObjectNode failure(EventFieldWriter to, Failure failure) {
        return to.enumValue("kind", failure.kind())
                .text("what", failure.what())
                .text("why", failure.why())
                .text("help", failure.help())
                .texts("evidence", failure.evidence())
                .node();
    }

    EventFieldWriter hosts(String field, List<HostSummary> hosts) {
        return objects(
                field,
                hosts,
                (to, host) -> to.text("host", host.host())
                        .enumValue("standing", host.standing())
                        .number("changed", host.changed())
                        .number("same", host.same())
                        .number("skipped", host.skipped()));
    }

    EventFieldWriter commands(String field, List<NextCommand> commands) {
        return objects(
                field,
                commands,
                (to, command) -> to.enumValue("purpose", command.purpose())
                        .texts("arguments", command.arguments())
                        .text("line", command.line())
                        .inputs(command.inputs()));
    }

    EventFieldWriter rollback(String field, Optional<RollbackRecipe> rollback) {
        rollback.ifPresent(known -> object(
                field,
                known,
                (to, recipe) -> to.text("playbook", recipe.playbook())
                        .texts("variables", recipe.variables())
                        .inputs(recipe.inputs())
                        .texts("dropped", recipe.dropped())
                        .text("hosts_variable", recipe.hostsVariable())));
        return this;
    }

    EventFieldWriter table(String field, Optional<SummaryTable> table) {
        table.ifPresent(known -> object(field, known, EventFieldWriter::cells));
        return this;
    }

    private void cells(SummaryTable table) {
        objects(
                "columns",
                table.columns(),
                (to, column) -> to.identifier("heading", column.heading()).bool("numeric", column.numeric()));
        objects("rows", table.rows(), (to, row) -> to.texts("cells", row));
        text("legend", table.legend());
    }

    private EventFieldWriter inputs(List<RollbackRecipe.Input> inputs) {
        ArrayNode list = node.putArray("inputs");
        inputs.forEach(input ->
                list.addObject().put("placeholder", input.placeholder()).put("description", input.description()));
        return this;
    }
}
