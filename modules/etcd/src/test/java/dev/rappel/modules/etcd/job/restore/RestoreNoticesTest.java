package dev.rappel.modules.etcd.job.restore;

import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.NOW;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.data;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.host;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.snapshotOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.job.snapshot.SnapshotReader;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RestoreNoticesTest {
    @Test
    void the_time_of_the_file_is_not_given_as_the_time_of_the_snapshot() {
        RestoredCluster cluster =
                RestoredCluster.of(snapshotOf("c1"), List.of(host("a", data("c1", Set.of(), 900))), false, false, NOW);
        RestorePreflightModule module =
                new RestorePreflightModule(TestMember.discovery(), new SnapshotReader(Path.of("unused")));
        RestorePreflightArguments args = new RestorePreflightArguments(
                "s.db",
                false,
                Optional.empty(),
                Optional.empty(),
                false,
                Duration.ZERO,
                Waivers.NONE,
                MemberAccess.DEFAULTS);

        assertThat(RestoreNotices.of(cluster, List.of(), false))
                .filteredOn(act -> act.subject().equals("data loss"))
                .singleElement()
                .extracting(Act::line)
                .asString()
                .contains("since revision 7", "time is unknown");
        assertThat(module.message(
                                new RestorePreflightModule.State(
                                        cluster,
                                        List.of(),
                                        List.of(),
                                        new RestoredStartCheck.Result(List.of(), Notices.NONE),
                                        false,
                                        Optional.empty()),
                                ModuleCall.of(args))
                        .orElseThrow()
                        .toString())
                .contains("age is unknown; it ends at revision 7, and the hosts' data at 900");
    }

    @Test
    void the_plan_warns_if_clients_may_have_seen_a_higher_revision() {
        StoredData known = data("c1", Set.of(), 900);
        assertThat(revisions(known, Optional.empty())).doesNotContain("warning");
        assertThat(revisions(known, Optional.of(1000L)))
                .contains("bumped by 1000")
                .doesNotContain("warning");
        assertThat(revisions(known, Optional.of(10L))).contains("warning: the revision decreases from 900 to 17");
        assertThat(revisions(StoredData.NONE, Optional.empty()))
                .contains("warning: no host's revision can be read", "etcd_restore_bump_revision");
        assertThat(revisions(StoredData.NONE, Optional.of(1000L))).doesNotContain("warning");
    }

    @Test
    void the_plan_warns_about_a_unit_that_would_not_start_at_boot() {
        MemberToRestore enabled = host("a", StoredData.NONE);
        MemberToRestore disabled = new MemberToRestore(
                "a",
                TestMember.of(
                        TestMember.unit("[Service]\nExecStart=/usr/bin/etcd --name a --data-dir /data\n"),
                        "property UnitFileState=disabled",
                        "binary etcdutl 00 3.6.14 - /usr/bin/etcdutl",
                        "binary etcd 00 3.6.14 - /usr/bin/etcd"),
                enabled.state(),
                StoredData.NONE);

        assertThat(unitNotices(enabled)).isEmpty();
        assertThat(unitNotices(disabled)).singleElement().asString().contains("systemctl enable etcd.service");
    }

    private static List<String> unitNotices(MemberToRestore member) {
        return RestoreNotices.of(
                        RestoredCluster.of(snapshotOf("c1"), List.of(member), false, false, NOW), List.of(), false)
                .stream()
                .filter(act -> act.subject().equals("unit"))
                .map(Act::line)
                .toList();
    }

    @Test
    void the_plan_warns_about_revisions_that_lua_clients_round() {
        assertThat(revisions(data("c1", Set.of(), RevisionBump.LUA_LIMIT), Optional.empty()))
                .contains("more than 14 digits");
    }

    private static String revisions(StoredData data, Optional<Long> bump) {
        RestoredCluster cluster = RestoredCluster.of(snapshotOf("c1"), List.of(host("a", data)), false, false, NOW);
        return RestoreNotices.of(cluster.withRequestedBump(bump), List.of(), false).stream()
                .filter(act -> act.subject().equals("revisions"))
                .findFirst()
                .orElseThrow()
                .line();
    }
}
