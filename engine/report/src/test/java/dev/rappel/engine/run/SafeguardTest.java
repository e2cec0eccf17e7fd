package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Safeguard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.report.HtmlReport;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the engine takes a guard's safeguard. */
final class SafeguardTest {
    private static final NoteKind PLANNED = new NoteKind("backup-first");
    private static final String PLAY = "- hosts: h1,h2\n  strategy: {serial: 1}\n  tasks:\n";
    private static final String BACKUP = "  - keep: {key: backup, value: new}\n";
    private static final String RESTART = "  - keep: {key: pid, value: new, mode: restarts}\n";
    private static final String FAIL = "  - keep: {key: last, value: x, mode: fails}\n";

    private final Trial trial;
    private final MemoryGuard guard;

    /** For each backup, its change and how many hosts had been restarted by then. */
    private final List<String> taken = Collections.synchronizedList(new ArrayList<>());

    private boolean diskFull;

    /** Is unnecessary after a task on the key {@code backup}. */
    private final class Backup implements Safeguard {
        private final String change;
        private final String cluster;

        Backup(String change, String host) {
            this.change = change;
            this.cluster = Objects.requireNonNull(trial.hosts.of(host).get("member"));
        }

        @Override
        public String change() {
            return change;
        }

        @Override
        public Set<String> names() {
            return Set.of(cluster);
        }

        @Override
        public Outcome preview(List<Work> earlier) {
            return new Outcome(
                    names(), Optional.empty(), isDone(earlier) ? Notices.NONE : Notices.of(PLANNED.of(change)));
        }

        @Override
        public Outcome take(List<Work> earlier) {
            if (isDone(earlier)) {
                return new Outcome(names(), Optional.empty(), Notices.NONE);
            } else if (diskFull) {
                return new Outcome(names(), Optional.empty(), Notices.of(MemoryGuard.RISK.of("no backup")));
            }
            long restarted = Stream.of("h1", "h2")
                    .filter(host -> "new".equals(trial.hosts.of(host).get("pid")))
                    .count();
            taken.add(change + " after " + restarted);
            return new Outcome(names(), Optional.of("saved backup.db"), Notices.NONE);
        }

        private static boolean isDone(List<Work> earlier) {
            return earlier.stream()
                    .flatMap(work -> work.acts().stream())
                    .anyMatch(act -> act.subject().equals("backup"));
        }
    }

    SafeguardTest(@TempDir Path directory) {
        trial = new Trial(directory);
        guard = new MemoryGuard(trial.hosts);
        trial.modules = KeepModule.ALL.guardedBy(List.of(guard));
        trial.putEverywhere("member", "a");
        trial.putEverywhere("pid", "old");
        guard.safeguards = (host, start) ->
                List.of(new Backup(start.purpose() == ServiceMember.Purpose.ROLLBACK ? "back" : "forward", host));
    }

    private List<String> plannedNotes() {
        return trial.plans.getLast().notices().noteLines();
    }

    private Ledger recordedLedger() throws Exception {
        Ledger ledger = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
        Files.delete(trial.journal);
        return ledger;
    }

    @Test
    void it_is_shown_in_the_plan_taken_before_the_first_restart_and_named_in_the_report() throws Exception {
        assertThat(trial.run(PLAY + RESTART).failure()).isEmpty();

        assertThat(plannedNotes()).containsExactly("forward");
        assertThat(taken).containsExactly("forward after 0");
        assertThat(HtmlReport.of(RecordedRun.read(trial.journal).orElseThrow(), ZoneOffset.UTC))
                .contains("saved backup.db");
    }

    @Test
    void each_cluster_gets_its_own() throws Exception {
        trial.hosts.of("h2").put("member", "b");

        assertThat(trial.run(PLAY + RESTART).failure()).isEmpty();

        assertThat(taken).containsExactly("forward after 0", "forward after 1");
    }

    @Test
    void an_earlier_task_makes_it_unnecessary() throws Exception {
        assertThat(trial.run(PLAY + BACKUP + RESTART).failure()).isEmpty();

        assertThat(plannedNotes()).isEmpty();
        assertThat(taken).isEmpty();
    }

    @Test
    void a_later_task_does_not() throws Exception {
        assertThat(trial.run(PLAY + RESTART + BACKUP).failure()).isEmpty();

        assertThat(plannedNotes()).containsExactly("forward");
        assertThat(taken).containsExactly("forward after 0");
    }

    @Test
    void a_task_covers_only_the_change_that_follows_it() throws Exception {
        guard.safeguards = (host, start) ->
                List.of(new Backup(start.change().acts().getFirst().subject(), host));

        var _ = trial.run(PLAY + BACKUP + PLAY + RESTART + PLAY + RESTART.replace("pid", "second"));

        assertThat(plannedNotes()).containsExactly("second");
        assertThat(taken).containsExactly("second after 2");
    }

    @Test
    void neither_a_rollback_nor_a_resume_takes_another() throws Exception {
        assertThat(trial.kindOf(PLAY + RESTART + FAIL)).isEqualTo(Failure.Kind.PUT_BACK);
        trial.resumed = recordedLedger();

        assertThat(trial.run(PLAY + RESTART).failure()).isEmpty();

        assertThat(plannedNotes()).doesNotContain("forward");
        assertThat(taken).containsExactly("forward after 0");
    }

    @Test
    void its_hazard_stops_the_run_and_leaves_it_due() throws Exception {
        diskFull = true;
        assertThat(trial.run(PLAY + RESTART).failure().orElseThrow().help()).contains("--accept risk");
        assertThat(trial.hosts.of("h1")).containsEntry("pid", "old");

        diskFull = false;
        trial.resumed = recordedLedger();
        assertThat(trial.run(PLAY + RESTART).failure()).isEmpty();
        assertThat(taken).containsExactly("forward after 0");
    }

    @Test
    void an_accepted_hazard_lets_the_run_go_on_without_it() throws Exception {
        diskFull = true;
        trial.accepted = Acceptances.of(List.of("risk"));

        assertThat(trial.run(PLAY + RESTART).failure()).isEmpty();

        assertThat(trial.all(Event.HazardAccepted.class)).hasSize(1);
    }
}
