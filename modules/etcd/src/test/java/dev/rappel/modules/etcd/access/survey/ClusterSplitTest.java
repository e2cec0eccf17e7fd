package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Host hN has the address 10.0.0.N. */
final class ClusterSplitTest {
    private static final long OLD = 0xa;
    private static final long FIRST = 0xb;
    private static final long SECOND = 0xc;
    private static final long DEFAULT = 0xcdf818194e3a8c32L;
    private static final long BUMPED = 1_000_000_000;

    private final List<MemberReport> reports = new ArrayList<>();
    private final Map<String, RestoreHistory> histories = new HashMap<>();

    @Test
    void a_restored_minority_is_kept_in_either_order_of_the_hosts() {
        serves(OLD, 9, members(OLD, 1, 2, 3), 1, 2);
        serves(FIRST, 9, members(FIRST, 3), 3);
        restored(3, 1, Set.of("a"), Set.of("a"));

        assertThat(problem().seen())
                .isEqualTo("split by a restore: cluster b on h3 (takes writes) was restored from cluster a on h1, h2"
                        + " (takes writes)");
        assertThat(split().orElseThrow().abandonedHosts()).containsExactly("h1", "h2");
        assertThat(ClusterSplit.in(new ClusterState(reports.reversed(), Map.of()), histories))
                .hasValueSatisfying(split -> assertThat(split.abandonedHosts()).containsExactly("h2", "h1"));
    }

    @Test
    void a_restored_majority_includes_the_members_that_joined_later() {
        serves(OLD, 9, members(OLD, 1, 2, 3), 1);
        reports.set(0, ClusterStates.unread((MemberReport.Answered) reports.getFirst(), MemberReason.NO_LEADER, ""));
        serves(FIRST, 9, members(FIRST, 2, 3), 2, 3);
        restored(3, 1, Set.of(), Set.of("a"));

        assertThat(problem().seen()).contains("b on h2, h3 (takes writes)", "from cluster a on h1 (takes no writes)");
    }

    @Test
    void a_cluster_with_an_alarm_takes_no_writes() {
        serves(OLD, 9, members(OLD, 1), 1);
        serves(FIRST, 9, members(FIRST, 2), 2);
        restored(2, 1, Set.of("a"), Set.of());
        MemberReport.Answered full = (MemberReport.Answered) reports.removeFirst();
        reports.add(new MemberReport.Answered(
                "h1",
                full.status(),
                "3.6.0",
                full.members(),
                List.of(new MemberAlarm(1, "NOSPACE")),
                Optional.empty()));

        assertThat(problem().seen()).endsWith("a on h1 (takes no writes)");
    }

    @Test
    void the_lineage_of_two_restores_outranks_their_clocks() {
        serves(OLD, 9, members(OLD, 1), 1);
        serves(FIRST, 9, members(FIRST, 2), 2);
        serves(SECOND, 9, members(SECOND, 3), 3);
        restored(2, 2, Set.of("a"), Set.of());
        restored(3, 1, Set.of("b"), Set.of());

        assertThat(problem().seen()).contains("c on h3 (takes writes) was restored from cluster b on h2", "a on h1");
        assertThat(split().orElseThrow().abandonedHosts()).containsExactly("h2", "h1");
    }

    @Test
    void of_two_restores_of_one_cluster_the_later_is_kept() {
        serves(SECOND, 9, members(SECOND, 2), 2);
        serves(FIRST, 9, members(FIRST, 3), 3);
        restored(2, 2, Set.of("a"), Set.of("a"));
        restored(3, 1, Set.of("a"), Set.of("a"));

        assertThat(problem().seen()).contains("c on h2 (takes writes) was restored later than cluster b on h3");
    }

    @Test
    void a_second_restore_on_an_empty_disk_is_recognized_by_its_address() {
        serves(OLD, 9, members(OLD, 1, 2, 3), 1, 2);
        serves(SECOND, 9, members(SECOND, 3), 3);
        restored(3, 2, Set.of("b"), Set.of());

        assertThat(problem().seen()).contains("c on h3 (takes writes) was restored from cluster a");
    }

    @Test
    void a_restore_without_a_record_is_recognized_by_its_revision_bump() {
        serves(OLD, 900, members(OLD, 1, 2, 3), 1, 2);
        serves(FIRST, BUMPED + 9, members(FIRST, 3), 3);

        assertThat(problem().seen()).contains("b on h3 (takes writes) was restored from cluster a");
    }

    @Test
    void a_restored_member_counts_while_it_is_stopped() {
        serves(OLD, 9, members(OLD, 1, 2, 3), 1, 2);
        stopped(3);
        assertThat(split()).isEmpty();

        restored(3, 1, Set.of("a"), Set.of("a"));
        assertThat(problem().seen()).contains("the data on h3 (stopped, takes no writes) was restored from cluster a");
        assertThat(split().orElseThrow().restoredHosts()).containsExactly("h3");
    }

    @Test
    void stopping_the_abandoned_members_ends_the_split() {
        stopped(1);
        stopped(2);
        stopped(4);
        serves(SECOND, 9, members(SECOND, 3, 4, 5), 3, 5);
        restored(2, 1, Set.of("a"), Set.of("a"));
        restored(3, 2, Set.of("a", "b"), Set.of("a"));
        restored(4, 2, Set.of("a", "b"), Set.of("a"));

        assertThat(split()).isEmpty();
    }

    @Test
    void an_unfinished_restore_is_resumed() {
        serves(OLD, 9, members(OLD, 1, 2, 3), 1, 2);
        stopped(3);
        restored(3, 1, Set.of("a"), Set.of("a"));
        histories.put("h1", new RestoreHistory(Optional.empty(), Optional.of(token(1)), Set.of(), Set.of()));

        assertThat(split().orElseThrow().isUnfinished()).isTrue();
    }

    @Test
    void a_member_of_the_restored_cluster_that_bootstraps_the_old_id_is_a_stray() {
        serves(OLD, 2, members(OLD, 1), 1);
        serves(FIRST, BUMPED, members(FIRST, 1, 2, 3), 2, 3);
        restored(2, 1, Set.of("a"), Set.of("a"));

        assertThat(split()).isEmpty();
    }

    @Test
    void a_host_that_has_joined_an_unrelated_restored_cluster_is_no_split() {
        serves(OLD, 9, members(OLD, 1, 2, 3), 1, 2);
        serves(SECOND, BUMPED, members(SECOND, 3, 4), 3, 4);
        restored(4, 1, Set.of("b"), Set.of("b"));

        assertThat(split()).isEmpty();
    }

    @Test
    void ids_that_unrelated_hosts_share_link_nothing() {
        serves(DEFAULT, 9, members(DEFAULT, 1), 1);
        serves(FIRST, 9, members(FIRST, 2), 2);
        serves(SECOND, 9, members(SECOND, 3), 3);
        serves(OLD, 9, List.of(new ListedMember(4, "h4", List.of("http://127.0.0.1:2380"), List.of(), false)), 4);
        restored(2, 1, Set.of(), Set.of(MemberStatus.hex(DEFAULT)));
        restored(3, 2, Set.of("a"), Set.of(MemberStatus.hex(DEFAULT)));

        assertThat(split()).isEmpty();
    }

    private Optional<ClusterSplit> split() {
        return ClusterSplit.in(new ClusterState(reports, Map.of()), histories);
    }

    private ClusterProblem problem() {
        return split().orElseThrow().problem();
    }

    private static List<ListedMember> members(long cluster, int... hosts) {
        return IntStream.of(hosts)
                .mapToObj(n -> new ListedMember(
                        cluster + 100L * n, "h" + n, List.of("http://10.0.0." + n + ":2380"), List.of(), false))
                .toList();
    }

    private void serves(long cluster, long revision, List<ListedMember> members, int... hosts) {
        for (int n : hosts) {
            long id = members.stream()
                    .filter(member -> member.name().equals("h" + n))
                    .findFirst()
                    .orElseThrow()
                    .id();
            MemberStatus status = StatusBuilder.member(id)
                    .cluster(cluster)
                    .leader(id)
                    .revision(revision)
                    .build();
            reports.add(new MemberReport.Answered("h" + n, status, "3.6.0", members, List.of(), Optional.empty()));
        }
    }

    private void stopped(int host) {
        reports.add(new MemberReport.Unresponsive("h" + host, MemberReason.NOT_RUNNING, "", ""));
    }

    private void restored(int host, int day, Set<String> origins, Set<String> replaced) {
        histories.put("h" + host, new RestoreHistory(Optional.of(token(day)), Optional.empty(), origins, replaced));
    }

    private static String token(int day) {
        return "restored-%d-2026010%dT000000Z".formatted(9 - day, day);
    }
}
