package dev.rappel.modules.etcd.job.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.start.PathFacts;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RestoredClusterTest {
    private static final Instant NOW = Instant.parse("2026-12-24T01:30:28Z");
    private static final SnapshotSummary SNAPSHOT = snapshot(Optional.of(new MinorVersion(3, 6)), Optional.empty());

    private final MemberToRestore a = member("a", Map.of());
    private final MemberToRestore b = member("b", Map.of());
    private final MemberToRestore c = member("c", Map.of());
    private final String first = cluster(false, a, b, c).token().text();

    @Test
    void a_new_cluster_has_all_members_and_a_token_of_its_own() {
        RestoredCluster cluster = cluster(false, a, b, c);
        assertThat(cluster.initialCluster()).isEqualTo("a=http://a:2380,b=http://b:2380,c=http://c:2380");
        assertThat(first).startsWith("restored-").endsWith("-20261224T013028Z");
        assertThat(cluster.problems()).isEmpty();
    }

    @Test
    void a_run_that_was_interrupted_resumes_with_its_cluster() {
        assertThat(later(false, a.prepared(first), b, c)).isEqualTo(first);
        assertThat(later(false, a.restored(first), b.prepared(first), c)).isEqualTo(first);
        assertThat(later(false, started(a), b.restored(first), c.restored(first)))
                .isEqualTo(first);
        assertThat(later(true, started(a), started(b), c.prepared(first))).isEqualTo(first);
    }

    @Test
    void an_interrupted_second_restore_resumes_with_its_cluster() {
        String second = later(false, started(a), started(b), started(c));
        List<MemberToRestore> twoOfThree = List.of(
                started(a).restored(second),
                started(b).restored(second),
                started(c).prepared(second));
        for (boolean whileServing : List.of(false, true)) {
            RestoredCluster again = RestoredCluster.of(SNAPSHOT, twoOfThree, true, whileServing, NOW.plusSeconds(120));
            assertThat(again.token().text()).isEqualTo(second);
            assertThat(again.lacksMembers()).isTrue();
        }
        List<MemberToRestore> oneStaged = List.of(started(a).prepared(second), started(b), started(c));
        assertThat(RestoredCluster.of(SNAPSHOT, oneStaged, false, false, NOW.plusSeconds(120))
                        .token()
                        .text())
                .isEqualTo(second);
        List<MemberToRestore> copyLost =
                List.of(started(a).restored(second), started(b).restored(second), started(c));
        assertThat(RestoredCluster.of(SNAPSHOT, copyLost, true, false, NOW.plusSeconds(120))
                        .token()
                        .text())
                .isNotIn(first, second);
    }

    @Test
    void only_the_data_of_this_restore_waives_the_space_check() {
        MemberToRestore full = member("a", Map.of("free", "1"));
        assertThat(cluster(false, full.prepared(first), b, c).problems()).isEmpty();
        assertThat(RestoredCluster.of(
                                SNAPSHOT,
                                List.of(started(full), started(b), started(c)),
                                false,
                                false,
                                NOW.plusSeconds(60))
                        .problems())
                .singleElement()
                .extracting(ClusterProblem::seen)
                .asString()
                .contains("free at /data");
    }

    @Test
    void a_resumed_restore_keeps_its_token_even_while_serving() {
        RestoredCluster resumed = resumed(started(a), started(b), started(c));
        assertThat(resumed.token().text()).isEqualTo(first);
        assertThat(resumed.resumeProblems()).isEmpty();
    }

    @Test
    void a_restore_that_is_resumed_without_a_host_starts_over_only_if_no_member_has_started() {
        assertThat(resumed(started(a), started(b)).token().text()).isEqualTo(first);
        assertThat(tokenWithoutQuorum(started(a), true)).isEqualTo(first);
        assertThat(tokenWithoutQuorum(a.prepared(first), true)).isNotEqualTo(first);
        assertThat(tokenWithoutQuorum(started(a), false)).as("another snapshot").isNotEqualTo(first);
    }

    private String tokenWithoutQuorum(MemberToRestore remaining, boolean sameSnapshot) {
        return RestoredCluster.of(SNAPSHOT, List.of(remaining), false, true, NOW.plusSeconds(60))
                .resuming(new RestoreToken(first), sameSnapshot)
                .token()
                .text();
    }

    @Test
    void a_resumed_restore_is_blocked_instead_of_starting_over() {
        assertThat(resumed(started(a), started(b), c).resumeProblems())
                .singleElement()
                .extracting(ClusterProblem::seen)
                .asString()
                .contains("lost its copy");
        assertThat(resumed(a.restored("restored-ab-20270101T000000Z"), b, c).resumeProblems())
                .singleElement()
                .extracting(ClusterProblem::seen)
                .asString()
                .contains("later restore");
    }

    private RestoredCluster resumed(MemberToRestore... members) {
        return RestoredCluster.of(SNAPSHOT, List.of(members), true, true, NOW.plusSeconds(60))
                .resuming(new RestoreToken(first), true);
    }

    @Test
    void a_finished_one_is_left_as_it_is() {
        assertThat(later(true, started(a), started(b), started(c))).isEqualTo(first);
    }

    @Test
    void nobody_joins_who_has_lost_what_it_agreed_to() {
        assertThat(later(false, started(a), b, c)).isNotEqualTo(first);
        assertThat(later(true, started(a), started(b), c)).isNotEqualTo(first);
    }

    @Test
    void the_same_snapshot_serves_for_a_second_loss() {
        assertThat(later(false, started(a), started(b), started(c))).isNotEqualTo(first);
    }

    @Test
    void another_snapshot_or_other_members_make_another_cluster() {
        assertThat(later(false, a.prepared(first), b)).isNotEqualTo(first);
    }

    @Test
    void revisions_jump_only_where_all_can_do_it() {
        MemberToRestore can = member("a", Map.of("bumps", "yes"));
        assertThat(cluster(false, can, member("b", Map.of("bumps", "yes"))).bumpRevision())
                .isPositive();
        assertThat(cluster(false, can, b).bumpRevision()).isZero();
    }

    @Test
    void what_a_host_lacks_is_named() {
        MemberToRestore full = member("a", Map.of("free", "1"));
        assertThat(cluster(false, full).problems())
                .singleElement()
                .extracting(ClusterProblem::seen)
                .asString()
                .contains("free at /data");
    }

    /** As one that a timer took before the downgrade, with nothing beside it. */
    @Test
    void data_of_a_newer_etcd_is_reported_without_a_text_beside_it() {
        for (int minor = 5; minor <= 7; minor++) {
            SnapshotSummary plain = snapshot(Optional.empty(), Optional.of(new MinorVersion(3, minor)));
            assertThat(a.blocker(plain, new RestoreToken(first)).isPresent()).isEqualTo(minor == 7);
        }
    }

    @Test
    void several_members_must_find_each_other() {
        MemberToRestore local = member("localhost", Map.of());
        assertThat(cluster(false, local).problems()).isEmpty();
        assertThat(cluster(false, a, local).problems())
                .singleElement()
                .extracting(ClusterProblem::seen)
                .isEqualTo("the other members cannot reach it at http://localhost:2380");
    }

    @Test
    void those_of_one_machine_do_at_ports_of_their_own() {
        MemberToRestore first = member("one", Map.of(), "", "http://127.0.0.1:2380");
        MemberToRestore second = member("two", Map.of(), "", "http://127.0.0.1:3380");
        MemberToRestore same = member("two", Map.of(), "", "http://127.0.0.1:2380");
        assertThat(cluster(false, first, second).problems()).isEmpty();
        assertThat(cluster(false, first, same).problems()).isNotEmpty();
        assertThat(cluster(false, first, second, a).problems()).isNotEmpty();
    }

    private static SnapshotSummary snapshot(Optional<MinorVersion> member, Optional<MinorVersion> storage) {
        return RestoreFixtures.snapshot(member, storage, Optional.empty());
    }

    /** One whose etcd has run with the restored data. */
    private MemberToRestore started(MemberToRestore member) {
        Map<String, String> state = new HashMap<>(member.restored(first).state());
        state.put("started", "yes");
        return new MemberToRestore(
                member.host(), member.member(), state, member.data(), member.paths(), Optional.empty());
    }

    private static String later(boolean serves, MemberToRestore... members) {
        return RestoredCluster.of(SNAPSHOT, List.of(members), serves, false, NOW.plusSeconds(60))
                .token()
                .text();
    }

    private static RestoredCluster cluster(boolean serves, MemberToRestore... members) {
        return RestoredCluster.of(SNAPSHOT, List.of(members), serves, false, NOW);
    }

    private static MemberToRestore member(String name, Map<String, String> more) {
        return member(name, more, "");
    }

    private static MemberToRestore member(String name, Map<String, String> more, String flag) {
        return member(name, more, flag, "http://" + name + ":2380");
    }

    private static MemberToRestore member(String name, Map<String, String> more, String flag, String url) {
        Map<String, String> state = new HashMap<>(more);
        String free = Objects.requireNonNullElse(state.remove("free"), "unknown");
        Member member = TestMember.of(
                TestMember.unit("""
                    [Service]
                    ExecStart=/usr/bin/etcd --name %1$s --data-dir /data --initial-advertise-peer-urls %3$s %2$s
                    """.formatted(name, flag, url)),
                "binary etcd 00 3.6.14 - /usr/bin/etcd",
                "binary etcdutl 00 3.6.14 - /usr/bin/etcdutl");
        return new MemberToRestore(
                name, member, state, StoredData.NONE, PathFacts.parse("mount:/\t" + free + " rw /"), Optional.empty());
    }
}
