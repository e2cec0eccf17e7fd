package dev.rappel.engine.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.host.SshTransport;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.ssh.config.LoginConsole;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.ssh.shell.ProcessTree;
import dev.rappel.engine.ssh.shell.RemoteShell;
import dev.rappel.engine.ssh.shell.ScriptOutput;
import dev.rappel.engine.ssh.shell.ShellProcessId;
import dev.rappel.engine.ssh.transport.SshConnection;
import dev.rappel.engine.ssh.transport.SshConnector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.SshdContainers;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** Work on hosts that are as odd as hosts in the field, and on connections that break. */
@LabTest
@Testcontainers
@Tag("ssh")
class HostConnectionsIT {
    private static final String PASSWORD = "it's a $ecret\\";
    private static final RunAs ROOT = RunAs.of("root");

    @Container
    private static final SshdContainers HOSTS = new SshdContainers(
            LabName.of("connections"),
            new HostSpec("plain", HostOptions.standard().withRootLogin().withSmallDisk("/small", 4 << 20)),
            new HostSpec(
                    "asks",
                    HostOptions.standard()
                            .withUser("eva")
                            .withSudoPassword(PASSWORD)
                            .withSudoLecture()
                            .withGermanLocale()),
            new HostSpec(
                    "fish",
                    HostOptions.standard()
                            .withShell("/usr/bin/fish")
                            .withChattyBashrc()
                            .withNoexecTmp()
                            .withGermanLocale()),
            new HostSpec("chatty", HostOptions.standard().withChattyBashrc().withHardened()));

    private HostConnections links;

    @BeforeEach
    void open() {
        links = open(Optional.of(PASSWORD));
    }

    @AfterEach
    void close() {
        links.close();
    }

    SshTransport transport() {
        return SshTransport.SSHJ;
    }

    private HostConnections open(Optional<String> sudoPassword) {
        List<SshTarget> targets = new ArrayList<>();
        for (LabHost host : HOSTS.all()) {
            targets.add(target(host, host.user(), sudoPassword));
        }
        return HostConnections.open(targets, KeyPassphraseSource.NONE);
    }

    private SshTarget target(LabHost host, String user, Optional<String> sudoPassword) {
        return new SshTarget(
                        host.name(),
                        host.name(),
                        OptionalInt.empty(),
                        Optional.of(user),
                        Optional.empty(),
                        Optional.empty(),
                        sudoPassword.map(word -> new Value.Secret(new Value.Text(word))),
                        List.of("-F", host.directory().sshConfig().toString()),
                        Optional.empty())
                .withTransport(transport());
    }

    private static Script script(String text, String... parameters) {
        Value[] values = new Value[parameters.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = new Value.Text(parameters[i]);
        }
        return Script.of(text, Duration.ofSeconds(30), values);
    }

    private static Upload upload(String text, String target) throws Exception {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        String hash =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        return new Upload(
                new FileContent.Inline(new Value.Text(text), hash, bytes.length), target, "640", Optional.empty());
    }

    private static Failure failure(ThrowingCallable what) {
        Failure failure = catchThrowableOfType(Failure.class, what);
        assertThat(failure).as("it must fail").isNotNull();
        return failure;
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "asks", "fish", "chatty"})
    void a_script_runs_alike_whatever_the_login_shell_says_and_speaks(String name) throws Exception {
        String odd = "a'b\n\\ $HOME \"x\" `id` ü";
        for (RunAs privileges : List.of(RunAs.LOGIN, ROOT, RunAs.of("daemon"))) {
            HostAccess host = links.to(name, privileges);
            ScriptResult reply = host.run(
                    script("id -un; printf '%s|%s' \"$1\" $#; ls /nix >&2; echo $LC_ALL $PWD; exit 7", odd, ""));
            assertThat(reply.status()).isEqualTo(7);
            assertThat(reply.out())
                    .isEqualTo(privileges.user().orElse(HOSTS.host(name).user()) + "\n" + odd + "|2C /\n");
            assertThat(reply.err()).isEqualTo("ls: cannot access '/nix': No such file or directory\n");
        }
    }

    @Test
    void read_only_scripts_are_pipelined_and_return_in_order() throws Exception {
        HostAccess host = links.to("plain", ROOT);
        List<ScriptResult> replies = new ArrayList<>();
        host.observeAll(
                List.of(script("id -un"), script("cat; echo >&2 no; exit 3"), script("echo $1", "x")), replies::add);
        assertThat(replies)
                .containsExactly(
                        new ScriptResult(0, "root\n", ""),
                        new ScriptResult(3, "", "no\n"),
                        new ScriptResult(0, "x\n", ""));
    }

    @Test
    void a_hung_script_cancels_the_rest_of_the_pipeline() throws Exception {
        HostAccess host = links.to("plain", RunAs.LOGIN);
        List<ScriptResult> replies = new ArrayList<>();
        Script hangs = Script.of("sleep 1234", Duration.ofMillis(500));
        Failure failure = failure(
                () -> host.observeAll(List.of(script("echo 1"), hangs, script("touch /tmp/after")), replies::add));
        assertThat(failure.getMessage()).contains("did not finish within 0.5 s", "sleep 1234");
        assertThat(replies).containsExactly(new ScriptResult(0, "1\n", ""));
        assertThat(host.run(script("pgrep -f 'sleep 1234'; ls /tmp/after")).out())
                .isEmpty();
    }

    @Test
    void a_mistake_in_a_script_ends_only_that_script() throws Exception {
        HostAccess host = links.to("plain", RunAs.LOGIN);
        assertThat(host.run(script("if then fi ((")).ok()).isFalse();
        assertThat(host.run(script("X=1; set -e; cd /tmp; false")).status()).isEqualTo(1);
        assertThat(host.run(script("echo \"$X$PWD\"")).out()).isEqualTo("/\n");
    }

    @Test
    void a_secret_reaches_a_script_and_is_in_no_list_of_processes() throws Exception {
        Value secret = new Value.Secret(new Value.Text("s3cr3t-word"));
        var environment = new LinkedHashMap<String, Value>();
        environment.put("TOKEN", secret);
        ScriptResult reply = links.to("plain", ROOT)
                .run(new Script(
                        "echo \"$1\"; sh -c 'echo $TOKEN'; cat /proc/[0-9]*/cmdline | tr '\\0' ' '",
                        List.of(secret),
                        environment,
                        Duration.ofSeconds(10)));
        assertThat(reply.out()).startsWith("s3cr3t-word\ns3cr3t-word\n");
        assertThat(reply.out().substring(24)).contains("/bin/sh").doesNotContain("s3cr3t");
        assertThat(links.to("plain", ROOT).run(script("echo x$TOKEN")).out()).isEqualTo("x\n");
    }

    @Test
    void much_on_one_output_does_not_hold_up_the_other() throws Exception {
        ScriptResult reply = links.to("plain", ROOT)
                .run(script("head -c 5000000 /dev/zero >&2; echo a; head -c 5000000 /dev/zero >&2"));
        assertThat(reply.out()).isEqualTo("a\n");
        assertThat(reply.err()).hasSize(10_000_000);
    }

    @Test
    void more_output_than_can_be_kept_is_refused_and_the_host_goes_on() throws Exception {
        HostAccess host = links.to("plain", ROOT);
        Failure failure = failure(() -> host.run(script("cat /dev/zero")));
        assertThat(failure.what()).contains("printed more than 16 MiB");
        assertThat(host.run(script("echo fine; pgrep -c -f '^cat /dev/zer[o]'")).out())
                .isEqualTo("fine\n0\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "asks"})
    void a_deadline_ends_all_that_the_script_started(String name) throws Exception {
        HostAccess host = links.to(name, ROOT);
        Script late = Script.of(
                "echo before; sleep 4711 & setsid sleep 4712 & (trap '' TERM; while :; do sleep 1; done)",
                Duration.ofMillis(800));
        Failure failure = failure(() -> host.run(late));
        assertThat(failure.kind()).isEqualTo(Failure.Kind.FAILED);
        assertThat(failure.what()).isEqualTo("a script on " + name + " did not finish within 0.8 s");
        assertThat(failure.evidence()).containsExactly("before");
        assertThat(host.run(script("pgrep -f '^sleep 471[12]'")).out()).isEmpty();
    }

    @Test
    void an_interruption_ends_the_script_on_the_host() throws Exception {
        HostAccess host = links.to("plain", RunAs.LOGIN);
        CompletableFuture<Throwable> end = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                ScriptResult unexpected = host.run(script("sleep 4713"));
                end.completeExceptionally(new AssertionError("ended: " + unexpected));
            } catch (Failure | InterruptedException e) {
                end.complete(e);
            }
        });
        while (!host.run(script("pgrep -f '^sleep 471[3]'")).ok()) {
            Thread.sleep(20);
        }
        thread.interrupt();
        assertThat(end.get()).isInstanceOf(InterruptedException.class);
        assertThat(host.run(script("pgrep -f '^sleep 471[3]'")).out()).isEmpty();
    }

    @Test
    void what_ran_when_the_connection_broke_is_ended_before_anything_else_is_done() throws Exception {
        HostAccess host = links.to("plain", ROOT);
        Failure lost = failure(() -> host.run(script("(sleep 7; echo late >/run/late) &"
                + " kill -KILL $(pgrep -f '^sshd: ops'); sleep 7;"
                + " echo late >/run/late")));
        assertThat(lost.kind()).isEqualTo(Failure.Kind.UNREACHABLE);
        assertThat(HOSTS.host("plain").exec("pgrep -cx sleep").out().strip()).isEqualTo("2");

        ScriptResult now = links.to("plain", ROOT).run(script("pgrep -x sleep; ls /run/late 2>&1"));
        assertThat(now.out()).startsWith("ls: cannot access");
    }

    @Test
    void a_process_that_only_got_the_same_number_is_left_alone() throws Exception {
        try (SshConnection connection = new SshConnector(KeyPassphraseSource.NONE, LoginConsole.NONE)
                .connect(target(HOSTS.host("plain"), "ops", Optional.empty()), Duration.ofSeconds(30))) {
            RemoteShell shell = RemoteShell.open(connection, RunAs.LOGIN);
            ScriptOutput said = shell.run(
                    script("exec 2>/dev/null; setsid sleep 77 >/dev/null & echo $!; cat"
                            + " /proc/sys/kernel/random/boot_id"),
                    RemoteShell.MAX_OUTPUT_BYTES);
            String[] words = said.outText().strip().split("\n", -1);
            String living = "kill -0 " + words[0] + " && echo yes";

            assertThat(ProcessTree.kill(connection, RunAs.LOGIN, new ShellProcessId(words[0], "1", words[1])))
                    .isEqualTo(ProcessTree.Outcome.ENDED);
            assertThat(HOSTS.host("plain").exec(living).out()).isEqualTo("yes\n");

            String start = "set -- $(sed 's/.*) //' /proc/" + words[0] + "/stat); echo ${20}";
            assertThat(ProcessTree.kill(
                            connection,
                            RunAs.LOGIN,
                            new ShellProcessId(
                                    words[0],
                                    HOSTS.host("plain").exec(start).out().strip(),
                                    words[1])))
                    .isEqualTo(ProcessTree.Outcome.ENDED);
            assertThat(HOSTS.host("plain").exec(living).out()).isEmpty();
        }
    }

    @Test
    void a_connection_that_broke_between_two_scripts_is_made_again() throws Exception {
        HostAccess host = links.to("plain", ROOT);
        assertThat(host.run(script("echo one")).out()).isEqualTo("one\n");
        HOSTS.host("plain").exec("pkill -KILL -f '^sshd: ops'");
        Thread.sleep(200);
        assertThat(host.run(script("echo two")).out()).isEqualTo("two\n");
    }

    @Test
    void a_connection_that_breaks_inside_a_script_is_said_to_leave_it_unknown() throws Exception {
        HostAccess host = links.to("plain", RunAs.LOGIN);
        // The channel learns of the loss just before the connection does, and the next script may come in between.
        for (int round = 0; round < 8; round++) {
            Failure failure = failure(() -> host.run(script("kill -KILL $(pgrep -f '^sshd: ops'); sleep 20")));
            assertThat(failure.kind()).isEqualTo(Failure.Kind.UNREACHABLE);
            assertThat(failure.why()).isEqualTo("it is not known whether the script finished");
            assertThat(host.run(script("echo back")).out()).isEqualTo("back\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "asks", "fish"})
    void a_file_goes_up_once_and_is_then_left_alone(String name) throws Exception {
        HostAccess host = links.to(name, ROOT);
        Upload upload = upload("grüße\n" + "x".repeat(3_000_000), "/opt/it's here.txt");
        host.upload(upload);
        String inode =
                host.run(script("stat -c %i:%a:%U \"$1\"", upload.target())).out();
        assertThat(inode).endsWith(":640:root\n");
        host.run(script("chmod 600 \"$1\"", upload.target()));
        host.upload(upload);
        assertThat(host.run(script("stat -c %i:%a:%U \"$1\"", upload.target())).out())
                .isEqualTo(inode);
        assertThat(host.read(upload.target(), 4_000_000).orElseThrow())
                .isEqualTo(("grüße\n" + "x".repeat(3_000_000)).getBytes(StandardCharsets.UTF_8));
        assertThat(host.run(script("ls -A /opt")).out()).isEqualTo("it's here.txt\n");
        host.run(script("rm \"$1\"", upload.target()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/opt/large", "/dev/shm/large"})
    void a_file_that_was_sent_early_is_taken_from_there(String target, @TempDir Path here) throws Exception {
        HostAccess host = links.to("plain", ROOT);
        Path file = Files.writeString(here.resolve("large"), "x".repeat(5_000_000));
        String sum = Sha256.of(file);
        Upload upload = new Upload(new FileContent.Local(file, sum, Files.size(file)), target, "640", Optional.empty());
        host.run(script("mkdir -p \"$1\"", Upload.PREFETCH_DIRECTORY));
        host.upload(upload.prefetch());
        Files.delete(file); // it cannot be sent a second time
        host.upload(upload);
        assertThat(host.run(script("sha256sum <\"$1\"; stat -c %a \"$1\"", target))
                        .out())
                .isEqualTo(sum + "  -\n640\n");
        host.run(script("rm -r \"$@\"", Upload.PREFETCH_DIRECTORY, target));
    }

    @Test
    void a_file_that_changed_here_since_it_was_planned_is_not_put(@TempDir Path here) throws Exception {
        HostAccess host = links.to("plain", ROOT);
        host.upload(upload("old", "/opt/large"));
        Path file = Files.writeString(here.resolve("large"), "x".repeat(5_000_000));
        Upload planned = new Upload(
                new FileContent.Local(file, Sha256.of(file), Files.size(file)), "/opt/large", "640", Optional.empty());
        Files.writeString(file, "y".repeat(5_000_000));
        Failure failure = failure(() -> host.upload(planned));
        assertThat(failure.why()).contains("has changed since");
        assertThat(host.run(script("cat /opt/large; ls -A /opt | grep rappel; rm /opt/large"))
                        .out())
                .isEqualTo("old");
    }

    @Test
    void a_replaced_binary_keeps_its_capabilities() throws Exception {
        HostAccess host = links.to("plain", ROOT);
        assertThat(host.run(script("cp /bin/true /opt/tool && setcap cap_net_bind_service=p /opt/tool"))
                        .ok())
                .isTrue();
        host.upload(upload("new", "/opt/tool"));
        assertThat(host.run(script("cat /opt/tool; getcap /opt/tool; rm /opt/tool"))
                        .out())
                .startsWith("new")
                .contains("cap_net_bind_service");
    }

    @Test
    void a_full_disk_leaves_the_file_that_was_there() throws Exception {
        HostAccess host = links.to("plain", ROOT);
        host.upload(upload("old", "/small/file"));
        Failure failure = failure(() -> host.upload(upload("y".repeat(8 << 20), "/small/file")));
        assertThat(failure.why()).contains("No space left on device");
        assertThat(host.run(script("cat /small/file; ls -A /small")).out()).isEqualTo("oldfile\n");
    }

    @Test
    void the_rest_of_a_failed_upload_is_not_run_as_commands() throws Exception {
        HostAccess host = links.to("plain", ROOT);
        String commands = "touch /opt/obeyed\n".repeat(500_000);
        for (int i = 0; i < 2; i++) { // what took one file takes the next
            host.upload(upload(commands + i, "/opt/taken"));
        }
        Failure _ = failure(() -> host.upload(upload(commands, "/small/file")));
        host.upload(upload(commands, "/opt/taken"));
        assertThat(host.run(script("ls /opt; rm /opt/taken")).out()).isEqualTo("taken\n");
    }

    @Test
    void a_file_that_cannot_be_put_says_why() throws Exception {
        assertThat(failure(() -> links.to("plain", ROOT).upload(upload("y", "/nix/file")))
                        .why())
                .isEqualTo("no such directory: /nix");
        assertThat(failure(() -> links.to("plain", RunAs.LOGIN).upload(upload("y", "/etc/file")))
                        .why())
                .contains("Permission denied");
        // Docker mounts it, so that nothing can take its place.
        assertThat(failure(() -> links.to("plain", ROOT).upload(upload("y", "/etc/hosts")))
                        .help())
                .contains("findmnt /etc/hosts");
    }

    @Test
    void bytes_are_read_as_they_are() throws Exception {
        HostAccess host = links.to("plain", ROOT);
        host.run(script("printf '\\000\\377\\n\\200x' >/opt/bytes"));
        assertThat(host.read("/opt/bytes", 100).orElseThrow()).containsExactly(0, 0xff, '\n', 0x80, 'x');
        host.run(script("rm /opt/bytes"));
        assertThat(host.read("/opt/bytes", 100)).isEmpty();
        assertThat(failure(() -> host.read("/etc/passwd", 10)).why()).contains("exceeds the limit of 10 bytes");
        assertThat(failure(() -> links.to("plain", RunAs.LOGIN).read("/etc/shadow", 1000))
                        .why())
                .contains("Permission denied");
    }

    @Test
    void a_port_of_the_host_is_reached_without_one_of_our_own() throws Exception {
        HostAccess host = links.to("plain", RunAs.LOGIN);
        try (var channel = host.connect("127.0.0.1", 22, Duration.ofSeconds(10))) {
            ByteBuffer greeting = ByteBuffer.allocate(7);
            while (greeting.hasRemaining() && channel.read(greeting) >= 0) {}
            assertThat(new String(greeting.array(), StandardCharsets.US_ASCII)).isEqualTo("SSH-2.0");
        }
        assertThat(failure(() -> host.connect("127.0.0.1", 1, Duration.ofSeconds(10)))
                        .why())
                .contains("Connection refused");
    }

    @Test
    void a_lock_keeps_others_out_whoever_they_log_in_as_until_the_run_is_gone() throws Exception {
        links.lock("plain", "ann on her laptop");
        SshTarget asRoot = target(HOSTS.host("plain"), "root", Optional.empty());
        try (HostConnections bob = open(Optional.empty());
                HostConnections root = HostConnections.open(List.of(asRoot), KeyPassphraseSource.NONE)) {
            for (HostConnections other : List.of(bob, root)) {
                Failure failure = failure(() -> other.lock("plain", "bob"));
                assertThat(failure.kind()).isEqualTo(Failure.Kind.LOCKED);
                assertThat(failure.why()).startsWith("held by ann on her laptop since 20");
            }
            // As when the process that holds it is killed: its connection ends.
            links.close();
            Failure still = null;
            for (int i = 0; i < 100; i++) {
                try {
                    root.lock("plain", "root");
                    still = null;
                    break;
                } catch (Failure e) {
                    still = e;
                    Thread.sleep(50);
                }
            }
            assertThat(still).isNull();
        }
    }

    @Test
    void a_lock_that_nobody_needs_is_freed_by_the_command_that_is_named() throws Exception {
        links.lock("plain", "ann");
        try (HostConnections bob = open(Optional.empty())) {
            String help = failure(() -> bob.lock("plain", "bob")).help();
            String command = help.substring(help.lastIndexOf("kill "));
            assertThat(HOSTS.host("plain").exec(command).ok()).as(command).isTrue();
            take(bob, "plain");
        }
    }

    @Test
    void the_holder_of_a_containers_lock_is_not_named_as_the_hosts() throws Exception {
        // A container's holder has the same name, in its own PID namespace.
        String decoy =
                "n=rappel-lock-0 setsid -f unshare --pid --fork sh -c 'exec sh -c \"sleep 20; :\" $n 0 0 container today' 9</tmp >/dev/null 2>&1";
        HOSTS.host("plain").exec(decoy);
        links.lock("plain", "ann");
        HOSTS.host("plain").exec(decoy);
        try (HostConnections bob = open(Optional.empty())) {
            assertThat(failure(() -> bob.lock("plain", "bob")).why()).startsWith("held by ann since");
        } finally {
            HOSTS.host("plain").exec("pkill -KILL -f 'rappel-loc[k]-0 '");
        }
    }

    @Test
    void a_lock_is_taken_again_with_the_connection() throws Exception {
        links.lock("plain", "ann");
        HOSTS.host("plain").exec("pkill -KILL -f '^sshd: ops'");
        Thread.sleep(200);
        assertThat(links.to("plain", RunAs.LOGIN).run(script("true")).ok()).isTrue();
        try (HostConnections bob = open(Optional.empty())) {
            assertThat(failure(() -> bob.lock("plain", "bob")).kind()).isEqualTo(Failure.Kind.LOCKED);
        }
    }

    /** Starts a script that goes on for long, and waits until it is at work. */
    private static void begin(HostConnections on, String host, RunAs privileges, String seconds) throws Exception {
        HostAccess access = on.to(host, privileges);
        Thread.ofPlatform().daemon().start(() -> {
            try {
                ScriptResult _ = access.run(script("sleep " + seconds + "; echo >>/tmp/twice"));
            } catch (Failure | InterruptedException expected) {
                // Its connection ends before it does.
            }
        });
        while (!isAtWork(host, seconds)) {
            Thread.sleep(20);
        }
    }

    private static boolean isAtWork(String host, String seconds) throws Exception {
        return HOSTS.host(host).exec("pgrep -fx 'sleep " + seconds + "'").status() == 0;
    }

    private static int connections(String host) throws Exception {
        String count = HOSTS.host(host).exec("pgrep -c -f '^sshd: ops@notty'").out();
        return Integer.parseInt(count.strip());
    }

    /** Takes a host that a run which is just gone may still have for a moment. */
    private static void take(HostConnections by, String host) throws Exception {
        for (int i = 0; ; i++) {
            try {
                by.lock(host, "the next run");
                return;
            } catch (Failure still) {
                if (i == 100) {
                    throw still;
                }
                Thread.sleep(50);
            }
        }
    }

    @Test
    void the_next_run_kills_only_the_orphaned_scripts_of_a_dead_run() throws Exception {
        links.lock("plain", "a run that will be killed");
        for (RunAs privileges : List.of(RunAs.LOGIN, ROOT, RunAs.of("daemon"))) {
            // On purpose: the script was done, and this stays.
            String stays = "sleep 480" + privileges.user().orElse("ops").length();
            ScriptResult _ = links.to("plain", privileges).run(script(stays + " >/dev/null 2>&1 &"));
        }
        begin(links, "plain", RunAs.LOGIN, "4810");
        begin(links, "plain", ROOT, "4811");
        begin(links, "plain", RunAs.of("daemon"), "4812");
        try (HostConnections planning = open(Optional.empty());
                HostConnections next = open(Optional.empty())) {
            begin(planning, "plain", ROOT, "4813");
            // As when its process is killed: the connection ends, and nothing more is said.
            links.close();
            // The host's sshd ends a moment later than the lock that was held through it.
            while (connections("plain") > 1) {
                Thread.sleep(20);
            }
            take(next, "plain");

            assertThat(next.clear("plain"))
                    .hasSize(3)
                    .allSatisfy(one -> assertThat(one).matches("(sh, )?sleep \\(process \\d+\\)"));
            assertThat(next.clear("plain")).isEmpty();
            assertThat(HOSTS.host("plain")
                            .exec("pgrep -ax sleep | cut -d' ' -f2- | sort")
                            .out())
                    .isEqualTo("sleep 4803\nsleep 4804\nsleep 4806\nsleep 4813\n");
            assertThat(HOSTS.host("plain").exec("ls /tmp/twice").out()).isEmpty();
            assertThat(HOSTS.host("plain").exec("ps -eo stat,args | grep ^T").out())
                    .isEmpty();
        } finally {
            HOSTS.host("plain").exec("pkill -x sleep");
        }
    }

    @Test
    void an_orphan_that_cannot_be_killed_blocks_the_next_run_and_is_named() throws Exception {
        begin(links, "asks", ROOT, "4820");
        links.close();
        try (HostConnections next = open(Optional.empty())) {
            take(next, "asks");
            Failure failure = failure(() -> next.clear("asks"));
            assertThat(failure.kind()).isEqualTo(Failure.Kind.LOCKED);
            assertThat(failure.why()).contains("sleep (process ", "runs as root, and eva is not permitted");
            assertThat(isAtWork("asks", "4820")).isTrue();
            String command = failure.help().substring(failure.help().indexOf("kill -KILL"));
            HOSTS.host("asks").exec(command);
            assertThat(isAtWork("asks", "4820")).isFalse();
        }
    }

    @Test
    void denied_logins_are_detected_while_an_open_connection_still_works() throws Exception {
        LabHost host = HOSTS.host("chatty");
        HostAccess open = links.to("chatty", RunAs.LOGIN);
        links.logIn("chatty");
        assertThat(connections("chatty")).isEqualTo(1);
        host.exec("touch /run/nologin");
        try {
            assertThat(open.run(script("echo on")).out()).isEqualTo("on\n");
            assertThat(failure(() -> links.logIn("chatty")).kind()).isEqualTo(Failure.Kind.UNREACHABLE);
        } finally {
            host.exec("rm /run/nologin");
        }
    }

    @Test
    void connecting_to_a_hung_host_respects_the_timeout() throws Exception {
        LabHost host = HOSTS.host("chatty");
        HostFaults.inject(host, new HostFault.Pause());
        try {
            // ssh's own time for it, which would count else, is 10 s.
            Failure away = failure(() -> links.to("chatty", RunAs.LOGIN, Duration.ofSeconds(2)));
            assertThat(away.kind()).isEqualTo(Failure.Kind.UNREACHABLE);
            assertThat(away.why()).contains("no SSH banner arrived within 2 s");
        } finally {
            HostFaults.undo(host, new HostFault.Pause());
        }
    }

    @Test
    void access_to_a_host_whose_shell_is_busy_opens_no_second_session() throws Exception {
        HostAccess host = links.to("plain", RunAs.LOGIN);
        Script sessions = Script.of("pgrep -c -P $PPID", Duration.ofMinutes(1));

        host.observeAll(
                List.of(sessions),
                _ -> assertThatCode(() -> links.to("plain", RunAs.LOGIN)).doesNotThrowAnyException());

        assertThat(host.run(sessions).out()).isEqualTo("1\n");
    }

    @Test
    void a_user_without_a_shell_gets_an_ssh_command_to_try() throws Exception {
        LabHost host = HOSTS.host("chatty");
        host.exec("usermod -s /usr/sbin/nologin ops");
        try (HostConnections fresh = open(Optional.empty())) {
            Failure none = failure(() -> fresh.to("chatty", RunAs.LOGIN));
            assertThat(none.what()).isEqualTo("cannot open a shell on chatty as ops");
            assertThat(none.help()).contains("ssh -F ").endsWith(" /bin/sh -c id");
        } finally {
            host.exec("usermod -s /bin/bash ops");
        }
    }

    @Test
    void sudo_that_refuses_says_what_to_give_it() throws Exception {
        try (HostConnections none = open(Optional.empty());
                HostConnections wrong = open(Optional.of("nope"))) {
            Failure asked = failure(() -> none.to("asks", ROOT));
            assertThat(asked.kind()).isEqualTo(Failure.Kind.UNREACHABLE);
            assertThat(asked.what()).isEqualTo("asks: sudo needs a password");
            assertThat(asked.why()).startsWith("none was given");
            assertThat(asked.help()).contains("-K").contains("ansible_become_password");
            assertThat(failure(() -> wrong.to("asks", ROOT)).what()).isEqualTo("asks: sudo rejected the password");
            Failure nobody = failure(() -> none.to("plain", RunAs.of("nobodyhere")));
            assertThat(nobody.why()).isEqualTo("user nobodyhere does not exist on the host");
            assertThat(nobody.help()).contains("become_user");
        }
    }

    /** With {@code /bin/sh} an old bash, {@code /tmp} full, and {@code TMOUT} set. */
    @Test
    void what_a_login_brings_with_it_does_not_change_how_our_shells_work() throws Exception {
        LabHost host = HOSTS.host("chatty");
        host.exec("""
            cp -p ~ops/.bashrc /root/before
            sed -i '1i export CDPATH=/usr POSIXLY_CORRECT=1 GLOBIGNORE="*"; set -f; export SHELLOPTS' ~ops/.bashrc
            sed -i '1i stat() { echo mine; }; module() { echo loaded; }; export -f stat module' ~ops/.bashrc
            """);
        try {
            links.lock("chatty", "a test");
            for (RunAs privileges : List.of(RunAs.LOGIN, ROOT)) {
                HostAccess access = links.to("chatty", privileges);
                String uses = "cat <<E\nhere\nE\nstat -c %a /; cd /; cd bin; echo /etc/host[n]ame; env | grep TMP";
                assertThat(access.run(script(uses))).isEqualTo(new ScriptResult(1, "here\n755\n/etc/hostname\n", ""));
                Script late = Script.of("sleep 4714 & sleep 4715", Duration.ofMillis(1500));
                assertThat(failure(() -> access.run(late)).why()).startsWith("the script was killed");
                assertThat(host.exec("pgrep -fx 'sleep 471[45]'").out()).isEmpty();
            }
            assertThat(links.to("chatty", RunAs.LOGIN).run(script("module")).out())
                    .as("what is no program of the host's stays for commands")
                    .isEqualTo("loaded\n");
            // Longer than TMOUT.
            Thread.sleep(5500);
            try (HostConnections bob = open(Optional.empty())) {
                assertThat(failure(() -> bob.lock("chatty", "bob")).why()).startsWith("held by a test since 20");
            }
        } finally {
            host.exec("mv /root/before ~ops/.bashrc");
        }
    }

    private SshTarget againAsRoot(LabHost plain) {
        return new SshTarget(
                        "again",
                        "plain",
                        OptionalInt.empty(),
                        Optional.of("root"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of("-F", plain.directory().sshConfig().toString()),
                        Optional.empty())
                .withTransport(transport());
    }

    @Test
    void two_names_share_the_lock_even_if_one_user_cannot_see_the_other() throws Exception {
        LabHost plain = HOSTS.host("plain");
        List<SshTarget> both = List.of(target(plain, "ops", Optional.empty()), againAsRoot(plain));
        plain.exec("mount -o remount,hidepid=2 /proc");
        try (HostConnections names = HostConnections.open(both, KeyPassphraseSource.NONE)) {
            names.lock("again", "a test");
            names.lock("plain", "a test");
            assertThat(names.machine("plain")).isEqualTo("again");
            assertThat(names.machineId("plain")).isNotEqualTo(links.machineId("chatty"));
        } finally {
            plain.exec("mount -o remount,hidepid=0 /proc");
        }
    }

    @Test
    void two_names_of_one_machine_resolve_to_the_first(@TempDir Path early) throws Exception {
        LabHost plain = HOSTS.host("plain");
        List<SshTarget> both = List.of(target(plain, "ops", Optional.empty()), againAsRoot(plain));
        try (HostConnections names = HostConnections.open(both, KeyPassphraseSource.NONE)) {
            names.lock("plain", "a test");
            names.lock("again", "a test");
            assertThat(names.machine("plain")).isEqualTo("plain");
            assertThat(names.machine("again")).isEqualTo("plain");
            plain.exec("pkill -KILL -f '^sshd: ops'");
            Thread.sleep(200);
            assertThat(names.to("again", RunAs.LOGIN).run(script("true")).ok()).isTrue();
            assertThat(names.to("plain", RunAs.LOGIN).run(script("true")).ok()).isTrue();
            assertThat(names.machine("again")).isEqualTo("plain");

            // One file under both names at once, each time whole.
            byte[] bytes = new byte[3 << 20];
            Path file = Files.write(early.resolve("file"), bytes);
            String hash = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
            plain.exec("mkdir -p /srv/both/.rappel.999999999 && touch /srv/both/.rappel.old");
            Upload upload = new Upload(
                    new FileContent.Local(file, hash, bytes.length), "/srv/both/file", "644", Optional.empty());
            try (var threads = Executors.newCachedThreadPool()) {
                List<Future<?>> puts = new ArrayList<>();
                for (String name : List.of("plain", "again", "plain", "again")) {
                    HostAccess host = names.to(name, ROOT);
                    puts.add(threads.submit(() -> {
                        host.upload(upload);
                        return null;
                    }));
                }
                for (Future<?> put : puts) {
                    assertThat(put.get()).isNull();
                }
            }
            assertThat(plain.exec("sha256sum </srv/both/file; ls -A /srv/both").out())
                    .isEqualTo(hash + "  -\nfile\n");
        }
    }

    /** Hardening guides set {@code MaxSessions 2}; with 1 the lock alone takes all of it. */
    @Test
    void a_host_that_allows_one_session_on_a_connection_is_worked_on_all_the_same() throws Exception {
        LabHost host = HOSTS.host("chatty");
        String few = "/etc/ssh/sshd_config.d/00-few.conf";
        host.exec("echo 'MaxSessions 1' > " + few + "; systemctl restart ssh");
        try {
            host.awaitSsh(Duration.ofSeconds(20));
            links.lock("chatty", "a test");
            HostAccess root = links.to("chatty", ROOT);
            root.upload(upload("few\n", "/srv/few"));
            assertThat(root.run(script("cat /srv/few; id -un")).out()).isEqualTo("few\nroot\n");
            assertThat(links.to("chatty", RunAs.LOGIN).run(script("id -un")).out())
                    .isEqualTo("ops\n");
        } finally {
            host.exec("rm " + few + " /srv/few; systemctl restart ssh");
            host.awaitSsh(Duration.ofSeconds(20));
        }
    }

    @Test
    @Tag("slow")
    void a_silent_script_outlasts_the_channel_timeout_of_sshd() throws Exception {
        withChannelTimeout(
                "13s",
                root -> assertThat(root.run(script("sleep 17; echo done")).out())
                        .isEqualTo("done\n"));
    }

    @Test
    void a_script_whose_channel_sshd_has_closed_is_killed_before_the_failure_is_reported() throws Exception {
        withChannelTimeout("3s", root -> {
            assertThatThrownBy(() -> root.run(script("sleep 29.5"))).isInstanceOf(Failure.class);
            assertThat(HOSTS.host("plain").exec("pgrep -fx 'sleep 29.5'").out()).isEmpty();
        });
    }

    @Test
    @Tag("slow")
    void a_lack_of_sessions_is_not_taken_for_a_silent_port() throws Exception {
        LabHost host = HOSTS.host("plain");
        String few = "/etc/ssh/sshd_config.d/00-few.conf";
        host.exec("printf 'MaxSessions 1\\nAllowTcpForwarding no\\n' > " + few + "; systemctl restart ssh");
        try {
            host.awaitSsh(Duration.ofSeconds(20));
            HostAccess access = links.to("plain", RunAs.LOGIN);
            host.exec("systemctl stop ssh");
            assertThat(failure(() -> access.connect("127.0.0.1", 1, Duration.ofSeconds(10)))
                            .reason())
                    .isEqualTo(PortReason.NO_SESSION);
        } finally {
            host.exec("rm " + few + "; systemctl restart ssh");
            host.awaitSsh(Duration.ofSeconds(20));
        }
    }

    private void withChannelTimeout(String limit, ThrowingConsumer<HostAccess> work) throws Exception {
        LabHost host = HOSTS.host("plain");
        String file = "/etc/ssh/sshd_config.d/00-timeout.conf";
        host.exec("echo 'ChannelTimeout session*=" + limit + "' > " + file + "; systemctl restart ssh");
        try {
            host.awaitSsh(Duration.ofSeconds(20));
            work.accept(links.to("plain", ROOT));
        } finally {
            host.exec("rm " + file + "; systemctl restart ssh");
            host.awaitSsh(Duration.ofSeconds(20));
        }
    }
}
