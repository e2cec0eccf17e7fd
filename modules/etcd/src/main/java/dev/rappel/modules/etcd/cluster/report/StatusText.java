package dev.rappel.modules.etcd.cluster.report;

import com.google.common.base.Strings;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.WordWrap;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders a cluster's status for a terminal of 80 columns. */
final class StatusText {
    /** Leaves room for the indentation of a task's message. */
    static final int WIDTH = 76;

    private static final List<String> HEADER =
            List.of("MEMBER", "VERSION", "ROLE", "DB SIZE", "IN USE", "QUOTA", "LAG", "FSYNC", "CERT");

    /** The columns from this one on hold numbers and are right-aligned. */
    private static final int FIRST_NUMBER = HEADER.indexOf("DB SIZE");

    private static final String GAP = "  ";
    private static final String UNKNOWN = "-";
    private static final int MAX_DAYS = 999;

    private StatusText() {}

    static String of(StatusReport status, List<StatusWarning> warnings) {
        List<String> lines = new ArrayList<>(wrap("", summary(status)));
        status.agreement().ifPresent(agreement -> lines.addAll(wrap("", agreement)));
        lines.add("");
        lines.addAll(table(status));
        for (int i = 0; i < warnings.size(); i++) {
            StatusWarning warning = warnings.get(i);
            if (i == 0 || !warnings.get(i - 1).remedy().equals(warning.remedy())) {
                lines.add("");
            }
            String members = warning.members().isEmpty() ? "" : String.join(", ", warning.members()) + ": ";
            lines.addAll(wrap("warning: ", members + warning.message()));
            if (i + 1 == warnings.size() || !warnings.get(i + 1).remedy().equals(warning.remedy())) {
                lines.addAll(wrap("    fix: ", warning.remedy()));
            }
        }
        return String.join("\n", lines);
    }

    static String summary(StatusReport status) {
        List<String> parts = new ArrayList<>();
        if (!status.listed().isEmpty()) {
            parts.add(QuantityText.count(status.listed().size(), "member"));
        }
        status.leader().ifPresent(leader -> parts.add("leader " + leader));
        status.keys().ifPresent(keys -> parts.add(QuantityText.count(keys, "key")));
        return status.id().map(id -> "cluster " + id).orElse("the cluster")
                + switch (status.condition()) {
                    case HEALTHY -> " is healthy";
                    case DEGRADED, NO_QUORUM -> " is UNHEALTHY";
                    case UNKNOWN -> " could not be checked";
                }
                + (parts.isEmpty() ? "" : ": " + String.join(", ", parts));
    }

    /** Returns one row for the whole cluster, with the largest size and the nearest expiry among its members. */
    static Value.MapValue overview(StatusReport status, List<StatusWarning> warnings) {
        String kinds =
                warnings.stream().map(warning -> warning.kind().id()).distinct().collect(Collectors.joining(", "));
        return new ResultBuilder()
                .put(
                        "state",
                        switch (status.condition()) {
                            case HEALTHY -> "healthy";
                            case DEGRADED, NO_QUORUM -> "UNHEALTHY";
                            case UNKNOWN -> "UNKNOWN";
                        })
                .put(
                        "members",
                        status.healthyMembers() + "/"
                                + (status.listed().isEmpty()
                                        ? "?"
                                        : status.listed().size()))
                .put(
                        "version",
                        status.versions().stream()
                                .map(VersionNumber::written)
                                .reduce((a, b) -> a + ", " + b)
                                .orElse(UNKNOWN))
                .put(
                        "db size",
                        status.members().stream()
                                .flatMap(member -> member.live().stream())
                                .map(live -> live.status().dbSize())
                                .max(Comparator.naturalOrder())
                                .map(QuantityText::size)
                                .orElse(UNKNOWN))
                .put(
                        "quota",
                        status.usages()
                                .map(DatabaseUsage::percent)
                                .max(Comparator.naturalOrder())
                                .map(percent -> percent + "%")
                                .orElse(UNKNOWN))
                .put(
                        "cert",
                        status.members().stream()
                                .flatMap(member -> member.certificateExpiry().stream())
                                .min(Comparator.naturalOrder())
                                .map(expiry -> remaining(Duration.between(status.observed(), expiry)))
                                .orElse(UNKNOWN))
                .put("warnings", kinds)
                .fields();
    }

    /** Lays out the rows. A name that is too long for its column gets a line of its own, as in {@code df}. */
    private static List<String> table(StatusReport status) {
        List<List<String>> rows = new ArrayList<>(List.of(HEADER));
        status.members().forEach(member -> rows.add(cells(member, status.observed())));
        int[] widths = IntStream.range(0, HEADER.size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElse(0))
                .toArray();
        if (IntStream.of(widths).sum() + GAP.length() * (widths.length - 1) > WIDTH) {
            widths[0] = HEADER.getFirst().length();
        }
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            List<String> cells = new ArrayList<>(row);
            if (cells.getFirst().length() > widths[0]) {
                lines.add(cells.set(0, ""));
            }
            lines.add(IntStream.range(0, widths.length)
                    .mapToObj(column -> column < FIRST_NUMBER
                            ? Strings.padEnd(cells.get(column), widths[column], ' ')
                            : Strings.padStart(cells.get(column), widths[column], ' '))
                    .collect(Collectors.joining(GAP)));
        }
        return lines;
    }

    private static List<String> cells(MemberRow member, Instant now) {
        Optional<MemberRow.Live> live = member.live();
        return List.of(
                member.name(),
                live.map(known -> known.status().version()).orElse(UNKNOWN),
                switch (member.state()) {
                    case HEALTHY -> live.map(MemberRow.Live::role).orElse(UNKNOWN);
                    case UNHEALTHY -> "UNHEALTHY";
                    case STOPPED -> "STOPPED";
                    case UNKNOWN -> live.map(MemberRow.Live::role).orElse("NO ANSWER");
                },
                live.map(known -> QuantityText.size(known.status().dbSize())).orElse(UNKNOWN),
                live.flatMap(MemberRow.Live::dbInUse).map(QuantityText::size).orElse(UNKNOWN),
                live.flatMap(MemberRow.Live::usage)
                        .map(usage -> QuantityText.size(usage.quota()))
                        .orElse(UNKNOWN),
                live.filter(known -> known.lag().isPresent())
                        .map(known -> Long.toString(known.lag().orElseThrow()))
                        .orElse(UNKNOWN),
                live.filter(known -> known.fsyncMillis().isPresent())
                        .map(known -> Math.round(known.fsyncMillis().orElseThrow()) + " ms")
                        .orElse(UNKNOWN),
                member.certificateExpiry()
                        .map(expiry -> remaining(Duration.between(now, expiry)))
                        .orElse(UNKNOWN));
    }

    private static String remaining(Duration time) {
        if (time.isNegative()) {
            return "EXPIRED";
        } else if (time.toDays() > MAX_DAYS) {
            return time.toDays() / 365 + "y";
        }
        return time.toDays() > 0 ? time.toDays() + "d" : time.toHours() + "h";
    }

    private static List<String> wrap(String label, String text) {
        if (text.isBlank()) {
            return List.of();
        }
        // A command on a line of its own is meant to be copied.
        List<String> parts = List.of(text.strip().split("\n(?=rappel )", -1));
        List<String> words = List.of(parts.getFirst().split("(?<! -[a-z])\\s+(?!-[a-z] )", -1));
        return Stream.concat(
                        WordWrap.hanging(label, words, WIDTH).stream(),
                        parts.stream().skip(1).map(command -> " ".repeat(label.length()) + command))
                .toList();
    }
}
