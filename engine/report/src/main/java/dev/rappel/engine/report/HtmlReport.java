package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.Event.HostStatus;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.plan.PlanDirectory;
import dev.rappel.engine.report.HtmlTemplate.FailurePanel;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.TerminalCapabilities;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a run as a self-contained HTML page that can be attached to a ticket. */
public final class HtmlReport {
    private static final String TEMPLATE = "report.html";

    private final List<RecordedRun> earlier;
    private final RecordedRun run;
    private final ZoneId zone;
    private final Optional<RehearsalSummary> rehearsal;
    private final TimeAxis timeline;

    private HtmlReport(List<RecordedRun> earlier, RecordedRun run, ZoneId zone, Optional<RehearsalSummary> rehearsal) {
        this.rehearsal = rehearsal;
        this.earlier = earlier;
        this.run = run;
        this.zone = zone;
        this.timeline = new TimeAxis((earlier.isEmpty() ? run : earlier.getFirst()).began(), run.last(), zone);
    }

    /**
     * @param zone the time zone for timestamps
     */
    public static String of(RecordedRun run, ZoneId zone) {
        return of(List.of(), run, zone);
    }

    /** @param earlier the runs that this one continues, oldest first; the timeline, the changes and the log include them */
    public static String of(List<RecordedRun> earlier, RecordedRun run, ZoneId zone) {
        return new HtmlReport(earlier, run, zone, Optional.empty()).html();
    }

    /** Renders one run of a rehearsal, below the result of the whole rehearsal. */
    public static String ofRehearsal(RecordedRun run, ZoneId zone, RehearsalSummary rehearsal) {
        return new HtmlReport(List.of(), run, zone, Optional.of(rehearsal)).html();
    }

    private record Page(
            List<Check> checks,
            List<FailurePanel> failure,
            List<HostRow> hosts,
            List<String> ticks,
            List<TimeAxis.Bar> interruptions,
            List<SeriesChart.Series> series,
            List<ChangesTable.Row> changes,
            List<Decisions> guarded,
            List<LogLine> log) {}

    /** What a task has verified. */
    private record Check(String task, String text, String at) {}

    /**
     * @param timeline empty if no task ran on the host
     */
    private record HostRow(String name, String status, String tone, String tasks, List<TimeAxis.Row> timeline) {}

    private record HazardRow(String name, String hosts, String acceptance, String why) {}

    private record Decisions(List<Decision> decisions) {}

    private record Decision(String at, String host, String act, String decision, String tone, String seen) {}

    private record LogLine(String at, String text) {}

    record OriginLine(String label, String text) {}

    private String html() {
        Optional<Failure> failure =
                run.failure(zone).map(f -> NextCommandText.appendTo(f, rehearsal.isPresent() ? List.of() : run.next()));
        return HtmlTemplate.render(
                TEMPLATE,
                Map.of(
                        "rehearsal",
                        rehearsal.stream().toList(),
                        "continues",
                        earlier.stream()
                                .map(part -> part.name() + ", started " + HtmlTemplate.timestamp(part.began(), zone))
                                .toList(),
                        "endState",
                        EndStateText.sections(run.endState()),
                        "hazards",
                        hazards(),
                        "origin",
                        Stream.concat(earlier.stream(), Stream.of(run))
                                .flatMap(part -> part.start().origin().describe().entrySet().stream())
                                .map(line -> new OriginLine(
                                        line.getKey().substring(0, 1).toUpperCase(Locale.ROOT)
                                                + line.getKey().substring(1),
                                        line.getValue()))
                                .toList(),
                        "undoes",
                        run.isUndo()),
                header(failure),
                page(failure));
    }

    private HtmlTemplate.Header header(Optional<Failure> failure) {
        return new HtmlTemplate.Header(
                HtmlTemplate.title(run.plan().request()),
                run.name(),
                run.plan().request().quotedArguments()
                        + PlanDirectory.original(run.plan())
                                .map(directory ->
                                        " " + ShellWords.join(List.of(PlanDirectory.OPTION, directory.toString())))
                                .orElse(""),
                HtmlTemplate.timestamp(
                        earlier.isEmpty() ? run.began() : earlier.getFirst().began(), zone),
                OutputSanitizer.time(earlier.stream().map(RecordedRun::took).reduce(run.took(), Duration::plus))
                        + (earlier.isEmpty() ? "" : " in " + (earlier.size() + 1) + " runs"),
                run.start().by(),
                run.state() instanceof RecordedRun.State.Running
                        ? "Still running."
                        : failure.map(f -> RunSummaryText.verdict(f.kind()))
                                .orElseGet(() -> RunSummaryText.successVerdict(run.hosts(), run.endState())),
                run.isDone() ? "good" : "bad");
    }

    private List<HazardRow> hazards() {
        List<Hazard> accepted = Stream.concat(earlier.stream(), Stream.of(run))
                .flatMap(part -> part.acceptedHazards().stream())
                .toList();
        return HazardText.of(accepted).stream()
                .map(text -> new HazardRow(
                        text.name(), text.hosts(), text.acceptance().orElseThrow(), text.why()))
                .toList();
    }

    private List<Event> allEvents() {
        return Stream.concat(earlier.stream(), Stream.of(run))
                .flatMap(part -> part.events().stream())
                .toList();
    }

    private Page page(Optional<Failure> failure) {
        Map<String, TimeAxis.Row> rows = timeline.rows(allEvents());
        LocalWriters localWriters = LocalWriters.of(run.events());
        HostLabels labels = HostLabels.of(run.events());
        return new Page(
                checks(),
                failure.map(FailurePanel::of).stream().toList(),
                run.hosts().stream()
                        .map(host -> host(host, rows, localWriters, labels))
                        .toList(),
                timeline.ticks(),
                rows.values().stream()
                        .flatMap(row -> row.bars().stream())
                        .filter(bar -> bar.kind().equals("stop"))
                        .toList(),
                Stream.concat(earlier.stream(), Stream.of(run))
                        .flatMap(part -> new SeriesChart(timeline)
                                .of(part.events()).stream()
                                        .map(series -> earlier.isEmpty() ? series : series.inRun(part.name())))
                        .toList(),
                new ChangesTable(run.hosts().stream().map(HostSummary::host).toList(), allEvents()).rows(timeline),
                nonEmpty(decisions()).map(Decisions::new).stream().toList(),
                log());
    }

    private static <T> Optional<List<T>> nonEmpty(List<T> list) {
        return Optional.of(list).filter(l -> !l.isEmpty());
    }

    private HostRow host(
            HostSummary host, Map<String, TimeAxis.Row> rows, LocalWriters localWriters, HostLabels labels) {
        boolean ok = labels.standing(host) == HostStatus.DONE
                || host.standing() == HostStatus.UNTOUCHED
                || labels.isWaiting(host);
        return new HostRow(
                host.host(),
                labels.label(host, run.isUndo()),
                ok ? "" : "bad",
                RunSummaryText.counts(host, localWriters),
                Optional.ofNullable(rows.get(host.host())).stream().toList());
    }

    private String clock(Instant at) {
        return timeline.clock(at);
    }

    /** Returns what was verified after the run's last change; earlier checks may no longer hold. */
    private List<Check> checks() {
        List<Check> checks = new ArrayList<>();
        for (Event event : run.events()) {
            if (event instanceof Event.ActStarted started
                    && started.act().kind().changes()) {
                checks.clear();
            } else if (event instanceof Event.TaskEnded ended
                    && ended.end() == Event.TaskEnd.SAME
                    && !ended.note().isEmpty()) {
                checks.add(new Check(ended.place().title(), ended.note(), clock(ended.at())));
            }
        }
        return checks;
    }

    private List<Decision> decisions() {
        List<Decision> decisions = new ArrayList<>();
        for (Event event : allEvents()) {
            if (event instanceof Event.GuardAsked asked) {
                boolean allowed = asked.verdict() instanceof GuardVerdict.Allowed;
                decisions.add(new Decision(
                        clock(asked.at()),
                        asked.place().host(),
                        asked.act().line(),
                        asked.verdict() instanceof GuardVerdict.Denied denied ? "refused: " + denied.why() : "allowed",
                        allowed ? "good" : "bad",
                        observed(asked.verdict().seen())));
            }
        }
        return decisions;
    }

    /** Returns the terminal log, without the lines that appear elsewhere on the page. */
    private List<LogLine> log() {
        EventText text = new EventText(new OutputSanitizer(TerminalCapabilities.PLAIN, new KnownSecrets()), false);
        List<LogLine> log = new ArrayList<>();
        for (Event event : allEvents()) {
            // Reduce the deep indentation meant for wide terminals.
            String lines = String.join("\n", text.lines(event)).strip().replaceAll("(?m)^ {3,}", "  ");
            boolean elsewhere = event instanceof Event.RunStarted
                    || event instanceof Event.BackgroundEnded
                    || event instanceof Event.RunEnded;
            if (!lines.isEmpty() && !elsewhere) {
                log.add(new LogLine(clock(event.at()), lines));
            }
        }
        return log;
    }

    /** Formats what the guards have seen, as in {@code db: voters 3, needed 2}. */
    private static String observed(Value seen) {
        return switch (seen) {
            case Value.MapValue(var fields) ->
                fields.entrySet().stream()
                        .map(field -> field.getKey().replace('_', ' ')
                                + (field.getValue() instanceof Value.MapValue ? ": " : " ")
                                + observed(field.getValue()))
                        .collect(Collectors.joining(", "));
            case Value.ListValue(var items) ->
                items.isEmpty()
                        ? "none"
                        : items.stream()
                                .map(HtmlReport::observed)
                                .collect(Collectors.joining(items.getFirst() instanceof Value.MapValue ? "; " : " "));
            default -> ValueText.line(seen);
        };
    }
}
