package dev.rappel.cli.rehearse;

import dev.rappel.engine.plan.resolve.Confinement;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.RehearsalSummary;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.modules.etcd.job.snapshot.SnapshotComparison;
import dev.rappel.rehearsal.Manifest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Words the result of a rehearsal, for the terminal and the HTML report. */
record RehearsalText(RehearsalResult result) {
    RehearsalSummary summary() {
        List<RehearsalSummary.Row> rows = new ArrayList<>();
        Verdict verdict = result.verdict();
        verdict.violations()
                .forEach(violation -> rows.add(
                        row("why", violation.failure().getMessage().lines().toList())));
        rows.add(row("twin", List.of(twin())));
        result.runs().forEach((stage, run) -> rows.add(row(stage.id(), List.of(run(run)))));
        if (!result.runs().containsKey(Stage.ROLLBACK)) {
            rows.add(row("rollback", List.of(noRollback())));
        }
        rows.add(row("downtime", downtime()));
        rows.add(row("clients", clients()));
        rows.add(row("data", List.of(data())));
        rows.add(row("skipped", skipped(result.skipped())));
        rows.add(row("notes", result.notes()));
        rows.removeIf(row -> row.lines().isEmpty());
        return new RehearsalSummary(verdict.outcome(), rows);
    }

    private static RehearsalSummary.Row row(String label, List<String> lines) {
        return new RehearsalSummary.Row(label, lines);
    }

    private String twin() {
        Manifest manifest = result.manifest();
        return "%s of etcd %s, %s of data at revision %d"
                .formatted(
                        QuantityText.count(manifest.members().size(), "member"),
                        manifest.members().stream()
                                .map(member -> member.service().version())
                                .distinct()
                                .collect(Collectors.joining(" and ")),
                        QuantityText.size(manifest.snapshot().size()),
                        manifest.revision());
    }

    private static String run(RunOutcome outcome) {
        return outcome.title() + ": "
                + outcome.run()
                        .map(run ->
                                (outcome.isDone() ? "done in " : "failed after ") + OutputSanitizer.time(run.took()))
                        .orElse("not run");
    }

    private String noRollback() {
        if (!result.playbook().changedHosts()) {
            return "not needed: nothing was changed";
        }
        return result.playbook().isDone()
                ? "not rehearsed: the playbook names none; pass one with --rollback PLAYBOOK"
                : "not rehearsed";
    }

    private List<String> downtime() {
        List<String> lines = new ArrayList<>();
        result.runs().forEach((stage, run) -> {
            if (stage != Stage.REPEAT && run.downtime().values().stream().anyMatch(Duration::isPositive)) {
                lines.add(stage.id() + ": "
                        + run.downtime().entrySet().stream()
                                .map(host -> host.getKey() + " "
                                        + (host.getValue().isZero() ? "none" : OutputSanitizer.time(host.getValue())))
                                .collect(Collectors.joining(", ")));
            }
        });
        return lines.isEmpty() ? List.of("every member answered throughout") : lines;
    }

    private List<String> clients() {
        LoadReport report = result.clients();
        List<String> lines = new ArrayList<>();
        for (LoadReport.Phase phase : report.phases()) {
            if (result.runs().keySet().stream().anyMatch(stage -> stage.id().equals(phase.name()))) {
                long failed = phase.writes().failed() + phase.reads().failed();
                lines.add("%s: %d of %d requests failed, longest write gap %s"
                        .formatted(
                                phase.name(),
                                failed,
                                failed + phase.writes().ok() + phase.reads().ok(),
                                OutputSanitizer.time(phase.writes().longestGap().length())));
            }
        }
        lines.add(
                switch (report.verdict()) {
                    case KEPT -> "none of " + report.writes().ok() + " acknowledged writes was lost";
                    case LOST ->
                        "%s lost, %s"
                                .formatted(
                                        QuantityText.count(report.lost().size(), "acknowledged write"),
                                        QuantityText.count(report.wrongReadCount(), "stale read"));
                    case UNPROVEN ->
                        report.writes().ok() == 0 ? "no write succeeded" : "the writes could not be read back";
                });
        lines.add(report.leases().summary());
        lines.add(report.watches().summary());
        return lines;
    }

    private String data() {
        return switch (result.data()) {
            case Observations.Data.Unknown(Failure failure) -> "not compared: " + failure.what();
            case Observations.Data.Compared(SnapshotComparison found) ->
                "%s compared with the snapshot: %d missing, %d changed%s"
                        .formatted(
                                QuantityText.count(found.compared(), "key"),
                                found.missing(),
                                found.changed(),
                                found.leased() == 0 ? "" : "; " + found.leased() + " with a lease left out");
        };
    }

    /** Returns one line per task, with all its hosts. */
    static List<String> skipped(List<Confinement.SkippedTask> tasks) {
        Map<List<String>, List<String>> hosts = new LinkedHashMap<>();
        tasks.forEach(task -> hosts.computeIfAbsent(
                        List.of(task.title(), task.reason().text()), _ -> new ArrayList<>())
                .add(task.host()));
        return hosts.entrySet().stream()
                .map(task -> "\"%s\" on %s: %s"
                        .formatted(
                                task.getKey().getFirst(),
                                task.getValue().stream().sorted().collect(Collectors.joining(", ")),
                                task.getKey().getLast()))
                .toList();
    }
}
