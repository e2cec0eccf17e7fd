package dev.rappel.modules.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.ansible.modules.packages.AptKeyModule;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.RelocatedHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AptSourcesTest {
    private static final String SOURCE = "deb https://apt.example.com/debian stable main";

    @TempDir
    private Path directory;

    @Test
    void derivesTheFileNameFromTheUrl() {
        assertThat(Arguments.of(
                                AptRepositoryArguments.class,
                                "{repo: 'deb [arch=amd64 trusted=yes] https://me:pw@apt.example.com/a-b/ stable main'}")
                        .path())
                .isEqualTo("/etc/apt/sources.list.d/apt_example_com_a_b.list");
    }

    @Test
    void editsOnlyTheLinesOfTheSource() {
        SourceList list =
                new SourceList("#note\n#  deb  https://apt.example.com/debian stable main # why\ndeb http://other a b");
        assertThat(list.mentions(SOURCE)).isTrue();
        assertThat(list.remove(SOURCE)).isEqualTo(list.text());
        assertThat(new SourceList(list.enable(SOURCE)).remove(SOURCE)).isEqualTo("#note\ndeb http://other a b");
        assertThat(list.append(SOURCE)).endsWith("a b\n" + SOURCE + "\n");
    }

    @Test
    void writesAnInlineKeyAsAFoldedField() {
        Deb822Arguments args = Arguments.of(Deb822Arguments.class, "{name: My_Repo, uris: [a, b], enabled: false}");
        assertThat(args.path()).isEqualTo("/etc/apt/sources.list.d/my-repo.sources");
        assertThat(args.stanza(Optional.of("BEGIN\n\n key\n")))
                .isEqualTo(
                        "Enabled: no\nX-Repolib-Name: My_Repo\nSigned-By:\n    BEGIN\n    .\n    key\nTypes: deb\nURIs: a b\n");
    }

    @Test
    void findsAnUnexpiredKeyByAnyFormOfItsId() {
        List<AptKeyModule.Key> keys = AptKeyModule.Key.parse(
                "pub:-:255:22:0123456789ABCDEF:1:\nsub:e:255:22:FFFFFFFF89ABCDEF:1:\nuid:-::::\n");
        assertThat(List.of("89ABCDEF", "0123456789ABCDEF", "AAAA0123456789ABCDEF"))
                .allSatisfy(id -> assertThat(keys.stream().filter(key -> key.isValidAs(id)))
                        .containsExactly(keys.getFirst()));
    }

    private ModuleCall<AptRepositoryArguments> add() {
        return Arguments.call(
                AptRepositoryArguments.class,
                "{repo: '%s', filename: '%s/apt/new', update_cache_retries: 1}".formatted(SOURCE, directory));
    }

    private RelocatedHost host(String aptGet) throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "the test needs root");
        Files.createDirectories(directory.resolve("apt/lists"));
        RelocatedHost host = new RelocatedHost(directory);
        host.tool("apt-get", aptGet);
        return host;
    }

    @Test
    @Tag("shell")
    void aFailedRefreshRemovesTheSourceAgain() throws Exception {
        RelocatedHost host = host("exit 100");
        assertThatThrownBy(() -> Rounds.run(host, new AptRepositoryModule(), add()))
                .isInstanceOf(Failure.class);
        assertThat(directory.resolve("apt/new.list")).doesNotExist();
    }

    @Test
    @Tag("shell")
    void anInterruptedTaskStillRefreshes() throws Exception {
        RelocatedHost host = host("");
        AptRepositoryModule module = new AptRepositoryModule();
        module.act(
                host,
                add(),
                ((Change.Some<?>) Rounds.diff(host, module, add())).acts().getFirst());
        assertThat(Rounds.run(host, module, add()).acts())
                .extracting(Act::subject)
                .containsExactly("package lists");
    }
}
