package dev.rappel.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event.HostStatus;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Journals written by earlier versions can be read in full. */
final class ReleasedJournalTest {
    @TempDir
    private Path directory;

    private RecordedRun run(String name) throws Exception {
        Path journal = directory.resolve(name);
        try (InputStream packed = Objects.requireNonNull(
                ReleasedJournalTest.class.getResourceAsStream("/released/" + name + ".jsonl.gz"))) {
            long _ = Files.copy(new GZIPInputStream(packed), journal);
        }
        return RecordedRun.read(journal).orElseThrow();
    }

    @Test
    void a_resumed_run_that_failed_offers_to_undo_its_finished_host() throws Exception {
        RecordedRun run = run("format4-resumed");
        assertThat(run.plan().resumed().leftOut()).isEmpty();
        assertThat(run.next())
                .extracting(NextCommand::purpose)
                .containsExactly(NextCommand.Purpose.RESUME, NextCommand.Purpose.RUN_AGAIN, NextCommand.Purpose.UNDO);
    }

    /** Written by a9644346. Two hosts have failed in turn in a roll with hooks, and the first has then been resumed. */
    @Test
    void a_resumed_roll_with_hooks_keeps_the_changes_of_both_attempts() throws Exception {
        RecordedRun run = run("format4-hooks");
        assertThat(run.hosts())
                .extracting(HostSummary::standing)
                .containsExactly(HostStatus.DONE, HostStatus.DONE, HostStatus.PUT_BACK);
        Ledger ledger = RunState.after(run.events()).ledger();
        assertThat(ledger.openHooks()).isEmpty();
        assertThat(ledger.entries())
                .filteredOn(entry -> entry.isInEffect() && entry.place().title().equals("Configure"))
                .extracting(entry -> entry.place().host())
                .containsExactly("one", "two");
    }

    /** Written by 5d1ebc8c, which was killed during a command, before the handler of the task before it. */
    @Test
    void a_run_killed_during_a_command_owes_its_handler_and_must_not_repeat_the_command() throws Exception {
        assertThat(run("format4-cut-off").inheritableChanges())
                .extracting(
                        change -> change.role() + " " + change.entry().place().title())
                .containsExactlyInAnyOrder("TRIGGER Configure", "CUT_OFF Migrate");
    }

    /** Written by 5d1ebc8c, with {@code --stop-after 1 --soak 2s}. */
    @Test
    void a_paused_roll_has_its_soak_and_has_accepted_nothing() throws Exception {
        RecordedRun run = run("format4-paused");
        assertThat(run.isPaused()).isTrue();
        assertThat(run.unfinishedPace().orElseThrow().soak()).contains(Duration.ofSeconds(2));
        assertThat(run.acceptedHazards()).isEmpty();
    }

    @Test
    void a_downgrade_that_was_done() throws Exception {
        RecordedRun run = run("done");
        assertThat(run.isDone()).isTrue();
        assertThat(run.unfinished()).isEmpty();
        assertThat(run.hosts())
                .containsExactly(
                        new HostSummary("etcd1", HostStatus.DONE, 6, 9, 0),
                        new HostSummary("etcd2", HostStatus.DONE, 3, 4, 0),
                        new HostSummary("etcd3", HostStatus.DONE, 4, 3, 0));
    }

    @Test
    void a_downgrade_killed_between_two_members() throws Exception {
        RecordedRun run = run("killed");
        assertThat(run.state()).isInstanceOf(RecordedRun.State.Killed.class);
        assertThat(run.plan().changes()).isTrue();
        assertThat(run.hosts())
                .containsExactly(
                        new HostSummary("etcd1", HostStatus.DONE, 4, 9, 0),
                        new HostSummary("etcd2", HostStatus.UNTOUCHED, 0, 2, 0),
                        new HostSummary("etcd3", HostStatus.UNTOUCHED, 0, 2, 0));
    }

    @Test
    void a_downgrade_that_failed_and_was_rolled_back() throws Exception {
        assertThat(run("rolled-back").hosts())
                .containsExactly(
                        new HostSummary("etcd1", HostStatus.DONE, 5, 7, 0),
                        new HostSummary("etcd2", HostStatus.PARTLY, 1, 1, 0),
                        new HostSummary("etcd3", HostStatus.PUT_BACK, 3, 3, 0));
    }

    @Test
    void a_downgrade_that_could_not_be_rolled_back() throws Exception {
        RecordedRun run = run("stuck");
        assertThat(run.state())
                .isInstanceOfSatisfying(
                        RecordedRun.State.Ended.class,
                        ended ->
                                assertThat(ended.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK));
        assertThat(run.hosts())
                .containsExactly(
                        new HostSummary("etcd1", HostStatus.UNTOUCHED, 0, 2, 0),
                        new HostSummary("etcd2", HostStatus.STUCK, 0, 4, 0),
                        new HostSummary("etcd3", HostStatus.UNTOUCHED, 0, 1, 0));
    }

    private List<String> entries(String name) throws Exception {
        return run(name).ledger(new KnownSecrets()).entries().stream()
                .map(entry -> entry.place().title() + " " + entry.state()
                        + (entry.isIrreversible() ? " irreversible" : "") + (entry.isOpen() ? " open" : ""))
                .toList();
    }

    @Test
    void a_killed_run_in_format_2_can_still_be_rolled_back() throws Exception {
        assertThat(entries("format2-killed")).containsExactly("Migrate DONE irreversible open", "Configure DONE open");
    }

    @Test
    void a_resumed_run_in_format_2_lacks_the_rollback_of_the_run_before_it() throws Exception {
        assertThat(entries("format2-resumed"))
                .containsExactly(
                        "Migrate DONE irreversible open",
                        "Configure DONE irreversible open",
                        "Configure STARTED irreversible",
                        "Tune DONE open");
    }

    @Test
    void a_rollback_in_format_1_leaves_nothing_open_on_its_host() throws Exception {
        assertThat(run("rolled-back").ledger(new KnownSecrets()).entries())
                .filteredOn(entry -> entry.place().host().equals("etcd3") && entry.isOpen())
                .isEmpty();
    }
}
