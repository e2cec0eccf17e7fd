package dev.rappel.lab.load;

import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TextColumns;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders a report as text: the verdict, then the statistics, then the errors. */
record ReportText(LoadReport report) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int MAX_ROWS = 20;

    String text() {
        StringBuilder text = new StringBuilder();
        text.append(verdict()).append('\n').append(leaseVerdict()).append(watchVerdict());
        text.append(new TextColumns()
                .row(
                        "run",
                        formatDuration(report.lasted())
                                + " from "
                                + report.began().truncatedTo(ChronoUnit.MILLIS)
                                + " (times are UTC)")
                .row("keys", report.prefix() + "…  " + (report.keysKept() ? "kept" : "removed"))
                .row("leader", leaders())
                .text());
        text.append(members());
        text.append('\n').append(figures());
        text.append(errors())
                .append(lost())
                .append(wrongReads())
                .append(lostLeases())
                .append(watchFaults());
        return text.toString();
    }

    private String verdict() {
        long keys = report.verification().keys();
        boolean onlyWritesKept = !report.leases().lost().isEmpty() || !report.ok();
        return switch (report.verdict()) {
            case KEPT ->
                String.format(
                        Locale.ROOT,
                        "%s: all %d acknowledged writes accounted for, %d keys read back in %s",
                        onlyWritesKept ? "no write lost" : "nothing lost",
                        report.writes().ok(),
                        keys,
                        formatDuration(report.verification().took()));
            case LOST ->
                String.format(
                        Locale.ROOT,
                        "LOST: %d of %d keys do not have their acknowledged value; %d reads during the run missed a"
                                + " write",
                        report.lost().size(),
                        keys,
                        report.wrongReadCount());
            case UNPROVEN ->
                report.writes().ok() == 0
                        ? "UNPROVEN: no write was acknowledged"
                        : String.format(
                                Locale.ROOT,
                                "UNPROVEN: %d keys with acknowledged writes could not all be" + " read back within %s",
                                keys,
                                formatDuration(report.verification().took()));
        };
    }

    private String leaseVerdict() {
        LeaseReport leases = report.leases();
        return switch (leases.verdict()) {
            case OFF -> "";
            case KEPT ->
                leases.summary() + "; longest time between renewals " + formatDuration(leases.longestGap()) + "\n";
            case EXPIRED, UNPROVEN, LOST -> leases.verdict() + ": " + leases.summary() + "\n";
        };
    }

    private String watchVerdict() {
        WatchReport watches = report.watches();
        return switch (watches.verdict()) {
            case OFF -> "";
            case COMPLETE ->
                "%s; %s, longest delay %s\n"
                        .formatted(
                                watches.summary(),
                                QuantityText.count(watches.resumes(), "resume"),
                                formatDuration(watches.longestDelay()));
            case COMPACTED, UNPROVEN, FAULTY -> watches.verdict() + ": " + watches.summary() + "\n";
        };
    }

    private String leaders() {
        StringBuilder line = new StringBuilder();
        int changes = report.leadership().changes();
        line.append(changes).append(changes == 1 ? " change" : " changes");
        String between = ": ";
        for (LeaderHistory.Term term : report.leadership().terms()) {
            line.append(between)
                    .append(term.leader().orElse("?"))
                    .append(" in term ")
                    .append(term.term())
                    .append(" (")
                    .append(TIME.format(term.seen()))
                    .append(')');
            between = " → ";
        }
        return line.toString();
    }

    private String members() {
        TextColumns columns = new TextColumns();
        for (VerificationCoverage.Member member : report.verification().members()) {
            String endpoint = member.endpoint().toString();
            columns.row(
                    "member",
                    endpoint,
                    String.join(" → ", report.versions().getOrDefault(endpoint, List.of("?"))),
                    member.problem().map(p -> "not read back: " + p).orElse("read back"));
        }
        return columns.text();
    }

    private String figures() {
        TextColumns columns =
                new TextColumns().row("", "", "ok", "failed", "per s", "p50", "p99", "longest", "slowest", "gap");
        figures(columns, "all", report.writes(), report.reads());
        if (report.phases().size() > 1) {
            for (LoadReport.Phase phase : report.phases()) {
                figures(columns, phase.name(), phase.writes(), phase.reads());
            }
        }
        return columns.text();
    }

    private static void figures(TextColumns columns, String name, CallFigures writes, CallFigures reads) {
        figures(columns, name, "writes", writes);
        figures(columns, "", "reads", reads);
    }

    private static void figures(TextColumns columns, String name, String side, CallFigures figures) {
        columns.row(
                name,
                side,
                Long.toString(figures.ok()),
                Long.toString(figures.failed()),
                String.format(Locale.ROOT, "%.0f", figures.perSecond()),
                formatDuration(figures.p50()),
                formatDuration(figures.p99()),
                formatDuration(figures.longest()),
                formatDuration(figures.slowest()),
                formatDuration(figures.longestGap().length())
                        + " from "
                        + TIME.format(figures.longestGap().from()));
    }

    private String errors() {
        if (report.writes().failed() + report.reads().failed() == 0) {
            return "";
        }
        TextColumns columns = new TextColumns();
        errors(columns, "writes", report.writes());
        errors(columns, "reads", report.reads());
        return "\nerrors\n" + columns.text();
    }

    private static void errors(TextColumns columns, String side, CallFigures figures) {
        for (CallFigures.ErrorCount error : figures.errors()) {
            columns.row(
                    side,
                    Long.toString(error.count()),
                    between(error.first(), error.last()),
                    error.kind().toString());
        }
    }

    private String lost() {
        if (report.lost().isEmpty()) {
            return "";
        }
        TextColumns columns = new TextColumns();
        for (LostWrite lost : report.lost().stream().limit(MAX_ROWS).toList()) {
            columns.row(lost.key(), "expected", lost.expected());
            columns.row("", "found", lost.found().orElse("nothing"));
            columns.row("", "written", TIME.format(lost.acknowledged()) + " at revision " + lost.revision());
            columns.row(
                    "", "through", lost.members().stream().map(Object::toString).collect(Collectors.joining(" ")));
        }
        return "\nlost\n" + columns.text() + omittedNote(report.lost().size());
    }

    private String wrongReads() {
        if (report.wrongReads().isEmpty()) {
            return "";
        }
        TextColumns columns = new TextColumns();
        for (WrongRead wrong : report.wrongReads().stream().limit(MAX_ROWS).toList()) {
            columns.row(
                    wrong.key(),
                    TIME.format(wrong.at()),
                    "member " + wrong.member(),
                    "sequence " + wrong.atLeast() + " was acknowledged",
                    "found " + wrong.found().orElse("nothing"));
        }
        return "\nwrong reads\n" + columns.text() + omittedNote(report.wrongReadCount());
    }

    private String lostLeases() {
        List<LostLease> lost = report.leases().lost();
        if (lost.isEmpty()) {
            return "";
        }
        TextColumns columns = new TextColumns();
        for (LostLease lease : lost.stream().limit(MAX_ROWS).toList()) {
            columns.row(
                    lease.id(),
                    "renewed " + TIME.format(lease.renewed()),
                    "noticed " + TIME.format(lease.noticed()),
                    lease.cause().text());
        }
        return "\nlost leases\n" + columns.text() + omittedNote(lost.size());
    }

    private String watchFaults() {
        WatchReport watches = report.watches();
        if (watches.faults().isEmpty()) {
            return "";
        }
        TextColumns columns = new TextColumns();
        for (WatchFault fault : watches.faults().stream().limit(MAX_ROWS).toList()) {
            columns.row(
                    "watch " + fault.watch(),
                    "revision " + fault.revision(),
                    fault.key(),
                    fault.kind().name().toLowerCase(Locale.ROOT).replace('_', ' '));
        }
        return "\nwatch faults\n" + columns.text() + omittedNote(watches.faultCount());
    }

    private static String omittedNote(long all) {
        return all > MAX_ROWS ? "  … and " + (all - MAX_ROWS) + " more\n" : "";
    }

    private static String between(Instant first, Instant last) {
        return first.equals(last) ? TIME.format(first) : TIME.format(first) + " to " + TIME.format(last);
    }

    /**
     * Formats a duration with three significant digits: {@code 1.24 ms}, {@code 920 ms}, {@code
     * 12.3 s}.
     */
    private static String formatDuration(Duration duration) {
        double millis = duration.toNanos() / 1e6;
        if (millis < 10) {
            return String.format(Locale.ROOT, "%.2f ms", millis);
        }
        return millis < 1000
                ? String.format(Locale.ROOT, "%.0f ms", millis)
                : String.format(Locale.ROOT, "%.1f s", millis / 1000);
    }
}
