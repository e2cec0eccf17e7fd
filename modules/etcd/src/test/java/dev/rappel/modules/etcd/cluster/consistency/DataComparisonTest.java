package dev.rappel.modules.etcd.cluster.consistency;

import static dev.rappel.modules.etcd.cluster.consistency.Comparisons.byHash;
import static dev.rappel.modules.etcd.cluster.consistency.Comparisons.byRevision;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.AcceptingHost;
import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.Trace34;
import dev.rappel.modules.etcd.access.rpc.DataHash;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DataComparisonTest {
    @ParameterizedTest
    @CsvSource({"baa, h1", "aab, h3", "aaab-, h4", "abaca, 'h2,h4'"})
    void members_that_a_majority_contradicts_are_replaced(String hashes, String members) {
        assertThat(byHash(hashes).membersToReplace()).containsExactly(members.split(","));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ab", "ab-", "abc", "aabb", "aab--", "aabb-"})
    void without_a_majority_of_all_voters_no_member_is_blamed(String hashes) {
        assertThat(byHash(hashes).dissenters()).isEmpty();
        assertThat(byHash(hashes).differences()).singleElement().satisfies(problem -> {
            assertThat(problem.who()).isEqualTo("the cluster");
            assertThat(problem.help()).contains("keep the data of every member");
        });
    }

    @Test
    void revisions_name_the_member_whether_it_is_behind_or_ahead() {
        assertThat(ClusterProblem.seen(byRevision(22, 22, 2).differences()))
                .isEqualTo("h3: its data differs from that of h1, h2 (revision 2 instead of 22)");
        assertThat(byRevision(22, 2, 2).dissenters())
                .extracting(MemberReport::host)
                .containsExactly("h1");
        assertThat(byRevision(22, 22, 22).isDiverged()).isFalse();
    }

    @Test
    void learners_are_replaced_too() {
        assertThat(byHash(Comparisons.withLearner(4), "baa").membersToReplace()).containsExactly("h1", "h4");
    }

    @Test
    void a_difference_blocks_every_roll() {
        assertThatThrownBy(() -> judge(byHash("ab-"), true)).hasMessageContaining("not hold the same data");
    }

    @Test
    void the_voters_that_answer_are_enough() throws Failure {
        assertThat(judge(byHash("aa-"), false)).isEmpty();
        assertThat(judge(byHash("a"), false)).isEmpty();
    }

    @Test
    void without_a_comparison_only_an_optional_check_or_an_alarm_lets_the_roll_go_on() throws Failure {
        ClusterState full = new ClusterState(
                Otherwise.alarmed(ClusterStates.cluster(3, 1), new MemberAlarm(1, "NOSPACE")), Map.of());
        DataComparison two = byHash("aa-");
        DataComparison timedOut =
                new DataComparison(two.cluster(), two.groups(), List.of(new ClusterProblem("h3", "timed out", "")));

        assertThatThrownBy(() -> judge(byHash("a--"), false)).hasMessageContaining("cannot be compared");
        assertThatThrownBy(() -> judge(timedOut, false)).hasMessageContaining("h3: timed out");
        assertThat(judge(timedOut, true)).singleElement().isInstanceOf(Note.class);
        assertThat(judge(byHash("---"), true)).singleElement().isInstanceOf(Note.class);
        assertThat(judge(byHash(full, "a--"), false)).singleElement().isInstanceOf(Note.class);
    }

    @Test
    void the_operator_can_accept_a_roll_without_a_comparison() throws Failure {
        AcceptingHost accepting = new AcceptingHost("etcd-not-compared");
        CompareModule.judge(accepting, byHash("a--"), false, false);
        AcceptingHost waiving = new AcceptingHost();
        CompareModule.judge(waiving, byHash("a--"), true, true);

        assertThat(Notices.of(accepting.recorded).hazards()).singleElement().matches(Hazard::isAcceptedByOption);
        assertThat(Notices.of(waiving.recorded).hazards())
                .extracting(Hazard::acceptance)
                .containsExactly(Optional.of("etcd_comparison_optional"));
    }

    private static List<Notice> judge(DataComparison comparison, boolean optional) throws Failure {
        AcceptingHost host = new AcceptingHost();
        CompareModule.judge(host, comparison, optional, false);
        return host.recorded;
    }

    @Test
    void hashes_are_comparable_only_over_the_same_revisions() {
        DataHash first = new DataHash(1, 7, 10, 50);
        assertThat(HashRound.areComparable(List.of(first, new DataHash(2, 8, 10, 51)), 50))
                .isTrue();
        assertThat(HashRound.areComparable(List.of(first, new DataHash(2, 8, 10, 51)), 0))
                .isFalse();
        assertThat(HashRound.areComparable(List.of(first, new DataHash(2, 8, 20, 50)), 50))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(value = Trace34.Moment.class, names = "STARTED_WITHOUT_SWITCH", mode = EnumSource.Mode.EXCLUDE)
    void etcd_3_4_and_3_5_have_the_same_hash_of_the_same_data(Trace34.Moment moment) {
        Trace34 trace = Trace34.at(moment);
        SequencedMap<MemberReport.Answered, DataHash> hashes = new LinkedHashMap<>();
        trace.hashes()
                .forEach(hash -> hashes.put(trace.cluster().byId(hash.member()).orElseThrow(), hash));

        assertThat(HashRound.groups(hashes, 21)).hasSize(1);
    }
}
