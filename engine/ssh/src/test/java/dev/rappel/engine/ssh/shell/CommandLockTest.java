package dev.rappel.engine.ssh.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class CommandLockTest {
    private static final ShellProcessId SHELL = new ShellProcessId("99999999", "7", "none");

    @TempDir
    Path directory;

    private LocalCommand.Result sh(String script) throws Exception {
        return LocalCommand.of(List.of("sh", "-c", CommandLock.QUERY_FUNCTIONS + script, "sh", ""))
                .in(directory)
                .with(TestLockDirectory.VARIABLE, directory.toString())
                .run();
    }

    private List<OrphanedScript> orphans() throws Exception {
        return OrphanedScript.of(
                sh(CommandLock.FIND).out().lines().map(String::strip).toList());
    }

    @Test
    void a_command_that_has_outlived_its_shell_is_found_and_killed() throws Exception {
        String pid = sh(CommandLock.around("sleep 60 >/dev/null 2>&1 & echo $!; exit\n", SHELL))
                .out()
                .strip();
        assertThat(orphans()).extracting(OrphanedScript::shell).containsExactly(SHELL);

        assertThat(sh("set -- 99999999 7 none\n" + ProcessTree.KILL).status()).isZero();

        assertThat(sh("cat /proc/" + pid + "/cmdline").out()).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_finished_command_keeps_its_status_and_its_daemon_is_no_orphan() throws Exception {
        LocalCommand.Result result = sh(CommandLock.around("(sleep 60 >/dev/null 2>&1 & echo $!; exit 5)\n", SHELL));

        assertThat(result.status()).isEqualTo(5);
        assertThat(orphans()).isEmpty();
        assertThat(sh("kill " + result.out()).status()).isZero();
    }

    @Test
    void a_lock_without_holders_is_removed() throws Exception {
        assertThat(sh(CommandLock.around("ls; exit\n", SHELL)).out()).startsWith("rappel-command.");

        assertThat(orphans()).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_process_that_proc_does_not_show_has_not_ended() throws Exception {
        String hidden = CommandLock.QUERY_FUNCTIONS.replace("/proc/", "./");

        assertThat(sh(hidden + "process_has_ended 1").status()).isEqualTo(1);
        assertThat(sh(hidden + "process_has_ended " + SHELL.pid()).status()).isZero();
    }
}
