package dev.rappel.cli.command;

import dev.rappel.cli.session.History;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.PlanDirectory;
import dev.rappel.engine.report.FleetText;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.RunSummaryText;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Formats the state of a recorded run.
 *
 * @param zone the time zone for timestamps
 */
record RecordedRunText(OutputSanitizer style, ZoneId zone) {
    /** Creates a formatter for standard output in the system time zone. */
    static RecordedRunText forStandardOutput(KnownSecrets secrets) {
        return new RecordedRunText(OutputCapabilities.out(secrets), ZoneId.systemDefault());
    }

    List<String> lines(History.Run run, History history, boolean verbose) throws Failure {
        FleetText fleetText = new FleetText(style);
        return switch (run) {
            case History.Single(RunHistory.Entry entry) ->
                lines(entry, history.continuedBy(entry), history.next(entry), verbose);
            case History.OfFleet(RecordedFleet fleet) ->
                Stream.concat(fleetText.head(fleet, zone).stream(), fleetText.summary(fleet, fleet.clusters()).stream())
                        .toList();
        };
    }

    /** @param earlier the runs that it has resumed, with which it is one change */
    private List<String> lines(
            RunHistory.Entry entry, List<RecordedRun> earlier, List<NextCommand> next, boolean verbose) {
        RecordedRun run = entry.run();
        List<String> lines = new ArrayList<>(style.wrap(
                0,
                style.paint(TextStyle.BOLD, "run") + "  ",
                style.line(run.name() + "   " + run.plan().line() + "   as of " + RecordedRun.time(run.last(), zone))));
        RunSummaryText summary = RunSummaryText.of(style, run.isUndo(), run.events(), verbose);
        if (run.state() instanceof RecordedRun.State.Running) {
            lines.add("");
            lines.addAll(summary.hosts(run.hosts()));
            lines.add("");
            run.unfinished().forEach(line -> lines.add(style.line("now: " + line)));
            lines.add(
                    style.paint(TextStyle.BOLD, "Running.") + (" Elapsed: " + OutputSanitizer.time(run.took()) + "."));
        } else {
            for (Event event : run.events()) {
                if (event instanceof Event.UndoEnded ended && !ended.kept().isEmpty()) {
                    lines.addAll(style.wrap(
                            0, "  ", style.line("stays on " + ended.host() + ": " + String.join(", ", ended.kept()))));
                }
            }
            lines.addAll(summary.lines(run.summary(zone, next)));
        }
        lines.add("");
        List<RecordedRun> parts =
                Stream.concat(earlier.stream(), Stream.of(run)).toList();
        for (RecordedRun part : parts) {
            String verb = part.name().equals(parts.getFirst().name())
                    ? "started "
                    : part.isUndo() && !parts.get(parts.indexOf(part) - 1).isUndo() ? "undo began " : "resumed ";
            lines.addAll(style.wrap(
                    0,
                    "  ",
                    style.line(verb + RecordedRun.time(part.began(), zone) + " by "
                            + part.start().by())));
            part.start()
                    .origin()
                    .describe()
                    .forEach((label, text) -> lines.add("  " + style.line(label + ": " + text)));
        }
        PlanDirectory.original(run.plan())
                .ifPresent(directory -> lines.add("  " + style.line("directory " + directory)));
        lines.add("  " + style.line("journal " + entry.journal()));
        return lines;
    }

    String line(History.Run run) {
        return switch (run) {
            case History.Single(RunHistory.Entry entry) -> line(entry.run());
            case History.OfFleet(RecordedFleet fleet) -> new FleetText(style).line(fleet);
        };
    }

    /** Formats the state of a run as one line. */
    String line(RecordedRun run) {
        String state = switch (run.state()) {
            case RecordedRun.State.Running() -> "running";
            case RecordedRun.State.Killed() -> "interrupted";
            case RecordedRun.State.Ended(Optional<Failure> failure) ->
                failure.map(Failure::what).orElse(run.isUndo() ? undone(run) : "done");
        };
        return title(run) + ": " + style.line(state);
    }

    private static String undone(RecordedRun undo) {
        return undo.isUndoable()
                        || undo.hosts().stream().anyMatch(host -> host.standing() == Event.HostStatus.PARTLY_PUT_BACK)
                ? "undone in part"
                : "undone";
    }

    /** Like {@link #line(History.Run)}, but says so if a later run has undone it. */
    private String lineByNow(History.Run run, History history) throws Failure {
        if (run instanceof History.Single(RunHistory.Entry entry)
                && !entry.run().isUndo()) {
            RecordedRun latest = history.runs().withSuccessors(entry).getLast().run();
            if (latest.isUndo() && latest.isDone()) {
                return title(entry.run()) + ": " + style.line(undone(latest) + " by " + latest.name());
            }
        }
        return line(run);
    }

    /** Returns the name of a run and what it ran, with its directory unless the command was typed there. */
    String title(RecordedRun run) {
        return style.line(run.name() + "  " + run.plan().line()
                + PlanDirectory.existing(run.plan())
                        .filter(directory -> !directory.equals(LocalPaths.ofProcess()))
                        .map(directory -> "   in " + directory)
                        .or(() -> PlanDirectory.original(run.plan())
                                .filter(_ -> PlanDirectory.existing(run.plan()).isEmpty())
                                .map(gone -> "   (its files have left %s, so %s takes its place; see %s)"
                                        .formatted(gone, LocalPaths.directory(), PlanDirectory.OPTION)))
                        .orElse(""));
    }

    /** Returns a heading and one line for each run; nothing if there is no run. */
    List<String> list(String heading, List<History.Run> runs, History history) throws Failure {
        List<String> lines = new ArrayList<>(runs.isEmpty() ? List.of() : List.of(heading));
        for (History.Run run : runs) {
            lines.addAll(style.wrap(0, "  ", lineByNow(run, history)));
        }
        return lines;
    }
}
