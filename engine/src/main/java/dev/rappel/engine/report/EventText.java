package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.Event.TaskPlace;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities.Ink;
import dev.rappel.engine.value.DurationText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Text about events that have happened: the lines that stay. A view that shows what is under way
 * shows that by itself.
 */
public final class EventText {
    private static final int WIDEST_HOST = 24;

    /** The length from which a text that was the same on another host is not repeated. */
    private static final int LONG = 160;

    private final OutputSanitizer style;
    private final boolean all;
    private final FailureText failures;

    /** The acts of a turn, told at its end. */
    private final Map<TaskPlace, Set<String>> acts = new HashMap<>();

    /** Long texts, with the host on which each was told. */
    private final Map<String, String> lengthy = new HashMap<>();

    /** Failures that were told in full already. */
    private final Set<String> told = new HashSet<>();

    /** The first play that changed something on a host, by host. */
    private final Map<String, Integer> changed = new HashMap<>();

    /** The places of tasks without a name, by play and task. */
    private final Map<List<Integer>, String> unnamed = new HashMap<>();

    private int play;
    private int hostWidth;

    /**
     * @param all whether what stays as it is, is skipped or is begun is told too
     */
    public EventText(OutputSanitizer style, boolean all) {
        this.style = style;
        this.all = all;
        this.failures = new FailureText(style);
    }

    /** The lines that tell it; none for what only matters while it lasts. */
    public List<String> lines(Event event) {
        return switch (event) {
            case Event.RunStarted started -> started(started);
            case Event.PlayStarted started -> {
                play = started.play();
                yield List.of("", style.paint(Ink.BOLD, started.title()));
            }
            case Event.OrderDecided order -> order(order);
            case Event.BatchStarted batch ->
                    all ? List.of(part(batch.part()) + "next: " + names(batch.hosts())) : List.of();
            case Event.BatchEnded batch ->
                    all && batch.well()
                            ? List.of(
                                    "done: "
                                            + names(batch.hosts())
                                            + "  "
                                            + OutputSanitizer.time(batch.took()))
                            : List.of();
            case Event.Message(var _, TaskPlace place, String text, int verbosity) ->
                    verbosity <= (all ? 1 : 0) ? message(place, text) : List.of();
            case Event.GuardAsked guarded -> guarded(guarded);
            case Event.ActEnded ended -> remember(ended);
            case Event.TaskEnded ended -> ended(ended);
            case Event.TaskFailed(var _, TaskPlace place, Failure failure) ->
                    failed(place, failure);
            case Event.UndoStarted(var _, String host, int acts) ->
                    List.of(
                            mark(Ink.WARNING, "▸")
                                    + host(host)
                                    + "  rolling back "
                                    + QuantityText.count(acts, "change"));
            case Event.UndoEnded ended -> undone(ended);
            case Event.SoakStarted(var _, int _, var time) ->
                    List.of(mark(Ink.FAINT, "▸") + "watching for " + DurationText.print(time));
            case Event.LeftoversStopped(var _, String host, List<String> ended) ->
                    List.of(
                            mark(Ink.WARNING, "▸")
                                    + host(host)
                                    + "  stopped processes left behind by an earlier run: "
                                    + plain(String.join("; ", ended)));
            case Event.StopRequested _ ->
                    List.of(
                            mark(Ink.WARNING, "▸")
                                    + "stopping: finishing the current step, starting nothing new"
                                    + " (Ctrl-C again stops at once)");
            case Event.HostLost(var _, String host, Failure failure) -> lost(host, failure);
            case Event.BackgroundEnded beside -> beside(beside);
            case Event.RunEnded ended -> new RunSummaryText(style, told).lines(ended);
            case Event.TaskStarted _,
                    Event.Progress _,
                    Event.ChangeStarted _,
                    Event.ActStarted _,
                    Event.ActRefused _,
                    Event.ResultKnown _,
                    Event.UndoStepStarted _,
                    Event.HostDone _,
                    Event.BatchConfirmed _,
                    Event.Sampled _,
                    Event.RollbackChanged _,
                    Event.JournalBroken _ ->
                    List.of();
        };
    }

    private List<String> started(Event.RunStarted started) {
        for (PlayPlan planned : started.plan().plays()) {
            planned.tasks().stream()
                    .filter(task -> task.title().equals(task.module()))
                    .forEach(task ->
                            unnamed.put(List.of(planned.number(), task.number()), task.where()));
        }
        hostWidth =
                Math.min(
                        WIDEST_HOST,
                        started.plan().plays().stream()
                                .flatMap(p -> p.hosts().stream())
                                .mapToInt(h -> OutputSanitizer.width(plain(h)))
                                .max()
                                .orElse(0));
        return List.of(
                style.paint(Ink.BOLD, "run")
                        + "  "
                        + plain(started.run())
                        + "   journal "
                        + plain(started.journal()));
    }

    private List<String> order(Event.OrderDecided order) {
        if (order.hosts().size() < 2) {
            return List.of();
        }
        String last =
                order.last().isEmpty() || order.last().size() == order.hosts().size()
                        ? ""
                        : "   last: " + names(order.last());
        return List.of(
                style.paint(
                        Ink.FAINT, part(order.part()) + "order: " + names(order.hosts()) + last));
    }

    private String part(Optional<String> part) {
        return part.map(p -> plain(p) + "  ").orElse("");
    }

    private List<String> message(TaskPlace place, String text) {
        List<String> lines = new ArrayList<>();
        String lead = mark(Ink.UNKNOWN, "·") + host(place.host()) + "  ";
        for (String line : style.text(text).lines().toList()) {
            lines.add(lead + line);
            lead = " ".repeat(OutputSanitizer.width(lead));
        }
        return lines;
    }

    private List<String> guarded(Event.GuardAsked guarded) {
        String head = host(guarded.place().host()) + "  guard: ";
        String about = plain(guarded.act().subject());
        return switch (guarded.verdict()) {
            case GuardVerdict.Allowed allowed ->
                    all
                            ? List.of(mark(Ink.FAINT, "=") + head + about + " may be interrupted")
                            : List.of();
            case GuardVerdict.Denied denied ->
                    List.of(mark(Ink.ERROR, "x") + head + plain(denied.why()));
        };
    }

    private List<String> remember(Event.ActEnded ended) {
        Act act = ended.act();
        if (act.kind().changes()) {
            // The plan says it with a sign; a log is read without the plan.
            String gone = act.kind() == Act.Kind.REMOVE ? "removed: " : "";
            // Repeated attempts are shown once.
            acts.computeIfAbsent(ended.place(), _ -> new LinkedHashSet<>())
                    .add((plain(act.subject()) + "  " + gone + plain(act.description())).strip());
        }
        return List.of();
    }

    private List<String> ended(Event.TaskEnded ended) {
        TaskPlace place = ended.place();
        Set<String> done = Optional.ofNullable(acts.remove(place)).orElse(Set.of());
        String note = plain(ended.note());
        String took = "  " + OutputSanitizer.time(ended.took());
        if (ended.end() == Event.TaskEnd.CHANGED) {
            changed.putIfAbsent(place.host(), place.play());
        }
        return switch (ended.end()) {
            case CHANGED ->
                    List.of(
                            mark(Ink.CHANGED, "✓")
                                    + place(place)
                                    + tail(
                                            note.isEmpty()
                                                    ? done(place, String.join("; ", done))
                                                    : note)
                                    + took);
            case SAME ->
                    all || !note.isEmpty()
                            ? List.of(mark(Ink.ADDED, "=") + place(place) + tail(note) + took)
                            : List.of();
            case SKIPPED ->
                    all
                            ? List.of(
                                    style.paint(
                                            Ink.FAINT,
                                            mark(Ink.FAINT, "-") + place(place) + tail(note)))
                            : List.of();
            // The failure itself was told, with its reasons.
            case FAILED -> List.of();
        };
    }

    private String done(TaskPlace place, String acts) {
        if (acts.length() <= LONG) {
            return acts;
        }
        String first = lengthy.putIfAbsent(place.title() + acts, place.host());
        return first == null || first.equals(place.host()) ? acts : "as on " + plain(first);
    }

    private List<String> failed(TaskPlace place, Failure failure) {
        acts.remove(place);
        told.add(failure.what());
        List<String> lines = new ArrayList<>();
        Optional<String> where =
                Optional.ofNullable(unnamed.get(List.of(place.play(), place.task())));
        lines.add(
                mark(Ink.ERROR, "✗")
                        + place(place)
                        + where.map(w -> "  (" + plain(w) + ")").orElse(""));
        failures.lines("", failure).forEach(l -> lines.add("     " + l));
        return lines;
    }

    /** A task that was lost with its host has told it already. */
    private List<String> lost(String host, Failure failure) {
        if (!told.add(failure.what())) {
            return List.of();
        }
        String who = failure.what().startsWith(host) ? "" : plain(host) + ": ";
        return failures.lines(" ✗ " + who, failure);
    }

    private List<String> undone(Event.UndoEnded ended) {
        String took = "  " + OutputSanitizer.time(ended.took());
        if (ended.stuck().isEmpty()) {
            boolean earlier = changed.getOrDefault(ended.host(), play) < play;
            return List.of(
                    mark(Ink.ADDED, "✓")
                            + host(ended.host())
                            + "  rolled back"
                            + (earlier ? " to its state before this play" : "")
                            + ended.left().stream()
                                    .map(title -> "\"" + plain(title) + "\"")
                                    .reduce((a, b) -> a + " and " + b)
                                    .map(t -> ", but for what " + t + " did until it failed")
                                    .orElse("")
                            + took);
        }
        List<String> lines = new ArrayList<>();
        lines.add(mark(Ink.ERROR, "✗") + host(ended.host()) + "  could not be rolled back" + took);
        failures.lines("", ended.stuck().get()).forEach(l -> lines.add("     " + l));
        return lines;
    }

    private List<String> beside(Event.BackgroundEnded beside) {
        List<String> lines = new ArrayList<>();
        String lead = " " + style.paint(Ink.BOLD, beside.name()) + "  ";
        for (String line : beside.summary()) {
            lines.add(lead + style.line(line));
            lead = " ".repeat(OutputSanitizer.width(lead));
        }
        return lines;
    }

    private String place(TaskPlace place) {
        return host(place.host()) + "  " + plain(place.title());
    }

    /** The text behind a title. */
    private static String tail(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }

    private String mark(Ink ink, String sign) {
        return " " + OutputSanitizer.pad(style.paint(ink, sign), 1) + " ";
    }

    private String host(String host) {
        return OutputSanitizer.pad(style.cut(plain(host), WIDEST_HOST), hostWidth);
    }

    private String names(List<String> hosts) {
        return plain(HostNameRanges.brief(hosts));
    }

    private String plain(String text) {
        return style.line(text);
    }
}
