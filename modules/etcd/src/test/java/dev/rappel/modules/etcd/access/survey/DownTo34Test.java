package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.Trace34;
import dev.rappel.modules.etcd.Trace34.Moment;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The health of a cluster at each moment of a recorded roll from 3.5.33 to 3.4.45. */
final class DownTo34Test {
    private static final Set<Moment> H3_LEADS = EnumSet.of(
            Moment.AT_REST, Moment.PUT_BACK, Moment.FIRST_JUST_STARTED, Moment.FIRST_DONE, Moment.SECOND_DONE);

    private static final Set<Moment> H1_LEADS =
            EnumSet.of(Moment.LEADERSHIP_MOVED, Moment.LAST_JUST_STARTED, Moment.FINISHED);

    @ParameterizedTest
    @EnumSource(value = Moment.class, names = "STARTED_WITHOUT_SWITCH", mode = EnumSource.Mode.EXCLUDE)
    void a_complete_cluster_is_healthy_with_mixed_versions(Moment moment) {
        assertThat(ClusterHealthCheck.findings(Trace34.at(moment).cluster())).isEmpty();
    }

    @Test
    void a_member_that_did_not_start_is_the_only_thing_that_is_wrong() {
        ClusterState state = Trace34.at(Moment.STARTED_WITHOUT_SWITCH).cluster();
        assertThat(ClusterHealthCheck.findings(state))
                .singleElement()
                .satisfies(f -> assertThat(f.who()).isEqualTo("h1"));
    }

    @ParameterizedTest
    @EnumSource(value = Moment.class, names = "STARTED_WITHOUT_SWITCH", mode = EnumSource.Mode.EXCLUDE)
    void followers_may_stop_and_the_leader_transfers_leadership_first(Moment moment) throws Exception {
        ClusterState state = Trace34.at(moment).cluster();
        String leader = state.leader().orElseThrow().host();
        if (H3_LEADS.contains(moment)) {
            assertThat(leader).isEqualTo("h3");
        } else if (H1_LEADS.contains(moment)) {
            assertThat(leader).isEqualTo("h1");
        }
        for (String host : Trace34.HOSTS) {
            GuardVerdict verdict = ClusterStates.verdict(state, host);
            if (host.equals(leader)) {
                assertThat(verdict)
                        .isInstanceOfSatisfying(
                                GuardVerdict.Denied.class,
                                d -> assertThat(d.why()).isEqualTo(host + " is the leader"));
            } else {
                assertThat(verdict).as(host).isInstanceOf(GuardVerdict.Allowed.class);
            }
        }
    }

    @Test
    void while_one_is_down_only_that_one_may_be_touched() throws Exception {
        ClusterState state = Trace34.at(Moment.STARTED_WITHOUT_SWITCH).cluster();
        assertThat(ClusterStates.verdict(state, "h1")).isInstanceOf(GuardVerdict.Allowed.class);
        for (String host : List.of("h2", "h3")) {
            assertThat(ClusterStates.verdict(state, host))
                    .isInstanceOfSatisfying(
                            GuardVerdict.Denied.class, d -> assertThat(d.why()).endsWith("needed; unhealthy: h1"));
        }
    }

    /** 3.4 and 3.5 tell neither, and a number above 2^63 is still a number. */
    @Test
    void fields_that_old_versions_omit_are_empty() {
        for (Moment moment : Moment.values()) {
            for (MemberReport.Answered a : Trace34.at(moment).cluster().answered()) {
                assertThat(a.status().storage()).isEmpty();
                assertThat(a.status().downgrade()).isEmpty();
            }
        }
        MemberStatus first =
                Trace34.at(Moment.FINISHED).cluster().on("h1").orElseThrow().status();
        assertThat(MemberStatus.hex(first.id())).isEqualTo("8b1cf3e9498a1b00");
        assertThat(first.isLeader()).isTrue();
    }
}
