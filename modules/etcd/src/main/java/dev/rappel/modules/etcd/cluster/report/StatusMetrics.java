package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.Gauge;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.cluster.diagnosis.ClusterCondition;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the metrics of {@code etcd.status} from its result. An unknown figure has no sample. */
final class StatusMetrics {
    private static final Gauge STATE = gauge("state", "1 for the state that the cluster is in, and 0 for the others.");
    private static final Gauge INFO = gauge("info", "Always 1; the label is the cluster's ID.");
    private static final Gauge KEYS = gauge("keys", "The number of keys.");
    private static final Gauge WARNINGS = gauge("warnings", "The number of warnings of a kind.");
    private static final Gauge HEALTHY = gauge("member_healthy", "Whether the member has a leader and serves reads.");
    private static final Gauge MEMBER_INFO =
            gauge("member_info", "Always 1; the labels are the member's version and role.");
    private static final Gauge FSYNC =
            gauge("member_fsync_p99_seconds", "The 99th percentile of WAL fsync latency since the member started.");
    private static final Gauge EXPIRY = gauge(
            "member_certificate_expiry_timestamp_seconds",
            "When the first of the member's certificates or CAs expires.");

    /** The gauges that repeat a field of a member. */
    private static final Map<String, Gauge> BY_FIELD = Map.of(
            "db_size", gauge("member_db_size_bytes", "The size of the database file."),
            "db_in_use", gauge("member_db_in_use_bytes", "The part of the database file that is in use."),
            "quota", gauge("member_quota_bytes", "The limit of the database file."),
            "revision", gauge("member_revision", "The member's revision."),
            "lag", gauge("member_lag_entries", "Committed log entries that the member has not applied."),
            "disk_free",
                    gauge("member_disk_free_bytes", "The free space for the database or the WAL, whichever is less."),
            "disk_size", gauge("member_disk_size_bytes", "The size of the file system with the least free space."));

    private StatusMetrics() {}

    private static Gauge gauge(String name, String help) {
        return new Gauge("rappel_etcd_" + name, help);
    }

    static List<Gauge.Sample> of(Value.MapValue result) {
        Optional<String> state = text(result, "state");
        if (state.isEmpty()) {
            return List.of();
        }
        List<Gauge.Sample> samples = new ArrayList<>();
        for (ClusterCondition condition : ClusterCondition.values()) {
            samples.add(STATE.sample(condition.id().equals(state.get()) ? 1 : 0, Map.of("state", condition.id())));
        }
        text(result, "cluster_id").ifPresent(id -> samples.add(INFO.sample(1, Map.of("cluster_id", id))));
        KEYS.of(result.fields().get("keys")).forEach(samples::add);
        List<String> kinds = records(result, "warnings")
                .flatMap(warning -> text(warning, "kind").stream())
                .toList();
        for (StatusWarning.Kind kind : StatusWarning.Kind.values()) {
            samples.add(WARNINGS.sample(Collections.frequency(kinds, kind.id()), Map.of("kind", kind.id())));
        }
        records(result, "members").flatMap(member -> ofMember(member).stream()).forEach(samples::add);
        return Collections.unmodifiableList(samples);
    }

    private static List<Gauge.Sample> ofMember(Value.MapValue member) {
        Map<String, String> labels = Map.of("member", text(member, "name").orElse(""));
        List<Gauge.Sample> samples = new ArrayList<>();
        text(member, "state")
                .filter(state -> !state.equals(MemberRow.State.UNKNOWN.id()))
                .ifPresent(state ->
                        samples.add(HEALTHY.sample(state.equals(MemberRow.State.HEALTHY.id()) ? 1 : 0, labels)));
        text(member, "version")
                .ifPresent(version -> samples.add(MEMBER_INFO
                        .sample(1, labels)
                        .with(Map.of(
                                "version", version, "role", text(member, "role").orElse("")))));
        BY_FIELD.forEach(
                (field, gauge) -> gauge.of(member.fields().get(field), labels).forEach(samples::add));
        if (member.fields().get("fsync_p99_ms") instanceof Value.Int millis) {
            samples.add(new Gauge.Sample(FSYNC, labels, BigDecimal.valueOf(millis.number(), 3)));
        }
        text(member, "certificate_expiry")
                .ifPresent(expiry ->
                        samples.add(EXPIRY.sample(Instant.parse(expiry).getEpochSecond(), labels)));
        return samples;
    }

    private static Optional<String> text(Value.MapValue record, String field) {
        return record.fields().get(field) instanceof Value.Text(String text) && !text.isEmpty()
                ? Optional.of(text)
                : Optional.empty();
    }

    private static Stream<Value.MapValue> records(Value.MapValue result, String field) {
        return result.fields().get(field) instanceof Value.ListValue(List<Value> items)
                ? items.stream().filter(Value.MapValue.class::isInstance).map(Value.MapValue.class::cast)
                : Stream.empty();
    }
}
