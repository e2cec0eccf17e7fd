package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.ProcessRestriction;
import dev.rappel.engine.module.GuardHazards;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.observe.RestrictionRules;
import dev.rappel.engine.run.state.RunNotices;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands whose text shows an interruption, and guards that cannot answer for one. */
final class RecognizedCommandTest {
    private final Trial trial;
    private final MemoryGuard guard;

    RecognizedCommandTest(@TempDir Path directory) {
        trial = new Trial(directory);
        guard = new MemoryGuard(trial.hosts);
        trial.modules = KeepModule.ALL.guardedBy(List.of(guard));
        trial.putEverywhere("member", "a");
        trial.hosts.of("h1").put("leader", "yes");
    }

    private static String task(String mode) {
        return "  - keep: {key: ran, value: x, mode: " + mode + "}\n";
    }

    private Optional<Failure> run(String hosts, String mode) throws Exception {
        return trial.run("- hosts: " + hosts + "\n  tasks:\n" + task(mode)).failure();
    }

    private Plan plan() {
        return trial.plans.getFirst();
    }

    private void accept(HazardKind kind) {
        trial.accepted = Acceptances.of(List.of(kind.name()));
    }

    private void assertBlockedBy(HazardKind kind) {
        assertThat(plan().openHazards()).extracting(Hazard::name).containsExactly(kind.name());
        assertThat(trial.hosts.done()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"process 7 db.service server", "process 7 other db-3.1", "blind"})
    void a_kill_that_may_hit_a_member_gets_the_full_guard(String selected) throws Exception {
        trial.putEverywhere("selected", selected);

        assertThat(run("all", "kills db")).isEmpty();

        assertThat(guard.calls).containsSubsequence("h2 ACT", "h2 back", "h3 ACT", "h3 back", "h1 transfer", "h1 back");
    }

    @ParameterizedTest
    @CsvSource({
        "kills db, process 7 db.service db, true",
        "kills, '', true",
        "kills db, '', false",
        "kills db, process 7 other dbctl, false",
        "kills web, process 7 twin.service web, false",
        "kills web, blind, false"
    })
    void only_such_a_kill_is_blocked_where_the_quorum_needs_the_member(String mode, String selected, boolean blocked)
            throws Exception {
        trial.putEverywhere("selected", selected);
        trial.hosts.of("h3").put("db", "down");

        assertThat(run("h2", mode).isPresent()).isEqualTo(blocked);

        assertThat(plan().blocked()).isEqualTo(blocked);
    }

    @Test
    void the_run_refuses_a_kill_that_has_hit_nothing_in_the_plan() throws Exception {
        trial.hosts.of("h3").put("db", "down");
        trial.afterPlan = () -> trial.putEverywhere("selected", "process 7 db.service db");

        assertThat(run("h2", "kills db").orElseThrow().why()).contains("no quorum");

        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_kill_may_repair_the_member_that_is_down() throws Exception {
        trial.hosts.of("h2").put("db", "down");
        trial.hosts.of("h3").put("db", "down");

        assertThat(run("h3", "kills")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3, true", "1, false"})
    void a_delayed_restart_is_blocked_if_the_member_has_peers(int size, boolean blocked) throws Exception {
        guard.shared = new ServiceCluster(size, Set.of(), Optional.empty());

        assertThat(run("h2", "seems_to_restart_later").isPresent()).isEqualTo(blocked);

        assertThat(plan().blocked()).isEqualTo(blocked);
    }

    private void blindGuard(String how) {
        trial.putEverywhere(how.equals("fails") ? "broken" : "member", "locked");
    }

    @ParameterizedTest
    @CsvSource({
        "denies, restarts",
        "denies, seems_to_restart",
        "denies, kills",
        "fails, seems_to_restart",
        "fails, kills"
    })
    void a_guard_that_cannot_answer_is_a_hazard(String how, String mode) throws Exception {
        blindGuard(how);

        assertThat(run("all", mode)).isPresent();

        assertBlockedBy(GuardHazards.CANNOT_ANSWER);
    }

    @ParameterizedTest
    @CsvSource({"denies, restarts", "denies, seems_to_restart", "fails, seems_to_restart"})
    void it_can_be_accepted(String how, String mode) throws Exception {
        blindGuard(how);
        accept(GuardHazards.CANNOT_ANSWER);

        assertThat(run("all", mode)).isEmpty();

        assertThat(trial.hosts.done()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"denies", "fails"})
    void it_is_none_for_a_command_that_shows_no_interruption(String how) throws Exception {
        blindGuard(how);

        assertThat(run("all", "secretly")).isEmpty();
    }

    @Test
    void it_stops_a_run_whose_plan_has_had_an_answer() throws Exception {
        trial.afterPlan = () -> blindGuard("denies");

        assertThat(run("h2", "seems_to_restart").orElseThrow().reason()).isEqualTo(RunNotices.Reason.HAZARD);

        assertThat(trial.hosts.done()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, PUT_BACK", "false, STUCK"})
    void a_rollback_goes_on_without_an_answer_only_if_that_was_accepted(boolean accepted, Failure.Kind expected)
            throws Exception {
        trial.hosts.of("h2").put("ran", "old");
        trial.hosts.onPut = (_, _) -> blindGuard("denies");
        if (accepted) {
            accept(GuardHazards.CANNOT_ANSWER);
        }

        assertThat(trial.kindOf(
                        "- hosts: h2\n  tasks:\n" + task("restarts") + "  - keep: {key: a, value: b, mode: fails}\n"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"false, kills db, true", "false, kills web, false", "true, kills db, false"})
    void hidden_processes_are_a_hazard_if_the_command_names_a_service_that_is_not_found(
            boolean isFound, String mode, boolean raised) throws Exception {
        trial.hosts.restrictions = Set.of(ProcessRestriction.HIDDEN);
        if (!isFound) {
            trial.hosts.of("h2").remove("member");
        }

        assertThat(run("h2", mode).isPresent()).isEqualTo(raised);

        assertThat(plan().openHazards()).hasSize(raised ? 1 : 0);
    }

    @Test
    void a_daemon_that_logind_would_kill_is_a_hazard() throws Exception {
        trial.hosts.restrictions = Set.of(ProcessRestriction.KILLED_AT_LOGOUT);

        assertThat(run("h2", "daemonizes")).isPresent();

        assertBlockedBy(RestrictionRules.DAEMON_KILLED);
    }

    @Test
    void the_run_sees_that_too() throws Exception {
        trial.afterPlan = () -> trial.hosts.restrictions = Set.of(ProcessRestriction.KILLED_AT_LOGOUT);

        assertThat(run("h2", "daemonizes").orElseThrow().reason()).isEqualTo(RunNotices.Reason.HAZARD);
    }

    @Test
    void such_a_daemon_can_be_accepted() throws Exception {
        trial.hosts.restrictions = Set.of(ProcessRestriction.KILLED_AT_LOGOUT);
        accept(RestrictionRules.DAEMON_KILLED);

        assertThat(run("h2", "daemonizes")).isEmpty();
    }

    @Test
    void a_daemon_is_no_hazard_elsewhere() throws Exception {
        trial.hosts.restrictions = Set.of(ProcessRestriction.HIDDEN);

        assertThat(run("h2", "daemonizes")).isEmpty();
    }

    @Test
    void the_guard_of_a_play_precedes_a_restart_that_hits_no_member() throws Exception {
        trial.hosts.of("h2").remove("member");
        String play =
                "- hosts: h2\n  strategy: {serial: 1, guard: [keep: {key: quorum, value: whole, mode: proves}]}\n";

        assertThat(trial.kindOf(play + "  tasks:\n" + task("seems_to_restart"))).isEqualTo(Failure.Kind.REFUSED);

        assertThat(trial.hosts.done()).isEmpty();
    }
}
