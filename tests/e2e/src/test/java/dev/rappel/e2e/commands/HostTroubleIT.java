package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.LabHost;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Problems with hosts and files are each reported once, plainly, before harm is done. */
@LabTest
@Tag("commands")
@Tag("slow")
final class HostTroubleIT {
    private static final String TOUCH = """
        - name: Touch
          hosts: all
          become: true
          tasks:
            - name: A mark
              copy: {content: "touched\\n", dest: /srv/mark, mode: "0644"}
        """;
    private static final String LONG = """
        - name: Long
          hosts: all
          become: true
          strategy: {serial: 1}
          tasks:
            - name: A mark
              copy: {content: "touched\\n", dest: /srv/mark, mode: "0644"}
            - name: Long work
              command: sleep 60
        """;

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("trouble"), 3, directory);
        site.write("touch.yml", TOUCH);
        site.write("long.yml", LONG);
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @BeforeEach
    void clean() throws Exception {
        site.reset();
    }

    private static LocalCommand.Result touch(String... more) throws Exception {
        String[] words = new String[5 + more.length];
        System.arraycopy(new String[] {"run", "--yes", "touch.yml", "-i", "hosts.yml"}, 0, words, 0, 5);
        System.arraycopy(more, 0, words, 5, more.length);
        return site.rappel(words).run();
    }

    private static void nothingWasTouched() throws Exception {
        for (String host : new String[] {"host1", "host2", "host3"}) {
            assertThat(site.on(host, "ls /srv")).as(host).isEmpty();
        }
    }

    private static String line(String text, String part) {
        return text.lines().filter(l -> l.contains(part)).findFirst().orElse("");
    }

    private static int count(String text, String part) {
        return text.split(java.util.regex.Pattern.quote(part), -1).length - 1;
    }

    /** A key pair that no host knows. */
    private static Path otherKey() throws Exception {
        Path key = directory.resolve("otherkey");
        if (!Files.exists(key)) {
            LocalCommand.Result _ = LocalCommand.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString())
                    .expect();
        }
        return key;
    }

    /** Lets ssh look for host keys in a file of the test's own. */
    private static Path knownHosts(String text) throws Exception {
        Path known = site.write("known_hosts", text);
        Path config = site.write(
                "ssh_config",
                Files.readString(site.sshConfig()).replace(site.knownHosts().toString(), known.toString()));
        site.write("hosts.yml", site.inventory(config));
        return known;
    }

    @Test
    void a_host_key_that_changed_is_shown_with_both_fingerprints_and_the_command_that_fixes_it() throws Exception {
        String address = site.host("host2").address();
        String other = Files.readString(Path.of(otherKey() + ".pub")).strip();
        StringBuilder lines = new StringBuilder();
        for (String line : Files.readString(site.knownHosts()).lines().toList()) {
            lines.append(line.contains(address) ? line.contains("ed25519") ? address + " " + other : "" : line)
                    .append('\n');
        }
        Path known = knownHosts(lines.toString());

        LocalCommand.Result result = touch();

        assertThat(result.status()).as(result.err()).isEqualTo(UNREACHABLE);
        assertThat(result.err())
                .contains("cannot connect to host2 (ops@" + address + ":22)")
                .contains("its host key has changed")
                .contains("ssh-keygen -R " + address + " -f " + known)
                .contains("rappel: 1 host cannot be used; nothing was changed")
                .doesNotContain("NASTY", "\tat ", "Exception");
        assertThat(line(result.err(), "received: ")).contains("SHA256:");
        assertThat(line(result.err(), "expected: ")).contains(fingerprint(Path.of(otherKey() + ".pub")));
        assertThat(line(result.err(), "received: "))
                .contains(site.on("host2", "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub")
                        .split(" ", -1)[1]);
        nothingWasTouched();
    }

    private static String fingerprint(Path key) throws Exception {
        return LocalCommand.of("ssh-keygen", "-lf", key.toString())
                .expect()
                .out()
                .split(" ", -1)[1];
    }

    @Test
    void unknown_host_keys_are_reported_together_with_their_fingerprints() throws Exception {
        String first = site.host("host1").address();
        StringBuilder lines = new StringBuilder();
        for (String line : Files.readString(site.knownHosts()).lines().toList()) {
            lines.append(line.contains(first) ? line + "\n" : "");
        }
        knownHosts(lines.toString());

        LocalCommand.Result result = touch();

        assertThat(result.status()).as(result.err()).isEqualTo(UNREACHABLE);
        assertThat(result.err())
                .contains("2 hosts: host2 host3")
                .contains("ssh-keyscan -t ed25519 " + site.host("host3").address())
                .contains("rappel: 2 hosts cannot be used; nothing was changed");
        assertThat(count(result.err(), "its host key is unknown")).isEqualTo(2);
        nothingWasTouched();
    }

    @Test
    void a_denied_login_is_reported_once_for_all_hosts() throws Exception {
        LocalCommand.Result result = touch("-e", "ansible_user=nobody2");

        assertThat(result.status()).isEqualTo(UNREACHABLE);
        assertThat(result.err())
                .contains("3 hosts: host1 host2 host3")
                .contains("nobody2@" + site.host("host3").address() + ":22")
                .contains("help: ssh-copy-id -i ");
        assertThat(count(result.err(), "user nobody2 was denied with")).isEqualTo(1);
        assertThat(result.err().lines().count()).isLessThan(10);
        nothingWasTouched();
    }

    @Test
    void a_rejected_key_is_named() throws Exception {
        Path key = otherKey();
        site.write(
                "ssh_config", Files.readString(site.sshConfig()).replaceAll("IdentityFile .*", "IdentityFile " + key));
        site.write("hosts.yml", site.inventory(directory.resolve("ssh_config")));

        LocalCommand.Result result = touch();

        assertThat(result.status()).isEqualTo(UNREACHABLE);
        assertThat(result.err()).contains("user ops was denied with " + key);
        assertThat(count(result.err(), "was denied with")).isEqualTo(1);
        nothingWasTouched();
    }

    @Test
    void a_port_where_nothing_listens_is_named_with_the_host_it_belongs_to() throws Exception {
        site.write(
                "hosts.yml", site.inventory().replaceAll("(host3: .ansible_host: [0-9.]+)", "$1, ansible_port: 2299"));

        LocalCommand.Result result = touch();

        assertThat(result.status()).isEqualTo(UNREACHABLE);
        assertThat(result.err())
                .contains("cannot connect to host3 (ops@" + site.host("host3").address() + ":2299)")
                .contains("connection refused: nothing is listening on port 2299")
                .contains("rappel: 1 host cannot be used; nothing was changed");
        nothingWasTouched();
    }

    @Test
    void a_play_that_ignores_unreachable_hosts_goes_on_without_them() throws Exception {
        site.write(
                "hosts.yml", site.inventory().replaceAll("(host3: .ansible_host: [0-9.]+)", "$1, ansible_port: 2299"));
        site.write("spare.yml", TOUCH.replace("become:", "ignore_unreachable: true\n  become:"));

        LocalCommand.Result result =
                site.rappel("run", "--yes", "spare.yml", "-i", "hosts.yml").run();

        assertThat(result.status()).as(result.err()).isZero();
        assertThat(result.err()).contains("rappel: 1 host cannot be used; continuing with the rest");
        assertThat(site.on("host2", "ls /srv")).contains("mark");
        assertThat(site.on("host3", "ls /srv")).isEmpty();
    }

    @Test
    void a_hung_host_times_out_and_the_others_are_untouched() throws Exception {
        LabHost hung = site.host("host2");
        HostFaults.inject(hung, new HostFault.Pause());
        LocalCommand.Result result;
        try {
            result = touch();
        } finally {
            HostFaults.undo(hung, new HostFault.Pause());
        }

        assertThat(result.status()).isEqualTo(UNREACHABLE);
        assertThat(result.err())
                .contains("cannot connect to host2 (ops@" + hung.address() + ":22)")
                .contains("the port is open, but no SSH banner arrived within 10 s");
        nothingWasTouched();
    }

    @Test
    void a_missing_sudo_password_is_reported_once_and_never_prompted_for() throws Exception {
        for (String host : new String[] {"host1", "host2", "host3"}) {
            site.on(
                    host,
                    "rm /etc/sudoers.d/lab; echo 'ops ALL=(ALL) ALL' >/etc/sudoers.d/ops;"
                            + " echo ops:geheim7x | chpasswd");
        }

        LocalCommand.Result none = touch();
        LocalCommand.Result wrong = touch("-e", "ansible_become_password=falsch99");

        assertThat(none.status()).as(none.err()).isEqualTo(UNREACHABLE);
        assertThat(none.err())
                .contains("3 hosts: host1 host2 host3")
                .contains("host2: sudo needs a password")
                .contains("-K or ansible_become_password")
                .contains("rappel: 3 hosts cannot be used; nothing was changed");
        assertThat(count(none.err(), "none was given, and no rule")).isEqualTo(1);
        assertThat(wrong.status()).as(wrong.err()).isEqualTo(UNREACHABLE);
        assertThat(wrong.err()).contains("sudo rejected the password").doesNotContain("falsch99");
        assertThat(count(wrong.err(), "the sudo password was not tried"))
                .as(wrong.err())
                .isEqualTo(2);
        nothingWasTouched();

        LocalCommand.Result right = touch("-e", "ansible_become_password=geheim7x");
        assertThat(right.status()).as(right.err()).isZero();
        assertThat(right.out() + right.err()).doesNotContain("geheim7x");
    }

    @Test
    void sudo_that_is_refused_on_one_host_keeps_the_others_untouched() throws Exception {
        site.on("host2", "rm /etc/sudoers.d/lab");

        LocalCommand.Result result = touch();

        assertThat(result.status()).as(result.err()).isEqualTo(UNREACHABLE);
        assertThat(result.err())
                .contains("host2: sudo needs a password")
                .contains("rappel: 1 host cannot be used; nothing was changed");
        nothingWasTouched();
    }

    @Test
    void a_connection_lost_during_a_task_rolls_back_only_that_host() throws Exception {
        Path output = directory.resolve("long.txt");
        Process run = site.started(output, "run", "--yes", "long.yml", "-i", "hosts.yml");
        while (site.on("host1", "pgrep -x sleep").isBlank()) {
            assertThat(run.isAlive()).as(Files.readString(output)).isTrue();
            TimeUnit.MILLISECONDS.sleep(50);
        }
        site.on("host1", "pkill -9 -u ops sshd");

        assertThat(run.waitFor(2, TimeUnit.MINUTES)).isTrue();
        String shown = Files.readString(output);
        assertThat(run.exitValue()).as(shown).isEqualTo(8);
        assertThat(shown)
                .contains("lost the connection to host1 during \"Long work\"")
                .contains("the interrupted command has ended", "Long work may be partially applied")
                .contains("✓ host1  rolled back")
                .contains("< host1  rolled back")
                .contains("- host2  untouched")
                .contains("- host3  untouched")
                .doesNotContain("\tat ");
        assertThat(site.on("host1", "pgrep -x sleep")).isEmpty();
        nothingWasTouched();
    }

    @Test
    void a_host_that_stops_answering_in_the_middle_of_a_task_stays_in_the_summary() throws Exception {
        Path output = directory.resolve("frozen.txt");
        site.write(
                "hosts.yml",
                site.inventory()
                        .replace(
                                "-F " + site.sshConfig(),
                                "-F "
                                        + site.sshConfig()
                                        + " -o ServerAliveInterval=2 -o ServerAliveCountMax=2 -o"
                                        + " ConnectTimeout=3"));
        LabHost host = site.host("host1");
        Process run = site.started(output, "run", "--yes", "long.yml", "-i", "hosts.yml", "--reconnect", "5s");
        try {
            while (site.on("host1", "pgrep -x sleep").isBlank()) {
                assertThat(run.isAlive()).as(Files.readString(output)).isTrue();
                TimeUnit.MILLISECONDS.sleep(50);
            }
            HostFaults.inject(host, new HostFault.Pause());
            assertThat(run.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            HostFaults.undo(host, new HostFault.Pause());
        }
        String shown = Files.readString(output);
        assertThat(run.exitValue()).as(shown).isEqualTo(7);
        assertThat(shown)
                .contains("✗ host1  unreachable")
                .contains("- host2  untouched")
                .contains("cannot connect to host1 (ops@" + host.address() + ":22)")
                .contains("once host1 is reachable again, check these changes")
                .contains("\"A mark\": /srv/mark")
                .contains("\"Long work\": sleep  runs sleep 60 (may be partially applied or still running)");
        assertThat(site.on("host2", "ls /srv") + site.on("host3", "ls /srv")).isEmpty();
    }

    /** Counts incoming connections and closes them. */
    private static final class Recorder implements AutoCloseable {
        private final ServerSocket socket;
        private final AtomicInteger seen = new AtomicInteger();

        Recorder() throws IOException {
            socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            Thread.ofVirtual().start(this::accept);
        }

        private void accept() {
            while (!socket.isClosed()) {
                try (Socket one = socket.accept()) {
                    seen.addAndGet(one.isConnected() ? 1 : 0);
                } catch (IOException closed) {
                    return;
                }
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Test
    void playbook_errors_are_reported_before_the_first_connection() throws Exception {
        site.write("wrong.yml", """
            - name: All sorts
              hosts: all
              vars: {greeting: hello}
              tasks:
                - name: Good
                  command: touch /tmp/good
                - name: Missing variable
                  copy: {dest: /home/ops/x, content: "{{greting}}\\n"}
                - name: Wrong argument
                  file: {path: /home/ops/d, state: directory, mod: "0755"}
                - name: Wrong value
                  file: {path: /home/ops/d, state: dir, mode: "9x9"}
                - name: Unknown module
                  flie: {path: /home/ops/d}
            """);
        try (Recorder recorder = new Recorder()) {
            site.write(
                    "recorded.yml",
                    "all:\n  hosts:\n    h1: {ansible_host: 127.0.0.1, ansible_port: "
                            + recorder.socket.getLocalPort()
                            + "}\n");

            LocalCommand.Result wrong = site.rappel("run", "--yes", "wrong.yml", "-i", "recorded.yml")
                    .run();

            assertThat(wrong.status()).as(wrong.err()).isEqualTo(INVALID);
            assertThat(recorder.seen).hasValue(0);
            assertThat(wrong.err())
                    .contains("wrong.yml:8:", "`greting`", "`greeting`")
                    .contains("wrong.yml:10:", "`mod`", "`mode`")
                    .contains("wrong.yml:12:", "`dir`", "directory", "9x9")
                    .contains("wrong.yml:14:", "`flie`", "`file`")
                    .doesNotContain("\tat ");

            // Verify that the recorder does count connections.
            LocalCommand.Result right = site.rappel("run", "--yes", "touch.yml", "-i", "recorded.yml")
                    .run();
            assertThat(right.status()).as(right.err()).isEqualTo(UNREACHABLE);
            assertThat(recorder.seen.get()).isPositive();
        }
    }
}
