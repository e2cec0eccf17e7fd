package dev.rappel.engine.event;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.engine.event.Event.TaskEnd;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Serializes each event as a JSON object, with {@code event} and {@code at} first and a fixed field
 * order. Timestamps are ISO 8601 in UTC, and durations are in seconds.
 *
 * <p>The journal form also includes what a rollback needs: the steps of acts, and undo steps.
 */
public final class EventJson {
    private final KnownSecrets secrets;
    private final boolean journal;

    /** Creates a serializer for machine-readable run output. */
    public EventJson(KnownSecrets secrets) {
        this(secrets, false);
    }

    private EventJson(KnownSecrets secrets, boolean journal) {
        this.secrets = secrets;
        this.journal = journal;
    }

    static EventJson forJournal(KnownSecrets secrets) {
        return new EventJson(secrets.sealing(), true);
    }

    public ObjectNode write(Event event) {
        EventFieldWriter to = new EventFieldWriter(secrets, journal);
        switch (event) {
            case Event.RunStarted e ->
                to.event("run_started", e)
                        .text("run", e.run())
                        .text("journal", e.journal())
                        .plan("plan", e.plan())
                        .text("by", e.by())
                        .number("process", e.process());
            case Event.PlayStarted e ->
                to.event("play_started", e)
                        .number("play", e.play())
                        .text("title", e.title())
                        .texts("hosts", e.hosts())
                        .bool("rolls", e.rolls());
            case Event.OrderDecided e ->
                to.event("order_decided", e)
                        .number("play", e.play())
                        .text("part", e.part())
                        .texts("hosts", e.hosts())
                        .texts("last", e.last());
            case Event.BatchConfirmed e ->
                to.event("batch_confirmed", e)
                        .number("play", e.play())
                        .texts("hosts", e.hosts())
                        .bool("yes", e.yes());
            case Event.BatchStarted e ->
                to.event("batch_started", e)
                        .number("play", e.play())
                        .text("part", e.part())
                        .number("number", e.number())
                        .texts("hosts", e.hosts());
            case Event.BatchEnded e ->
                to.event("batch_ended", e)
                        .number("play", e.play())
                        .number("number", e.number())
                        .texts("hosts", e.hosts())
                        .seconds("took", e.took())
                        .bool("well", e.succeeded());
            case Event.HostDone e ->
                to.event("host_done", e).number("play", e.play()).text("host", e.host());
            case Event.TaskStarted e -> {
                to.event("task_started", e).place(e.place());
                e.invocation().filter(_ -> journal).ifPresent(call -> to.object("call", call, LedgerJson::write));
            }
            case Event.Progress e -> to.event("says", e).place(e.place()).text("text", e.text());
            case Event.Output e ->
                to.event("output", e)
                        .place(e.place())
                        .text("stream", e.stderr() ? "stderr" : "stdout")
                        .text("line", e.line())
                        .number("skipped", e.skipped());
            case Event.Message e ->
                to.event("message", e).place(e.place()).text("text", e.text()).number("verbosity", e.verbosity());
            case Event.ChangeStarted e -> {
                to.event("change_started", e)
                        .place(e.place())
                        .text("on", e.on())
                        .text("module", e.module())
                        .text("user", e.user())
                        .acts("acts", e.acts())
                        .undo("undo", e.undo());
                if (journal) {
                    to.bool("side_effects", e.sideEffects()).value("checkpoint", e.checkpoint());
                }
            }
            case Event.GuardAsked e ->
                to.event("guarded", e).place(e.place()).act("act", e.act()).verdict(e.verdict());
            case Event.ActStarted e -> {
                to.event("act_started", e)
                        .place(e.place())
                        .number("number", e.number())
                        .act("act", e.act())
                        .mark("remedy", e.remedy());
                if (journal) {
                    to.mark("exclusive", e.exclusive()).objects("members", e.interruptions(), LedgerJson::write);
                }
            }
            case Event.ActEnded e ->
                to.event("act_ended", e)
                        .place(e.place())
                        .number("number", e.number())
                        .act("act", e.act())
                        .mark("remedy", e.remedy())
                        .seconds("took", e.took())
                        .text("outcome", e.outcome())
                        .receipt(e.receipt());
            case Event.ActRefused e ->
                to.event("act_refused", e).place(e.place()).number("number", e.number());
            case Event.ResultKnown e ->
                to.event("result", e)
                        .place(e.place())
                        .value("result", e.result())
                        .value("facts", e.facts());
            case Event.TaskEnded e ->
                to.event("task_ended", e)
                        .place(e.place())
                        .enumValue("end", e.end())
                        .text("note", e.note())
                        .seconds("took", e.took());
            case Event.TaskFailed e ->
                to.event("task_failed", e)
                        .place(e.place())
                        .failure("failure", e.failure())
                        .mark("rescuable", journal && e.rescuable());
            case Event.ChangeFailed e ->
                to.event("change_failed", e).number("entry", e.entry()).mark("lost", e.lost());
            case Event.ChangeOverwritten e -> to.event("change_overwritten", e).number("entry", e.entry());
            case Event.LookupRan e -> to.event("lookup_ran", e).place(e.place()).text("result", e.result());
            case Event.MemberReturned e ->
                to.event("member_returned", e).place(e.place()).object("member", e.member(), LedgerJson::write);
            case Event.BatchFailed e ->
                LedgerJson.write(to.event("batch_failed", e).bool("rolls_back", e.rollsBack()), e.failure());
            case Event.UndoProgressed e ->
                to.event("undo_progressed", e).numbers("entries", e.entries()).enumValue("reached", e.reached());
            case Event.UndoStarted e ->
                to.event("undo_started", e).text("host", e.host()).number("acts", e.acts());
            case Event.UndoStepStarted e -> {
                to.event("undo_step", e).place(e.place()).step("step", e.step());
                if (journal) {
                    e.entry().ifPresent(id -> to.number("entry", id));
                }
            }
            case Event.UndoEnded e -> {
                to.event("undo_ended", e)
                        .text("host", e.host())
                        .bool("well", e.stuck().isEmpty())
                        .failure("failure", e.stuck());
                if (!e.left().isEmpty()) {
                    to.texts("left", e.left());
                }
                to.mark("partly", e.partly())
                        .mark("point_of_no_return", e.pointOfNoReturn())
                        .seconds("took", e.took());
            }
            case Event.RollbackChanged e -> to.event("rollback_changed", e).rollback("rollback", e.rollback());
            case Event.SoakStarted e ->
                to.event("soaking", e).number("play", e.play()).seconds("time", e.time());
            case Event.LeftoversStopped e ->
                to.event("cleared", e).text("host", e.host()).texts("ended", e.ended());
            case Event.OtherRunSeen e ->
                to.event("other_run", e).texts("hosts", e.hosts()).text("holder", e.holder());
            case Event.StopRequested e -> to.event("stopping", e);
            case Event.HostLost e ->
                to.event("host_lost", e).text("host", e.host()).failure("failure", e.failure());
            case Event.Sampled e -> to.event("sample", e).text("name", e.name()).value("figures", e.figures());
            case Event.BackgroundEnded e ->
                to.event("beside_ended", e)
                        .text("name", e.name())
                        .value("saw", e.saw())
                        .texts("summary", e.summary())
                        .table("table", e.table());
            case Event.JournalBroken e -> to.event("journal_broken", e).text("why", e.why());
            case Event.RunEnded e ->
                to.event("run_ended", e)
                        .text("run", e.run())
                        .bool("well", e.failure().isEmpty())
                        .hosts("hosts", e.hosts())
                        .failure("failure", e.failure())
                        .commands("next", e.next())
                        .seconds("took", e.took());
        }
        return to.node();
    }

    /** Serializes the value of the {@code next} field alone. */
    public JsonNode commands(List<NextCommand> commands) {
        return new EventFieldWriter(secrets, false)
                .commands("next", commands)
                .node()
                .path("next");
    }

    /** Reads the {@code next} field of an object. */
    public static List<NextCommand> readCommands(JsonNode parent) {
        return new EventFieldReader(parent).commands("next");
    }

    /** Reads the {@code failure} field of an object. */
    public static Optional<Failure> readFailure(JsonNode parent) {
        return parent.has("failure") ? Optional.of(new EventFieldReader(parent).failure("failure")) : Optional.empty();
    }

    /** Serializes a failure outside of an event. */
    public ObjectNode failure(Failure failure) {
        return EventFieldWriter.failure(new EventFieldWriter(secrets, false), failure);
    }

    /**
     * Reads an event from a journal.
     *
     * @throws IllegalArgumentException if the node is not a known event
     */
    static Event read(JsonNode node) {
        EventFieldReader e = new EventFieldReader(node);
        Instant at = e.at();
        String name = e.text("event");
        return switch (name) {
            case "run_started" ->
                new Event.RunStarted(
                        at, e.text("run"), e.plan("plan"), e.text("journal"), e.text("by"), e.number("process"));
            case "play_started" ->
                new Event.PlayStarted(at, e.count("play"), e.text("title"), e.texts("hosts"), e.bool("rolls"));
            case "order_decided" ->
                new Event.OrderDecided(at, e.count("play"), e.optionalText("part"), e.texts("hosts"), e.texts("last"));
            case "batch_confirmed" -> new Event.BatchConfirmed(at, e.count("play"), e.texts("hosts"), e.bool("yes"));
            case "batch_started" ->
                new Event.BatchStarted(
                        at, e.count("play"), e.optionalText("part"), e.count("number"), e.texts("hosts"));
            case "batch_ended" ->
                new Event.BatchEnded(
                        at, e.count("play"), e.count("number"), e.texts("hosts"), e.seconds("took"), e.bool("well"));
            case "host_done" -> new Event.HostDone(at, e.count("play"), e.text("host"));
            case "task_started" ->
                new Event.TaskStarted(
                        at,
                        e.place(),
                        node.has("call") ? Optional.of(LedgerJson.invocation(e.object("call"))) : Optional.empty());
            case "says" -> new Event.Progress(at, e.place(), e.text("text"));
            case "message" -> new Event.Message(at, e.place(), e.text("text"), e.count("verbosity"));
            case "change_started" ->
                new Event.ChangeStarted(
                        at,
                        e.place(),
                        e.text("on"),
                        e.text("module"),
                        e.optionalText("user"),
                        e.acts("acts"),
                        e.undo("undo"),
                        node.has("side_effects") ? e.bool("side_effects") : e.undo("undo") instanceof Undo.Impossible,
                        e.optionalFields("checkpoint"));
            case "guarded" -> new Event.GuardAsked(at, e.place(), e.act("act"), e.verdict());
            case "act_started" ->
                new Event.ActStarted(
                        at,
                        e.place(),
                        e.count("number"),
                        e.act("act"),
                        e.bool("remedy"),
                        e.bool("exclusive"),
                        e.list("members", LedgerJson::interruption));
            case "act_ended" ->
                new Event.ActEnded(
                        at,
                        e.place(),
                        e.count("number"),
                        e.act("act"),
                        e.bool("remedy"),
                        e.seconds("took"),
                        e.receipt(),
                        e.optionalText("outcome"));
            case "act_refused" -> new Event.ActRefused(at, e.place(), e.count("number"));
            case "result" -> new Event.ResultKnown(at, e.place(), e.fields("result"), e.fields("facts"));
            case "task_ended" ->
                new Event.TaskEnded(
                        at, e.place(), e.enumValue("end", TaskEnd.class), e.text("note"), e.seconds("took"));
            case "task_failed" -> new Event.TaskFailed(at, e.place(), e.failure("failure"), e.bool("rescuable"));
            case "change_failed" -> new Event.ChangeFailed(at, e.number("entry"), e.bool("lost"));
            case "change_overwritten" -> new Event.ChangeOverwritten(at, e.number("entry"));
            case "lookup_ran" -> new Event.LookupRan(at, e.place(), e.text("result"));
            case "member_returned" -> new Event.MemberReturned(at, e.place(), LedgerJson.member(e.object("member")));
            case "batch_failed" -> new Event.BatchFailed(at, LedgerJson.failure(e), e.bool("rolls_back"));
            case "undo_progressed" ->
                new Event.UndoProgressed(
                        at,
                        e.list("entries", id -> id.node().longValue()),
                        e.enumValue("reached", Entry.Reversal.class));
            case "undo_started" -> new Event.UndoStarted(at, e.text("host"), e.count("acts"));
            case "undo_step" ->
                new Event.UndoStepStarted(
                        at,
                        e.place(),
                        e.step("step"),
                        node.has("entry") ? OptionalLong.of(e.number("entry")) : OptionalLong.empty());
            case "undo_ended" ->
                new Event.UndoEnded(
                        at,
                        e.text("host"),
                        e.optionalFailure("failure"),
                        e.texts("left"),
                        e.bool("partly"),
                        e.bool("point_of_no_return"),
                        e.seconds("took"));
            case "rollback_changed" -> new Event.RollbackChanged(at, e.rollback("rollback"));
            case "soaking" -> new Event.SoakStarted(at, e.count("play"), e.seconds("time"));
            case "other_run" -> new Event.OtherRunSeen(at, e.texts("hosts"), e.text("holder"));
            case "cleared" -> new Event.LeftoversStopped(at, e.text("host"), e.texts("ended"));
            case "stopping" -> new Event.StopRequested(at);
            case "host_lost" -> new Event.HostLost(at, e.text("host"), e.failure("failure"));
            case "sample" -> new Event.Sampled(at, e.text("name"), e.fields("figures"));
            case "beside_ended" ->
                new Event.BackgroundEnded(at, e.text("name"), e.fields("saw"), e.texts("summary"), e.table("table"));
            case "journal_broken" -> new Event.JournalBroken(at, e.text("why"));
            case "run_ended" ->
                new Event.RunEnded(
                        at,
                        e.text("run"),
                        e.hosts("hosts"),
                        e.optionalFailure("failure"),
                        e.commands("next"),
                        e.seconds("took"));
            default -> throw new IllegalArgumentException("unknown event: " + name);
        };
    }
}
