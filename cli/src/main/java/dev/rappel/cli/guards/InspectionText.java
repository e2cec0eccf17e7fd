package dev.rappel.cli.guards;

import dev.rappel.cli.guards.ClusterStatus.MemberStatus;
import dev.rappel.cli.guards.ClusterStatus.Opinion;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.report.FailureText;
import dev.rappel.engine.report.HostNameRanges;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders an {@link Inspection}: a table for each cluster, and then the hosts that are in none. */
final class InspectionText {
    /** The width of a table in a file or a pipe. */
    private static final int DEFAULT_WIDTH = 80;

    private static final int MAX_KEY_WIDTH = 24;
    private static final String GAP = "  ";
    private static final String NONE = "-";

    private final OutputSanitizer style;
    private final List<String> lines = new ArrayList<>();

    /** The heading and the sanitized cells of one column. */
    private record Column(List<String> cells) {
        int width() {
            return cells.stream().mapToInt(TerminalCapabilities::cells).max().orElse(0);
        }

        String padded(int row) {
            return cells.get(row) + " ".repeat(width() - TerminalCapabilities.cells(cells.get(row)));
        }
    }

    /** Why a query has failed, in a form that can be compared. */
    private record Cause(String subject, String what, String why, List<String> evidence, String help) {
        static Cause of(String subject, Failure failure) {
            return new Cause(subject, failure.what(), failure.why(), failure.evidence(), failure.help());
        }

        Failure failure() {
            // The reason for a script's failure repeats the last line of its evidence.
            return Failure.of(Failure.Kind.FAILED, what)
                    .why(evidence.isEmpty() ? why : "")
                    .evidence(evidence)
                    .help(help);
        }
    }

    private InspectionText(OutputSanitizer style) {
        this.style = style;
    }

    /** @param verbose whether to begin with each probe's output and each rule's value */
    static List<String> lines(Inspection inspection, boolean verbose, OutputSanitizer style) {
        InspectionText text = new InspectionText(style);
        if (verbose) {
            inspection.findings().forEach(text::probe);
        }
        inspection.clusters().forEach(text::cluster);
        text.otherHosts(inspection);
        return List.copyOf(text.lines);
    }

    private void probe(Inspection.Finding finding) {
        GuardReport report = finding.report();
        if (report.state() instanceof GuardReport.Stopped) {
            return;
        }
        String probe = finding.host() + ": the " + finding.service() + " probe of " + report.unit();
        paragraph(List.of(style.paint(
                TextStyle.BOLD, style.line(probe + (report.output().isEmpty() ? " printed nothing" : " printed")))));
        // A secret may span lines.
        style.text(String.join("\n", report.output()).replace('\t', ' '))
                .lines()
                .forEach(line -> lines.add("  | " + line));
        if (report.state() instanceof GuardReport.Clustered state) {
            for (GuardReport.Rule rule : state.rules()) {
                String value = rule.holds().map(String::valueOf).orElse("skipped");
                lines.addAll(wrap("  %-7s ".formatted(value), rule.sentence()));
            }
        }
    }

    private void cluster(ClusterStatus cluster) {
        List<MemberStatus> members = cluster.members();
        paragraph(wrap("", summary(cluster, members)));
        List<String> hidden = table(members);
        List<String> notes = new ArrayList<>();
        if (!hidden.isEmpty()) {
            notes.addAll(wrap("not shown: ", String.join(", ", hidden) + " (see -v or --json)"));
        }
        for (MemberStatus member : members) {
            notes.addAll(disagreement(member));
            if (member.hosts().size() > 1) {
                notes.addAll(wrap(
                        Note.LABEL,
                        String.join(", ", member.hosts()) + " each claim to be " + member.name()
                                + "; separate clusters need different ids"));
            }
        }
        notes.addAll(verdicts(members));
        paragraph(notes);
    }

    private static String summary(ClusterStatus cluster, List<MemberStatus> members) {
        long healthy = members.stream().filter(MemberStatus::isHealthy).count();
        String count = QuantityText.count(members.size(), "member");
        List<String> parts = new ArrayList<>();
        if (members.stream().anyMatch(MemberStatus::isDisputed)) {
            parts.add("its members' views differ");
        } else {
            parts.add(healthy == members.size() ? count : healthy + " of " + count + " healthy");
            members.stream().filter(MemberStatus::isLeader).forEach(member -> parts.add("leader " + member.name()));
        }
        return cluster.service() + " cluster " + cluster.id()
                + (cluster.isHealthy() ? " is healthy: " : " is UNHEALTHY: ") + String.join(", ", parts);
    }

    /** Adds the table, and returns the keys for which it has no room. */
    private List<String> table(List<MemberStatus> members) {
        List<Column> columns = new ArrayList<>(List.of(
                column("MEMBER", members, MemberStatus::name),
                column("HOST", members, member -> member.own().isEmpty() ? NONE : String.join(",", member.hosts())),
                column("HEALTHY", members, InspectionText::health),
                column("LEADER", members, member -> consensus(member, Opinion::isLeader, NONE)),
                column("SPARE", members, InspectionText::spare)));
        int width = style.terminal().wraps() ? style.terminal().width() : DEFAULT_WIDTH;
        int used = columns.stream()
                        .mapToInt(column -> GAP.length() + column.width())
                        .sum()
                - GAP.length();
        List<String> hidden = new ArrayList<>();
        for (String key : keys(members)) {
            Column column = column(key.toUpperCase(Locale.ROOT), members, member -> value(member, key));
            if (used + GAP.length() + column.width() <= width) {
                columns.add(column);
                used += GAP.length() + column.width();
            } else {
                hidden.add(key);
            }
        }
        lines.add("");
        for (int i = 0; i <= members.size(); i++) {
            int row = i;
            lines.add(columns.stream()
                    .map(column -> column.padded(row))
                    .collect(Collectors.joining(GAP))
                    .stripTrailing());
        }
        return hidden;
    }

    private Column column(String heading, List<MemberStatus> members, Function<MemberStatus, String> cell) {
        return new Column(Stream.concat(Stream.of(heading), members.stream().map(cell))
                .map(style::line)
                .toList());
    }

    private static List<String> keys(List<MemberStatus> members) {
        return members.stream()
                .flatMap(member -> member.reported().keys().fields().keySet().stream())
                .distinct()
                .toList();
    }

    private String value(MemberStatus member, String key) {
        String text = Optional.ofNullable(member.reported().keys().fields().get(key))
                .map(value -> value instanceof Value.Scalar scalar
                        ? scalar.written()
                        : new ValueJson(style.secrets()).write(value).toString())
                .orElse(NONE);
        // A truncated secret would not be recognized, so mask first.
        return style.truncate(style.line(text), MAX_KEY_WIDTH);
    }

    private static String health(MemberStatus member) {
        return consensus(member, Opinion::isHealthy, member.reported().answers() ? "NO" : "NO ANSWER");
    }

    private static String consensus(MemberStatus member, Predicate<Opinion> holds, String no) {
        if (member.opinions().keySet().stream().allMatch(holds)) {
            return "yes";
        }
        return member.opinions().keySet().stream().anyMatch(holds) ? "DISPUTED" : no;
    }

    private static String spare(MemberStatus member) {
        return member.own().stream()
                .map(view -> switch (Sparing.of(view.state().verdict())) {
                    case YES -> "yes";
                    case AFTER_HANDOVER -> "handover";
                    case NO -> "NO";
                })
                .distinct()
                .reduce((first, second) -> first + "," + second)
                .orElse(NONE);
    }

    private List<String> disagreement(MemberStatus member) {
        if (!member.isDisputed()) {
            return List.of();
        }
        return wrap(
                "views differ: ",
                member.name() + " is "
                        + member.opinions().entrySet().stream()
                                .map(opinion ->
                                        describe(opinion.getKey()) + " for " + HostNameRanges.brief(opinion.getValue()))
                                .collect(Collectors.joining("; ")));
    }

    private static String describe(Opinion opinion) {
        return switch (opinion) {
            case LEADER -> "the leader";
            case HEALTHY -> "healthy";
            case UNHEALTHY_LEADER -> "an unhealthy leader";
            case UNHEALTHY -> "unhealthy";
            case NO_ANSWER -> "not answering";
            case NOT_LISTED -> "not a member";
        };
    }

    /** Returns the refusals and notices, each once with all the members that it applies to. */
    private List<String> verdicts(List<MemberStatus> members) {
        SequencedMap<String, List<String>> refusals = new LinkedHashMap<>();
        List<Notice> notices = new ArrayList<>();
        for (MemberStatus member : members) {
            for (ClusterStatus.View view : member.own()) {
                switch (view.state().verdict()) {
                    case GuardVerdict.Allowed allowed ->
                        notices.addAll(allowed.notices().all());
                    case GuardVerdict.Denied denied -> {
                        if (Sparing.of(denied) == Sparing.NO) {
                            refusals.computeIfAbsent(denied.why(), _ -> new ArrayList<>())
                                    .add(member.name());
                        }
                    }
                }
            }
        }
        List<String> notes = new ArrayList<>();
        refusals.forEach((why, names) -> notes.addAll(wrap("cannot spare ", String.join(", ", names) + ": " + why)));
        for (Notice notice : Notices.of(notices).all()) {
            notes.addAll(wrap(notice instanceof Hazard ? "hazard " + notice.name() + ": " : Note.LABEL, notice.line()));
        }
        return notes;
    }

    private void otherHosts(Inspection inspection) {
        List<String> others = new ArrayList<>();
        others.addAll(units("standalone: ", inspection.findings(GuardReport.Standalone.class)));
        others.addAll(units("STOPPED: ", inspection.findings(GuardReport.Stopped.class)));
        List<String> without = inspection.hostsWithoutService();
        if (!without.isEmpty()) {
            others.addAll(wrap("no matching process: ", HostNameRanges.brief(without)));
        }
        paragraph(others);
        failures(inspection);
    }

    private List<String> units(String prefix, List<Inspection.Finding> findings) {
        SequencedMap<String, List<String>> hostsByUnit = findings.stream()
                .collect(Collectors.groupingBy(
                        finding -> finding.report().unit(),
                        LinkedHashMap::new,
                        Collectors.mapping(Inspection.Finding::host, Collectors.toList())));
        return hostsByUnit.entrySet().stream()
                .flatMap(unit -> wrap(prefix, unit.getKey() + " on " + HostNameRanges.brief(unit.getValue())).stream())
                .toList();
    }

    /** Adds each cause once, with all the hosts that have it. */
    private void failures(Inspection inspection) {
        SequencedMap<Cause, List<String>> hostsByCause = new LinkedHashMap<>();
        SequencedMap<String, Failure> unreachable = new LinkedHashMap<>();
        for (Inspection.Finding finding : inspection.findings()) {
            if (finding.report().state() instanceof GuardReport.Unknown(Failure failure)) {
                hostsByCause
                        .computeIfAbsent(Cause.of(finding.report().unit() + " on ", failure), _ -> new ArrayList<>())
                        .add(finding.host());
            }
        }
        inspection.failures().forEach((host, failure) -> {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                unreachable.put(host, failure);
            } else {
                hostsByCause
                        .computeIfAbsent(Cause.of("", failure), _ -> new ArrayList<>())
                        .add(host);
            }
        });
        FailureText text = new FailureText(style);
        hostsByCause.forEach((cause, hosts) -> paragraph(
                text.lines("cannot query " + cause.subject() + HostNameRanges.brief(hosts) + ": ", cause.failure())));
        paragraph(text.renderGrouped(unreachable));
    }

    private List<String> wrap(String prefix, String text) {
        return style.wrap(0, prefix, style.line(text));
    }

    private void paragraph(List<String> paragraph) {
        if (!lines.isEmpty() && !paragraph.isEmpty()) {
            lines.add("");
        }
        lines.addAll(paragraph);
    }
}
