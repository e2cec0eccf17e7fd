package dev.rappel.engine.event;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rappel.engine.event.Event.HostStatus;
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
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the JSON fields of an event written by {@link EventFieldWriter}. */
record EventFieldReader(JsonNode node) {
    Instant at() {
        return Instant.parse(text("at"));
    }

    String text(String field) {
        return node.path(field).asText();
    }

    Optional<String> optionalText(String field) {
        return node.has(field) ? Optional.of(text(field)) : Optional.empty();
    }

    List<String> texts(String field) {
        return list(field, text -> text.node().asText());
    }

    long number(String field) {
        return node.path(field).longValue();
    }

    int count(String field) {
        return node.path(field).intValue();
    }

    boolean bool(String field) {
        return node.path(field).booleanValue();
    }

    Duration seconds(String field) {
        return Duration.ofMillis(Math.round(node.path(field).doubleValue() * 1000));
    }

    <E extends Enum<E>> E enumValue(String field, Class<E> type) {
        return Enum.valueOf(type, text(field).toUpperCase(Locale.ROOT));
    }

    Value.MapValue fields(String field) {
        return node.has(field) && ValueJson.read(node.get(field)) instanceof Value.MapValue fields
                ? fields
                : new Value.MapValue(new LinkedHashMap<>());
    }

    Optional<Value.MapValue> optionalFields(String field) {
        return node.has(field) ? Optional.of(fields(field)) : Optional.empty();
    }

    <E extends Enum<E>> Set<E> enumValues(String field, Class<E> type) {
        return texts(field).stream()
                .map(name -> Enum.valueOf(type, name.toUpperCase(Locale.ROOT)))
                .collect(Collectors.toSet());
    }

    EventFieldReader object(String field) {
        return new EventFieldReader(node.path(field));
    }

    <T> List<T> list(String field, Function<EventFieldReader, T> reader) {
        return node.path(field)
                .valueStream()
                .map(EventFieldReader::new)
                .map(reader)
                .toList();
    }

    Plan plan(String field) {
        Plan plan = PlanJson.read(node.path(field));
        return node.path(field).has("ledger")
                ? plan.resuming(LedgerJson.ledger(object(field).object("ledger")))
                : plan;
    }

    Place place() {
        return new Place(count("play"), count("task"), count("turn"), text("host"), text("title"));
    }

    Act act(String field) {
        return ActJson.act(node.path(field));
    }

    List<Act> acts(String field) {
        return list(field, act -> ActJson.act(act.node()));
    }

    Optional<Event.Receipt> receipt() {
        return optionalText("arguments").map(arguments -> new Event.Receipt(arguments, fields("done")));
    }

    Undo undo(String field) {
        return ActJson.undo(node.path(field));
    }

    Step step(String field) {
        return ActJson.step(node.path(field));
    }

    GuardVerdict verdict() {
        Value.MapValue seen = fields("seen");
        return bool("allowed")
                ? new GuardVerdict.Allowed(seen)
                : new GuardVerdict.Denied(
                        node.has("reason")
                                ? enumValue("reason", GuardVerdict.Reason.class)
                                : GuardVerdict.Reason.PRECONDITION,
                        text("why"),
                        text("help"),
                        seen);
    }

    Optional<Failure> optionalFailure(String field) {
        return node.has(field) ? Optional.of(failure(field)) : Optional.empty();
    }

    Failure failure(String field) {
        EventFieldReader failure = new EventFieldReader(node.path(field));
        return Failure.of(failure.enumValue("kind", Failure.Kind.class), failure.text("what"))
                .why(failure.text("why"))
                .help(failure.text("help"))
                .evidence(failure.texts("evidence"));
    }

    List<HostSummary> hosts(String field) {
        return list(
                field,
                host -> new HostSummary(
                        host.text("host"),
                        host.enumValue("standing", HostStatus.class),
                        host.count("changed"),
                        host.count("same"),
                        host.count("skipped")));
    }

    List<NextCommand> commands(String field) {
        return list(
                field,
                command -> new NextCommand(
                        command.enumValue("purpose", NextCommand.Purpose.class),
                        command.texts("arguments"),
                        command.inputs()));
    }

    Optional<RollbackRecipe> rollback(String field) {
        return optionalObject(field)
                .map(rollback -> new RollbackRecipe(
                        rollback.optionalText("playbook"),
                        rollback.texts("variables"),
                        rollback.inputs(),
                        rollback.texts("dropped"),
                        rollback.optionalText("hosts_variable")));
    }

    Optional<SummaryTable> table(String field) {
        return optionalObject(field)
                .map(table -> new SummaryTable(
                        table.list(
                                "columns",
                                column -> new SummaryTable.Column(column.text("heading"), column.bool("numeric"))),
                        table.list("rows", row -> row.texts("cells")),
                        table.text("legend")));
    }

    private List<RollbackRecipe.Input> inputs() {
        return list("inputs", input -> new RollbackRecipe.Input(input.text("placeholder"), input.text("description")));
    }

    private Optional<EventFieldReader> optionalObject(String field) {
        return node.optional(field).map(EventFieldReader::new);
    }
}
