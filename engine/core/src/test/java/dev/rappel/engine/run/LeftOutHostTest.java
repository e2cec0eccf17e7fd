package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.registry.Modules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run loses a host for good, and is resumed without it. */
final class LeftOutHostTest {
    private final Trial trial;

    LeftOutHostTest(@TempDir Path directory) {
        trial = new Trial(directory);
    }

    private static String roll(String task) {
        return "- hosts: all\n  serial: 1\n  tasks:\n  - " + task + "\n";
    }

    /** Loses the host during its first change. */
    private Event.RunEnded lose(String lost, String playbook) throws Exception {
        trial.hosts.onPut = (host, _) -> {
            if (host.equals(lost)) {
                trial.hosts.isGone(lost);
            }
        };
        return trial.run(playbook);
    }

    private Event.RunEnded resumeWithout(String lost, String playbook) throws Exception {
        trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledgerWithout(List.of(lost), trial.secrets);
        Files.delete(trial.journal);
        trial.inventoryText = trial.inventoryText.replaceAll(lost + " .*\n", "");
        return trial.run(playbook);
    }

    @Test
    void the_run_offers_to_go_on_without_the_host_in_its_journal_as_at_its_end() throws Exception {
        Event.RunEnded end = lose("h2", roll("keep: {key: conf, value: new}"));

        assertThat(end.next())
                .isEqualTo(RecordedRun.read(trial.journal).orElseThrow().next())
                .filteredOn(command -> command.without().equals(List.of("h2")))
                .extracting(NextCommand::line)
                .containsExactly("rappel resume r1 -l '!h2'", "rappel undo r1 -l '!h2'");
    }

    @ParameterizedTest
    @CsvSource({"restarts, true", "restarts, false", "secretly, true", "secretly, false"})
    void the_other_members_go_on_only_once_the_lost_one_is_removed(String mode, boolean removed) throws Exception {
        trial.modules = KeepModule.ALL.guardedBy(List.of(new MemoryGuard(trial.hosts)));
        trial.putEverywhere("member", "a");
        String playbook = roll("keep: {key: pid, value: new, mode: " + mode + "}");
        assertThat(lose("h2", playbook).failure()).isPresent();
        trial.hosts.of("h2").put("db", "down");
        if (removed) {
            trial.hosts.of("h2").remove("member");
        }

        Event.RunEnded end = resumeWithout("h2", playbook);

        assertThat(end.failure().isEmpty()).as("%s", end.failure()).isEqualTo(removed);
        assertThat(trial.hosts.of("h3").containsKey("pid")).isEqualTo(removed);
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.LEFT_OUT);
    }

    @Test
    void the_phase_that_the_lost_host_has_chosen_still_holds() throws Exception {
        trial.modules = Modules.from(List.of(new OnlyModule(new KeepModule()), new OnlyModule(new PhaseModule())));
        String playbook = "- hosts: all\n  tasks:\n  - {phase: {key: trusted}, run_once: true, register: chosen}\n"
                + roll("keep: {key: trusted, value: '{{chosen.name}}'}");
        assertThat(trial.run(playbook).failure()).isEmpty();
        trial.hosts.of("h3").remove("trusted");

        assertThat(resumeWithout("h1", playbook).failure()).isEmpty();

        assertThat(trial.hosts.of("h3")).containsEntry("trusted", "first");
    }
}
