package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.Event.HostStatus;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.event.Event.TaskEnd;
import dev.rappel.engine.json.Codec;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.saved.ActJson;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads journals in format 1, whose lines have a {@code kind} field instead of an event name. */
final class FirstJournalFormat {
    private final List<Event> events = new ArrayList<>();
    private final Map<Place, List<Act>> changes = new HashMap<>();

    /** The start of the last act on each host. */
    private final Map<String, Instant> actStarts = new HashMap<>();

    /** When each host became ready for its next task, or started its rollback. */
    private final Map<String, Instant> idleSince = new HashMap<>();

    private final String run;
    private final Plan plan;
    private int play;

    private FirstJournalFormat(String run, Plan plan) {
        this.run = run;
        this.plan = plan;
    }

    /** Converts journal lines to events; empty if the run was refused before it started. */
    static List<Event> events(List<JsonNode> lines, Path file) {
        Line first = new Line(lines.getFirst());
        if (!first.text("kind").equals("run")) {
            return List.of();
        }
        FirstJournalFormat reader = new FirstJournalFormat(first.text("run"), first.read("plan", Plan.class));
        reader.events.add(new Event.RunStarted(
                first.at(),
                first.text("run"),
                reader.plan,
                file.toString(),
                first.text("by"),
                first.read("process", long.class)));
        lines.stream().skip(1).map(Line::new).forEach(reader::line);
        return reader.events;
    }

    private void line(Line line) {
        Instant at = line.at();
        switch (line.text("kind")) {
            case "cleared" -> add(new Event.LeftoversStopped(at, line.text("on"), line.texts("ended")));
            case "play" -> {
                play = line.count("play");
                PlayPlan one = plan.plays().get(play);
                add(new Event.PlayStarted(at, play, one.title(), one.hosts(), one.rolls()));
            }
            case "order" ->
                add(new Event.OrderDecided(at, play, Optional.empty(), line.texts("hosts"), line.texts("last")));
            case "confirm" -> add(new Event.BatchConfirmed(at, play, List.of(), line.bool("yes")));
            case "batch" -> {
                line.texts("hosts").forEach(host -> idleSince.put(host, at));
                add(new Event.BatchStarted(at, play, Optional.empty(), line.count("batch"), line.texts("hosts")));
            }
            case "batch_ended" -> batchEnded(at, line);
            case "change" -> {
                List<Act> acts = ActJson.FOR_ROLLBACK.list().read(line.node().path("acts"));
                changes.put(place(line), acts);
                add(new Event.ChangeStarted(
                        at,
                        place(line),
                        line.text("on"),
                        line.text("module"),
                        Codec.TEXT.optional().read(line.node().path("become")),
                        acts,
                        line.read("undo", Undo.class)));
            }
            case "begin" -> {
                actStarts.put(line.text("host"), at);
                add(new Event.ActStarted(at, place(line), line.count("act"), act(line), line.isRemedy()));
            }
            case "done" ->
                add(new Event.ActEnded(
                        at, place(line), line.count("act"), act(line), line.isRemedy(), since(actStarts, line)));
            case "refused" -> add(new Event.ActRefused(at, place(line), line.count("act")));
            case "guard" -> {
                Act about = Act.quiet(Act.Kind.INTERRUPT, line.text("act"), "");
                add(new Event.GuardAsked(
                        at,
                        place(line),
                        about,
                        EventJson.SCHEMA.codec(GuardVerdict.class).read(line.node())));
            }
            case "result" -> add(new Event.ResultKnown(at, place(line), line.fields("result"), line.fields("facts")));
            case "failed" -> add(new Event.TaskFailed(at, place(line), failure("FAILED", line)));
            case "ended" ->
                add(new Event.TaskEnded(at, place(line), line.read("end", TaskEnd.class), "", since(idleSince, line)));
            case "undo" -> {
                idleSince.put(line.text("host"), at);
                add(new Event.UndoStarted(at, line.text("host"), line.count("acts")));
            }
            case "undo_step" -> add(new Event.UndoStepStarted(at, place(line), line.read("step", Step.class)));
            case "undone" ->
                add(new Event.UndoEnded(
                        at,
                        line.text("host"),
                        line.bool("well")
                                ? Optional.empty()
                                : Optional.of(Failure.of(Failure.Kind.STUCK, line.text("why"))),
                        List.of(),
                        false,
                        since(idleSince, line)));
            case "beside" -> add(new Event.BackgroundEnded(at, line.text("name"), line.fields("saw"), List.of()));
            case "unwritten" -> add(new Event.JournalBroken(at, line.text("why")));
            case "end" -> ended(at, line);
            default -> throw new IllegalArgumentException("unknown entry kind: " + line.text("kind"));
        }
    }

    /** Returns the time since the host's entry in {@code starts}, and resets that entry. */
    private static Duration since(Map<String, Instant> starts, Line line) {
        Instant start = starts.put(line.text("host"), line.at());
        return start == null ? Duration.ZERO : Duration.between(start, line.at());
    }

    private void add(Event event) {
        events.add(event);
    }

    private void batchEnded(Instant at, Line line) {
        List<String> hosts = line.texts("hosts");
        boolean succeeded = line.bool("well");
        if (succeeded) {
            hosts.forEach(host -> add(new Event.HostDone(at, play, host)));
        }
        add(new Event.BatchEnded(at, play, line.count("batch"), hosts, Duration.ZERO, succeeded));
    }

    private void ended(Instant at, Line line) {
        List<HostSummary> hosts = new ArrayList<>();
        line.node().path("hosts").properties().forEach(host -> {
            HostStatus status = HostStatus.valueOf(host.getValue().asString(""));
            hosts.add(new HostSummary(host.getKey(), status, 0, 0, 0));
        });
        Optional<Failure> failure =
                line.bool("well") ? Optional.empty() : Optional.of(failure(line.text("failure"), line));
        add(new Event.RunEnded(at, run, hosts, failure, List.of(), Duration.ZERO));
    }

    private static Failure failure(String kind, Line line) {
        return Failure.of(Failure.Kind.valueOf(kind), line.text("what"))
                .why(line.text("why"))
                .help(line.text("help"));
    }

    /**
     * Returns the act that a journal line refers to, which is either a numbered act of the change or a guard's
     * remedy.
     */
    private Act act(Line line) {
        return line.isRemedy()
                ? line.read("remedy", Act.class)
                : changes.getOrDefault(place(line), List.of()).get(line.count("act"));
    }

    private Place place(Line line) {
        int number = line.count("play");
        int task = line.count("task");
        return new Place(
                number,
                task,
                line.count("turn"),
                line.text("host"),
                plan.plays().get(number).tasks().get(task).title());
    }

    private record Line(JsonNode node) {
        <T> T read(String field, Class<T> type) {
            return EventJson.SCHEMA.codec(type).read(node.path(field));
        }

        Instant at() {
            return read("at", Instant.class);
        }

        String text(String field) {
            return node.path(field).asString("");
        }

        List<String> texts(String field) {
            return Codec.TEXT.list().read(node.path(field));
        }

        int count(String field) {
            return node.path(field).intValue(0);
        }

        boolean bool(String field) {
            return node.path(field).booleanValue(false);
        }

        Value.MapValue fields(String field) {
            return read(field, Value.MapValue.class);
        }

        boolean isRemedy() {
            return node.has("remedy");
        }
    }
}
