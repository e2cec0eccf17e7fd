package dev.rappel.modules.etcd.change.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MemberStopModuleTest {
    private static final ModuleCall<MemberStopArguments> STOP =
            ModuleCall.of(new MemberStopArguments(Optional.empty(), MemberAccess.DEFAULTS));
    private static final ModuleCall<MemberRestartArguments> START = ModuleCall.of(new MemberRestartArguments(
            Optional.empty(), false, false, Optional.empty(), Optional.empty(), MemberAccess.DEFAULTS));
    private static final Disruption.Unit UNIT = new Disruption.Unit("etcd.service");
    private static final Member RUNNING = TestMember.of(
            "property Id=etcd.service",
            "property ActiveState=active",
            "property SubState=running",
            "property InvocationID=a1",
            "binary etcd 00 3.7.1 - /bin/etcd",
            "pid 7",
            "exe_sha 00",
            "exe_version 3.7.1",
            "cwd /",
            "cmdline /bin/etcd");

    private final MemberStopModule stop = new MemberStopModule(BinaryVersionCache.none());
    private final MemberRestartModule start = new MemberRestartModule(BinaryVersionCache.none());

    private Change<MemberStopModule.State> planStop(Member member, Act... earlier) {
        return stop.diff(stop.predict(MemberStopModule.state(member), STOP, List.of(earlier)), STOP);
    }

    private Change<RestartNeed> planStart(Member member, Act... earlier) {
        return start.diff(start.predict(RestartNeed.of(member), START, List.of(earlier)), START);
    }

    private static Act act(Change<?> change) {
        return ((Change.Some<?>) change).acts().getFirst();
    }

    @Test
    void a_running_member_is_stopped_once_and_stays_down() {
        Act stopped = act(planStop(RUNNING));
        assertThat(stopped.effects(Disruption.class)).containsExactly(new Disruption(UNIT, Disruption.Extent.LASTING));
        assertThat(planStop(RUNNING, stopped)).isInstanceOf(Change.None.class);
        assertThat(planStop(RUNNING.stopped())).isInstanceOf(Change.None.class);
    }

    @Test
    void a_start_after_a_planned_stop_is_no_second_disruption() {
        Act binary = Act.quiet(Act.Kind.CHANGE, "/bin/etcd", "3.7.1 → 3.6.14");
        Act started = act(planStart(RUNNING, act(planStop(RUNNING)), binary));
        assertThat(started.disrupts()).isFalse();
        assertThat(started.effects(ServiceStart.class)).containsExactly(new ServiceStart(UNIT));
    }

    @Test
    void a_planned_start_by_any_module_is_predicted() {
        Act started = Act.quiet(Act.Kind.CHANGE, "etcd.service", "start")
                .withAddedEffects(List.of(new PlannedUnitState("etcd.service", true)));
        assertThat(planStart(RUNNING.stopped(), started)).isInstanceOf(Change.None.class);
        assertThat(planStop(RUNNING.stopped(), started)).isInstanceOf(Change.Some.class);
    }

    @Test
    void a_static_pod_is_stopped_only_while_its_kubelet_runs() {
        String manifest = TestMember.pod("/etcd.yaml", "3.7.1", "kind: Pod\n");
        assertThat(act(planStop(TestMember.of(
                                "property ActiveState=active", "kubelet ActiveState=active", "pid 7", manifest)))
                        .effects(Disruption.class))
                .containsExactly(new Disruption(new Disruption.Container("etcd"), Disruption.Extent.LASTING));
        assertThat(planStop(TestMember.of(
                        "property ActiveState=active", "kubelet ActiveState=inactive", "pid 7", manifest)))
                .isInstanceOf(Change.Blocked.class);
    }
}
