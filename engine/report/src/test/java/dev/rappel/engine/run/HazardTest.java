package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.report.HtmlReport;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.PlanText;
import dev.rappel.engine.run.state.RunNotices;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.TerminalCapabilities;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the engine does with a hazard, whoever has raised it. */
final class HazardTest {
    private static final String PLAY = "- hosts: h2\n  tasks:\n";
    private static final String EDIT = "  - keep: {key: conf, value: new}\n";
    private static final String OVERWRITE = "  - keep: {key: data, value: new}\n";
    private static final String RESTART = "  - keep: {key: pid, value: new, mode: restarts}\n";
    private static final String FAIL = "  - keep: {key: last, value: x, mode: fails}\n";
    private static final Acceptances RISK = Acceptances.of(List.of("risk"));

    private final Trial trial;

    HazardTest(@TempDir Path directory) {
        trial = new Trial(directory);
        trial.modules = KeepModule.ALL.guardedBy(List.of(new MemoryGuard(trial.hosts)));
        trial.putEverywhere("member", "a");
    }

    private void endanger() {
        trial.hosts.of("h2").put("risk", "keys");
        trial.hosts.of("h2").put("data", "precious");
    }

    private Plan plan() {
        return trial.plans.getFirst();
    }

    private RecordedRun recorded() throws Failure {
        return RecordedRun.read(trial.journal).orElseThrow();
    }

    private String planText() {
        PlanText text =
                new PlanText(new OutputSanitizer(TerminalCapabilities.PLAIN, trial.secrets), false, ZoneOffset.UTC);
        return String.join("\n", text.lines(plan(), Duration.ZERO))
                + String.join("\n", text.end(plan(), Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {OVERWRITE, RESTART})
    void a_hazard_blocks_the_plan_and_the_plan_still_shows_the_work(String task) throws Exception {
        endanger();
        assertThat(trial.kindOf(PLAY + EDIT + task)).isEqualTo(Failure.Kind.REFUSED);
        assertThat(trial.hosts.done()).isEmpty();
        assertThat(planText()).contains("~ conf", "x risk  on h2", "help: save it", "--accept risk", "1 blocked");
    }

    @ParameterizedTest
    @ValueSource(strings = {OVERWRITE, RESTART})
    void an_accepted_hazard_runs_and_is_recorded(String task) throws Exception {
        endanger();
        trial.accepted = RISK;
        assertThat(trial.run(PLAY + task).failure()).isEmpty();
        assertThat(planText()).contains("risk  on h2  accepted with --accept", "0 blocked. Accepted: risk.");
        assertThat(recorded().acceptedHazards()).extracting(Hazard::name).containsExactly("risk");
        assertThat(HtmlReport.of(recorded(), ZoneOffset.UTC)).contains("Hazard risk, accepted with --accept");
    }

    @Test
    void another_name_accepts_nothing() throws Exception {
        endanger();
        trial.accepted = Acceptances.of(List.of("other"));
        assertThat(trial.kindOf(PLAY + RESTART)).isEqualTo(Failure.Kind.REFUSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {OVERWRITE, RESTART})
    void a_hazard_after_the_plan_stops_the_run_before_the_act(String task) throws Exception {
        trial.afterPlan = this::endanger;
        Failure failure = trial.run(PLAY + EDIT + task).failure().orElseThrow();
        assertThat(failure.reason()).isEqualTo(RunNotices.Reason.HAZARD);
        assertThat(failure.help()).contains("--accept risk");
        assertThat(trial.hosts.of("h2")).containsEntry("data", "precious").doesNotContainKeys("pid", "conf");
    }

    @Test
    void an_accepted_hazard_after_the_plan_is_journalled_and_inherited_by_a_resume() throws Exception {
        trial.afterPlan = this::endanger;
        trial.accepted = RISK;
        assertThat(trial.run(PLAY + RESTART).failure()).isEmpty();
        Hazard met = trial.all(Event.HazardAccepted.class).getFirst().hazard();
        assertThat(recorded().acceptedHazards()).containsExactly(met);
        assertThat(recorded().acceptances().seen()).containsExactly(new Acceptances.Occurrence("risk", "h2", "keys"));
    }

    @Test
    void a_hazard_never_stops_a_rollback() throws Exception {
        trial.hosts.of("h2").put("pid", "old");
        trial.hosts.onPut = (_, _) -> endanger();
        assertThat(trial.kindOf(PLAY + RESTART + FAIL)).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.of("h2")).containsEntry("pid", "old").containsKey("risk");
    }

    @Test
    void a_saved_plan_keeps_only_the_occurrences_that_it_has_shown() throws Exception {
        endanger();
        trial.accepted = Acceptances.of(List.of("risk", "later"));
        var _ = trial.run(PLAY + RESTART);
        Acceptances kept =
                PlanJson.read(new PlanJson(trial.secrets).write(plan())).acceptances();

        Hazard shown = MemoryGuard.RISK.of("other words").about("keys").on("h2");
        assertThat(kept.applyTo(shown).isAccepted()).isTrue();
        assertThat(kept.applyTo(shown.on("h1")).isAccepted()).isFalse();
        assertThat(kept.applyTo(shown.on(List.of("h1", "h2"))).isAccepted()).isFalse();
        assertThat(kept.applyTo(shown.about("leases")).isAccepted()).isFalse();
        assertThat(kept.names()).containsExactly("later");
    }

    @Test
    void only_a_command_for_the_same_job_repeats_an_acceptance() throws Exception {
        trial.accepted = RISK;
        var _ = trial.run(PLAY + EDIT);
        NextCommands commands = new NextCommands(plan(), trial.secrets);
        assertThat(commands.plan().arguments()).containsSequence("--accept", "risk");
        assertThat(List.of(commands.undo("r1"), commands.resume("r1")))
                .flatExtracting(NextCommand::arguments)
                .doesNotContain("--accept");
        RollbackRecipe back =
                new RollbackRecipe(Optional.of("back.yml"), List.of(), List.of(), List.of(), Optional.empty());
        assertThat(commands.rollbackRequest(back, List.of()).arguments()).doesNotContain("--accept");
    }

    @Test
    void another_job_inherits_the_variables_but_no_waiver() throws Exception {
        var _ = trial.run(PLAY + EDIT);
        PlanRequest run = plan().request();
        PlanRequest waived = new PlanRequest(
                run.playbooks(),
                run.inventories(),
                run.limit(),
                List.of("unit=kv allow_outage=true"),
                run.tags(),
                run.skipTags(),
                run.become(),
                run.access(),
                run.ansible(),
                run.config(),
                run.task(),
                run.cluster(),
                run.accepted());
        NextCommands commands = new NextCommands(waived, List.of(), trial.secrets);
        RollbackRecipe repair =
                new RollbackRecipe(Optional.of("repair.yml"), List.of(), List.of(), List.of(), Optional.empty());

        assertThat(commands.plan().line()).contains("allow_outage");
        assertThat(commands.remedy(repair, Optional.empty()).line())
                .contains("unit=kv")
                .doesNotContain("allow_outage");
    }

    @Test
    void allow_outage_is_recorded_as_an_acceptance() throws Exception {
        assertThat(trial.run(PLAY + RESTART + "  allow_outage: true\n").failure())
                .isEmpty();
        assertThat(recorded().acceptedHazards()).singleElement().satisfies(hazard -> {
            assertThat(hazard.name()).isEqualTo("outage");
            assertThat(hazard.acceptance()).contains("allow_outage");
        });
    }

    @Test
    void allow_outage_without_work_is_no_hazard() throws Exception {
        trial.hosts.of("h2").put("pid", "new");
        var _ = trial.run(PLAY + RESTART + "  allow_outage: true\n");
        assertThat(plan().hazards()).isEmpty();
    }

    @Test
    void only_a_leak_stops_a_plan_that_changes_no_host() throws Exception {
        var _ = trial.run(PLAY + "  - keep: {key: conf}\n");
        Hazard leak = new HazardKind("leak", HazardKind.Harm.LEAK, "It leaks", "hide it").of("a key");
        Plan reading = plan().withAdded(Notices.of(MemoryGuard.RISK.of("a loss"), leak))
                .forReading();
        assertThat(reading.openHazards()).containsExactly(leak);
        assertThat(reading.notices().noteLines()).containsExactly("a loss");
    }
}
