package dev.rappel.modules.etcd.change.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.Trace34;
import dev.rappel.modules.etcd.Trace34.Moment;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.leadership.LeadershipTransfer;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The time that a restart waits for another member that is not well. */
final class RestartGuardTest {
    private static final ClusterState WELL = Trace34.at(Moment.FINISHED).cluster();
    private static final ClusterState ONE_AWAY =
            Trace34.at(Moment.STARTED_WITHOUT_SWITCH).cluster();

    private final List<String> waits = new ArrayList<>();
    private final LocalHost second = new VirtualTimeHost() {
        @Override
        public String name() {
            return "h2";
        }

        @Override
        public void reportProgress(String what) {
            waits.add(what);
        }
    };

    private GuardVerdict asked(Duration quorumTimeout, ClusterState... seen) throws Exception {
        return asked(quorumTimeout, Optional.empty(), seen);
    }

    private GuardVerdict asked(Duration quorumTimeout, Optional<String> alarms, ClusterState... seen) throws Exception {
        MemberRestartArguments args = new MemberRestartArguments(
                Optional.empty(), false, false, Optional.of(quorumTimeout), alarms, MemberAccess.DEFAULTS);
        Iterator<ClusterState> looks = List.of(seen).iterator();
        return RestartGuard.of(args, Optional.empty()).evaluate(second, looks::next);
    }

    @Test
    void a_member_that_comes_back_in_time_is_waited_for() throws Exception {
        assertThat(asked(Duration.ofMinutes(2), ONE_AWAY, ONE_AWAY, WELL)).isInstanceOf(GuardVerdict.Allowed.class);
        assertThat(waits).hasSize(2).allMatch(w -> w.contains("/120s") && w.endsWith("h1"));
    }

    @Test
    void one_that_stays_away_longer_forbids_the_restart() throws Exception {
        assertThat(asked(Duration.ZERO, ONE_AWAY)).isInstanceOf(GuardVerdict.Denied.class);
        assertThat(waits).isEmpty();

        ClusterState[] polls = Collections.nCopies(601, ONE_AWAY).toArray(ClusterState[]::new);
        assertThat(asked(Duration.ofMinutes(10), polls)).isInstanceOf(GuardVerdict.Denied.class);
        assertThat(waits).hasSize(600).last().asString().contains("(599/600s)");
    }

    @Test
    void an_alarm_that_came_since_the_run_began_forbids_the_restart() throws Exception {
        MemberReport.Answered first = WELL.on("h1").orElseThrow();
        MemberAlarm full = new MemberAlarm(first.status().id(), "NOSPACE");
        ClusterState alarmed = with(first, full);

        assertThat(asked(Duration.ZERO, Optional.of(""), alarmed))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).isEqualTo("h1: alarm NOSPACE"));
        assertThat(asked(Duration.ZERO, Optional.of(full.toString()), alarmed))
                .isInstanceOf(GuardVerdict.Allowed.class);
        assertThat(asked(Duration.ZERO, alarmed)).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void one_that_leads_again_hands_over_first_unless_something_else_forbids_the_restart() throws Exception {
        MemberReport.Answered self = WELL.on("h2").orElseThrow();
        MemberStatus leads = Otherwise.status(self.status(), self.status().id(), false);
        ClusterState led = with(WELL, self, leads, List.of());
        assertThat(asked(Duration.ZERO, led))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.remedy()).hasValueSatisfying(LeadershipTransfer::is));

        MemberAlarm full = new MemberAlarm(self.status().id(), "NOSPACE");
        ClusterState alarmed = with(WELL, self, leads, List.of(full));
        assertThat(asked(Duration.ZERO, Optional.of(""), alarmed))
                .isInstanceOfSatisfying(GuardVerdict.Denied.class, denied -> {
                    assertThat(denied.why()).isEqualTo("h2: alarm NOSPACE");
                    assertThat(denied.remedy()).isEmpty();
                });
    }

    private static ClusterState with(MemberReport.Answered one, MemberAlarm alarm) {
        return with(WELL, one, one.status(), List.of(alarm));
    }

    private static ClusterState with(
            ClusterState state, MemberReport.Answered one, MemberStatus status, List<MemberAlarm> alarms) {
        List<MemberReport> seen = new ArrayList<>(state.reports());
        seen.set(
                seen.indexOf(one),
                new MemberReport.Answered(
                        one.host(), status, one.clusterVersion(), one.members(), alarms, one.readFailure()));
        return new ClusterState(seen, state.controls());
    }
}
