package dev.rappel.engine.journal;

import static dev.rappel.engine.json.StoredField.derived;
import static dev.rappel.engine.json.StoredField.field;
import static dev.rappel.engine.json.StoredField.inline;
import static dev.rappel.engine.json.StoredField.omitEmpty;
import static dev.rappel.engine.json.StoredField.unmasked;
import static dev.rappel.engine.json.StoredField.unstored;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.event.RunOrigin;
import dev.rappel.engine.json.Codec;
import dev.rappel.engine.json.Encoding;
import dev.rappel.engine.json.Schema;
import dev.rappel.engine.json.StoredField;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.SummaryTable;
import dev.rappel.engine.plan.saved.ActJson;
import dev.rappel.engine.plan.saved.NoticesJson;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serializes each event as a JSON object, with {@code event} and {@code at} first and a fixed field
 * order. Timestamps are ISO 8601 in UTC, and durations are in seconds.
 *
 * <p>The journal form also includes what a rollback needs: the steps of acts, and undo steps.
 */
public final class EventJson {
    public static final Schema SCHEMA = LedgerJson.SCHEMA.extendLeniently();

    private static final StoredField PLACE = inline("place");
    private static final StoredField ACT = field("act").using(ActJson.BRIEF);
    private static final StoredField REMEDY = omitEmpty("remedy");

    private record Row(List<String> cells) {}

    static {
        declareRunEvents();
        declareTaskEvents();
        declareChangeEvents();
        declareRollbackEvents();
        SCHEMA.tagged(Event.class, "event");
    }

    private final Encoding encoding;

    /** Creates a serializer for machine-readable run output. */
    public EventJson(KnownSecrets secrets) {
        this(new Encoding(secrets, false));
    }

    private EventJson(Encoding encoding) {
        this.encoding = encoding;
    }

    static EventJson forJournal(KnownSecrets secrets) {
        return new EventJson(new Encoding(secrets.sealing(), true));
    }

    private static void declareRunEvents() {
        SCHEMA.record(RunOrigin.PlanFileId.class, "file", unmasked("id"), unmasked("sha256"));
        SCHEMA.record(RunOrigin.class, omitEmpty("command"), "saved_plan", omitEmpty("edited_files"));
        event("run_started", Event.RunStarted.class, "run", "plan", "journal", "by", "process", inline("origin"));
        event("play_started", Event.PlayStarted.class, "play", "title", "hosts", "rolls");
        event("order_decided", Event.OrderDecided.class, "play", "part", "hosts", "last");
        event("batch_confirmed", Event.BatchConfirmed.class, "play", "hosts", "yes");
        event("batch_started", Event.BatchStarted.class, "play", "part", "number", "hosts");
        event(
                "batch_ended",
                Event.BatchEnded.class,
                "play",
                "number",
                "hosts",
                "took",
                field("well").of("succeeded"));
        event("batch_failed", Event.BatchFailed.class, inline("failure"), "rolls_back");
        event("pace_set", Event.PaceSet.class, "confirm", "soak", "leave");
        event("hooks_progressed", Event.HooksProgressed.class, "host", "play", "stage");
        event("host_done", Event.HostDone.class, "play", "host");
        event("host_lost", Event.HostLost.class, "host", "failure");
        event("soaking", Event.SoakStarted.class, "play", "time");
        event("cleared", Event.LeftoversStopped.class, "host", "ended");
        event("other_run", Event.OtherRunSeen.class, "hosts", "holder");
        event("stopping", Event.StopRequested.class);
        event("journal_broken", Event.JournalBroken.class, "why");

        SCHEMA.record(Event.HostSummary.class, "host", "standing", "changed", "same", "skipped");
        StoredField line = derived("line", Codec.TEXT, NextCommand::line);
        SCHEMA.record(NextCommand.class, "purpose", "arguments", line, "inputs", omitEmpty("without"));
        StoredField well =
                derived("well", Codec.BOOLEAN, (Event.RunEnded e) -> e.failure().isEmpty());
        SCHEMA.record(EndState.Service.class, "host", "name", "condition", "version", omitEmpty("leader"));
        SCHEMA.record(EndState.Work.class, "host", "task", "act", "certain");
        SCHEMA.record(
                EndState.class,
                omitEmpty("services"),
                omitEmpty("reverted"),
                omitEmpty("remaining"),
                omitEmpty("omitted"));
        event("run_ended", Event.RunEnded.class, "run", well, "hosts", "failure", "next", "took", inline("state"));
    }

    private static void declareTaskEvents() {
        event(
                "task_started",
                Event.TaskStarted.class,
                PLACE,
                field("call").of("invocation").journalOnly());
        event("says", Event.Progress.class, PLACE, "text");
        Codec<Boolean> stream = Codec.TEXT.map("stderr"::equals, stderr -> stderr ? "stderr" : "stdout");
        event("output", Event.Output.class, PLACE, field("stream").of("stderr").using(stream), "line", "skipped");
        event("message", Event.Message.class, PLACE, "text", "verbosity");
        event("lookup_ran", Event.LookupRan.class, PLACE, "result");
        event("result", Event.ResultKnown.class, PLACE, "result", "facts");
        event("task_ended", Event.TaskEnded.class, PLACE, "end", "note", "took");
        event(
                "task_failed",
                Event.TaskFailed.class,
                PLACE,
                "failure",
                omitEmpty("rescuable").journalOnly());

        Codec<List<String>> row = SCHEMA.record(Row.class, "cells").map(Row::cells, Row::new);
        SCHEMA.record(SummaryTable.Column.class, unmasked("heading"), "numeric");
        SCHEMA.record(SummaryTable.class, "columns", field("rows").using(row.list()), "legend", omitEmpty("notes"));
        event("sample", Event.Sampled.class, "name", "figures", "totals");
        event("beside_ended", Event.BackgroundEnded.class, "name", "saw", "summary", "table");
    }

    private static void declareChangeEvents() {
        event(
                "change_started",
                Event.ChangeStarted.class,
                PLACE,
                "on",
                "module",
                "user",
                field("acts").using(ActJson.FOR_ROLLBACK.list()),
                field("undo").journalOnly(),
                field("side_effects")
                        .journalOnly()
                        .orElse(event -> event.path("undo").has("impossible")),
                field("checkpoint").journalOnly());
        event("change_failed", Event.ChangeFailed.class, "entry", omitEmpty("lost"));
        event("command_cut_off", Event.CommandCutOff.class, "entry");
        event("change_overwritten", Event.ChangeOverwritten.class, "entry", omitEmpty("suspected"));
        event("services_seen", Event.ServicesSeen.class, "entry", "services", omitEmpty("restored"));

        SCHEMA.record(
                GuardVerdict.Allowed.class,
                derived("allowed", Codec.BOOLEAN, _ -> true),
                "seen",
                unstored("exclusive", _ -> true),
                unstored("notices", _ -> Notices.NONE));
        SCHEMA.record(
                GuardVerdict.Denied.class,
                derived("allowed", Codec.BOOLEAN, _ -> false),
                field("reason").orElse(_ -> GuardVerdict.Reason.PRECONDITION),
                "why",
                "help",
                "seen",
                unstored("remedy", _ -> Optional.empty()));
        SCHEMA.sealed(
                GuardVerdict.class,
                node -> node.path("allowed").booleanValue(false)
                        ? GuardVerdict.Allowed.class
                        : GuardVerdict.Denied.class);
        event("guarded", Event.GuardAsked.class, PLACE, ACT, inline("verdict"));
        NoticesJson.declareIn(SCHEMA);
        event("hazard_accepted", Event.HazardAccepted.class, PLACE, "hazard");
        event(
                "safeguard_settled",
                Event.SafeguardSettled.class,
                PLACE,
                unmasked("change"),
                unmasked("members"),
                "done");
        event("member_returned", Event.MemberReturned.class, PLACE, "member");

        StoredField exclusive = omitEmpty("exclusive").journalOnly();
        StoredField members = field("members").of("interruptions").journalOnly();
        event("act_started", Event.ActStarted.class, PLACE, "number", ACT, REMEDY, exclusive, members);
        SCHEMA.record(Event.Receipt.class, unmasked("arguments"), "done");
        StoredField receipt = inline("arguments").of("receipt").journalOnly();
        event("act_ended", Event.ActEnded.class, PLACE, "number", ACT, REMEDY, "took", receipt, "outcome");
        event("act_refused", Event.ActRefused.class, PLACE, "number");
    }

    private static void declareRollbackEvents() {
        event("rollback_changed", Event.RollbackChanged.class, "rollback");
        event("states_recorded", Event.StatesRecorded.class, inline("observed").journalOnly());
        event("blocks_due", Event.BlocksDue.class, "host", "play", "blocks");
        event("undo_started", Event.UndoStarted.class, "host", "acts");
        event(
                "undo_step",
                Event.UndoStepStarted.class,
                PLACE,
                field("step").journalOnly(),
                field("entry").journalOnly());
        event("services_restored", Event.ServicesRestored.class, "host");
        event("undo_progressed", Event.UndoProgressed.class, "entries", "reached");
        event(
                "undo_ended",
                Event.UndoEnded.class,
                "host",
                derived("well", Codec.BOOLEAN, (Event.UndoEnded e) -> e.stuck().isEmpty()),
                field("failure").of("stuck"),
                omitEmpty("left"),
                omitEmpty("partly"),
                omitEmpty("point_of_no_return"),
                omitEmpty("kept"),
                "took",
                omitEmpty("rest_verified"),
                omitEmpty("reverted_above_kept").journalOnly());
    }

    /** @param fields the fields of the components that follow {@code at} */
    private static <E extends Record & Event> void event(String name, Class<E> type, Object... fields) {
        SCHEMA.variant(
                name, type, Stream.concat(Stream.of("at"), Stream.of(fields)).toArray());
    }

    public ObjectNode write(Event event) {
        return (ObjectNode) SCHEMA.codec(Event.class).write(event, encoding);
    }

    /** Serializes the value of the {@code next} field alone. */
    public JsonNode commands(List<NextCommand> commands) {
        return SCHEMA.codec(NextCommand.class).list().write(commands, encoding);
    }

    /** Serializes the value of a {@code hazards} field alone. */
    public JsonNode hazards(List<Hazard> hazards) {
        return SCHEMA.codec(Hazard.class).list().write(hazards, encoding);
    }

    /** Serializes a failure outside of an event. */
    public ObjectNode failure(Failure failure) {
        return SCHEMA.write(failure, encoding);
    }

    /**
     * Reads an event from a journal.
     *
     * @throws IllegalArgumentException if the node is not a known event
     */
    static Event read(JsonNode node) {
        return SCHEMA.codec(Event.class).read(node);
    }
}
