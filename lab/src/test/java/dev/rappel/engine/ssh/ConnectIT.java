package dev.rappel.engine.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.host.SshTransport;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.ssh.config.LocalUserAndHost;
import dev.rappel.engine.ssh.config.LoginConsole;
import dev.rappel.engine.ssh.config.SshConfigQuery;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.ssh.keys.SshAlgorithms;
import dev.rappel.engine.ssh.transport.SshConnection;
import dev.rappel.engine.ssh.transport.SshConnector;
import dev.rappel.engine.ssh.transport.SshReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections to hosts with a real sshd, and the errors when connecting fails. */
@LabTest
@Tag("ssh")
class ConnectIT {
    private static final String LAB = LabName.of("connect");
    private static final CacheDirectory CACHE = CacheDirectory.ofThisUser();
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static DockerCli docker;
    private static LabHosts hosts;

    @TempDir
    Path directory;

    @BeforeAll
    static void up() throws Exception {
        docker = DockerCli.ready(CACHE, ProgressListener.NO_OP);
        HostOptions plain = HostOptions.standard();
        hosts = LabHosts.up(
                docker,
                CACHE,
                LAB,
                List.of(
                        new HostSpec("plain", plain),
                        new HostSpec("port", plain.withSshPort(2222)),
                        new HostSpec("inner", plain.withBehindJump())),
                ProgressListener.NO_OP);
    }

    @AfterAll
    static void down() throws Exception {
        LabHosts.down(docker, CACHE, LAB, ProgressListener.NO_OP);
    }

    /** A target that uses the lab's ssh configuration and extra arguments. */
    private static SshTarget target(String host, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("-F", hosts.directory().sshConfig().toString()));
        return SshTarget.of(host, host).withArguments(all);
    }

    SshTransport transport() {
        return SshTransport.SSHJ;
    }

    /** The built-in client knows more details of some failures. */
    private boolean isBuiltIn() {
        return transport() == SshTransport.SSHJ;
    }

    /** Connects with the transport under test. */
    private record Connector(SshConnector real, SshTransport transport) implements AutoCloseable {
        SshConnection connect(SshTarget target, Duration limit) throws Failure, InterruptedException {
            return real.connect(target.withTransport(transport), limit);
        }

        @Override
        public void close() {
            real.close();
        }
    }

    private Connector connector() {
        return connector(KeyPassphraseSource.NONE);
    }

    private Connector connector(KeyPassphraseSource passphrases) {
        return new Connector(new SshConnector(passphrases, LoginConsole.NONE), transport());
    }

    private static String run(SshConnection connection, String command) throws IOException, InterruptedException {
        try (Session session = connection.session(false)) {
            Session.Command running = session.exec(command);
            return new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Failure failure(SshTarget target) {
        try (Connector connector = connector()) {
            connector.connect(target, LIMIT).close();
            throw new AssertionError("connected to " + target.name());
        } catch (Failure e) {
            assertThat(e.kind()).isEqualTo(Failure.Kind.UNREACHABLE);
            assertThat(e.what()).contains(target.name());
            return e;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_host_of_the_configuration_is_logged_in_to() throws Exception {
        try (Connector connector = connector();
                SshConnection connection = connector.connect(target("plain"), LIMIT);
                SshConnection other = connector.connect(target("port"), LIMIT)) {
            assertThat(run(connection, "id -un")).isEqualTo("ops\n");
            assertThat(connection.user()).isEqualTo("ops");
            assertThat(connection.isAlive()).isTrue();
            assertThat(run(other, "cat /etc/hostname")).isEqualTo("port\n");
            connector.connect(target("plain"), LIMIT).close();
            assertThat(connection.isAlive()).isTrue();
        }
    }

    /** For each of them that the hosts' OpenSSH has, an sshd that wants nothing else. */
    @Test
    void each_algorithm_that_is_offered_works() throws Exception {
        Config offered = SshAlgorithms.offered();
        List<String> wanted = new ArrayList<>();
        List<String> known =
                hosts.host("plain").script("ssh -Q kex").expect().out().lines().toList();
        Factory.Named.Util.getNames(offered.getKeyExchangeFactories()).stream()
                .filter(known::contains)
                .forEach(name -> wanted.add("-o KexAlgorithms=" + name));
        assertThat(wanted).anyMatch(words -> words.contains("sntrup761"));
        Factory.Named.Util.getNames(offered.getCipherFactories()).forEach(name -> wanted.add("-o Ciphers=" + name));
        Factory.Named.Util.getNames(offered.getMACFactories())
                // The others are never used, but an sshd that has no more is reached all the same.
                .forEach(name ->
                        wanted.add((name.startsWith("hmac-sha2") ? "-o Ciphers=aes128-ctr " : "") + "-o MACs=" + name));
        int port = 2300;
        try (Connector connector = connector()) {
            for (String options : wanted) {
                hosts.host("plain")
                        .script("/usr/sbin/sshd -p " + ++port + " " + options)
                        .expect();
                SshTarget target = target(
                        "plain",
                        "-p",
                        String.valueOf(port),
                        "-o",
                        "UserKnownHostsFile=" + directory.resolve("known"),
                        "-o",
                        "StrictHostKeyChecking=accept-new");
                try (SshConnection connection = connector.connect(target, LIMIT)) {
                    assertThat(run(connection, "id -un")).as(options).isEqualTo("ops\n");
                }
            }
        }
    }

    @Test
    void hosts_behind_a_jump_host_share_one_connection_to_it() throws Exception {
        // The session of an earlier test may still be closing.
        List<String> earlier = sessionsOnJumpHost();
        try (Connector connector = connector();
                SshConnection one = connector.connect(target("inner"), LIMIT);
                SshConnection two = connector.connect(target("inner"), LIMIT)) {
            assertThat(run(one, "cat /etc/hostname")).isEqualTo("inner\n");
            assertThat(run(two, "cat /etc/hostname")).isEqualTo("inner\n");
            assertThat(sessionsOnJumpHost())
                    .filteredOn(pid -> !earlier.contains(pid))
                    .hasSize(1);
        }
    }

    private static List<String> sessionsOnJumpHost() throws Exception {
        return hosts.host(LabHosts.JUMP)
                .exec("pgrep -f '^sshd: ops($|@)'")
                .out()
                .lines()
                .toList();
    }

    @Test
    void the_proxy_command_that_inventories_have_is_a_jump() throws Exception {
        String command = "ProxyCommand=ssh -W %h:%p -q -F " + hosts.directory().sshConfig() + " " + LabHosts.JUMP;
        try (Connector connector = connector();
                SshConnection connection = connector.connect(target("inner", "-o", command), LIMIT)) {
            assertThat(run(connection, "cat /etc/hostname")).isEqualTo("inner\n");
        }
    }

    /** As with one-time codes: only a person gets in, and whoever is in leads the way. */
    @Test
    void a_connection_that_the_user_holds_open_leads_past_a_jump_host_that_refuses_ours() throws Exception {
        LabHost jump = hosts.host(LabHosts.JUMP);
        jump.exec("echo 'ops:open sesame' | chpasswd");
        jump.script("/usr/sbin/sshd -p 2601 -o PasswordAuthentication=yes"
                        + " -o AuthenticationMethods=publickey,password")
                .expect();
        Path config = directory.resolve("config");
        Files.writeString(config, """
            Host jump
              Port 2601
              PasswordAuthentication yes
              ControlMaster auto
              ControlPersist 1m
              ControlPath %s/%%C
            Host *
              Include %s
            """.formatted(directory, hosts.directory().sshConfig()));
        SshTarget inner = SshTarget.of("inner", "inner").withArguments(List.of("-F", config.toString()));

        Failure refused = failure(inner);
        assertThat(refused.why()).contains("requires a second authentication method");
        assertThat(refused.help()).contains("ControlMaster");

        Path person = Files.writeString(directory.resolve("person"), "#!/bin/sh\necho open sesame\n");
        assertThat(person.toFile().setExecutable(true)).isTrue();
        String file = config.toString();
        LocalCommand.of("ssh", "-F", file, LabHosts.JUMP, "true")
                .with("SSH_ASKPASS", person.toString())
                .with("SSH_ASKPASS_REQUIRE", "force")
                .expect();
        try (Connector connector = connector();
                SshConnection one = connector.connect(inner, LIMIT);
                SshConnection two = connector.connect(inner, LIMIT)) {
            assertThat(run(one, "cat /etc/hostname")).isEqualTo("inner\n");
            assertThat(run(two, "cat /etc/hostname")).isEqualTo("inner\n");
        } finally {
            LocalCommand.of("ssh", "-F", file, "-O", "exit", LabHosts.JUMP).run();
        }
    }

    /**
     * Machines of FreeIPA have both for all hosts; here the jump host's key is known by them only.
     */
    @Test
    void proxy_command_and_known_hosts_command_are_used() throws Exception {
        Path config = directory.resolve("config");
        Path used = directory.resolve("used");
        Files.writeString(config, """
            Host jump plain
              ProxyCommand bash -c 'echo %%n >>%s; exec 3<>/dev/tcp/%%h/%%p; cat <&3 & exec cat >&3'
              KnownHostsCommand /usr/bin/grep -F "%%H " %s
              UserKnownHostsFile none
            Host *
              Include %s
            """.formatted(
                        used, hosts.directory().knownHosts(), hosts.directory().sshConfig()));
        SshTarget plain = SshTarget.of("plain", "plain").withArguments(List.of("-F", config.toString()));
        SshTarget inner = SshTarget.of("inner", "inner").withArguments(plain.arguments());
        try (Connector connector = connector();
                SshConnection direct = connector.connect(plain, LIMIT);
                SshConnection through = connector.connect(inner, LIMIT)) {
            assertThat(run(direct, "cat /etc/hostname")).isEqualTo("plain\n");
            assertThat(run(through, "cat /etc/hostname")).isEqualTo("inner\n");
        }
        assertThat(Files.readAllLines(used)).containsExactly("plain", "jump");

        Failure no = failure(target("plain", "-o", "ProxyCommand=sh -c 'echo no way to %h >&2; exit 1'"));
        assertThat(no.why()).endsWith("no way to " + address("plain"));
        Failure unknown =
                failure(target("plain", "-o", "KnownHostsCommand=/usr/bin/false", "-o", "UserKnownHostsFile=none"));
        assertThat(unknown.why()).contains("KnownHostsCommand");
        assertThat(unknown.why() + unknown.evidence()).contains("/usr/bin/false");
    }

    @Test
    void a_key_on_the_list_of_revoked_ones_is_refused_whatever_else_is_known_of_it() throws Exception {
        String key = LocalCommand.of("ssh-keyscan", "-t", "ed25519", address("plain"))
                .expect()
                .out()
                .split(" ", 2)[1];
        Path plainList = Files.writeString(directory.resolve("revoked"), key);
        Path list = directory.resolve("krl");
        LocalCommand.of("ssh-keygen", "-q", "-k", "-f", list.toString(), plainList.toString())
                .expect();
        for (Path file : List.of(plainList, list)) {
            assertThat(failure(target("plain", "-o", "RevokedHostKeys=" + file)).why())
                    .contains(isBuiltIn() ? "is revoked by " + file : "is revoked");
            connector()
                    .connect(target("port", "-o", "RevokedHostKeys=" + file), LIMIT)
                    .close();
        }
        assertThat(failure(target("port", "-o", "RevokedHostKeys=" + directory)).why())
                .contains(isBuiltIn() ? "no host key can be trusted" : "cannot be verified");
    }

    /** Hardened hosts allow few tries and few algorithms. */
    @Test
    void limits_on_attempts_and_algorithms_are_respected() throws Exception {
        LabHost plain = hosts.host("plain");
        plain.exec("echo 'ops:open sesame' | chpasswd");
        plain.script("/usr/sbin/sshd -p 2501 -o MaxAuthTries=2 -o PasswordAuthentication=yes")
                .expect();
        plain.script("/usr/sbin/sshd -p 2502 -o MaxAuthTries=1 -o PubkeyAuthentication=no -o"
                        + " PasswordAuthentication=yes")
                .expect();
        plain.script("/usr/sbin/sshd -p 2503 -o MACs=umac-128-etm@openssh.com").expect();
        plain.script("/usr/sbin/sshd -p 2504 -o Ciphers=aes128-ctr -o MACs=umac-128-etm@openssh.com")
                .expect();
        Path known = directory.resolve("known");
        String[] keys = new String[14];
        for (int i = 0; i < keys.length; i += 2) {
            keys[i] = "-o";
            keys[i + 1] = "IdentityFile=" + keyPair("ed25519", "");
        }
        Path right = keyPair("ed25519", "");
        authorize(right);
        try (Connector connector = connector()) {
            // The fourth key, over the second connection.
            connector
                    .connect(
                            at(
                                    2501,
                                    known,
                                    keys[0],
                                    keys[1],
                                    keys[2],
                                    keys[3],
                                    keys[4],
                                    keys[5],
                                    "-i",
                                    right.toString()),
                            LIMIT)
                    .close();
            connector.connect(withWord(at(2502, known, keys)), LIMIT).close();
            connector.connect(at(2503, known, "-i", right.toString()), LIMIT).close();
        }
        Failure many = failure(at(2501, known, keys));
        assertThat(many.why()).contains("limit on authentication attempts: 1 key");
        assertThat(many.help()).contains("ansible_ssh_private_key_file");
        Failure macs = failure(at(2504, known, "-i", right.toString()));
        assertThat(macs.why()).contains("no common MACs", "only umac-128-etm@openssh.com");
        assertThat(macs.help()).contains("MACs in the host's sshd_config: hmac-sha2-256-etm@openssh.com");
    }

    private SshTarget at(int port, Path known, String... words) {
        List<String> all = new ArrayList<>(List.of(
                "-F",
                "none",
                "-p",
                String.valueOf(port),
                "-o",
                "User=ops",
                "-o",
                "IdentityAgent=none",
                "-o",
                "UserKnownHostsFile=" + known,
                "-o",
                "StrictHostKeyChecking=accept-new"));
        all.addAll(List.of(words));
        return SshTarget.of("plain", address("plain")).withArguments(all);
    }

    private static SshTarget withWord(SshTarget target) {
        return new SshTarget(
                target.name(),
                target.address(),
                target.port(),
                target.user(),
                target.keyFile(),
                Optional.of(new Value.Secret(new Value.Text("open sesame"))),
                Optional.empty(),
                target.arguments(),
                Optional.empty());
    }

    @Test
    void a_changed_host_key_is_refused_with_both_fingerprints_and_the_line() throws Exception {
        LabHost port = hosts.host("port");
        Path known = directory.resolve("known");
        Files.writeString(known, "[" + port.address() + "]:2222 " + publicKey(keyPair("ed25519", "")) + "\n");

        Failure f = failure(target("port", "-o", "UserKnownHostsFile=" + known));

        assertThat(f.reason()).isEqualTo(SshReason.HOST_KEY);
        assertThat(f.why()).contains("has changed", "SHA256:", known + ":1");
        if (!isBuiltIn()) {
            return;
        }
        assertThat(f.why()).containsPattern("SHA256:.*SHA256:");
        assertThat(f.help())
                .contains("ssh-keygen -R '[" + port.address() + "]:2222' -f " + known)
                .contains("ssh-keyscan -t ed25519 -p 2222 " + port.address() + " >> " + known);
    }

    @Test
    void a_changed_host_key_that_the_configuration_allows_is_marked() throws Exception {
        Path known = Files.writeString(
                directory.resolve("known"), address("plain") + " " + publicKey(keyPair("ed25519", "")) + "\n");
        try (Connector connector = connector();
                SshConnection changed = connector.connect(
                        target("plain", "-o", "UserKnownHostsFile=" + known, "-o", "StrictHostKeyChecking=no"), LIMIT);
                SshConnection same = connector.connect(target("plain"), LIMIT)) {
            assertThat(changed.hasChangedHostKey()).isTrue();
            assertThat(same.hasChangedHostKey()).isFalse();
        }
    }

    @Test
    void a_host_that_is_not_known_is_refused_unless_the_configuration_accepts_new_ones() throws Exception {
        Path known = directory.resolve("known");
        String file = "UserKnownHostsFile=" + known;

        assertThat(failure(target("plain", "-o", file)).why())
                .contains("its host key is unknown")
                .contains(known.toString());
        try (Connector connector = connector();
                SshConnection connection = connector.connect(
                        target("plain", "-o", file, "-o", "StrictHostKeyChecking=accept-new"), LIMIT)) {
            assertThat(connection.isAlive()).isTrue();
        }
        assertThat(Files.readString(known)).startsWith(hosts.host("plain").address() + " ssh-");
        try (Connector connector = connector();
                SshConnection connection = connector.connect(target("plain", "-o", file), LIMIT)) {
            assertThat(connection.isAlive()).isTrue();
        }
    }

    @Test
    void a_host_known_by_its_rsa_or_ecdsa_key_only_shows_that_one() throws Exception {
        hosts.host("plain").exec("""
            cd /etc/ssh
            for type in rsa ecdsa; do
                [ -e ssh_host_${type}_key ] ||
                    ssh-keygen -q -t $type -N '' -f ssh_host_${type}_key
            done
            for type in ed25519 rsa ecdsa; do
                echo "HostKey /etc/ssh/ssh_host_${type}_key"
            done >sshd_config.d/00-keys.conf
            systemctl restart ssh
            """);
        hosts.host("plain").awaitSsh(LIMIT);
        for (String type : List.of("rsa", "ecdsa")) {
            Path known = directory.resolve(type);
            String key = hosts.host("plain")
                    .exec("cat /etc/ssh/ssh_host_" + type + "_key.pub")
                    .out();
            Files.writeString(known, hosts.host("plain").address() + " " + key);
            try (Connector connector = connector();
                    SshConnection connection =
                            connector.connect(target("plain", "-o", "UserKnownHostsFile=" + known), LIMIT)) {
                assertThat(run(connection, "id -un")).isEqualTo("ops\n");
            }
        }
    }

    @Test
    void a_revoked_key_is_refused_although_it_is_known_as_well() throws Exception {
        Path known = directory.resolve("known");
        String scanned = LocalCommand.of(
                        "ssh-keyscan", "-t", "ed25519", hosts.host("plain").address())
                .expect()
                .out();
        Files.writeString(known, scanned + "@revoked * " + scanned.split(" ", 2)[1]);

        assertThat(failure(target("plain", "-o", "UserKnownHostsFile=" + known)).why())
                .contains(isBuiltIn() ? "revoked by " + known + ":2" : "revoked");
        assertThat(failure(target("plain", "-o", "UserKnownHostsFile=" + known, "-o", "StrictHostKeyChecking=no"))
                        .reason())
                .isEqualTo(SshReason.HOST_KEY);
    }

    @Test
    void keys_of_each_kind_and_format_log_in() throws Exception {
        record Kind(String type, List<String> more) {}
        for (Kind kind : List.of(
                new Kind("ed25519", List.of()),
                new Kind("ecdsa", List.of()),
                new Kind("rsa", List.of()),
                new Kind("rsa", List.of("-m", "PEM")),
                new Kind("ecdsa", List.of("-m", "PEM")),
                new Kind("ecdsa", List.of("-m", "PKCS8")))) {
            Path key = keyPair(kind.type, "", kind.more.toArray(String[]::new));
            authorize(key);
            Files.delete(Path.of(key + ".pub"));
            try (Connector connector = connector();
                    SshConnection connection = connector.connect(withKey(key), LIMIT)) {
                assertThat(run(connection, "id -un")).as(kind.type).isEqualTo("ops\n");
            }
        }
    }

    /** A CA signs the host and user keys, so they need not be listed individually. */
    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
    void certificates_let_both_sides_know_each_other(String type) throws Exception {
        LabHost plain = hosts.host("plain");
        Path authority = keyPair(type, "");
        Path key = keyPair(type, "");
        Path hostKey = keyPair(type, "");
        certify(authority, key, "-n", "ops");
        certify(authority, hostKey, "-h", "-n", address("plain"));
        for (Path file : List.of(hostKey, Path.of(hostKey + "-cert.pub"), Path.of(authority + ".pub"))) {
            plain.put(file, "/etc/ssh/" + file.getFileName(), "600", "root");
        }
        int port = 2400 + List.of("ed25519", "ecdsa", "rsa").indexOf(type);
        String at = " -o %s=/etc/ssh/%s";
        plain.script("/usr/sbin/sshd -o AuthorizedKeysFile=none -p "
                        + port
                        + at.formatted("HostKey", hostKey.getFileName())
                        + at.formatted("HostCertificate", hostKey.getFileName() + "-cert.pub")
                        + at.formatted("TrustedUserCAKeys", authority.getFileName() + ".pub"))
                .expect();
        Path known = directory.resolve("known");
        Files.writeString(known, "@cert-authority * " + publicKey(authority) + "\n");
        SshTarget target = withKey(key, known, "-p", String.valueOf(port));
        try (Connector connector = connector();
                SshConnection connection = connector.connect(target, LIMIT)) {
            assertThat(run(connection, "id -un")).isEqualTo("ops\n");
        }
        SshTarget alias = withKey(key, known, "-p", String.valueOf(port), "-o", "HostKeyAlias=elsewhere");
        assertThat(failure(alias).why())
                .contains("its certificate was rejected")
                .contains("elsewhere");
        certify(authority, key, "-n", "ops", "-V", "20200101:20210101");
        assertThat(failure(target).reason()).isEqualTo(SshReason.LOGIN_DENIED);
        if (isBuiltIn()) {
            assertThat(failure(target).why()).contains("it expired at 20");
            assertThat(failure(target).help()).contains("sign the key again");
        }
        Files.delete(Path.of(key + "-cert.pub"));
        assertThat(failure(target).why()).contains("was denied");
    }

    @Test
    void the_installed_ssh_takes_over_a_login_that_only_it_can_make() throws Exception {
        hosts.host("plain")
                .script("/usr/sbin/sshd -p 2701 -o PubkeyAcceptedAlgorithms=rsa-sha2-256")
                .expect();
        Path key = keyPair("rsa", "", "-b", "2048");
        authorize(key);
        SshTarget target =
                at(2701, directory.resolve("known"), "-oPubkeyAcceptedAlgorithms=rsa-sha2-256", "-i", key.toString());
        List<String> notes = new ArrayList<>();
        try (SshConnector connector = new SshConnector(KeyPassphraseSource.NONE, notes::add);
                SshConnection one = connector.connect(target, LIMIT);
                SshConnection two = connector.connect(target, LIMIT)) {
            assertThat(run(one, "id -un") + run(two, "id -un")).isEqualTo("ops\nops\n");
        }
        assertThat(notes)
                .filteredOn(note -> note.startsWith("using the installed ssh"))
                .hasSize(1);
    }

    private static void certify(Path authority, Path key, String... whom) throws Exception {
        List<String> words = new ArrayList<>(List.of("ssh-keygen", "-q", "-s", authority.toString(), "-I", "it"));
        words.addAll(List.of(whom));
        words.add(key + ".pub");
        LocalCommand.of(words.toArray(String[]::new)).expect();
    }

    @Test
    void a_passphrase_is_asked_for_once_and_again_only_where_it_was_wrong() throws Exception {
        Path key = keyPair("ed25519", "correct horse");
        authorize(key);
        List<Boolean> asked = new ArrayList<>();
        KeyPassphraseSource passphrases = (file, again) -> {
            asked.add(again);
            return Optional.of((again ? "correct horse" : "wrong").toCharArray());
        };
        try (Connector connector = connector(passphrases);
                SshConnection one = connector.connect(withKey(key), LIMIT);
                SshConnection two = connector.connect(withKey(key), LIMIT)) {
            assertThat(two.isAlive() && one.isAlive()).isTrue();
        }
        assertThat(asked).containsExactly(false, true);
        Failure f = failure(withKey(key));
        assertThat(f.help()).isEqualTo("ssh-add " + key);
    }

    @Test
    void the_agent_logs_in_and_its_many_keys_do_not_use_up_the_tries() throws Exception {
        Path socket = directory.resolve("agent");
        Process agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("agent.log").toFile())
                .start();
        try {
            for (int i = 0; i < 200 && !Files.exists(socket); i++) {
                Thread.sleep(25);
            }
            for (int i = 0; i < 8; i++) {
                add(socket, keyPair("ed25519", ""));
            }
            Path rsa = keyPair("rsa", "");
            authorize(rsa);
            add(socket, rsa);
            // The lab's own key is in its configuration; without it only the agent can help.
            SshTarget only = SshTarget.of("plain", hosts.host("plain").address())
                    .withArguments(List.of(
                            "-F",
                            "none",
                            "-o",
                            "User=ops",
                            "-o",
                            "UserKnownHostsFile=" + hosts.directory().knownHosts(),
                            "-o",
                            "IdentityAgent=" + socket));
            try (Connector connector = connector();
                    SshConnection connection = connector.connect(only, LIMIT)) {
                assertThat(run(connection, "id -un")).isEqualTo("ops\n");
            }
        } finally {
            agent.destroy();
        }
    }

    @Test
    void a_refused_login_names_the_key_and_how_to_put_it_there() throws Exception {
        Path key = keyPair("ed25519", "");

        Failure f = failure(withKey(key));

        assertThat(f.why()).contains("user ops", "publickey");
        if (!isBuiltIn()) {
            return;
        }
        assertThat(f.why()).contains(key.toString());
        assertThat(f.help())
                .contains("ssh-copy-id -i " + key)
                .contains("ops@" + hosts.host("plain").address());
        SshTarget bare = new SshTarget(
                "plain",
                address("plain"),
                OptionalInt.empty(),
                Optional.of("ops"),
                Optional.of(directory.resolve("nokey").toString()),
                Optional.empty(),
                Optional.empty(),
                // All but the key.
                withKey(key).arguments().subList(0, 8),
                Optional.empty());
        assertThat(failure(bare).why()).contains(directory.resolve("nokey") + " does not exist");
    }

    @Test
    void a_password_logs_in_and_is_never_shown() throws Exception {
        hosts.host("port")
                .exec("echo 'ops:open sesame' | chpasswd; printf 'PasswordAuthentication yes\\n' >"
                        + " /etc/ssh/sshd_config.d/00-password.conf; systemctl restart ssh");
        hosts.host("port").awaitSsh(LIMIT);
        try (Connector connector = connector();
                SshConnection connection = connector.connect(withPassword("open sesame"), LIMIT)) {
            assertThat(run(connection, "id -un")).isEqualTo("ops\n");
        }
        Failure f = failure(withPassword("knock knock"));
        assertThat(f.why()).contains("the password");
        assertThat(f + f.help() + f.evidence()).doesNotContain("knock");
    }

    @Test
    void a_port_where_nothing_listens_and_a_name_that_does_not_exist_are_told_apart() {
        Failure refused = failure(new SshTarget(
                "plain",
                address("plain"),
                OptionalInt.of(1),
                Optional.of("ops"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty()));
        assertThat(refused.why()).contains("connection refused").contains("port 1");

        assertThat(failure(SshTarget.of("gone", "no-such-host.invalid")).why())
                .contains("no-such-host.invalid has no address");
    }

    @Test
    void a_silent_or_non_ssh_port_fails_within_the_timeout() throws Exception {
        try (ServerSocket unresponsive = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            assertThat(failure(local(unresponsive)).why()).contains("no SSH banner arrived within 1 s");
        }
        try (ServerSocket web = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> answer(web, "HTTP/1.1 400 Bad Request\r\n\r\n"));
            assertThat(failure(local(web)).why()).contains("HTTP/1.1 400 Bad Request");
        }
        try (ServerSocket full = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> answer(full, "Not allowed at this time\r\n"));
            Failure f = failure(local(full));
            assertThat(f.why()).contains("Not allowed at this time");
            assertThat(f.help()).contains("PerSourcePenalties");
        }
    }

    @Test
    void the_failed_hop_of_a_chain_is_named_once_and_gives_the_reason() {
        Failure f = failure(target("inner", "-J", "jump:1,plain"));
        assertThat(f.getMessage()).containsOnlyOnce("through its jump host").contains("its jump host jump:");
        assertThat(f.reason()).isEqualTo(SshReason.CONNECTION_REFUSED);
    }

    @Test
    void a_jump_host_in_trouble_is_named() {
        Failure f = failure(SshTarget.of("inner", "192.0.2.1")
                .withArguments(List.of("-F", "none", "-J", "ops@no-such-jump.invalid")));
        assertThat(f.what()).contains("inner").contains("no-such-jump.invalid");

        Failure through = failure(target("inner", "-o", "Port=1"));
        assertThat(through.why()).contains("jump cannot reach it").contains("refused");
    }

    @Test
    @Tag("slow")
    void a_jump_host_that_goes_silent_is_named_and_not_the_host_behind_it() throws Exception {
        SshTarget inner = target("inner", "-o", "ConnectTimeout=2");
        LabHost jump = hosts.host(LabHosts.JUMP);
        try (Connector connector = connector();
                SshConnection there = connector.connect(inner, LIMIT)) {
            assertThat(there.firstUnresponsive()).isEmpty();
            HostFaults.inject(jump, new HostFault.Pause());
            assertThatThrownBy(() -> connector.connect(inner, LIMIT))
                    .hasMessageStartingWith("cannot reach inner: its jump host jump stopped responding");
            assertThat(there.firstUnresponsive().orElseThrow().target().name()).isEqualTo("jump");
        } finally {
            HostFaults.undo(jump, new HostFault.Pause());
        }
    }

    @Test
    void an_invalid_configuration_is_reported_with_the_error_from_ssh() throws Exception {
        Path config = directory.resolve("config");
        Files.writeString(config, "Host *\n  NoSuchSetting yes\n");

        Failure f = failure(SshTarget.of("plain", "plain").withArguments(List.of("-F", config.toString())));

        assertThat(f.why()).contains("line 2");
        assertThat(f.help()).contains("ssh -G -F " + config);
    }

    @Test
    void explicit_settings_apply_without_an_ssh_client() throws Exception {
        SshConfigQuery reader =
                new SshConfigQuery(new LocalUserAndHost("eva", directory, Map.of()), directory.resolve("etc"));
        SshSettings settings = reader.read(
                new SshTarget(
                        "web1",
                        "web1",
                        OptionalInt.of(2222),
                        Optional.of("ops"),
                        Optional.of("~/key"),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty()),
                LoginConsole.NONE);
        assertThat(settings.where()).isEqualTo("ops@web1:2222");
        assertThat(settings.identityFiles()).containsExactly(directory.resolve("key"));
    }

    @Test
    void waiting_for_a_connection_ends_when_the_thread_is_interrupted() throws Exception {
        try (ServerSocket unresponsive = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                Connector connector = connector()) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> connector.connect(local(unresponsive), LIMIT))
                    .isInstanceOf(InterruptedException.class);
        }
    }

    private static String address(String host) {
        return hosts.targets().stream()
                .filter(h -> h.name().equals(host))
                .findFirst()
                .orElseThrow()
                .address();
    }

    private static void answer(ServerSocket server, String words) {
        try (var socket = server.accept()) {
            socket.getOutputStream().write(words.getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        } catch (IOException e) {
            // The test ends.
        }
    }

    private static SshTarget local(ServerSocket server) {
        return new SshTarget(
                "local",
                "127.0.0.1",
                OptionalInt.of(server.getLocalPort()),
                Optional.of("ops"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.of(Duration.ofSeconds(1)));
    }

    private static SshTarget withKey(Path key) {
        return withKey(key, hosts.directory().knownHosts());
    }

    private static SshTarget withKey(Path key, Path known, String... more) {
        List<String> words = new ArrayList<>(List.of(
                "-F",
                "none",
                "-l",
                "ops",
                "-o",
                "IdentityAgent=none",
                "-o",
                "UserKnownHostsFile=" + known,
                "-i",
                key.toString()));
        words.addAll(List.of(more));
        return SshTarget.of("plain", address("plain")).withArguments(words);
    }

    private static SshTarget withPassword(String password) {
        SshTarget target = SshTarget.of("port", address("port"))
                .withArguments(List.of(
                        "-F",
                        "none",
                        "-o",
                        "IdentityFile=none",
                        "-o",
                        "UserKnownHostsFile=" + hosts.directory().knownHosts()));
        return new SshTarget(
                target.name(),
                target.address(),
                OptionalInt.of(2222),
                Optional.of("ops"),
                Optional.empty(),
                Optional.of(new Value.Secret(new Value.Text(password))),
                Optional.empty(),
                target.arguments(),
                Optional.empty());
    }

    private Path keyPair(String type, String passphrase, String... more) throws Exception {
        Path key = directory.resolve("key" + System.nanoTime());
        List<String> words =
                new ArrayList<>(List.of("ssh-keygen", "-q", "-t", type, "-N", passphrase, "-f", key.toString()));
        words.addAll(List.of(more));
        LocalCommand.of(words.toArray(String[]::new)).expect();
        return key;
    }

    private static String publicKey(Path key) throws IOException {
        return Files.readString(Path.of(key + ".pub")).strip();
    }

    private static void authorize(Path key) throws Exception {
        assertThat(hosts.host("plain")
                        .exec("f=$(echo ~ops)/.ssh/authorized_keys; echo \"$1\" >> $f", publicKey(key))
                        .ok())
                .isTrue();
    }

    private static void add(Path socket, Path key) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("ssh-add", "-q", key.toString());
        builder.environment().put("SSH_AUTH_SOCK", socket.toString());
        assertThat(builder.start().waitFor()).isZero();
    }
}
