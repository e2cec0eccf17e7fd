package dev.rappel.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.fleet.ServiceHealth.Observed;
import dev.rappel.engine.host.UnitStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ServiceHealthTest {
    private static Observed unit(String name, boolean member, String state) {
        return new Observed("h1", member, new UnitStatus(name, List.of(("ActiveState=" + state).split(" "))));
    }

    private static ServiceHealth health(Observed... units) {
        return new ServiceHealth(List.of(units), List.of());
    }

    @Test
    void a_member_is_expected_after_a_change_unless_the_change_has_stopped_it() {
        List<RunningService> before = health(unit("broken", true, "active"), unit("removed", true, "active"))
                .running();
        ServiceHealth after = health(
                unit("broken", false, "active"), unit("web", false, "active"), unit("removed", false, "inactive"));

        assertThat(after.problems(after.expectedAfter(before, List.of())))
                .containsExactly("h1: broken is running, but is not a healthy member of its cluster");
    }

    @Test
    void a_started_unit_is_expected_even_if_it_is_already_down() {
        ServiceHealth after = health(
                unit("crashed", false, "failed"),
                unit("exited", false, "inactive"),
                unit("scripted", false, "inactive"),
                unit("oneshot", false, "inactive Type=oneshot"));
        List<StartedUnit> started = List.of(
                new StartedUnit("h1", "crashed", false),
                new StartedUnit("h1", "exited", true),
                new StartedUnit("h1", "scripted", false),
                new StartedUnit("h1", "oneshot", true));

        assertThat(after.problems(after.expectedAfter(List.of(), started)))
                .containsExactly("h1: crashed is not running", "h1: exited is not running");
    }

    @Test
    void a_crash_is_reported_once_and_a_missing_service_every_time() {
        List<RunningService> expected = health(
                        unit("web", false, "active InvocationID=a NRestarts=3"), unit("db", false, "active"))
                .running();
        ServiceHealth now = health(unit("web", false, "active InvocationID=b NRestarts=1"));

        assertThat(now.problems(expected)).hasSize(2);
        assertThat(now.problems(now.recount(expected))).containsExactly("h1: db is not running");
    }

    @Test
    void a_healthy_member_needs_no_unit() {
        ServiceHealth pod = health(unit("etcd", true, "inactive LoadState=not-found"));
        ServiceHealth gone = health(unit("etcd", false, "inactive LoadState=not-found"));

        assertThat(pod.problems(pod.running())).isEmpty();
        assertThat(gone.problems(pod.running())).containsExactly("h1: etcd is not running");
    }
}
