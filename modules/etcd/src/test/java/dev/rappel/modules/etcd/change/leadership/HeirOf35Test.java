package dev.rappel.modules.etcd.change.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.Trace34;
import dev.rappel.modules.etcd.Trace34.Moment;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The next leader while a recorded cluster goes from 3.5.33 to 3.4.45. */
final class HeirOf35Test {
    @Test
    void prefers_a_successor_already_on_3_4() {
        assertThat(heir(Moment.FIRST_DONE)).isEqualTo("h1");
        assertThat(heir(Moment.SECOND_DONE)).isIn("h1", "h2");
    }

    @Test
    void prefers_a_successor_that_will_not_be_interrupted() {
        ClusterState state = Trace34.at(Moment.SECOND_DONE).cluster();
        for (String pending : List.of("h1", "h2")) {
            assertThat(LeadershipTransfer.chooseSuccessor(
                                    LeadershipTransfer.candidates(state, "h3"),
                                    List.of(),
                                    Optional.empty(),
                                    pending::equals,
                                    _ -> false)
                            .orElseThrow()
                            .host())
                    .isNotEqualTo(pending);
        }
    }

    @Test
    void chooses_a_member_whose_disk_is_nearly_full_only_if_there_is_no_other() {
        ClusterState state = Trace34.at(Moment.FIRST_DONE).cluster();

        assertThat(heir(state, Set.of("h1"))).isEqualTo("h2");
        assertThat(heir(state, Set.of("h1", "h2"))).isEqualTo("h1");
    }

    @Test
    void never_chooses_a_corrupt_member() {
        ClusterState state = Trace34.at(Moment.FIRST_DONE).cluster();
        MemberAlarm damage =
                new MemberAlarm(state.on("h1").orElseThrow().status().id(), MemberAlarm.CORRUPT);
        List<MemberReport> seen = Otherwise.alarmed(state, damage);
        assertThat(heir(new ClusterState(seen, state.controls()))).isEqualTo("h2");
    }

    private static String heir(Moment moment) {
        return heir(Trace34.at(moment).cluster());
    }

    private static String heir(ClusterState state) {
        return heir(state, Set.of());
    }

    private static String heir(ClusterState state, Set<String> nearlyFull) {
        return LeadershipTransfer.chooseSuccessor(
                        LeadershipTransfer.candidates(state, "h3"),
                        List.of(),
                        VersionNumber.parse("3.4.45"),
                        _ -> false,
                        nearlyFull::contains)
                .orElseThrow()
                .host();
    }
}
