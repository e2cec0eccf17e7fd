package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.SummaryTable;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import dev.rappel.engine.value.DurationText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a run as a log of everything that it changes, verifies or fails at. */
public final class EventText implements RunText {
    private static final int MAX_HOST_WIDTH = 24;
    private static final int MIN_LABEL_WIDTH = 12;

    /** Descriptions longer than this are not repeated for each host. */
    private static final int MAX_REPEATED_LENGTH = 160;

    /** A message of several lines goes below its task if it would otherwise be wider than this. */
    private static final int MAX_BLOCK_WIDTH = 80;

    private final OutputSanitizer style;
    private final boolean verbose;
    private final FailureText failures;

    /** The operations performed by each running task, which are printed when the task finishes. */
    private final Map<Place, PerformedActs> acts = new HashMap<>();

    /** Maps each long description to the host for which it was first printed. */
    private final Map<String, String> longDescriptions = new HashMap<>();

    private final PrintedFailures reported = new PrintedFailures();
    private final LocalWriters localWriters = new LocalWriters();
    private final HostLabels labels = new HostLabels();

    /** Maps each host to the number of the first play that changed it. */
    private final Map<String, Integer> changed = new HashMap<>();

    /** The source locations of unnamed tasks, by play and task number. */
    private final Map<List<Integer>, String> unnamed = new HashMap<>();

    /** The latest order of each partition. */
    private final Map<Optional<String>, Event.OrderDecided> orders = new HashMap<>();

    /** The host on which each running task runs, if it is delegated. */
    private final Map<Place, String> delegates = new HashMap<>();

    /** The plays in which the plan has nothing to change. */
    private final Set<Integer> idlePlays = new HashSet<>();

    /** The heading of such a play, which is printed only if a line follows it. */
    private List<String> heading = List.of();

    private boolean isUndo;
    private int play;
    private int hostWidth;

    /**
     * @param verbose whether to also print unchanged and skipped tasks and batch progress
     */
    public EventText(OutputSanitizer style, boolean verbose) {
        this.style = style;
        this.verbose = verbose;
        this.failures = new FailureText(style);
    }

    @Override
    public List<String> lines(Event event) {
        localWriters.on(event);
        labels.on(event);
        List<String> lines = render(event);
        if (event instanceof Event.PlayStarted started) {
            heading = verbose || !idlePlays.contains(started.play()) ? List.of() : lines;
            return heading.isEmpty() ? lines : List.of();
        }
        if (lines.isEmpty() || event instanceof Event.RunEnded || event instanceof Event.BackgroundEnded) {
            return lines;
        }
        List<String> all = Stream.concat(heading.stream(), lines.stream()).toList();
        heading = List.of();
        return all;
    }

    private List<String> render(Event event) {
        return switch (event) {
            case Event.RunStarted started -> {
                isUndo = started.plan().resumed().isUndo();
                yield started(started);
            }
            case Event.PlayStarted started -> {
                play = started.play();
                yield List.of("", style.paint(TextStyle.BOLD, started.title()));
            }
            case Event.OrderDecided order -> order(order);
            case Event.BatchStarted batch ->
                verbose ? List.of(part(batch.part()) + "next: " + names(batch.hosts())) : List.of();
            case Event.BatchEnded batch ->
                verbose && batch.succeeded()
                        ? List.of("done: " + names(batch.hosts()) + "  " + OutputSanitizer.time(batch.took()))
                        : List.of();
            case Event.Message(var _, Place place, String text, int verbosity) ->
                verbosity <= (verbose ? 1 : 0) ? message(place, text) : List.of();
            case Event.Output output -> output(output);
            case Event.GuardAsked guarded -> guarded(guarded);
            case Event.ActEnded ended -> remember(ended);
            case Event.TaskEnded ended -> ended(ended);
            case Event.TaskFailed failed -> failed(failed.place(), failed.failure());
            case Event.UndoStarted started ->
                List.of(mark(TextStyle.WARNING, "▸")
                        + host(started.host())
                        + (isUndo ? "  undoing" : "  rolling back"));
            case Event.UndoEnded ended -> undone(ended);
            case Event.SoakStarted(var _, int _, var time) ->
                List.of(mark(TextStyle.FAINT, "▸") + "watching for " + DurationText.print(time));
            case Event.LeftoversStopped(var _, String host, List<String> ended) ->
                List.of(mark(TextStyle.WARNING, "▸")
                        + host(host)
                        + "  stopped processes left behind by an earlier run: "
                        + plain(String.join("; ", ended)));
            case Event.OtherRunSeen(var _, List<String> hosts, String holder) ->
                style.wrap(
                        0,
                        "note: ",
                        plain("another run is in progress on " + HostNameRanges.brief(hosts) + ": " + holder));
            case Event.SafeguardSettled settled ->
                settled.done()
                        .map(done -> style.wrap(
                                0,
                                mark(TextStyle.CHANGED, "✓")
                                        + host(settled.place().host()) + "  ",
                                plain(done)))
                        .orElse(List.of());
            case Event.HazardAccepted accepted ->
                HazardText.of(List.of(accepted.hazard())).getFirst().lines(style);
            case Event.StopRequested _ ->
                List.of(mark(TextStyle.WARNING, "▸")
                        + "stopping: finishing the current step (Ctrl-C again stops at once)");
            case Event.HostLost(var _, String host, Failure failure) -> lost(host, failure);
            case Event.BackgroundEnded background -> backgroundEnded(background);
            case Event.RunEnded ended ->
                new RunSummaryText(style, isUndo, localWriters, labels, verbose).lines(ended, reported::withoutRepeats);
            case Event.TaskStarted started -> remember(started);
            case Event.Progress _,
                    Event.ChangeStarted _,
                    Event.ActStarted _,
                    Event.ActRefused _,
                    Event.ResultKnown _,
                    Event.UndoStepStarted _,
                    Event.HostDone _,
                    Event.BatchConfirmed _,
                    Event.Sampled _,
                    Event.RollbackChanged _,
                    Event.Bookkeeping _,
                    Event.JournalBroken _ -> List.of();
        };
    }

    private List<String> started(Event.RunStarted started) {
        for (PlayPlan planned : started.plan().plays()) {
            if (planned.tasks().stream()
                    .filter(task -> !task.readOnly())
                    .flatMap(TaskPlan::outcomes)
                    .allMatch(outcome ->
                            outcome instanceof PlannedOutcome.Same || outcome instanceof PlannedOutcome.Skipped)) {
                idlePlays.add(planned.number());
            }
            planned.tasks().stream()
                    .filter(task -> task.title().equals(task.module()))
                    .forEach(task -> unnamed.put(List.of(planned.number(), task.number()), task.where()));
        }
        hostWidth = Math.min(
                MAX_HOST_WIDTH,
                started.plan().plays().stream()
                        .flatMap(p -> p.hosts().stream())
                        .mapToInt(h -> OutputSanitizer.width(plain(h)))
                        .max()
                        .orElse(0));
        return style.wrap(
                0,
                style.paint(TextStyle.BOLD, "run") + "  ",
                plain(started.run())
                        + (started.journal().isEmpty()
                                ? "   without a journal"
                                : "   journal " + plain(started.journal())));
    }

    private List<String> order(Event.OrderDecided order) {
        Event.OrderDecided previous = orders.put(order.part(), order);
        if (order.hosts().size() < 2 || (previous != null && continues(previous, order))) {
            return List.of();
        }
        // A resumed run first finishes the host that it had begun, even if that should go last.
        String last = !order.last().contains(order.hosts().getLast())
                        || order.last().size() == order.hosts().size()
                ? ""
                : "   last: " + names(order.last());
        return List.of(style.paint(TextStyle.FAINT, part(order.part()) + "order: " + names(order.hosts()) + last));
    }

    /** Whether an order only lists the hosts that remain of the previous one. */
    private static boolean continues(Event.OrderDecided previous, Event.OrderDecided order) {
        int done = previous.hosts().size() - order.hosts().size();
        return previous.play() == order.play()
                && done >= 0
                && previous.hosts().subList(done, previous.hosts().size()).equals(order.hosts());
    }

    private String part(Optional<String> part) {
        return part.map(p -> plain(p) + "  ").orElse("");
    }

    private List<String> message(Place place, String text) {
        String lead = mark(TextStyle.UNKNOWN, "·") + host(place.host()) + "  ";
        List<String> aligned = style.message(0, lead, text);
        boolean tooWide = aligned.stream().anyMatch(line -> OutputSanitizer.width(line) > MAX_BLOCK_WIDTH);
        if (!tooWide || !text.strip().contains("\n")) {
            return aligned;
        }
        return Stream.concat(Stream.of(lead + plain(place.title())), style.message(0, "    ", text).stream())
                .toList();
    }

    private List<String> output(Event.Output output) {
        List<String> lines = new ArrayList<>();
        if (output.skipped() > 0) {
            lines.add(style.paint(
                    TextStyle.WARNING,
                    "   … " + QuantityText.count(output.skipped(), "line") + " not shown: the output is too fast"));
        }
        if (output.skipped() == 0 || !output.line().isEmpty()) {
            lines.add(("   " + host(output.place().host()) + (output.stderr() ? " ! " : " | ")
                            + style.text(output.line().stripTrailing()))
                    .stripTrailing());
        }
        return lines;
    }

    @Override
    public boolean showsOutput() {
        return verbose;
    }

    @Override
    public boolean logsProgress() {
        return true;
    }

    private List<String> guarded(Event.GuardAsked guarded) {
        String head = host(guarded.place().host()) + "  guard: ";
        String about = plain(guarded.act().subject());
        return switch (guarded.verdict()) {
            case GuardVerdict.Allowed allowed ->
                verbose ? List.of(mark(TextStyle.FAINT, "=") + head + about + " may be interrupted") : List.of();
            case GuardVerdict.Denied denied -> List.of(mark(TextStyle.ERROR, "x") + head + plain(denied.why()));
        };
    }

    private List<String> remember(Event.TaskStarted started) {
        started.invocation()
                .map(Invocation::on)
                .filter(on -> !on.equals(started.place().host()))
                .ifPresent(on -> delegates.put(started.place(), on));
        return List.of();
    }

    private List<String> remember(Event.ActEnded ended) {
        Act act = ended.act();
        if (act.kind().changes()) {
            // A plan marks removals with a symbol, but the log must be readable on its own.
            String prefix = act.kind() == Act.Kind.REMOVE ? "removed: " : "";
            PerformedActs performed = acts.computeIfAbsent(ended.place(), _ -> new PerformedActs());
            ended.outcome()
                    .ifPresentOrElse(
                            outcome -> performed.add("", plain(outcome)),
                            () -> performed.add(plain(act.subject()), prefix + plain(act.description())));
        }
        return List.of();
    }

    private List<String> ended(Event.TaskEnded ended) {
        Place place = ended.place();
        List<String> done = Optional.ofNullable(acts.remove(place))
                .map(PerformedActs::phrases)
                .orElse(List.of());
        String note = plain(ended.note());
        String delegate = Optional.ofNullable(delegates.remove(place))
                .map(on -> " → " + plain(on))
                .orElse("");
        String took = "  " + OutputSanitizer.time(ended.took());
        if (ended.end() == Event.TaskEnd.CHANGED) {
            changed.putIfAbsent(place.host(), place.play());
        }
        return switch (ended.end()) {
            case CHANGED -> {
                String what = Stream.concat(done.stream(), Stream.of(note))
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("; "));
                yield style.wrap(
                        0,
                        mark(TextStyle.CHANGED, "✓") + host(place.host()) + delegate + "  ",
                        plain(place.title()) + tail(done(place, what)) + took);
            }
            case SAME ->
                verbose || !note.isEmpty()
                        ? taskLine(mark(TextStyle.ADDED, note.isEmpty() ? "=" : "✓"), place, tail(note) + took)
                        : List.of();
            case SKIPPED ->
                verbose
                        ? List.of(style.paint(TextStyle.FAINT, mark(TextStyle.FAINT, "-") + place(place) + tail(note)))
                        : List.of();
            // Already printed for TaskFailed.
            case FAILED -> List.of();
        };
    }

    private List<String> taskLine(String mark, Place place, String details) {
        return style.wrap(0, mark + host(place.host()) + "  ", plain(place.title()) + details);
    }

    private String done(Place place, String acts) {
        if (acts.length() <= MAX_REPEATED_LENGTH) {
            return acts;
        }
        String first = longDescriptions.putIfAbsent(place.title() + acts, place.host());
        return first == null || first.equals(place.host()) ? acts : "same as " + plain(first);
    }

    private List<String> failed(Place place, Failure failure) {
        acts.remove(place);
        List<String> lines = new ArrayList<>();
        Optional<String> where = Optional.ofNullable(unnamed.get(List.of(place.play(), place.task())));
        lines.add(mark(TextStyle.ERROR, "✗")
                + place(place)
                + where.map(w -> "  (" + plain(w) + ")").orElse(""));
        reported.hostWithSame(place.host(), failure)
                .map(first -> List.of("the same failure as on " + plain(first)))
                .orElseGet(() -> failures.lines("", failure).stream()
                        .skip(failure.what().equals(place.title()) ? 1 : 0)
                        .toList())
                .forEach(line -> lines.add("     " + line));
        reported.add(place.host(), failure);
        return lines;
    }

    /** Reports a lost host, unless a failed task has already printed the same failure. */
    private List<String> lost(String host, Failure failure) {
        if (reported.contains(failure)) {
            return List.of();
        }
        reported.add(host, failure);
        String who = failure.what().startsWith(host) ? "" : plain(host) + ": ";
        return failures.lines(" ✗ " + who, failure);
    }

    private List<String> undone(Event.UndoEnded ended) {
        String took = "  " + OutputSanitizer.time(ended.took());
        if (ended.stuck().isEmpty()) {
            boolean earlier = changed.getOrDefault(ended.host(), play) < play;
            return List.of(mark(TextStyle.ADDED, "✓")
                    + host(ended.host())
                    + "  " + HostLabels.reverted(isUndo)
                    + (ended.partly() || !ended.kept().isEmpty()
                            ? " in part"
                            : earlier ? " to its state before this play" : "")
                    + ended.left().stream()
                            .map(title -> "\"" + plain(title) + "\"")
                            .reduce((a, b) -> a + " and " + b)
                            .map(t -> ", except for the partial changes of the failed task " + t)
                            .orElse("")
                    + took);
        }
        List<String> lines = new ArrayList<>();
        String reverted = HostLabels.reverted(isUndo);
        lines.add(
                ended.restVerified()
                        ? mark(TextStyle.WARNING, "<") + host(ended.host()) + "  " + reverted + " in part" + took
                        : mark(TextStyle.ERROR, "✗") + host(ended.host()) + "  could not be " + reverted + took);
        failures.lines("", ended.stuck().get()).forEach(l -> lines.add("     " + l));
        return Collections.unmodifiableList(lines);
    }

    private List<String> backgroundEnded(Event.BackgroundEnded background) {
        String name = style.paint(TextStyle.BOLD, background.name());
        if (background.table().isEmpty()) {
            return OutputSanitizer.withPrefix(
                    " " + name + "  ",
                    background.summary().stream().map(style::line).toList());
        }
        SummaryTable table = background.table().get();
        List<String> lines = new ArrayList<>(List.of("", name));
        fitted(table).lines().forEach(line -> lines.add(" " + style.text(line)));
        table.notes().forEach(note -> lines.addAll(style.wrap(0, " ", style.line(note))));
        style.wrap(0, " ", style.line(table.legend())).forEach(line -> lines.add(style.paint(TextStyle.FAINT, line)));
        return lines;
    }

    /** Shortens the first column as far as the terminal requires. */
    private SummaryTable fitted(SummaryTable table) {
        int width = 1
                + table.lines().stream().mapToInt(OutputSanitizer::width).max().orElse(0);
        if (style.fits(width)) {
            return table;
        }
        int labels = table.rows().stream()
                .mapToInt(row -> OutputSanitizer.width(row.getFirst()))
                .max()
                .orElse(0);
        int available =
                Math.max(MIN_LABEL_WIDTH, labels - (width - style.terminal().width()));
        return new SummaryTable(
                table.columns(),
                table.rows().stream()
                        .map(row -> Stream.concat(
                                        Stream.of(style.truncate(plain(row.getFirst()), available)),
                                        row.stream().skip(1))
                                .toList())
                        .toList(),
                table.legend());
    }

    private String place(Place place) {
        return host(place.host()) + "  " + plain(place.title());
    }

    /** Returns the text as a {@code ": text"} suffix for a title, or an empty string if the text is empty. */
    private static String tail(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }

    private String mark(TextStyle markStyle, String sign) {
        return " " + OutputSanitizer.pad(style.paint(markStyle, sign), 1) + " ";
    }

    private String host(String host) {
        return OutputSanitizer.pad(style.truncate(plain(host), MAX_HOST_WIDTH), hostWidth);
    }

    private String names(List<String> hosts) {
        return plain(HostNameRanges.brief(hosts));
    }

    private String plain(String text) {
        return style.line(text);
    }
}
