package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.UndoInspection.Status;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores configuration files without destroying anything, and without a password in the undo steps. */
@Tag("shell")
final class ConfigFileInstallerTest {
    private static final String SECRET = "ETCD_DISCOVERY_PASSWORD=hunter2\n";

    private final LocalHost host = new LocalHost();

    @TempDir
    private Path directory;

    @Test
    void a_file_with_a_password_is_restored_from_its_backup() throws Exception {
        Undo.Steps undo = change(SECRET);
        assertThat(undo.toString()).doesNotContain("hunter2");
        assertThat(inspect(undo)).containsExactly(Status.APPLIED);

        Rounds.undo(host, undo);
        Rounds.undo(host, undo);

        assertThat(file()).hasContent(SECRET);
        assertThat(inspect(undo)).containsExactly(Status.REVERTED);
        MemberScripts.all(host, "cannot remove the backup", undo.tidy());
        assertThat(directory).isDirectoryNotContaining("glob:**.rappel*");
    }

    @Test
    void a_missing_backup_is_reported_and_leaves_the_file_alone() throws Exception {
        Undo.Steps undo = change(SECRET);
        MemberScripts.all(host, "cannot remove the backup", undo.tidy());

        assertThat(inspect(undo)).containsExactly(Status.APPLIED, Status.NO_BACKUP);
        assertThatThrownBy(() -> Rounds.undo(host, undo)).isInstanceOf(Failure.class);
        assertThat(file()).hasContent("new");
    }

    @Test
    void a_modified_file_is_saved_before_it_is_restored() throws Exception {
        Undo.Steps undo = change("old");
        Files.writeString(file(), "edited");
        assertThat(inspect(undo)).containsExactly(Status.MODIFIED);

        Rounds.undo(host, undo);

        assertThat(file()).hasContent("old");
        assertThat(directory.resolve(".etcd.env.rappel-modified-"
                        + FileRevert.digest("edited").substring(0, 8)))
                .hasContent("edited");
    }

    @Test
    void a_new_file_is_removed_only_if_it_is_unmodified() throws Exception {
        Step remove = FileRevert.ofGenerated(file().toString(), "", "new")
                .preserving(ScriptFactory.step("rm -- \"$1\"", file().toString()));

        Files.writeString(file(), "edited");
        assertThat(findings(remove)).containsExactly(Status.KEPT);
        assertThat(file()).exists();

        Files.writeString(file(), "new");
        assertThat(findings(remove)).isEmpty();
        assertThat(file()).doesNotExist();
    }

    private Path file() {
        return directory.resolve("etcd.env");
    }

    /** Replaces the text by "new", and returns the undo. */
    private Undo.Steps change(String old) throws Exception {
        String path = Files.writeString(file(), old).toString();
        String owner = Files.getAttribute(file(), "unix:uid") + ":" + Files.getAttribute(file(), "unix:gid");
        Member member = TestMember.of(TestMember.text("environment", path, old).replace("root:root", owner));
        MemberScripts.all(host, "cannot back up", ConfigFileInstaller.beforeChange(member, path));
        Files.writeString(file(), "new");
        return ConfigFileInstaller.restore(
                member, ConfigFileInstaller.found(member, path).orElseThrow(), FileRevert.digest("new"));
    }

    private List<Status> inspect(Undo.Steps undo) throws Exception {
        return findings(undo.steps().stream()
                .filter(UndoInspection::isInspection)
                .findFirst()
                .orElseThrow());
    }

    private List<Status> findings(Step step) throws Exception {
        return UndoInspection.findings(StepRunner.run(host, step)).stream()
                .map(UndoInspection.Finding::status)
                .toList();
    }
}
