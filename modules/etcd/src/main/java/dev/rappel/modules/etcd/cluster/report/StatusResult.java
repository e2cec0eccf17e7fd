package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.MemberDisk;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Declares and builds the result of {@code etcd.status}. A figure that is unknown is null. */
final class StatusResult {
    private static final ValueType RECORDS = new ValueType.ListType(new ValueType.MapType(ValueType.Simple.ANY));
    private static final Value UNKNOWN = new Value.Nothing();

    private StatusResult() {}

    static DeclaredOutput[] fields() {
        return new DeclaredOutput[] {
            Outputs.bool("healthy", "Whether there are no problems. Warnings do not count."),
            Outputs.text(
                    "state",
                    "`healthy`; `degraded` if there is a quorum and a problem; `no_quorum`; or `unknown` if the cluster could not be checked."),
            Outputs.text("summary", "The state of the cluster in one line."),
            Outputs.text("cluster_id", "The cluster id, in hexadecimal; empty if unknown."),
            Outputs.text("leader", "The name of the leader; empty if there is none."),
            Outputs.texts("versions", "The versions that the members run, oldest first."),
            Outputs.integer("healthy_members", "How many members have a leader and serve reads."),
            Outputs.text(
                    "compared", "How much of the voters' data was compared: `values`, `keys` or only `revisions`."),
            new DeclaredOutput("keys", ValueType.Simple.ANY, "The number of keys; null if unknown."),
            new DeclaredOutput(
                    "quota_percent",
                    ValueType.Simple.ANY,
                    "The size of the fullest database file, in percent of its quota; null if unknown."),
            new DeclaredOutput(
                    "certificate_expiry",
                    ValueType.Simple.ANY,
                    "The nearest expiry of any member's certificate, in ISO 8601; null if there is none."),
            new DeclaredOutput(
                    "members",
                    RECORDS,
                    "For each member: `name`, `id`, `state` (healthy, unhealthy, stopped or unknown), `version`, `role`"
                            + " (leader, follower or learner), `db_size`, `db_in_use` and `quota` in bytes, `revision`,"
                            + " `raft_term`, `lag` in log entries, `fsync_p99_ms`, `certificate_expiry`, and `disk_free` and `disk_size` in bytes."
                            + " What is unknown is null."),
            new DeclaredOutput(
                    "problems",
                    RECORDS,
                    "Why the cluster is unhealthy: `subject`, `message` and `remedy` of each problem."),
            new DeclaredOutput(
                    "warnings",
                    RECORDS,
                    "For each warning: `kind` (downgrade, mixed_versions, duplicate_name, quota, disk_full, slow_disk, certificate, restart_pending,"
                            + " restart_unsafe, unchecked, unsupported_version, faulty_release, client_url, not_enabled, slow_start or client_rejected), `members`, `message` and `remedy`."),
            Outputs.text("error", "The problems as one message; empty if the cluster is healthy."),
            Outputs.text("help", "What to do next, according to the diagnosis of the whole cluster."),
            new DeclaredOutput(
                    "overview",
                    new ValueType.MapType(ValueType.Simple.TEXT),
                    "The cluster's row in the table that `--each` prints, by column. It is meant for display and may change.")
        };
    }

    static Value.MapValue of(StatusReport status, List<StatusWarning> warnings) {
        return new ResultBuilder()
                .put("healthy", status.isHealthy())
                .put("state", status.condition().id())
                .put("summary", StatusText.summary(status))
                .put("cluster_id", status.id().orElse(""))
                .put("leader", status.leader().orElse(""))
                .put(
                        "versions",
                        status.versions().stream().map(VersionNumber::written).toList())
                .put("healthy_members", status.healthyMembers())
                .put("compared", status.comparison().coverage().level().name().toLowerCase(Locale.ROOT))
                .put("keys", number(status.keys()))
                .put(
                        "quota_percent",
                        number(status.usages().mapToLong(DatabaseUsage::percent).max()))
                .put(
                        "certificate_expiry",
                        text(status.members().stream()
                                .flatMap(member -> member.certificateExpiry().stream())
                                .min(Comparator.naturalOrder())
                                .map(Instant::toString)))
                .put("members", list(status.members(), StatusResult::member))
                .put(
                        "problems",
                        list(
                                status.problems(),
                                found ->
                                        problem(found, status.diagnosis().help().orElse(found.help()))))
                .put("warnings", list(warnings, StatusResult::warning))
                .put("error", ClusterProblem.seen(status.problems(), "\n"))
                .put("help", status.diagnosis().help().orElseGet(() -> ClusterProblem.help(status.problems(), "\n")))
                .put("overview", StatusText.overview(status, warnings))
                .fields();
    }

    private static Value member(MemberRow member) {
        Optional<MemberRow.Live> live = member.live();
        Optional<MemberDisk> disk = member.disks().stream().min(Comparator.comparingLong(MemberDisk::freeBytes));
        Optional<MemberStatus> status = live.map(MemberRow.Live::status);
        return new ResultBuilder()
                .put("name", member.name())
                .put("id", text(member.id().stream().mapToObj(MemberStatus::hex).findFirst()))
                .put("state", member.state().id())
                .put("version", text(status.map(MemberStatus::version)))
                .put("role", text(live.map(MemberRow.Live::role)))
                .put("db_size", number(status.map(MemberStatus::dbSize)))
                .put("db_in_use", number(live.flatMap(MemberRow.Live::dbInUse)))
                .put("quota", number(live.flatMap(MemberRow.Live::usage).map(DatabaseUsage::quota)))
                .put("revision", number(status.map(MemberStatus::revision)))
                .put("raft_term", number(status.map(MemberStatus::raftTerm)))
                .put("lag", live.map(known -> number(known.lag())).orElse(UNKNOWN))
                .put(
                        "fsync_p99_ms",
                        number(live.stream()
                                .flatMapToDouble(known -> known.fsyncMillis().stream())
                                .mapToLong(Math::round)
                                .findFirst()))
                .put("certificate_expiry", text(member.certificateExpiry().map(Instant::toString)))
                .put("disk_free", number(disk.map(MemberDisk::freeBytes)))
                .put("disk_size", number(disk.map(MemberDisk::sizeBytes)))
                .fields();
    }

    private static Value problem(ClusterProblem problem, String remedy) {
        return new ResultBuilder()
                .put("subject", problem.who())
                .put("message", problem.seen())
                .put("remedy", remedy)
                .fields();
    }

    private static Value warning(StatusWarning warning) {
        return new ResultBuilder()
                .put("kind", warning.kind().id())
                .put("members", warning.members())
                .put("message", warning.message())
                .put("remedy", warning.remedy())
                .fields();
    }

    private static <T> Value list(List<T> items, Function<T, Value> value) {
        return new Value.ListValue(items.stream().map(value).toList());
    }

    private static Value text(Optional<String> text) {
        return text.<Value>map(Value.Text::new).orElse(UNKNOWN);
    }

    private static Value number(Optional<Long> number) {
        return number.<Value>map(Value.Int::new).orElse(UNKNOWN);
    }

    private static Value number(OptionalLong number) {
        return number.isPresent() ? new Value.Int(number.getAsLong()) : UNKNOWN;
    }
}
