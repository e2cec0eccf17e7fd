package dev.rappel.modules.file.path;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class MakeLinkTest {
    @Test
    void a_link_is_relabelled_once_it_is_in_place(@TempDir Path directory) throws Exception {
        String script = BackupScripts.WRITING_FUNCTIONS + PathChangeSteps.MAKE_LINK + """
            store=$1/backup
            restorecon() { echo "relabel ${2##*/} -> $(readlink "$2")"; return 1; }
            make_link "$1/current" v2
            """;
        Process shell = new ProcessBuilder("sh", "-c", script, "sh", directory.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo("relabel current -> v2\n");
        assertThat(shell.waitFor()).isZero();
    }
}
