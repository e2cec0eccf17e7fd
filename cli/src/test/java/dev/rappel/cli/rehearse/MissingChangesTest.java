package dev.rappel.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.InventoryOptions;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.RunExecution;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.SignalHandling;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resolve.Confinement;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.secret.KnownSecrets;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans on this machine as "production", changes its files, and runs the playbook on it as "the twin". */
@Tag("shell")
final class MissingChangesTest {
    private final CommandOutput output = new CommandOutput(
            new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()), true, new KnownSecrets());

    @TempDir
    private Path directory;

    @Test
    void only_the_changes_that_the_twin_has_no_need_for_are_missing() throws Exception {
        write("""
            - {name: Write, copy: {content: x, dest: DIR/new}}
            - {name: Remove, file: {path: "DIR/{{item}}", state: absent}, loop: [a, b]}
            """);
        Files.createFile(directory.resolve("a"));
        Files.createFile(directory.resolve("b"));
        Plan production = plan();
        Files.delete(directory.resolve("b"));

        RecordedRun twin = run();

        assertThat(MissingChanges.of(production, Optional.of(twin))).containsExactly(missing("Remove"));
        assertThat(MissingChanges.of(twin.plan(), Optional.of(twin))).isEmpty();
        assertThat(MissingChanges.of(production, Optional.empty()))
                .containsExactly(missing("Write"), missing("Remove"));
    }

    @Test
    void a_change_to_another_file_is_no_substitute() throws Exception {
        write("- {name: Remove, file: {path: 'DIR/{{item}}', state: absent}, loop: [a, b]}");
        Files.createFile(directory.resolve("a"));
        Plan production = plan();
        Files.move(directory.resolve("a"), directory.resolve("b"));

        assertThat(MissingChanges.of(production, Optional.of(run()))).containsExactly(missing("Remove"));
    }

    @Test
    void a_change_whose_failure_is_rescued_is_missing() throws Exception {
        write("""
            - block:
                - {name: Install, command: "false"}
              rescue:
                - {name: Recover, command: "true"}
            """);

        RecordedRun twin = run();

        assertThat(twin.isDone()).isTrue();
        assertThat(MissingChanges.of(twin.plan(), Optional.of(twin))).containsExactly(missing("Install"));
    }

    @Test
    void a_skipped_task_matters_only_if_it_may_change_something_and_the_twin_changed_nothing() throws Exception {
        write("- {name: Write, copy: {content: x, dest: DIR/new}}");
        RecordedRun changed = run();
        RecordedRun unchanged = run();

        assertThat(skipping(changed, true).skippedEverything()).isFalse();
        assertThat(skipping(unchanged, false).skippedEverything()).isFalse();
        assertThat(skipping(unchanged, true).skippedEverything()).isTrue();
        assertThat(new RunOutcome("site", Optional.empty(), Optional.empty(), List.of()).skippedEverything())
                .isTrue();
    }

    private static RunOutcome skipping(RecordedRun run, boolean mayChange) {
        var task = new Confinement.SkippedTask("Notify", "other", Confinement.Reason.OTHER_HOST, mayChange);
        return new RunOutcome("site", Optional.of(run), Optional.empty(), List.of(task));
    }

    private static MissingChanges.Missing missing(String task) {
        return new MissingChanges.Missing(task, List.of("here"));
    }

    private void write(String tasks) throws IOException {
        Files.writeString(directory.resolve("hosts.ini"), "here ansible_connection=local\n");
        Files.writeString(
                directory.resolve("site.yml"),
                "- hosts: here\n  tasks:\n"
                        + tasks.replace("DIR", directory.toString()).indent(4));
    }

    private Plan plan() throws Exception {
        try (PlanCreation planning = planning()) {
            return plan(planning).plan();
        }
    }

    private RecordedRun run() throws Exception {
        Path journal = Files.createTempDirectory(directory, "run");
        try (PlanCreation planning = planning()) {
            var _ = new RunExecution(output, false, SignalHandling.none(), RunSettings.RECONNECT, true)
                    .run(plan(planning), journal);
        }
        return RecordedRun.read(journal.resolve("journal.jsonl")).orElseThrow();
    }

    private PlanCreation planning() {
        return new PlanCreation(output, new ConnectingCommandOptions(), false);
    }

    private PlanCreation.Result.Created plan(PlanCreation planning) throws Exception {
        var inventory =
                new InventoryOptions(List.of(directory.resolve("hosts.ini").toString()), List.of(), Optional.empty());
        return (PlanCreation.Result.Created)
                planning.plan(List.of(directory.resolve("site.yml")), PlaybookOptions.of(inventory));
    }
}
