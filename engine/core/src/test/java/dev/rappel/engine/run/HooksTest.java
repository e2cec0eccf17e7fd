package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A strategy's {@code before} and {@code after}. The simulator adds kills, stop requests and {@code undo}. */
final class HooksTest {
    private static final String RESTART = "keep: {key: pid, value: new, mode: restarts}";
    private static final String EDIT = "keep: {key: conf, value: new}";
    private static final String DRAIN = "{name: Drain, keep: {key: drained, value: x}, register: drain}";
    private static final String ENABLE = "{name: Enable, keep: {key: drained, value: 'after {{drain.text}}'}}";
    private static final String FAILS = "{name: Fail, keep: {key: last, value: x, mode: fails}}";

    private final Path directory;
    private final Trial trial;

    HooksTest(@TempDir Path directory) {
        this.directory = directory;
        trial = new Trial(directory);
        trial.modules = KeepModule.ALL.guardedBy(List.of(new MemoryGuard(trial.hosts)));
        trial.putEverywhere("member", "a");
        trial.hosts.of("h3").put("leader", "yes");
    }

    private static String hooked(String before, String after, String... tasks) {
        return PlayYaml.play("  strategy: {serial: 1, before: [%s], after: [%s]}\n".formatted(before, after), tasks);
    }

    private List<String> putOn(String host) {
        return trial.hosts.done().stream()
                .filter(line -> line.startsWith(host + " put "))
                .map(line -> line.substring((host + " put ").length()))
                .toList();
    }

    @Test
    void they_surround_the_changes_of_interrupted_hosts_only() throws Exception {
        trial.hosts.of("h2").put("pid", "new");

        assertThat(trial.run(hooked(DRAIN, ENABLE, EDIT, RESTART)).failure()).isEmpty();

        assertThat(putOn("h1")).containsExactly("drained=x", "conf=new", "pid=new", "drained=after x");
        assertThat(putOn("h2")).containsExactly("conf=new");
        assertThat(trial.plans.getFirst().plays().getFirst().tasks())
                .filteredOn(task -> task.hook().isPresent())
                .hasSize(2)
                .allMatch(task ->
                        task.mayChange("h1") && task.iterations("h2").getFirst() instanceof PlannedOutcome.Skipped);
    }

    @Test
    void a_failure_of_the_first_leaves_the_member_alone_and_runs_the_second() throws Exception {
        String unreached = "{keep: {key: unreached, value: x}, register: later}";
        String after = ENABLE + ", {keep: {key: skipped, value: '{{later.skipped}}'}}";

        Event.RunEnded ended = trial.run(hooked(String.join(", ", DRAIN, FAILS, unreached), after, EDIT, RESTART));

        assertThat(ended.failure().orElseThrow().getMessage()).contains("not interrupted");
        assertThat(trial.hosts.of("h1"))
                .doesNotContainKeys("conf", "pid")
                .containsEntry("drained", "after x")
                .containsEntry("skipped", "true");
        assertThat(putOn("h2")).isEmpty();
    }

    @Test
    void the_second_follows_a_rollback_which_reverts_neither() throws Exception {
        Event.RunEnded ended =
                trial.run(hooked(DRAIN, ENABLE, EDIT, RESTART, "keep: {key: last, value: x, mode: fails}"));

        assertThat(ended.failure().map(Failure::kind)).contains(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.done())
                .doesNotContain("h1 drop drained")
                .containsSubsequence("h1 drop conf", "h1 put drained=after x");
        assertThat(ended.state().remaining()).isEmpty();
    }

    @Test
    void a_failure_of_the_second_keeps_the_change_and_a_resumed_run_finishes_the_hook_first() throws Exception {
        Event.RunEnded ended = trial.run(hooked(DRAIN, FAILS + ", " + ENABLE, RESTART));

        assertThat(ended.failure().orElseThrow().help()).contains("h1 has not finished its `after` hook: Fail, Enable");
        assertThat(trial.hosts.of("h1")).containsEntry("pid", "new").containsEntry("drained", "x");

        trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
        Files.delete(trial.journal);
        assertThat(trial.run(hooked(DRAIN, ENABLE, RESTART)).failure()).isEmpty();
        assertThat(trial.hosts.done())
                .containsSubsequence("h1 put drained=after x", "h2 put drained=x")
                .containsOnlyOnce("h1 put pid=new", "h1 put drained=x");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_rollback_of_a_crash_is_drained_and_no_hook_stops_it(boolean drains) throws Exception {
        trial.putEverywhere("pid", "7");
        trial.pace = new Pace(false, Optional.of(Duration.ofSeconds(5)), OptionalInt.empty(), false);
        trial.onPause = () -> trial.hosts.of("h1").putAll(Map.of("pid", "8", "allowed", drains ? "yes" : "no"));
        trial.putEverywhere("allowed", "yes");
        String check = "{keep: {key: allowed}, register: allowed, until: \"allowed.text == 'yes'\", retries: 0}";

        Event.RunEnded ended = trial.run(
                hooked(DRAIN + ", " + check, ENABLE, "keep: {key: unit, value: new, mode: restarts_watched}"));

        assertThat(ended.failure().map(Failure::kind)).contains(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.done()).endsWith("h1 put drained=x", "h1 drop unit", "h1 put drained=after x");
    }

    @Test
    void a_hook_that_stays_due_stops_the_next_host_and_leaves_the_run_incomplete() throws Exception {
        trial.hosts.onPut = (host, key) -> {
            if (host.equals("h1") && key.equals("conf")) {
                trial.hosts.of("h1").remove("member");
            }
        };
        String playbook = hooked(DRAIN, ENABLE, RESTART, EDIT).replace("hosts: all", "hosts: h1:h2");

        assertThat(trial.run(playbook).failure().orElseThrow().getMessage()).contains("drained-host");
        assertThat(putOn("h2")).isEmpty();

        trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
        Files.delete(trial.journal);
        trial.accepted = Acceptances.of(List.of(ResumeHazards.DRAINED_HOST.name()));
        Event.RunEnded ended = trial.run(playbook);
        assertThat(ended.failure()).isEmpty();
        assertThat(ended.state().omitted()).containsExactly("h1 has not run its `after` hook: Enable");
    }

    @Test
    void a_variable_names_a_file_or_nothing() throws Exception {
        Path file = Files.writeString(directory.resolve("drain.yml"), "- " + DRAIN);
        trial.inventoryText += "[all:vars]\nfirst=" + file + "\n";
        String keywords =
                "  defaults: {first: '', second: ''}\n  strategy: {serial: 1, before: '{{first}}', after: '{{second}}'}\n";

        assertThat(trial.run(PlayYaml.play(keywords, RESTART)).failure()).isEmpty();

        assertThat(putOn("h1")).containsExactly("drained=x", "pid=new");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        serial: 2, before: [{keep: {key: a}}]                | must take one host at a time
        serial: 1, after: missing.yml                        | does not exist
        serial: 1, after: "{{unknown}}"                      | undefined variable `unknown`
        serial: 1, after: "{{cluster}}"                      | differs between the hosts
        serial: 1, after: {keep: {key: a}}                   | tasks must be a list
        serial: 1, after: [{keep: {key: a}, register: own}]  | own tasks set `own`
        """)
    void a_mistake_is_reported_when_the_playbook_is_read(String strategy, String message) {
        assertThatThrownBy(
                        () -> trial.run(PlayYaml.play("  strategy: {" + strategy + "}\n", RESTART + ", register: own")))
                .hasMessageContaining(message);
    }
}
