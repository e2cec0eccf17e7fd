package dev.rappel.e2e.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins as companies set them up. The installed ssh is the oracle for whether one should work, and sshd's log for what it costs. */
@LabTest
@Tag("slow")
final class SshLoginsIT {
    private static final String NOTE = "using the installed ssh";
    private static final String TWO_FACTORS =
            "-o KbdInteractiveAuthentication=yes -o AuthenticationMethods=publickey,keyboard-interactive";

    /** Asks for a code, records each answer, and accepts 123456. */
    private static final String CODE = "pam_exec.so quiet expose_authtok /usr/local/bin/check-code";

    private static final String SILENT = "pam_permit.so";
    private static final AtomicInteger PORTS = new AtomicInteger(2300);

    @TempDir
    private static Path directory;

    private static Site site;
    private static Process agent;
    private int port;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("logins"), 1, directory);
        site.write("relay", "#!/bin/bash\nexec 2>/dev/null 3<>/dev/tcp/$1/$2; cat <&3 & exec cat >&3\n");
        agent = new ProcessBuilder("ssh-agent", "-D", "-a", directory + "/agent")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        shell("""
    chmod +x relay
    for key in ca signed plain host other 1 2 3 4; do ssh-keygen -q -t ed25519 -N '' -f $key; done
    ssh-keygen -q -t rsa -b 2048 -N '' -f rsa
    cp plain locked; ssh-keygen -q -p -N 'correct horse' -f locked
    cp plain certified; cp plain.pub certified.pub; ssh-keygen -q -s other -I elsewhere -n ops certified.pub
    ssh-keygen -q -s ca -I ops -n ops signed.pub; mv signed-cert.pub certificate.pub
    cp signed both; cp certificate.pub both-cert.pub
    """);
        authorize(shell("cat plain.pub rsa.pub; echo cert-authority $(cat ca.pub)"));
        site.on("host1", """
    printf '#!/bin/sh\\ncode=$(tr -d "\\\\000"); echo "[$code]" >>/run/answers; [ "$code" = 123456 ]\\n' >/usr/local/bin/check-code
    chmod +x /usr/local/bin/check-code
    """);
    }

    @AfterAll
    static void down() throws Exception {
        agent.destroy();
        site.down();
    }

    @BeforeEach
    void clean() throws Exception {
        shell("ssh-add -qD");
        inventory("target");
    }

    private static String shell(String script) throws Exception {
        return LocalCommand.of("sh", "-ec", script)
                .in(directory)
                .with("SSH_AUTH_SOCK", directory + "/agent")
                .expect()
                .out();
    }

    private static void authorize(String lines) throws Exception {
        site.host("host1").exec("echo \"$1\" >>~ops/.ssh/authorized_keys", lines);
    }

    private static void inventory(String... hosts) throws Exception {
        site.write("hosts.ini", String.join("\n", hosts) + "\n[all:vars]\nansible_ssh_common_args='-F config'\n");
    }

    /** Starts another sshd, which takes its PAM service from its own name. */
    private void sshd(String module, String options) throws Exception {
        port = PORTS.incrementAndGet();
        site.host("host1").script("""
    cp /usr/sbin/sshd /usr/sbin/sshd%1$d; : >/run/answers
    printf 'auth required %2$s\\nauth required pam_permit.so\\naccount required pam_permit.so\\nsession required pam_permit.so\\n' >/etc/pam.d/sshd%1$d
    /usr/sbin/sshd%1$d -p %1$d -E /run/sshd%1$d.log -o PidFile=none -o LogLevel=DEBUG1 %3$s
    """.formatted(port, module, options)).expect();
    }

    private long logged(String text) throws Exception {
        return site.on("host1", "cat /run/sshd" + port + ".log")
                .lines()
                .filter(line -> line.contains(text))
                .count();
    }

    private static List<String> answers() throws Exception {
        return site.on("host1", "cat /run/answers").lines().toList();
    }

    private void configure(String... lines) throws Exception {
        site.write(
                "config",
                String.join("\n", lines)
                        + """

    Host *
    HostName %s
    Port %d
    User ops
    UserKnownHostsFile %s
    UpdateHostKeys no
    IdentityAgent %s/agent
    IdentityFile other
    """.formatted(site.host("host1").address(), port, site.knownHosts(), directory));
    }

    private static LocalCommand ssh() {
        return LocalCommand.of("ssh", "-F", "config", "target", "true").in(directory);
    }

    private static String[] factsWith(String... options) {
        return Stream.concat(Stream.of("facts", "all", "-i", "hosts.ini"), Stream.of(options))
                .toArray(String[]::new);
    }

    private static LocalCommand facts(String... options) {
        return site.rappel(factsWith(options));
    }

    private static String output(LocalCommand command, boolean succeeds) throws Exception {
        LocalCommand.Result result = command.run();
        String all = result.out() + result.err();
        assertThat(result.ok()).as(all).isEqualTo(succeeds);
        return all.replaceAll("\\s+", " ");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
    a key beside a foreign certificate | false | -D     | IdentityFile certified
    a certificate given as a key       | true  | -D     | IdentityFile certificate.pub, IdentityFile signed
    the certificate of an agent key    | true  | signed | CertificateFile certificate.pub
    a proxy that fills the agent       | true  | -D     | ProxyCommand sh -c "SSH_AUTH_SOCK=agent ssh-add -q both; exec ./relay %h %p"
    a cipher that only ssh has         | true  | plain  | Ciphers aes192-ctr
    a target behind a plain jump host  | true  | -D     | Host jump, IdentityFile plain, Host target, ProxyJump jump, IdentityFile certificate.pub, IdentityFile signed
    """)
    void what_ssh_can_do_rappel_can(String name, boolean needsSsh, String agentKeys, String settings) throws Exception {
        sshd(SILENT, "");
        configure(settings.split(", "));
        shell("ssh-add -q " + agentKeys);
        output(ssh(), true);
        shell("ssh-add -qD; ssh-add -q " + agentKeys);
        assertThat(output(facts(), true).contains(NOTE)).as(name).isEqualTo(needsSsh);
    }

    @Test
    void an_agent_key_that_is_limited_to_the_host() throws Exception {
        sshd(SILENT, "");
        configure();
        shell("ssh-add -q -H %s -h %s plain"
                .formatted(site.knownHosts(), site.host("host1").address()));
        output(ssh(), true);
        output(facts(), true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-o PubkeyAcceptedAlgorithms=rsa-sha2-256", "-o Ciphers=aes192-ctr", TWO_FACTORS})
    void a_host_that_only_ssh_can_log_in_to(String options) throws Exception {
        sshd(SILENT, options);
        // sshd before 9.6 announces all algorithms, whichever it accepts.
        configure("IdentityFile rsa", "PubkeyAcceptedAlgorithms rsa-sha2-256");
        output(ssh(), true);
        inventory("target", "second", "third", "fourth");
        assertThat(output(facts(), true)).containsOnlyOnce(NOTE);
        assertThat(logged("Connection from"))
                .as("the oracle, one failure, and four logins")
                .isEqualTo(6);
        inventory("target rappel_ssh_transport=sshj");
        output(facts(), false);
    }

    @Test
    void a_key_in_pkcs8_works_if_it_does_with_ssh() throws Exception {
        sshd(SILENT, "");
        configure("IdentityFile pkcs8");
        authorize(shell("openssl genpkey -algorithm ed25519 -out pkcs8; chmod 600 pkcs8; ssh-keygen -yf pkcs8 || :"));
        output(facts(), ssh().run().ok());
    }

    @Test
    void several_lists_of_revoked_keys_work_if_they_do_with_ssh() throws Exception {
        sshd(SILENT, "");
        configure("IdentityFile plain", "RevokedHostKeys 1.pub 2.pub");
        output(facts(), ssh().run().ok());
        site.write("revoked", site.on("host1", "cat /etc/ssh/ssh_host_*.pub"));
        configure("IdentityFile plain", "RevokedHostKeys 1.pub revoked");
        output(facts(), false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ProxyCommand sh -c './sign-on; exec ./relay %h %p'", "Match exec ./sign-on"})
    void a_slow_sign_on_is_awaited_and_its_instructions_are_shown(String setting) throws Exception {
        sshd(SILENT, "");
        shell("printf '#!/bin/sh\\necho Open the browser >&2; sleep 12\\n' >sign-on; chmod +x sign-on");
        configure("IdentityFile plain", setting);
        output(ssh(), true);
        assertThat(output(facts(), true)).contains("target: Open the browser");
    }

    @Test
    void a_jump_host_asks_once_for_all_hosts_behind_it() throws Exception {
        sshd(CODE, TWO_FACTORS);
        configure("IdentityFile plain", "Host target second", "Port 22", "ProxyCommand ssh -F config -W %h:%p jump");
        inventory("target", "second");
        Person person = site.person(factsWith());
        person.sees("Password:").types("123456\r");
        assertThat(person.end()).as(person.screen()).isZero();
        assertThat(person.screen()).doesNotContain("123456");
        assertThat(answers()).containsExactly("[123456]");
    }

    @Test
    void hosts_ask_one_at_a_time_and_a_passphrase_serves_for_all() throws Exception {
        sshd(CODE, TWO_FACTORS);
        configure("IdentityFile locked", "Host second", "IdentityFile 1");
        inventory("target rappel_ssh_transport=ssh", "second rappel_ssh_transport=ssh");
        Person person = site.person(factsWith());
        person.sees("Enter passphrase").types("correct horse\r");
        assertThat(person.sees("Password:").screen()).containsOnlyOnce("Password:");
        assertThat(logged("Connection from")).as("no host waits at its prompt").isEqualTo(1);
        person.types("123456\r");
        person.awaits(() -> person.screen().matches("(?s).*Password:.*Password:.*"))
                .types("123456\r");
        assertThat(person.end()).as(person.screen()).isZero();
        assertThat(person.screen()).containsOnlyOnce("Enter passphrase");
        assertThat(answers()).containsExactly("[123456]", "[123456]");
    }

    @Test
    void without_a_terminal_only_the_users_askpass_answers() throws Exception {
        sshd(CODE, TWO_FACTORS);
        configure("IdentityFile plain");
        assertThat(output(facts(), false)).contains("no terminal is available");
        assertThat(answers()).isEmpty();
        shell("printf '#!/bin/sh\\necho 123456\\n' >token; chmod +x token");
        for (LocalCommand client : List.of(ssh(), facts())) {
            output(client.with("SSH_ASKPASS", directory + "/token").with("SSH_ASKPASS_REQUIRE", "force"), true);
        }
    }

    @Test
    void a_kill_at_the_prompt_sends_no_answer_and_leaves_no_process() throws Exception {
        sshd(CODE, TWO_FACTORS);
        configure("IdentityFile plain");
        Person person = site.person(factsWith()).sees("Password:");
        List<ProcessHandle> started = person.terminal().descendants().toList();
        assertThat(started)
                .anyMatch(process -> process.info().command().orElse("").endsWith("/ssh"));
        person.terminal().children().forEach(ProcessHandle::destroyForcibly);
        for (ProcessHandle process : started) {
            assertThat(process.onExit()).succeedsWithin(Duration.ofMinutes(1));
        }
        assertThat(answers()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "ssh"})
    void a_wrong_password_is_sent_once(String transport) throws Exception {
        sshd(CODE, "-o PasswordAuthentication=yes -o KbdInteractiveAuthentication=yes");
        configure();
        inventory("target ansible_password=wrong rappel_ssh_transport=" + transport);
        output(facts(), false);
        assertThat(answers()).containsExactly("[wrong]");
        assertThat(logged("Connection from")).isEqualTo(1);
    }

    @Test
    void a_denied_key_is_tried_once_with_ssh_and_starts_no_password_check() throws Exception {
        sshd(CODE, "-o PasswordAuthentication=yes -o KbdInteractiveAuthentication=yes");
        configure();
        assertThat(output(facts(), false)).contains("ssh-copy-id", "the installed ssh failed too");
        assertThat(logged("Connection from")).isEqualTo(2);
        assertThat(logged("method keyboard-interactive") + logged("method password"))
                .isZero();
    }

    @Test
    void the_hosts_password_is_not_given_to_the_ssh_of_a_proxy_command() throws Exception {
        sshd(CODE, "-o PasswordAuthentication=yes");
        configure("Host target", "ProxyCommand env ssh -F config -W %h:%p jump");
        inventory("target ansible_password=123456 rappel_ssh_transport=ssh");
        output(facts(), false);
        assertThat(answers()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "ssh"})
    void a_host_certificate_without_principals_is_refused(String transport) throws Exception {
        shell("ssh-keygen -q -s ca -I host -h host.pub; echo '@cert-authority *' $(cat ca.pub) >authorities");
        for (String file : List.of("host", "host-cert.pub")) {
            site.host("host1").put(directory.resolve(file), "/etc/ssh/" + file, "600", "root");
        }
        sshd(SILENT, "-h /etc/ssh/host -c /etc/ssh/host-cert.pub");
        configure("IdentityFile plain", "UserKnownHostsFile authorities");
        inventory("target rappel_ssh_transport=" + transport);
        assertThat(output(facts(), false)).contains("certificate was rejected", "principal");
        assertThat(logged("Connection from")).isEqualTo(1);
        assertThat(logged("Starting session")).isZero();
    }

    @Test
    void the_help_for_an_unknown_key_behind_a_proxy_adds_the_key() throws Exception {
        sshd(SILENT, "");
        configure(
                "IdentityFile plain",
                "UserKnownHostsFile new",
                "HostName i-0abc",
                "ProxyCommand ./relay " + site.host("host1").address() + " %p");
        Matcher help = Pattern.compile("(ssh -F .*?) once, and answer yes").matcher(output(facts(), false));
        assertThat(help.find()).isTrue();
        Person person = Person.at(directory, help.group(1) + " true");
        person.sees("(yes/no").types("yes\r");
        assertThat(person.end()).isZero();
        output(facts(), true);
    }

    @Test
    void the_built_in_client_keeps_to_the_configured_algorithms() throws Exception {
        sshd(SILENT, "");
        configure(
                "IdentityFile plain",
                "Ciphers aes256-ctr",
                "MACs hmac-sha2-512",
                "KexAlgorithms sntrup761x25519-sha512@openssh.com,curve25519-sha256");
        assertThat(output(facts(), true)).doesNotContain(NOTE);
        assertThat(logged("kex: algorithm: sntrup761")).isEqualTo(1);
        assertThat(logged("cipher: aes256-ctr MAC: hmac-sha2-512 ")).isEqualTo(2);
    }

    @Test
    void the_fifth_key_of_the_agent_costs_no_connection_and_is_remembered() throws Exception {
        sshd(SILENT, "");
        configure();
        shell("ssh-add -q 1 2 3 4 plain");
        inventory("target", "second", "third", "fourth");
        output(facts(), true);
        assertThat(logged("Connection from")).isEqualTo(4);
        assertThat(logged("Failed publickey")).isEqualTo(4);
    }

    @Test
    void a_certificate_is_renewed_within_a_run() throws Exception {
        site.on("host1", ": >/run/revoked");
        sshd(SILENT, "-o RevokedKeys=/run/revoked -o ExposeAuthInfo=yes");
        site.write(
                "renew",
                "rm -f short; ssh-keygen -q -t ed25519 -N '' -f short; ssh-keygen -q -s ca -I ops -n ops short.pub");
        configure("Match exec \"sh renew\"", "IdentityFile short");
        site.write("renew.yml", """
    - hosts: all
      gather_facts: false
      become: true
      tasks:
        - ansible.builtin.shell: cut -d' ' -f2- /tmp/sshauth.* >/run/revoked
        - ansible.builtin.meta: reset_connection
        - ansible.builtin.command: id
    """);
        assertThat(output(site.rappel("run", "--ansible", "renew.yml", "-i", "hosts.ini", "-y"), true))
                .doesNotContain(NOTE);
        assertThat(logged("revoked by file")).isPositive();
    }

    @Test
    void a_kerberos_ticket_logs_in(@TempDir Path realm) throws Exception {
        int kdcPort;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            kdcPort = free.getLocalPort();
        }
        try {
            output(
                    LocalCommand.of(
                                    "sh",
                                    "-c",
                                    ShellResource.text(SshLoginsIT.class, "kerberos.sh"),
                                    "sh",
                                    Integer.toString(kdcPort))
                            .in(realm)
                            .within(Duration.ofMinutes(5)),
                    true);
            site.host("host1").put(realm.resolve("keytab"), "/etc/krb5.keytab", "600", "root");
            site.host("host1").put(realm.resolve("krb5.conf"), "/etc/krb5.conf", "644", "root");
            sshd(SILENT, "-o GSSAPIAuthentication=yes -o GSSAPIStrictAcceptorCheck=no -o PubkeyAuthentication=no");
            String address = site.host("host1").address();
            configure(
                    "GSSAPIAuthentication yes",
                    "HostName target.test",
                    "HostKeyAlias " + address,
                    "ProxyCommand ./relay " + address + " %p");
            for (LocalCommand client : List.of(ssh(), facts())) {
                output(client.with("KRB5_CONFIG", realm + "/krb5.conf").with("KRB5CCNAME", realm + "/tickets"), true);
                output(client.with("KRB5_CONFIG", realm + "/krb5.conf").with("KRB5CCNAME", realm + "/none"), false);
            }
            assertThat(logged("Accepted gssapi-with-mic")).isEqualTo(2);
        } finally {
            LocalCommand.of("sh", "-c", "kill $(cat kdc.pid)").in(realm).run();
        }
    }

    @Test
    void an_unknown_transport_is_refused_with_its_position() throws Exception {
        inventory("target rappel_ssh_transport=openssh");
        assertThat(output(facts(), false)).contains("hosts.ini:1", "is not a transport", "`sshj`");
    }

    @Test
    void a_proxy_that_outlives_ssh_does_not_keep_the_session() throws Exception {
        sshd(SILENT, "");
        configure("IdentityFile plain", "ProxyCommand ./relay %h %p");
        inventory("target rappel_ssh_transport=ssh");
        output(facts(), true);
        site.host("host1")
                .script("timeout 30 sh -c 'until grep -q \"Disconnected from user\" /run/sshd" + port
                        + ".log; do sleep 0.1; done'")
                .expect();
    }

    @Test
    void a_locked_key_is_named_without_a_terminal() throws Exception {
        sshd(SILENT, "");
        configure("IdentityFile locked");
        inventory("target rappel_ssh_transport=ssh");
        assertThat(output(facts(), false)).contains("help: ssh-add locked");
        Person person = Person.at(directory, "SSH_AUTH_SOCK=agent ssh-add locked");
        person.sees("passphrase").types("correct horse\r");
        assertThat(person.end()).isZero();
        output(facts(), true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "HUP", "TERM"})
    void a_signal_to_the_process_group_leaves_the_connection_through_a_jump_host(String signal) throws Exception {
        sshd(SILENT, "");
        configure("IdentityFile plain", "Host target", "ProxyJump jump");
        inventory("target rappel_ssh_transport=ssh");
        site.on("host1", "rm -f /tmp/begun /tmp/go /tmp/finished");
        site.write("wait.yml", """
    - hosts: all
      tasks:
        - shell: touch /tmp/begun; until [ -e /tmp/go ]; do sleep 0.1; done; sleep 3; touch /tmp/finished
    """);
        Person person = site.person("run", "wait.yml", "-i", "hosts.ini", "-y");
        person.awaits(() -> site.host("host1").exec("test -e /tmp/begun").ok());
        shell("kill -s %s -- -%d"
                .formatted(
                        signal,
                        person.terminal().children().findFirst().orElseThrow().pid()));
        site.on("host1", "touch /tmp/go");
        int _ = person.end();
        assertThat(site.host("host1").exec("test -e /tmp/finished").ok())
                .as(person.screen())
                .isTrue();
        assertThat(logged("Connection from")).isEqualTo(2);
    }

    @Test
    void the_users_own_master_is_neither_used_for_a_host_nor_disturbed() throws Exception {
        sshd(SILENT, TWO_FACTORS);
        configure("IdentityFile plain", "ControlMaster auto", "ControlPersist 5m", "ControlPath master");
        shell("ssh -F config target true >/dev/null 2>&1");
        try {
            output(facts(), true);
            output(ssh(), true);
            assertThat(logged("Accepted keyboard-interactive")).isEqualTo(2);
        } finally {
            shell("ssh -F config -O exit target");
        }
    }

    @Test
    void a_denied_key_costs_a_run_with_ssh_one_connection() throws Exception {
        sshd(SILENT, "");
        configure();
        inventory("target rappel_ssh_transport=ssh");
        output(site.rappel("exec", "all", "-m", "ping", "-i", "hosts.ini", "-y"), false);
        assertThat(logged("Connection from")).isEqualTo(1);
    }

    @Test
    void a_password_of_several_lines_is_not_sent_in_part() throws Exception {
        sshd(CODE, "-o PasswordAuthentication=yes");
        configure();
        inventory("target rappel_ssh_transport=ssh");
        assertThat(output(facts("-e", "{\"ansible_password\": \"first\\nsecond\"}"), false))
                .contains("it has several lines");
        assertThat(answers()).isEmpty();
    }

    @Test
    void a_secret_that_a_sign_on_prints_is_masked() throws Exception {
        sshd(SILENT, "");
        configure(
                "IdentityFile plain", "ProxyCommand sh -c 'echo Token Zq8-kw31-mmT >&2; sleep 4; exec ./relay %h %p'");
        inventory("target ansible_password=Zq8-kw31-mmT");
        assertThat(output(facts(), true)).contains("target: Token").doesNotContain("Zq8-kw31-mmT");
    }

    @Test
    void ssh_passes_through_the_users_master_where_only_the_host_needs_ssh() throws Exception {
        sshd(SILENT, "");
        configure(
                "IdentityFile plain",
                "Host target",
                "Port 22",
                "Ciphers aes192-ctr",
                "ProxyJump jump",
                "Host jump",
                "ControlMaster auto",
                "ControlPersist 5m",
                "ControlPath master");
        shell("ssh -F config jump true >/dev/null 2>&1");
        try {
            assertThat(output(facts(), true)).contains("using the installed ssh for target");
            assertThat(logged("Accepted publickey"))
                    .as("the user's login and the built-in client's")
                    .isEqualTo(2);
        } finally {
            shell("ssh -F config -O exit jump");
        }
    }

    @Test
    void a_first_factor_that_asks_nothing_works_without_a_terminal() throws Exception {
        sshd(SILENT, "-o KbdInteractiveAuthentication=yes -o AuthenticationMethods=keyboard-interactive,publickey");
        configure("IdentityFile plain");
        output(ssh(), true);
        output(facts(), true);
    }

    @Test
    void ansible_timeout_allows_a_slow_push_message() throws Exception {
        sshd("pam_exec.so quiet /bin/sleep 6", TWO_FACTORS);
        configure("IdentityFile plain", "ServerAliveInterval 1", "ServerAliveCountMax 3");
        inventory("target rappel_ssh_transport=ssh");
        assertThat(output(facts(), false)).contains("did not complete", "ansible_timeout");
        output(facts("-e", "ansible_timeout=90"), true);
    }

    @Test
    void a_wrong_passphrase_is_not_repeated_after_another_key_has_worked() throws Exception {
        sshd(SILENT, "");
        configure("IdentityFile locked", "IdentityFile rsa", "Host second", "IdentityFile 1");
        inventory("target rappel_ssh_transport=ssh", "second rappel_ssh_transport=ssh");
        shell("printf '#!/bin/sh\\necho wrong | tee -a asked\\n' >mistype; chmod +x mistype");
        output(facts().with("SSH_ASKPASS", directory + "/mistype").with("SSH_ASKPASS_REQUIRE", "force"), true);
        assertThat(shell("cat asked").lines()).hasSize(2);
    }

    @Test
    void ssh_sends_a_wrong_password_to_one_of_several_hosts() throws Exception {
        sshd(CODE, "-o PasswordAuthentication=yes");
        configure("Host second", "IdentityFile 1", "Host third", "IdentityFile 2");
        inventory("target", "second", "third");
        output(facts("-e", "ansible_password=wrong", "-e", "rappel_ssh_transport=ssh"), false);
        assertThat(answers()).containsExactly("[wrong]");
    }

    @Test
    void a_key_that_is_denied_for_a_while_starts_no_password_check() throws Exception {
        site.on("host1", "cp ~ops/.ssh/authorized_keys /run/keys; chmod 644 /run/keys");
        sshd(CODE, "-o PasswordAuthentication=yes -o KbdInteractiveAuthentication=yes -o AuthorizedKeysFile=/run/keys");
        configure("IdentityFile plain");
        inventory("target rappel_ssh_transport=ssh");
        site.write("boot.yml", """
    - hosts: all
      gather_facts: false
      become: true
      tasks:
        - ansible.builtin.shell: mv /run/keys /run/later; systemd-run sh -c 'sleep 10; mv /run/later /run/keys'
        - ansible.builtin.meta: reset_connection
        - ansible.builtin.command: id
    """);
        output(site.rappel("run", "--ansible", "boot.yml", "-i", "hosts.ini", "-y"), true);
        assertThat(logged("Failed publickey")).isGreaterThan(2);
        assertThat(logged("method keyboard-interactive") + logged("method password"))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "ssh"})
    void an_expired_certificate_is_named(String transport) throws Exception {
        sshd(SILENT, "");
        shell("cp signed old; cp signed.pub old.pub; ssh-keygen -q -s ca -I ops -n ops -V -2h:-1h old.pub");
        configure("IdentityFile old");
        inventory("target rappel_ssh_transport=" + transport);
        assertThat(output(facts(), false)).contains("it expired at", "have your CA sign the key again");
    }
}
