package dev.rappel.cli.guards;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.USAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import dev.rappel.engine.registry.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries a stand-in process under three inventory names, with a probe that prints what the variables say. */
@Tag("shell")
final class GuardsCommandTest {
    private static final String TOKEN = "s3cr3t-of-the-ledger";
    private static final String GUARD = """
        service: ledger
        description: The ledger's servers
        process: '^%s$'
        variables:
          ledger_self: {}
          ledger_down: {}
          ledger_login: {secret: true}
        probe: |
          echo "logging in with $ledger_login" >&2
          [ "$ledger_login" = %s ]
          echo "cluster: c1"; echo "self: $ledger_self"; echo "login: $ledger_login"
          for name in a b c; do
            echo "member: $name"
            [ $name = "$ledger_down" ] || echo "role: $([ $name = a ] && echo leader || echo follower)"
          done
        keys:
          answer: {role: text}
        healthy: m.role != ''
        leader: m.role == 'leader'
        spare:
          a majority remains: 2 * size(rest) > size(members)
        handover: 'false'
        """;

    @TempDir
    static Path root;

    private static Process server;
    private static String guard;
    private static String inventory;

    @BeforeAll
    static void startServer() throws IOException {
        System.setProperty("rappel.home", "..");
        Path argument = root.resolve("ledgerd");
        server = new ProcessBuilder("sh", "-c", "read -r line", argument.toString()).start();
        guard = write("ledger.yml", GUARD.formatted(argument, TOKEN));
        inventory = write("hosts.ini", """
            h1 ledger_self=a
            h2 ledger_self=b
            h3 ledger_self=c
            [all:vars]
            ansible_connection=local
            ledger_login=%s
            """.formatted(TOKEN));
    }

    @AfterAll
    static void stopServer() {
        server.destroy();
        System.clearProperty("rappel.home");
    }

    private static String write(String name, String text) throws IOException {
        return Files.writeString(root.resolve(name), text).toString();
    }

    private static Outcome guards(String... arguments) throws InterruptedException {
        return LocalRuns.rappel(
                root, Stream.concat(Stream.of("guards"), Stream.of(arguments)).toArray(String[]::new));
    }

    private static Outcome query(String file, String... options) throws InterruptedException {
        return guards(Stream.concat(Stream.of(file, "-i", inventory, "--no-become"), Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void a_healthy_cluster_passes() throws Exception {
        assertThat(query(guard).expect(0).text()).isEqualTo("""
            ledger cluster c1 is healthy: 3 members, leader a

            MEMBER  HOST  HEALTHY  LEADER  SPARE     ROLE
            a       h1    yes      yes     handover  leader
            b       h2    yes      -       yes       follower
            c       h3    yes      -       yes       follower
            """);
    }

    @Test
    void an_unhealthy_member_fails_even_if_the_limit_excludes_its_host() throws Exception {
        assertThat(query(guard, "-l", "h2", "-e", "ledger_down=c", "-v")
                        .expect(REFUSED)
                        .text())
                .contains("false   a majority remains", "cannot spare b: ledger requires", "1 cluster is unhealthy")
                .doesNotContain("h1", "h3");
    }

    @Test
    void members_that_only_the_size_accounts_for_are_counted() throws Exception {
        String five =
                write("five.yml", Files.readString(Path.of(guard)).replace("probe: |\n", "probe: |\n  echo size=5\n"));

        assertThat(query(five).expect(REFUSED).text())
                .containsIgnoringWhitespaces("3 of 5 members healthy", "2 of its 5 members are missing")
                .doesNotContain("member 4");
    }

    @Test
    void a_failing_probe_is_reported_once_with_its_masked_stderr() throws Exception {
        assertThat(query(guard, "-e", "ledger_login=wrong-login")
                        .expect(REFUSED)
                        .text())
                .containsIgnoringWhitespaces("h1 h2 h3: " + guard + ":8:1: the probe exited with status 1")
                .containsOnlyOnce("logging in with")
                .doesNotContain("wrong-login");
    }

    @Test
    void the_probes_output_is_masked() throws Exception {
        assertThat(query(guard, "-v").expect(0).text()).contains("login: ").doesNotContain(TOKEN);
        assertThat(query(guard, "-v", "--json").expect(0).text())
                .contains("login: ", "\"spare\":\"after_handover\"")
                .doesNotContain(TOKEN);
    }

    @Test
    void a_pattern_that_matches_no_process_fails() throws Exception {
        String other = write("other.yml", GUARD.formatted(root.resolve("absent"), TOKEN));

        assertThat(query(other, "--json").expect(REFUSED).out())
                .contains("\"state\":\"absent\"", "no cluster member was found on 3 hosts");
    }

    @Test
    void a_file_is_described_or_rejected_without_an_inventory() throws Exception {
        assertThat(guards(guard).expect(0).out()).contains("ledger: The ledger's servers", "ledger_login (secret)");
        assertThat(guards(write("typo.yml", GUARD.replace("m.role != ", "m.rol != ")))
                        .expect(INVALID)
                        .err())
                .contains("typo.yml:18:");
        assertThat(guards("nonesuch").expect(INVALID).err()).contains("no bundled guard is named `nonesuch`");
    }

    @Test
    void every_bundled_file_is_listed_and_prints_as_a_valid_file() throws Exception {
        String list = guards().expect(0).out();

        assertThat(list).contains("rappel run etcd-health", "rappel run patroni-health", "rappel_guards");
        for (String name : Modules.installed().guardFiles().bundledNames()) {
            assertThat(list).contains("\n  " + name + " ");
            guards(write("copy.yml", guards(name, "--print").expect(0).out())).expect(0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        etcd -i hosts.ini              | rappel run etcd-health -i INVENTORY
        kubernetes --print             | is not a guard file
        -i hosts.ini                   | needs the name or path
        mine.yml -l h1                 | no inventory was given
        mine.yml --print -i hosts.ini  | cannot be combined
        """)
    void a_command_that_would_check_nothing_is_a_usage_error(String arguments, String expected) throws Exception {
        assertThat(guards(arguments.split(" ")).expect(USAGE).err()).contains(expected);
    }
}
