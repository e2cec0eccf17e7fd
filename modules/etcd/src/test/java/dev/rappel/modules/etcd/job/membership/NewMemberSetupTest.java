package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.ReferencedFiles;
import dev.rappel.modules.etcd.format.config.UnitSandbox;
import dev.rappel.modules.etcd.format.config.UnitSettings;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.certificates.LocalCertificateDirectory;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets up member b after member a, both on this machine and run by the user nobody. */
@Tag("shell")
final class NewMemberSetupTest {
    private final LocalHost host = new LocalHost();

    @TempDir
    Path root;

    @BeforeEach
    void createSourceMember() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "the test needs root");
        assumeTrue(
                host.run(ScriptFactory.reading("setpriv --reuid=nobody true")).ok(), "needs root");
        shell("chmod 755 . && mkdir -m 700 a.etcd && echo a > a.key && echo ca > a.ca && chmod 600 a.key a.ca"
                + " && chown nobody a.etcd a.key a.ca && cp -p a.key b.key");
    }

    @Test
    void an_empty_data_directory_gets_the_members_owner() throws Exception {
        shell("mkdir -p b.etcd/lost+found");
        apply("b.etcd");
        assertThat(shell("stat -c '%a %U' b.etcd; stat -c %U b.etcd/lost+found"))
                .isEqualTo("700 nobody\nroot\n");
        assertThat(actsOn("b.etcd")).isEmpty();
    }

    @Test
    void a_data_directory_with_other_files_blocks() throws Exception {
        shell("mkdir b.etcd && touch b.etcd/.other");
        assertThatThrownBy(() -> actsOn("b.etcd")).hasMessageContaining("cannot access " + root.resolve("b.etcd"));
    }

    @Test
    void an_unreadable_key_blocks_until_it_has_the_printed_permissions() throws Exception {
        shell("chown root b.key");
        assertThatThrownBy(() -> actsOn("b.key"))
                .isInstanceOfSatisfying(
                        Failure.class, no -> assertThat(no.help()).contains("b.key 0600, nobody:"));
        shell("chown nobody b.key");
        assertThat(actsOn("b.key")).isEmpty();
    }

    @Test
    void a_key_that_the_source_member_cannot_read_either_does_not_block() throws Exception {
        shell("chown root a.key b.key");
        assertThat(actsOn("b.key")).isEmpty();
    }

    @Test
    void an_unreadable_copy_is_installed_again() throws Exception {
        shell("cp a.ca b.ca && chmod 600 b.ca");
        apply("b.ca");
        assertThat(shell("stat -c %U b.ca")).isEqualTo("nobody\n");
        assertThat(actsOn("b.ca")).isEmpty();
    }

    private void apply(String name) throws Exception {
        for (Act act : actsOn(name)) {
            StepRunner.run(host, name + " was not changed", act.steps());
        }
    }

    private List<Act> actsOn(String name) throws Exception {
        Member member = TestMember.of(
                "property User=nobody",
                TestMember.text(
                        "unit",
                        root + "/etcd.service",
                        "[Service]\nExecStart=/bin/etcd --name a --key-file a.key --trusted-ca-file a.ca\n"));
        MinorVersion minor = new MinorVersion(3, 6);
        MemberConfig config = member.config(minor);
        NameAndAddressMapping mapping =
                new NameAndAddressMapping(NameAndAddressMapping.longestFirst(Map.of("a", "b")), Map.of(), Map.of());
        return new NewMemberSetup(
                        host,
                        host,
                        member,
                        new ReferencedFiles(config, root.toString()),
                        mapping,
                        new LocalCertificateDirectory(Optional.empty()),
                        new UnitSandbox(new UnitSettings(List.of(), Map.of())))
                .acts(new NewMemberConfig(config, new LinkedHashMap<>(), List.of())).stream()
                        .filter(act -> act.subject().equals(root.resolve(name).toString()))
                        .toList();
    }

    private String shell(String script) throws Exception {
        ScriptResult result = host.run(ScriptFactory.reading("cd \"$1\" || exit; " + script, root.toString()));
        assertThat(result.ok()).as(result.err()).isTrue();
        return result.out();
    }
}
