package dev.rappel.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.simulation.Scenario.PlaySpec;
import dev.rappel.engine.simulation.TaskSpec.Call;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates every kill point of scenarios that few seeds generate. */
@Tag("slow")
final class RareScenariosTest {
    private static final List<String> HOSTS = List.of("h1", "h2", "h3");

    @TempDir(factory = SimulationTest.InMemory.class)
    Path directory;

    @Test
    void a_host_whose_rollback_has_started_its_member_keeps_its_place_in_the_order() throws Exception {
        PlaySpec play = play(
                0,
                call("t1", "exec", "secretly: stop"),
                call("t2", "unit", "state: started"),
                call("t3", "unit", "state: stopped"),
                call("t4", "unit", "state: started"));

        simulate("h3", false, List.of(play), new Fault(Fault.Kind.TASK_FAILS, "t2", "h2", ""));
    }

    @Test
    void a_leader_goes_last_even_if_it_was_down_during_planning() throws Exception {
        PlaySpec first = play(
                1,
                call("t1", "exec", "secretly: stop"),
                call("t2", "unit", "state: started"),
                call("t3", "exec", "writes: a"));

        simulate("h3", true, List.of(first, play(1, call("t4", "unit", "state: restarted"))));
    }

    @Test
    void a_leader_is_held_back_until_the_others_are_where_they_were_at_the_kill() throws Exception {
        PlaySpec play = new PlaySpec(
                0,
                List.of(
                        call("t1", "put", "path: a, content: two").with("when: \"inventory_hostname == 'h3'\""),
                        call("t2", "exec", "item: once"),
                        call("t3", "put", "path: a, content: two").with("notify: t4")),
                List.of(call("t4", "unit", "state: restarted")));

        simulate("h1", true, List.of(play));
    }

    @ParameterizedTest
    @EnumSource(names = {"LATE_CRASH", "LATE_RESPAWN"})
    void a_kill_does_not_hide_a_crash(Fault.Kind kind) throws Exception {
        PlaySpec play = play(1, call("t1", "unit", "state: restarted"));

        simulate("h3", false, List.of(play), new Fault(kind, "t1", "h1", ""));
    }

    @Test
    void a_crash_after_the_resumed_plan_is_not_taken_for_an_unplanned_change() throws Exception {
        PlaySpec play = play(1, call("t1", "unit", "state: restarted"), call("t2", "exec", "item: once"));

        simulate("h3", false, List.of(play), new Fault(Fault.Kind.LATE_CRASH, "t2", "h1", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "30430, a kill between the repair of an earlier task and the task that it overwrites",
        "1030045, a second rollback of two edits of one file",
        "1030288, an early handover after the command of a killed run",
        "1030597, a reverted edit that was made again and replaced",
        "1050176, a kill after a handover that may have overwritten what a command wrote",
        "1050459, a repeated restart that precedes a reverted edit",
        "1050806, an undo whose handover rewrites a file that was as before",
        "1050821, a handover after the command of a killed run on a host without edits",
        "1050982, a kill between two edits after a play that has stopped the leader",
        "1637984, a rollback that reverts one write of a file and keeps an older one"
    })
    void generated_scenarios_that_have_found_a_fault_still_pass(long seed, String situation) throws Exception {
        Simulation.Result result =
                new Simulation(ScenarioGenerator.generate(seed), directory).runUntil(soFar -> soFar.trials() >= 7);

        assertThat(result.violations()).as(situation).isEmpty();
    }

    @Test
    void a_command_does_not_hide_a_crash() throws Exception {
        PlaySpec play = play(0, call("t1", "unit", "state: restarted"), call("t2", "exec", "item: once"));

        simulate("h3", false, List.of(play), new Fault(Fault.Kind.CRASH, "t2", "h3", ""));
    }

    @Test
    void the_last_command_of_a_run_does_not_leave_a_member_failed() throws Exception {
        PlaySpec play = play(0, call("t1", "exec", "item: once"));

        simulate("h3", false, List.of(play), new Fault(Fault.Kind.CRASH, "t1", "h3", ""));
    }

    @Test
    void an_edit_is_checked_after_a_command_has_stopped_the_leader() throws Exception {
        PlaySpec play = play(
                1,
                call("t1", "exec", "secretly: stop"),
                call("t2", "unit", "state: started"),
                call("t3", "put", "path: a, content: one"),
                call("t4", "exec", "item: once"));

        simulate("h3", true, List.of(play));
    }

    @Test
    void no_command_starts_a_member_whose_edit_a_failover_has_reverted() throws Exception {
        PlaySpec edit = play(1, call("t1", "put", "path: a, content: two"));
        PlaySpec restart = play(1, call("t2", "exec", "secretly: stop"), call("t3", "exec", "secretly: start"));

        simulate("h1", true, List.of(edit, restart));
    }

    /** The resumed run hands over at the leader's first task, and only then skips the followers' finished second one. */
    @Test
    void a_second_kill_does_not_lose_a_command_that_a_resumed_run_has_overwritten_and_skipped() throws Exception {
        PlaySpec play = play(
                0,
                call("t1", "exec", "item: once"),
                call("t2", "exec", "writes: a"),
                call("t3", "unit", "state: current"),
                call("t4", "exec", "secretly: restart"));

        List<Invariant.Violation> violations = new Simulation(scenario("h1", true, List.of(play)), directory)
                .killTwice(RareScenariosTest::onlyFollowersHaveSkippedOverwrittenCommand);

        assertThat(violations).isEmpty();
    }

    /** After the first kill, it is unknown whether the handler or a change of leader has overwritten the edit. */
    @Test
    void a_second_kill_does_not_repeat_a_handler_that_has_overwritten_an_edit() throws Exception {
        PlaySpec edit = new PlaySpec(
                0,
                List.of(call("t1", "put", "path: a, content: one")
                        .with("notify: t2")
                        .with("when: \"inventory_hostname == 'h2'\"")),
                List.of(call("t2", "exec", "writes: a")));
        List<PlaySpec> plays = List.of(edit, play(1, call("t3", "unit", "state: restarted")));

        List<Invariant.Violation> violations = new Simulation(scenario("h3", true, plays), directory)
                .killTwice(killed -> killed.lastRun()
                        .events(Event.ChangeOverwritten.class)
                        .findAny()
                        .isPresent());

        assertThat(violations).isEmpty();
    }

    private static boolean onlyFollowersHaveSkippedOverwrittenCommand(Trace killed) {
        Trace run = killed.lastRun();
        return run.events(Event.ChangeOverwritten.class).findAny().isPresent()
                && run.events(Event.TaskEnded.class)
                        .filter(ended -> ended.place().title().equals("t2"))
                        .map(Event.TaskEnded::end)
                        .toList()
                        .equals(List.of(Event.TaskEnd.SAME, Event.TaskEnd.SAME));
    }

    /** The third run hands over for the leader's command, which changes the order of the restarts that follow. */
    @Test
    void a_handover_for_a_command_may_change_the_order_of_the_restarts() throws Exception {
        PlaySpec play = play(0, call("t1", "exec", "writes: a"), call("t2", "unit", "state: current"));

        List<Invariant.Violation> violations = new Simulation(scenario("h1", true, List.of(play)), directory)
                .killTwice(RareScenariosTest::isAboutToHandOver);

        assertThat(violations).isEmpty();
    }

    private static boolean isAboutToHandOver(Trace killed) {
        return killed.lastRun().events(Event.ChangeOverwritten.class).count() == 2
                && killed.state().leader().equals(killed.initial().leader());
    }

    @Test
    void a_resumed_run_waits_for_the_member_that_a_failed_rollback_has_left_down() throws Exception {
        PlaySpec play = play(1, call("t1", "put", "path: a, content: sick"), call("t2", "unit", "state: restarted"));

        simulate(
                "h3",
                false,
                List.of(play),
                new Fault(Fault.Kind.TASK_FAILS_ONCE, "t2", "h1", ""),
                new Fault(Fault.Kind.UNDO_FAILS, "t2", "h1", ""));
    }

    @Test
    void an_undo_restarts_the_member_that_a_killed_rollback_has_restarted() throws Exception {
        PlaySpec edit =
                play(1, call("t1", "put", "path: a, content: one").with("when: \"inventory_hostname == 'h1'\""));
        PlaySpec restart = play(1, call("t2", "unit", "state: restarted"), call("t3", "put", "path: b, content: two"));
        Scenario scenario =
                scenario("h3", false, List.of(edit, restart), new Fault(Fault.Kind.TASK_FAILS, "t3", "h1", ""));

        assertThat(new Simulation(scenario, directory).undoAfterEachKill()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "restarted"})
    void a_booted_member_that_survives_a_failed_task_does_not_keep_a_reverted_edit(String state) throws Exception {
        PlaySpec play = play(
                1,
                call("t1", "put", "path: a, content: one"),
                call("t2", "unit", "state: " + state),
                call("t3", "unit", "state: started"));
        Scenario scenario = scenario("h3", false, List.of(play), new Fault(Fault.Kind.TASK_FAILS, "t2", "h1", ""));

        assertThat(new HostCrashSimulation(scenario, directory)
                        .runUntil(result -> !result.violations().isEmpty())
                        .violations())
                .isEmpty();
    }

    @Test
    void a_kill_does_not_cut_the_soak_short() throws Exception {
        simulate(
                "h3",
                false,
                List.of(play(2, call("t1", "put", "path: a, content: one")).withSoak()));
    }

    @ParameterizedTest
    @CsvSource({"query, 'path: a'", "probe, 'as_act: false'"})
    void a_probe_on_one_host_ends_the_answers_of_the_others(String module, String arguments) throws Exception {
        PlaySpec play = play(
                0,
                call("t1", "unit", "state: started"),
                call("t2", module, arguments).with("when: \"inventory_hostname == 'h1'\""),
                call("t3", "unit", "state: started"));

        simulate("h3", false, List.of(play));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void no_stop_request_between_a_stop_and_its_start_violates_an_invariant(boolean acrossPlays) throws Exception {
        String onOne = "when: \"inventory_hostname == 'h1'\"";
        Call stop = call("t1", "unit", "state: stopped").with(onOne);
        Call edit = call("t2", "put", "path: a, content: one").with(onOne);
        Call command = call("t3", "exec", "item: once");
        Call start = call("t4", "unit", "state: started").with(onOne);
        List<PlaySpec> plays = acrossPlays
                ? List.of(play(0, stop), play(0, edit, start))
                : List.of(play(0, stop, edit, command, start));
        assertThat(new StopSimulation(scenario("h3", false, plays), directory)
                        .runUntil(result -> !result.violations().isEmpty())
                        .violations())
                .isEmpty();
    }

    private static Call call(String name, String module, String arguments) {
        return new Call(name, module, arguments, List.of());
    }

    private static PlaySpec play(int serial, TaskSpec... tasks) {
        return new PlaySpec(serial, List.of(tasks), List.of());
    }

    private static Scenario scenario(String leader, boolean rewritesConfig, List<PlaySpec> plays, Fault... faults) {
        return new Scenario(1, HOSTS, leader, true, true, rewritesConfig, plays, List.of(faults));
    }

    private void simulate(String leader, boolean rewritesConfig, List<PlaySpec> plays, Fault... faults)
            throws Exception {
        List<Invariant.Violation> violations = new Simulation(
                        scenario(leader, rewritesConfig, plays, faults), directory)
                .runUntil(result -> !result.violations().isEmpty())
                .violations();

        assertThat(violations).isEmpty();
    }
}
