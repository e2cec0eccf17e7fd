package dev.rappel.modules.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Undo;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.RelocatedHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemSettingsTest {
    @Test
    void spellsLocalesAsTheHostListsThem() {
        assertThat(Stream.of("en_US.UTF-8", "de_DE.ISO-8859-15@euro", "de_DE").map(LocaleGenModule::normalize))
                .containsExactly("en_US.utf8", "de_DE.iso885915@euro", "de_DE");
    }

    @Test
    void readsDebiansLinkGroup() {
        LinkGroup group = LinkGroup.parse("""
            editor - manual mode
              link best version is /bin/nano
              link currently points to /bin/ed
              link editor is /usr/bin/editor
              slave editor.1 is /man/editor.1
            /bin/ed - priority -100
              slave editor.1: /man/ed.1
            /bin/nano - priority 40
            """);
        assertThat(group)
                .isEqualTo(new LinkGroup(
                        true,
                        Optional.of("/usr/bin/editor"),
                        Optional.of("/bin/ed"),
                        Map.of(
                                "/bin/ed",
                                        new LinkGroup.Alternative(
                                                -100,
                                                List.of(new AlternativesArguments.Subcommand(
                                                        "editor.1", "/man/editor.1", "/man/ed.1"))),
                                "/bin/nano", new LinkGroup.Alternative(40, List.of()))));
    }

    @Test
    void readsRhelsLinkGroup() {
        LinkGroup group = LinkGroup.parse("""
            java - status is auto.
             link currently points to /jvm/java
            /jvm/java - family jdk.x86_64 priority 17
             follower jar: (null)
            Current `best' version is /jvm/java.
            """);
        assertThat(group)
                .isEqualTo(new LinkGroup(
                        false,
                        Optional.empty(),
                        Optional.of("/jvm/java"),
                        Map.of("/jvm/java", new LinkGroup.Alternative(17, List.of()))));
    }

    @Test
    @Tag("shell")
    void loadsAKernelModuleAndUnloadsItInARollback(@TempDir Path directory) throws Exception {
        RelocatedHost host = new RelocatedHost(directory);
        host.tool("id", "echo 0");
        host.tool(
                "modprobe", "case $1 in -n) ;; -r) : > HERE/modules ;; *) echo \"$*\" | tr - _ > HERE/modules ;; esac");
        ModuleCall<ModprobeArguments> call = Arguments.call(ModprobeArguments.class, "{name: my-demo, params: size=1}");
        Undo undo = Rounds.run(host, new ModprobeModule(), call).undo();
        assertThat(directory.resolve("modules")).hasContent("my_demo size=1");
        assertThat(Rounds.diff(host, new ModprobeModule(), call)).isInstanceOf(Change.None.class);
        Rounds.undo(host, undo);
        assertThat(directory.resolve("modules")).isEmptyFile();
    }
}
