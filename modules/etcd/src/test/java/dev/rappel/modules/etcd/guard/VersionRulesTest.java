package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class VersionRulesTest {
    private static final ClusterState SILENT = new ClusterState(List.of(), Map.of());

    @Test
    void a_binary_that_is_older_than_the_data_is_denied() {
        MemberCheckpoint before = running("3.6.14", "a");
        assertThat(reason(before, stopped("3.7.1", "b"), "3.6", SILENT)).isEmpty();
        assertThat(reason(before, stopped("3.7.1", "b"), "3.7", SILENT)).contains(GuardVerdict.Reason.DATA_UNREADABLE);
        // A stopped member's database lags behind the cluster version.
        assertThat(reason(before, stopped("3.7.1", "b"), "3.6", cluster("3.7.0", false, "3.7.1", "3.7.1")))
                .contains(GuardVerdict.Reason.DATA_UNREADABLE);
    }

    @Test
    void a_cluster_version_that_is_about_to_rise_counts() {
        MemberCheckpoint before = running("3.6.14", "a");
        MemberCheckpoint now = running("3.7.1", "b");
        assertThat(reason(before, now, "3.6", cluster("3.6.0", false, "3.7.1", "3.7.1", "3.7.1")))
                .contains(GuardVerdict.Reason.DATA_UNREADABLE);
        assertThat(reason(before, now, "3.6", cluster("3.6.0", false, "3.7.1", "3.7.1", "3.6.14")))
                .isEmpty();
        assertThat(reason(before, now, "3.6", cluster("3.6.0", false, "3.7.1", "3.7.1")))
                .isEmpty();
        assertThat(reason(before, now, "3.6", cluster("3.6.0", true, "3.7.1", "3.7.1", "3.7.1")))
                .isEmpty();
    }

    @Test
    void a_downgrade_is_reverted_by_one_minor_version_at_most() {
        assertThat(reason(running("3.7.1", "a"), stopped("3.6.14", "b"), "3.6", SILENT))
                .isEmpty();
        assertThat(reason(running("3.7.1", "a"), running("3.5.36", "b"), "3.5", SILENT))
                .contains(GuardVerdict.Reason.DATA_UNREADABLE);
    }

    @Test
    void unknown_data_is_denied_only_if_a_newer_binary_may_have_opened_it() {
        assertThat(reason(running("3.6.14", "a"), stopped("3.7.1", "b"), "", SILENT))
                .contains(GuardVerdict.Reason.UNKNOWN_STATE);
        assertThat(reason(running("3.6.14", "a"), stopped("3.7.1", "a"), "", SILENT))
                .isEmpty();
        assertThat(reason(running("3.7.1", "a"), stopped("3.6.14", "b"), "", SILENT))
                .isEmpty();
    }

    @Test
    void a_3_4_reads_data_of_3_5_only_if_configured_to() {
        MemberCheckpoint now = running("3.5.36", "b");
        assertThat(reason(running("3.4.45", "a"), now, "3.5", SILENT)).isPresent();
        assertThat(reason(member("3.4.45", "a", "7", true), now, "3.5", SILENT)).isEmpty();
    }

    @Test
    void an_early_3_4_never_follows_3_5() {
        assertThat(reason(running("3.4.23", "a"), stopped("3.5.36", "b"), "3.4", SILENT))
                .contains(GuardVerdict.Reason.DATA_UNREADABLE);
        assertThat(reason(running("3.4.23", "a"), stopped("3.5.36", "a"), "3.4", SILENT))
                .isEmpty();
        assertThat(reason(running("3.4.23", "a"), stopped("3.4.45", "b"), "3.4", SILENT))
                .isEmpty();
        assertThat(reason(running("3.4.45", "a"), stopped("3.5.36", "b"), "3.4", SILENT))
                .isEmpty();
    }

    @Test
    void a_checkpoint_survives_the_journal() {
        Optional<MemberDirectory> directory = Optional.of(new MemberDirectory("/var/lib/etcd/member/snap", "/", "12"));
        Optional<VersionNumber> version = VersionNumber.parse("3.4.45");
        HostCheckpoint checkpoint = new HostCheckpoint(List.of(
                new MemberCheckpoint(
                        "etcd.service", "a", "7", version, version, true, directory, directory, Optional.empty()),
                stopped("3.6.14", "")));

        Value stored = ValueJson.read(new ValueJson(new KnownSecrets()).write(checkpoint.toValue()));

        assertThat(HostCheckpoint.of((Value.MapValue) stored)).isEqualTo(checkpoint);
    }

    private static Optional<GuardVerdict.Reason> reason(
            MemberCheckpoint before, MemberCheckpoint now, String stored, ClusterState cluster) {
        return VersionRules.evaluate(before, now, MinorVersion.parse(stored), cluster)
                .map(GuardVerdict.Denied::reason);
    }

    private static MemberCheckpoint running(String version, String invocation) {
        return member(version, invocation, "7", false);
    }

    private static MemberCheckpoint stopped(String version, String invocation) {
        return member(version, invocation, "", false);
    }

    private static MemberCheckpoint member(String version, String invocation, String pid, boolean readsNextMinor) {
        Optional<VersionNumber> installed = VersionNumber.parse(version);
        return new MemberCheckpoint(
                "etcd.service",
                invocation,
                pid,
                installed.filter(_ -> !pid.isEmpty()),
                installed,
                readsNextMinor,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a cluster of three, in which the members with these versions answer. */
    private static ClusterState cluster(String clusterVersion, boolean downgrading, String... versions) {
        List<ListedMember> listed = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new ListedMember(id, "m" + id, List.of(), List.of(), false))
                .toList();
        List<MemberReport> reports = new ArrayList<>();
        for (String version : versions) {
            int id = reports.size() + 1;
            MemberStatus status = StatusBuilder.member(id)
                    .cluster(7)
                    .version(version)
                    .revision(1)
                    .downgrade(Optional.of(new MemberStatus.Downgrade(downgrading, "")))
                    .build();
            reports.add(
                    new MemberReport.Answered("m" + id, status, clusterVersion, listed, List.of(), Optional.empty()));
        }
        return new ClusterState(reports, Map.of());
    }
}
