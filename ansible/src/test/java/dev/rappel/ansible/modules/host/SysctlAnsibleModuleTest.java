package dev.rappel.ansible.modules.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.module.Undo;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.RelocatedHost;
import dev.rappel.modules.host.SysctlArguments;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
class SysctlAnsibleModuleTest {
    @Test
    void rewritesTheFileInAnsiblesFormat() {
        SysctlFile file = new SysctlFile(" # a = 0\na = 1\nb = 2\na=3");
        assertThat(file.with("c", Optional.of("4")).text()).isEqualTo("# a = 0\na=1\nb=2\nc=4\n");
        assertThat(file.with("a", Optional.empty()).text()).isEqualTo("# a = 0\nb=2\n");
    }

    @Test
    void aRollbackRestoresEveryParameterThatTheReloadChanged(@TempDir Path directory) throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "the test needs root");
        RelocatedHost host = new RelocatedHost(directory);
        Path live = Files.createDirectories(directory.resolve("sys"));
        Files.writeString(live.resolve("a"), "0\n");
        Files.writeString(live.resolve("b"), "0\n");
        Path file = Files.writeString(directory.resolve("sysctl.conf"), "b = 2\n");
        host.tool("sysctl", """
            case $1 in
            -n) cat "HERE/sys/$3" ;;
            -p) while IFS== read -r name value; do echo "$value" > "HERE/sys/$name"; done < "$2" ;;
            -q) echo "${4#*=}" > "HERE/sys/${4%=*}" ;;
            esac
            """);
        Undo undo = Rounds.run(
                        host,
                        new SysctlAnsibleModule(),
                        Arguments.call(SysctlArguments.class, "{name: a, value: 'yes', sysctl_file: " + file + "}"))
                .undo();
        assertThat(live.resolve("a")).hasContent("1");
        assertThat(live.resolve("b")).hasContent("2");
        Rounds.undo(host, undo);
        assertThat(live.resolve("a")).hasContent("0");
        assertThat(live.resolve("b")).hasContent("0");
        assertThat(file).hasContent("b = 2");
    }
}
