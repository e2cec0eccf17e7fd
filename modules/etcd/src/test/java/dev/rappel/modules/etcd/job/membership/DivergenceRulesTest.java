package dev.rappel.modules.etcd.job.membership;

import static dev.rappel.modules.etcd.cluster.consistency.Comparisons.byHash;
import static dev.rappel.modules.etcd.cluster.consistency.Comparisons.byRevision;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.cluster.consistency.Comparisons;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DivergenceRulesTest {
    @ParameterizedTest
    @CsvSource({"baa, 1", "aab, 3", "aaab-, 4", "abaca, 2"})
    void a_member_that_the_majority_contradicts_is_removed(String hashes, int member) {
        assertThatCode(() -> remove(byHash(hashes), member)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "baa, 2, same data as the majority",
        "aaa, 2, same data as the majority",
        "aa-, 3, could not be compared",
        "ab, 2, without a majority",
        "ab-, 2, without a majority",
        "abc, 3, without a majority",
        "aabb, 4, without a majority",
        "aab--, 3, without a majority"
    })
    void any_other_voter_stays(String hashes, int member, String why) {
        assertThatThrownBy(() -> remove(byHash(hashes), member)).hasMessageContaining(why);
    }

    @Test
    void equal_revisions_are_no_agreement() {
        DataComparison revisions = byRevision(22, 22, 2);
        assertThatThrownBy(() -> remove(revisions, 3)).hasMessageContaining("without a majority");
        assertThat(DivergenceRules.dissents(
                        revisions, revisions.cluster().listed().getLast()))
                .isFalse();
    }

    @Test
    void a_lost_member_is_removed_only_if_the_others_agree() throws Failure {
        DivergenceRules.requireMajority(byHash("aa-"));
        assertThatThrownBy(() -> DivergenceRules.requireMajority(byHash("ab-"))).isInstanceOf(Failure.class);
        assertThatThrownBy(() -> DivergenceRules.requireMajority(byHash("a--"))).isInstanceOf(Failure.class);
    }

    @Test
    void an_intact_voter_leaves_only_a_cluster_that_agrees() throws Failure {
        List<ListedMember> second = List.of(ClusterStates.cluster(2, 1).listed().getLast());
        DivergenceRules.requireSafeLeave(byHash("aa"), second);
        DivergenceRules.requireSafeLeave(byHash("aba"), second);
        assertThatThrownBy(() -> DivergenceRules.requireSafeLeave(byHash("ab"), second))
                .isInstanceOf(Failure.class);
        assertThatThrownBy(() -> DivergenceRules.requireSafeLeave(byHash("baa"), second))
                .isInstanceOf(Failure.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aab", "ab", "aa-", "---"})
    void the_alarm_stays_unless_all_voters_agree(String hashes) throws Failure {
        DivergenceRules.requireUnanimity(byHash("aa"));
        assertThatThrownBy(() -> DivergenceRules.requireUnanimity(byHash(hashes)))
                .hasMessageContaining("alarm stays");
    }

    @Test
    void a_learner_that_the_alarm_names_is_removed_first() throws Failure {
        ClusterState cluster = new ClusterState(
                Otherwise.alarmed(Comparisons.withLearner(4), new MemberAlarm(4, MemberAlarm.CORRUPT)), Map.of());

        assertThatThrownBy(() -> DivergenceRules.requireUnanimity(byHash(cluster, "aaa")))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.help()).endsWith("etcd_remove=h4"));
        remove(byHash(cluster, "aaa"), 4);
    }

    private static void remove(DataComparison comparison, int member) throws Failure {
        DivergenceRules.requireDissent(
                comparison, List.of(comparison.cluster().listed().get(member - 1)));
    }
}
