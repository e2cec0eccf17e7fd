package dev.rappel.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The time for which a host's service was interrupted. */
final class TimeAxisTest {
    private static final Place RESTART = new Place(0, 0, 0, "h1", "Restart");

    private static Instant at(int seconds) {
        return Samples.AT.plusSeconds(seconds);
    }

    private static String note(Event... events) {
        TimeAxis timeline = new TimeAxis(at(0), at(60), ZoneOffset.UTC);
        return Objects.requireNonNull(timeline.rows(List.of(events)).get("h1")).note();
    }

    private static Event started(int seconds) {
        return new Event.ActStarted(at(seconds), RESTART, 0, Samples.restart(), false);
    }

    private static Event undone(int seconds, Optional<Failure> stuck) {
        return new Event.UndoEnded(at(seconds), "h1", stuck, List.of(), false, Duration.ZERO);
    }

    @Test
    void a_service_that_does_not_start_is_back_once_it_is_rolled_back() {
        assertThat(note(started(1), new Event.UndoStarted(at(4), "h1", 1), undone(9, Optional.empty())))
                .isEqualTo("interrupted for 8.0s including the checks");
    }

    @Test
    void rolling_back_an_interruption_interrupts_again() {
        Step step = new Step.Run(Script.of("true", Duration.ofSeconds(1)));
        assertThat(note(
                        started(1),
                        new Event.ActEnded(at(2), RESTART, 0, Samples.restart(), false, Duration.ofSeconds(1)),
                        new Event.UndoStarted(at(5), "h1", 1),
                        new Event.UndoStepStarted(at(6), RESTART, step),
                        undone(9, Optional.empty())))
                .isEqualTo("interrupted for 4.0s including the checks");
    }

    @Test
    void a_service_that_could_not_be_rolled_back_is_not_back() {
        Failure stuck = Failure.of(Failure.Kind.STUCK, "it does not start");
        assertThat(note(started(1), undone(9, Optional.of(stuck)))).isEqualTo("interrupted since 10:02:12");
    }

    @Test
    void a_member_is_down_from_its_stop_until_a_guard_sees_it_serve() {
        Interruption.Member member = new Interruption.Member("etcd", "h1", "etcd.service", Optional.empty());
        Event stop = new Event.ActStarted(
                at(1),
                RESTART,
                0,
                Samples.restart(),
                false,
                false,
                List.of(new Interruption(member, RunAs.LOGIN, false, true, true, false)));
        Event stopped = new Event.ActEnded(at(2), RESTART, 0, Samples.restart(), false, Duration.ofSeconds(1));

        assertThat(note(stop, stopped)).isEqualTo("interrupted since 10:02:12");
        assertThat(note(stop, stopped, new Event.MemberReturned(at(31), RESTART, member)))
                .isEqualTo("interrupted for 30.0s including the checks");
    }

    @Test
    void a_rollback_ends_the_interruption_even_if_a_command_stays() {
        Failure stays = Failure.of(Failure.Kind.STUCK, "some changes cannot be rolled back");

        assertThat(note(started(1), new Event.ServicesRestored(at(5), "h1"), undone(9, Optional.of(stays))))
                .isEqualTo("interrupted for 4.0s including the checks");
    }

    @Test
    void the_time_between_two_runs_counts_only_if_the_second_has_to_start_the_service() {
        Event lastSeen = new Event.Progress(at(3), RESTART, "waiting");
        Plan plan = new Plan(
                "7K3",
                at(40),
                new PlanRequest(List.of(), List.of(), Optional.empty(), List.of(), List.of(), List.of(), false),
                List.of(),
                List.of());
        Event resumed = new Event.RunStarted(at(40), "second", plan, "", "", 1);
        Act start = Act.quiet(Act.Kind.CHANGE, "app", "start")
                .withAddedEffects(List.of(new ServiceStart(new Disruption.Unit("app"))));

        assertThat(note(started(1), lastSeen, resumed))
                .isEqualTo(
                        "interrupted for 2.0s including the checks, and for an unknown time while no run was watching");
        assertThat(note(
                        started(1),
                        lastSeen,
                        resumed,
                        new Event.ActStarted(at(41), RESTART, 0, start, false),
                        new Event.ActEnded(at(42), RESTART, 0, start, false, Duration.ZERO)))
                .isEqualTo("interrupted for 41.0s including the checks");
    }

    @Test
    void an_outage_lasts_until_its_task_succeeds() {
        Act stop = Act.quiet(Act.Kind.INTERRUPT, "app", "stop")
                .withAddedEffects(List.of(new Disruption(new Disruption.WholeHost(), Disruption.Extent.OUTAGE)));

        assertThat(note(
                        new Event.ActStarted(at(1), RESTART, 0, stop, false),
                        new Event.ActEnded(at(2), RESTART, 0, stop, false, Duration.ZERO),
                        new Event.TaskEnded(at(9), RESTART, Event.TaskEnd.FAILED, "", Duration.ZERO),
                        new Event.TaskEnded(at(41), RESTART, Event.TaskEnd.CHANGED, "", Duration.ZERO)))
                .isEqualTo("interrupted for 40.0s including the checks");
    }

    @Test
    void an_unguarded_unit_is_down_until_a_later_act_starts_it() {
        Act stop = Act.quiet(Act.Kind.INTERRUPT, "app", "stop")
                .withAddedEffects(List.of(new Disruption(new Disruption.Unit("app"), Disruption.Extent.LASTING)));
        Act start = Act.quiet(Act.Kind.CHANGE, "app", "start")
                .withAddedEffects(List.of(new ServiceStart(new Disruption.Unit("app.service"))));

        assertThat(note(
                        new Event.ActStarted(at(1), RESTART, 0, stop, false),
                        new Event.ActEnded(at(2), RESTART, 0, stop, false, Duration.ZERO),
                        new Event.ActEnded(at(21), RESTART, 0, start, false, Duration.ZERO)))
                .isEqualTo("interrupted for 20.0s including the checks");
    }
}
