package dev.rappel.lab.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every oddity that a host can be asked to have is felt over a real SSH login. */
@LabTest
@Tag("lab")
@Tag("slow")
final class HostOptionsIT {
    private static final String LAB = LabName.of("options");
    private static final CacheDirectory CACHE = CacheDirectory.ofThisUser();
    private static final String PASSWORD = "it's a $ecret\\";

    private static DockerCli docker;
    private static LabHosts hosts;

    @BeforeAll
    static void up() throws Exception {
        docker = DockerCli.ready(CACHE, new Shown());
        HostOptions plain = HostOptions.standard();
        hosts = LabHosts.up(
                docker,
                CACHE,
                LAB,
                List.of(
                        new HostSpec("plain", plain),
                        new HostSpec(
                                "asks",
                                plain.withUser("eva").withSudoPassword(PASSWORD).withSudoLecture()),
                        new HostSpec(
                                "odd",
                                plain.withRootLogin()
                                        .withSshPort(2222)
                                        .withChattyBashrc()
                                        .withGermanLocale()
                                        .withNoexecTmp()),
                        new HostSpec("fish", plain.withShell("/usr/bin/fish").withChattyBashrc()),
                        new HostSpec("sh", plain.withShell("/bin/sh")),
                        new HostSpec("hard", plain.withHardened()),
                        new HostSpec("traits", plain.withTraits(HostTrait.parse("all")))),
                new Shown());
    }

    @AfterAll
    static void down() throws Exception {
        LabHosts.down(docker, CACHE, LAB, new Shown());
    }

    @Test
    void a_plain_host_has_none_of_it() throws Exception {
        assertThat(out(
                        "plain",
                        "id -un; sudo -n id -un; echo $0; printf '#!/bin/sh\\necho ran\\n' >/tmp/x;"
                                + " chmod 755 /tmp/x; /tmp/x; rm /tmp/x"))
                .isEqualTo("ops\nroot\nbash\nran\n");
        assertThat(hosts.host("plain").ssh("ls /nope").run().err()).contains("No such file");
        assertThat(asRoot("plain").ok()).isFalse();
    }

    @Test
    void sudo_asks_for_the_password_and_lectures_first() throws Exception {
        LabHost host = hosts.host("asks");
        assertThat(host.user()).isEqualTo("eva");
        assertThat(host.ssh("sudo -n true").run().err()).contains("a password is required");
        assertThat(host.ssh("sudo -S -p asked: id -u").input("wrong\n").run().ok())
                .isFalse();

        LocalCommand.Result right =
                host.ssh("sudo -S -p asked: id -u").input(PASSWORD + "\n").run();

        assertThat(right.out()).isEqualTo("0\n");
        assertThat(right.err()).contains("asked:").contains("#1) Respect the privacy of others.");
        assertThat(host.toString() + HostOptions.standard().withSudoPassword(PASSWORD))
                .doesNotContain(PASSWORD);
    }

    @Test
    void root_may_log_in_where_asked() throws Exception {
        assertThat(asRoot("odd").out()).endsWith("0\n");
    }

    @Test
    void sshd_listens_on_its_own_port_alone() throws Exception {
        assertThat(hosts.host("odd").exec("ss -Hltn 'sport = :22'").out()).isEmpty();
        assertThat(hosts.host("odd").port()).isEqualTo(2222);
    }

    @Test
    void a_chatty_start_up_file_talks_before_the_command() throws Exception {
        assertThat(out("odd", "echo answer")).isEqualTo("Welcome to odd, mind the gap.\nanswer\n");
        assertThat(out("fish", "echo answer")).isEqualTo("Welcome to fish, mind the gap.\nanswer\n");
    }

    @Test
    void a_german_host_answers_in_german() throws Exception {
        assertThat(hosts.host("odd").ssh("ls /nope").run().err()).contains("Datei oder Verzeichnis nicht gefunden");
        assertThat(hosts.host("odd").ssh("sudo ls /nope").run().err())
                .contains("Datei oder Verzeichnis nicht gefunden");
    }

    @Test
    void nothing_in_a_noexec_tmp_can_be_executed() throws Exception {
        LocalCommand.Result result =
                hosts.host("odd").ssh("cp /bin/true /tmp/x && /tmp/x").run();
        assertThat(result.ok()).isFalse();
        assertThat(result.err()).contains("Keine Berechtigung");
    }

    @Test
    void the_login_shell_is_the_one_asked_for() throws Exception {
        assertThat(out("fish", "set -q FISH_VERSION; and echo fish")).endsWith("fish\n");
        assertThat(out("sh", "readlink /proc/$$/exe")).isEqualTo("/usr/bin/dash\n");
    }

    @Test
    void a_hardened_host_has_the_shell_of_rhel_8_and_no_room_in_tmp() throws Exception {
        LabHost host = hosts.host("hard");
        String document = "cat <<'EOF'\nbody\nEOF\n";

        for (String shell : List.of("sh", "sudo sh", "sudo systemd-run -q --pipe sh")) {
            LocalCommand.Result full = host.ssh(shell).input(document).run();
            assertThat(full.out()).as(shell).isEmpty();
            assertThat(full.err()).as(shell).contains("here-document").contains("No space left");
            assertThat(host.ssh(shell)
                            .input("export TMPDIR=/dev/shm\n" + document)
                            .run()
                            .out())
                    .as(shell)
                    .isEqualTo("body\n");
        }
        assertThat(host.ssh("TMOUT=; sh -c 'echo $TMOUT'").run().err()).contains("readonly");
        assertThat(out("hard", "sh -c 'echo $TMOUT'; bash -lc 'echo $TMOUT'")).isEqualTo("5\n5\n");
        assertThat(host.reset().because()).isEmpty();
    }

    @Test
    void traits_restrict_logins_and_survive_a_reset() throws Exception {
        assertThat(hosts.host("traits").reset().because()).isEmpty();

        assertThat(out("traits", "umask; test -e /proc/1 || echo hidden; test -e ~ || echo homeless"))
                .isEqualTo("0077\nhidden\nhomeless\n");
        assertThat(out("traits", "sudo bash -c 'type -P awk cmp ss ip tar getent sed' || :"))
                .isEqualTo("/bin/sed\n");
        assertThat(out("traits", "findmnt -no OPTIONS /var")).contains("noexec");
        assertThat(out("traits", "sudo sshd -T"))
                .contains("disableforwarding yes", "maxsessions 2\n", "maxauthtries 4", "macs hmac-sha2-512\n");
        assertThat(out("traits", "loginctl show-session")).contains("KillUserProcesses=yes");
    }

    private static String out(String host, String line) throws Exception {
        return hosts.host(host).ssh(line).expect().out();
    }

    private static LocalCommand.Result asRoot(String host) throws Exception {
        return LocalCommand.of(
                        "ssh",
                        "-F",
                        hosts.directory().sshConfig().toString(),
                        "-o",
                        "BatchMode=yes",
                        "-l",
                        "root",
                        host,
                        "id -u")
                .run();
    }
}
