package dev.rappel.modules.etcd.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.Observations;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.SlowCheck;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.testkit.LocalHost;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ComparisonCostTest {
    @Test
    void only_the_comparison_of_a_large_database_is_slow() {
        assertThat(CompareModule.check(1 << 20).effects(SlowCheck.class)).isEmpty();
        assertThat(CompareModule.check(1 << 30).effects(SlowCheck.class)).containsExactly(new SlowCheck());
    }

    @Test
    void revisions_are_compared_once_for_each_observed_state() throws Exception {
        Observations observations = new Observations();
        HostAccess host = new LocalHost() {
            @Override
            public <T> T share(Object question, Duration lifetime, Parallel.Piece<T> ask)
                    throws Failure, InterruptedException {
                return observations.share(RunAs.LOGIN, question, Duration.ofDays(1), ask);
            }
        };
        DataComparator comparator = new DataComparator(new Etcd(host, MemberAccess.DEFAULTS));
        DataComparison first = comparator.revisions(ClusterStates.cluster(3, 1));

        assertThat(comparator.revisions(ClusterStates.cluster(3, 1))).isSameAs(first);
        assertThat(comparator.revisions(ClusterStates.cluster(3, 2))).isNotSameAs(first);
        observations.expire();
        assertThat(comparator.revisions(ClusterStates.cluster(3, 1))).isNotSameAs(first);
    }
}
