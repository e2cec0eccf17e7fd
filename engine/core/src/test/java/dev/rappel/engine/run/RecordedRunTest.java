package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.Event.HostStatus;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reconstructs runs from their journals. */
final class RecordedRunTest {
    private static final String ROLL = """
        - hosts: all
          strategy: {serial: 1}
          tasks:
            - keep: {key: a, value: one}
            - name: Second
              keep:
                key: b
                value: two
        """;

    @TempDir
    private Path directory;

    private final Trial trial;

    RecordedRunTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
    }

    /** Returns the run as if it had been killed after writing this line. */
    private RecordedRun killedAfter(String kind, int times) throws Exception {
        List<String> lines = Files.readAllLines(trial.journal);
        int end = 0;
        for (int seen = 0; seen < times; end++) {
            seen += lines.get(end).contains("\"event\":\"" + kind + "\"") ? 1 : 0;
        }
        Path cut = Files.write(directory.resolve("cut.jsonl"), lines.subList(0, end));
        return RecordedRun.read(cut).orElseThrow();
    }

    /** Returns the run with one more event appended. */
    private RecordedRun with(String event) throws Exception {
        Path cut = directory.resolve("cut.jsonl");
        Files.writeString(
                cut,
                "{\"seq\":%d,\"at\":\"%s\",%s}\n"
                        .formatted(Files.readAllLines(cut).size() + 1, Instant.EPOCH, event),
                StandardOpenOption.APPEND);
        return RecordedRun.read(cut).orElseThrow();
    }

    /** Whether an event names a task on this host. */
    static boolean isAbout(Event event, String host) {
        return switch (event) {
            case Event.TaskStarted e -> e.place().host().equals(host);
            case Event.ChangeStarted e -> e.place().host().equals(host);
            case Event.ActStarted e -> e.place().host().equals(host);
            case Event.ActEnded e -> e.place().host().equals(host);
            case Event.ResultKnown e -> e.place().host().equals(host);
            case Event.TaskEnded e -> e.place().host().equals(host);
            default -> false;
        };
    }

    private static List<HostStatus> standings(RecordedRun run) {
        return run.hosts().stream().map(Event.HostSummary::standing).toList();
    }

    @Test
    void a_finished_run_reads_back_unchanged() throws Exception {
        trial.hosts.of("h2").put("a", "one");
        Event.RunEnded end = trial.run(ROLL);
        RecordedRun run = RecordedRun.read(trial.journal).orElseThrow();
        assertThat(run.isDone()).isTrue();
        assertThat(run.hosts()).isEqualTo(end.hosts());
        assertThat(run.plan()).isEqualTo(trial.plans.getLast());
        assertThat(run.unfinished()).isEmpty();
    }

    @Test
    void the_failure_and_its_help_are_recorded() throws Exception {
        Event.RunEnded end = trial.run(ROLL + "        mode: fails\n");
        Failure failure = end.failure().orElseThrow();
        RecordedRun run = RecordedRun.read(trial.journal).orElseThrow();
        assertThat(run.hosts()).isEqualTo(end.hosts());
        assertThat(run.state())
                .isInstanceOfSatisfying(
                        RecordedRun.State.Ended.class,
                        ended -> assertThat(ended.failure().orElseThrow())
                                .usingRecursiveComparison()
                                .comparingOnlyFields("kind", "what", "why", "help")
                                .isEqualTo(failure));
    }

    @Test
    void a_run_that_could_not_write_its_journal_was_not_killed() throws Exception {
        trial.run(ROLL);
        RecordedRun.State killed = killedAfter("act_started", 1).state();
        assertThat(killed).isInstanceOf(RecordedRun.State.Killed.class);
        assertThat(with("\"event\":\"journal_broken\",\"why\":\"No space left\"")
                        .state())
                .isInstanceOfSatisfying(
                        RecordedRun.State.Ended.class,
                        ended -> assertThat(ended.failure().orElseThrow().getMessage())
                                .contains("could not write its journal", "No space left"));
    }

    @Test
    void a_kill_while_stopping_is_distinguished_from_a_plain_kill() throws Exception {
        trial.run(ROLL);
        assertThat(killedAfter("act_started", 1)
                        .failure(ZoneOffset.UTC)
                        .orElseThrow()
                        .why())
                .startsWith("the process was killed");
        assertThat(with("\"event\":\"stopping\"")
                        .failure(ZoneOffset.UTC)
                        .orElseThrow()
                        .why())
                .startsWith("the process was killed during shutdown");
    }

    @Test
    void a_killed_run_lists_its_unfinished_changes() throws Exception {
        trial.run(ROLL);
        RecordedRun early = killedAfter("run_started", 1);
        assertThat(early.state()).isInstanceOf(RecordedRun.State.Killed.class);
        assertThat(standings(early)).containsExactly(HostStatus.UNTOUCHED, HostStatus.UNTOUCHED, HostStatus.UNTOUCHED);

        RecordedRun second = killedAfter("act_started", 4);
        assertThat(standings(second)).containsExactly(HostStatus.DONE, HostStatus.PARTLY, HostStatus.UNTOUCHED);
        assertThat(second.unfinished()).containsExactly("h2  \"Second\": b  → two");

        assertThat(killedAfter("task_ended", 4).unfinished()).isEmpty();
    }

    @Test
    void a_killed_run_lists_its_missed_follow_ups() throws Exception {
        trial.run("""
            - hosts: h1, h2
              strategy: {serial: 1}
              tasks:
                - keep: {key: a, value: one}
                  register: conf
                - name: Reload
                  keep: {key: b, value: two}
                  when: conf.changed
            """);
        assertThat(killedAfter("task_ended", 3).missedFollowUps().tasks()).containsExactly("h2  \"Reload\"");
        assertThat(killedAfter("task_ended", 2).missedFollowUps().tasks()).isEmpty();
    }

    @Test
    void a_loop_is_complete_after_its_last_iteration() throws Exception {
        trial.run("""
            - hosts: h1
              vars: {both: [b, c], none: []}
              tasks:
                - keep: {key: a, value: one}
                  register: conf
                - name: Reload
                  keep: {key: "{{item}}", value: two}
                  loop: "{{both}}"
                  when: conf.changed
                - keep: {key: "{{item}}", value: two}
                  loop: "{{none}}"
                  when: conf.changed
            """);
        assertThat(killedAfter("task_ended", 2).missedFollowUps().tasks()).containsExactly("h1  \"Reload\"");
        assertThat(killedAfter("task_ended", 3).missedFollowUps().tasks()).isEmpty();
    }

    @Test
    void a_run_refused_before_it_started_is_ignored() throws Exception {
        trial.answer = Optional.empty();
        Event.RunEnded _ = trial.run(ROLL.replace("serial: 1", "serial: 1, confirm: true"));
        assertThat(RecordedRun.read(trial.journal)).isEmpty();
    }
}
