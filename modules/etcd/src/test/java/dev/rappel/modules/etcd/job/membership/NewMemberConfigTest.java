package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.ReferencedFiles;
import dev.rappel.modules.etcd.format.config.TestSources;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NewMemberConfigTest {
    private static final MinorVersion MINOR = new MinorVersion(3, 6);
    private static final NameAndAddressMapping MAPPING =
            new NameAndAddressMapping(NameAndAddressMapping.longestFirst(Map.of("a", "b")), Map.of(), Map.of());

    @Test
    void discovery_flags_are_removed() throws Failure {
        NewMemberConfig derived =
                derive(config("--name a --discovery-endpoints=d:1 --discovery-token t --force-new-cluster", ""));
        assertThat(derived.flags())
                .containsExactlyInAnyOrder(
                        "--name=b",
                        "--force-new-cluster=false",
                        "--initial-advertise-peer-urls=http://b:1",
                        "--initial-cluster=b=http://b:1",
                        "--initial-cluster-state=existing");
        assertThat(String.join("", derived.files().values())).doesNotContain("discovery");
        assertThat(derived.config().value("initial-cluster-state")).hasValue("existing");
    }

    @Test
    void the_identity_does_not_come_from_the_templates_options() throws Failure {
        MemberConfig derived =
                derive(config("--initial-advertise-peer-urls=http://old:9", "")).config();

        assertThat(derived.value("name")).hasValue("b");
        assertThat(derived.value("initial-advertise-peer-urls")).hasValue("http://b:1");
        assertThat(derived.value("data-dir")).hasValue("default.etcd");
    }

    @Test
    void peers_without_a_usable_name_are_listed_by_id() {
        List<ListedMember> members = List.of(
                new ListedMember(1, "twin", List.of("http://h:1"), List.of(), false),
                new ListedMember(2, "twin", List.of("http://h:2"), List.of(), false),
                new ListedMember(3, "a,b", List.of("http://h:3"), List.of(), false),
                new ListedMember(4, "plain", List.of("http://h:4", "http://h:5"), List.of(), false),
                new ListedMember(6, "", List.of("http://h:6"), List.of(), true));

        assertThat(new JoiningMember("b", List.of("http://h:6"), members).initialOptions())
                .containsEntry(
                        "initial-cluster",
                        "1=http://h:1,2=http://h:2,3=http://h:3,plain=http://h:4,plain=http://h:5,b=http://h:6");
    }

    @Test
    void discovery_keys_are_removed() throws Failure {
        NewMemberConfig derived = derive(config("--config-file /c", """
            name: a
            discovery-config:
              token: t
              endpoints:
              - d:1
            discovery-srv: a.test
            data-dir: /d
            """));
        assertThat(derived.files().get("/c"))
                .doesNotContain("discovery", "token", "d:1")
                .contains("data-dir: /d");
        assertThat(derived.config().value("name")).hasValue("b");
    }

    @Test
    void files_are_found_inside_values_and_relative_to_the_working_directory() {
        ReferencedFiles files = new ReferencedFiles(
                config(
                        "--name a --peer-crl-file pki/crl.der --cert-file /c.pem --log-outputs"
                                + " stderr,/var/log/etcd/a.log --auth-token"
                                + " jwt,pub-key=/k.pub,priv-key=./k,sign-method=RS256",
                        ""),
                "/srv");
        assertThat(files.trust()).containsExactly("/srv/pki/crl.der");
        assertThat(files.identity()).containsExactly("/c.pem");
        assertThat(files.tokenKeys()).containsExactly("/k.pub", "/srv/k");
        assertThat(files.logs()).containsExactly("/var/log/etcd/a.log");
        assertThat(files.dataDir()).hasValue("/srv/a.etcd");
    }

    private static NewMemberConfig derive(MemberConfig config) throws Failure {
        return NewMemberConfig.derive(config, MINOR, MAPPING, new JoiningMember("b", List.of("http://b:1"), List.of()));
    }

    private static MemberConfig config(String flags, String file) {
        return MemberConfig.of(
                TestSources.ofUnit(
                        List.of(new ConfigSources.TextFile("/u", "[Service]\nExecStart=/bin/etcd " + flags + "\n")),
                        List.of(),
                        Map.of("/c", file),
                        Optional.empty(),
                        Map.of()),
                MINOR);
    }
}
