package dev.rappel.e2e.commands;

import static dev.rappel.e2e.Launcher.run;
import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.UNREACHABLE;
import static dev.rappel.testkit.ExitCodes.USAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.host.LabClientProcess;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lab as a user has it: commands, their output and their exit status. Its hosts are hardened and minimal. */
@LabTest
@Tag("lab")
final class LabCommandIT {
    private static final String LAB = LabName.of("command");
    /** All but max-sessions, whose additional logins take time. */
    private static final String TRAITS =
            "no-forwarding,sshd-cis,fips,sudo-cis,umask,hidepid,kill-processes,no-home,noexec-var,minimal";

    private static String shown = "";

    @BeforeAll
    static void up() throws Exception {
        run("lab", "down", "--name", LAB);
        LocalCommand.Result up = run("lab", "up", "--name", LAB, "--tls", "--to", "3.6.18", "--traits", TRAITS);
        System.out.println(up.err() + up.out());
        assertThat(up.status()).as(up.err()).isZero();
        shown = up.out();
    }

    /** Removing the lab stops a running load and reports any other connected client. */
    @AfterAll
    static void down() throws Exception {
        Process load = new ProcessBuilder(
                        Launcher.commandLine("lab", "load", "--name", LAB, "--for", "9m", "--rate", "9"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        long self = ProcessHandle.current().pid();
        DockerCli docker = DockerCli.ready(ProgressListener.NO_OP);
        String address =
                LabLifecycle.ofThisUser().open(LAB).hosts().host("etcd1").address();
        LocalCommand.Result down;
        try (Socket _ = new Socket(address, 2379)) {
            while (LabClientProcess.of(docker, LAB).stream().noneMatch(LabClientProcess::isLoad)) {
                assertThat(load.isAlive()).isTrue();
                TimeUnit.MILLISECONDS.sleep(100);
            }
            down = run("lab", "down", "--name", LAB);
        }
        assertThat(load.isAlive()).isFalse();
        assertThat(down.out())
                .startsWith("lab " + LAB + " removed (3 hosts)\njava (process " + self + ") was")
                .endsWith("kill " + self + "\n")
                .hasLineCount(2);
        assertThat(leftOf(LAB)).isEmpty();
        assertThat(run("lab", "down", "--name", LAB).out()).isEqualTo("no lab named " + LAB + "\n");
    }

    @Test
    void up_shows_the_hosts_and_three_members() {
        assertThat(shown)
                .startsWith("lab " + LAB + ": etcd 3.7.5, 3 members, mutual TLS (pkcs8 keys), configured by flags\n")
                .contains("rappel lab ssh --name " + LAB + " etcd1")
                .containsOnlyOnce("leader")
                .containsPattern("Up in [0-9.]+ s");
        assertThat(shown.lines().filter(line -> line.contains("https://") && line.contains("3.7.5")))
                .hasSize(3);
    }

    @Test
    void the_inventory_names_every_host_and_how_to_reach_it() throws Exception {
        String inventory = Files.readString(directory().resolve("inventory.yml"));

        assertThat(inventory)
                .contains("etcd1:", "etcd2:", "etcd3:", "ansible_user: ops", "etcd_version: 3.7.5")
                .contains("ansible_ssh_common_args: -F " + directory().resolve("ssh_config"));
    }

    /** The command is the README's own, for this lab in place of the default one. */
    @Test
    void the_downgrade_of_the_readme_ends_as_it_says() throws Exception {
        Path project = Path.of("../..").toRealPath();
        String readme = Files.readString(project.resolve("README.md"));
        Matcher command = Pattern.compile("&& \\./rappel (run .* -i )").matcher(readme);
        assertThat(command.find()).isTrue();
        String words = command.group(1).replace("playbooks/", project + "/playbooks/");
        List<String> whole = Launcher.commandLine((words + directory().resolve("inventory.yml")).split(" "));

        LocalCommand.Result run = LocalCommand.of(whole)
                .in(directory())
                .within(Duration.ofMinutes(10))
                .run();

        assertThat(run.status()).as(run.out() + run.err()).isZero();
        String shown = readme.substring(command.end()).split("\n```\n", 3)[1];
        for (String line :
                shown.lines().filter(l -> !l.isBlank() && !l.equals("[…]")).toList()) {
            String varying =
                    Pattern.quote(line).replace("[…]", "\\E.*\\Q").replaceAll("[0-9][0-9.]*s?", "\\\\E[0-9.ms]+\\\\Q");
            assertThat(run.out()).containsPattern("(?m)^" + varying + "$");
        }
        Matcher name = Pattern.compile("(?m)^run  (\\S+)").matcher(run.out());
        assertThat(name.find()).isTrue();
        Path report = directory().resolve("report.html");
        run("report", name.group(1), "--out", report.toString());
        assertThat(report).content().contains("Restart the member", "etcd3");
    }

    @Test
    void releases_and_facts_are_shown() throws Exception {
        assertThat(run("lab", "releases").out()).startsWith("store: ").contains("3.6.18");
        String inventory = directory().resolve("inventory.yml").toString();
        assertThat(run("facts", "etcd2", "-i", inventory).out())
                .startsWith("etcd2\n")
                .containsPattern("(?m)^  host\\.os +debian$");
    }

    @Test
    void a_second_lab_of_that_name_is_refused_and_the_first_one_stays() throws Exception {
        LocalCommand.Result second = run("lab", "up", "--name", LAB);

        assertThat(second.status()).isEqualTo(REFUSED);
        assertThat(second.err()).contains("rappel: a lab named " + LAB + " already exists");
        assertThat(run("lab", "ssh", "--name", LAB, "etcd1", "sudo systemctl is-active etcd")
                        .out())
                .isEqualTo("active\n");
    }

    @Test
    void root_sees_which_program_a_users_process_runs_as_on_any_host() throws Exception {
        LocalCommand.Result exe =
                run("lab", "ssh", "--name", LAB, "etcd2", "sudo readlink /proc/$(systemctl show -P MainPID etcd)/exe");

        assertThat(exe.out()).isEqualTo("/usr/local/bin/etcd\n");
    }

    @Test
    void etcdctl_reaches_the_cluster_and_gives_its_own_exit_status() throws Exception {
        assertThat(run("lab", "etcdctl", "--name", LAB, "put", "k", "v").out()).isEqualTo("OK\n");
        assertThat(run("lab", "etcdctl", "--name", LAB, "get", "k", "--print-value-only", "-w", "simple")
                        .out())
                .isEqualTo("v\n");
        assertThat(run("lab", "etcdctl", "--name", LAB, "no-such-verb").status())
                .isNotZero();
    }

    @Test
    void a_fault_is_listed_by_status_until_it_is_undone() throws Exception {
        assertThat(run("lab", "fault", "--name", LAB, "etcd3", "cut-peers").status())
                .isZero();
        assertThat(run("lab", "status", "--name", LAB).out()).contains("fault on etcd3: cut off ports 2380");

        assertThat(run("lab", "fault", "--name", LAB, "etcd3", "--undo").status())
                .isZero();
        assertThat(run("lab", "status", "--name", LAB).out()).contains("no faults");
    }

    @Test
    void an_unknown_fault_is_a_usage_error_that_lists_the_valid_ones() throws Exception {
        LocalCommand.Result result = run("lab", "fault", "--name", LAB, "etcd3", "explode");

        assertThat(result.status()).isEqualTo(USAGE);
        assertThat(result.err()).contains("unknown fault 'explode'").contains("cut-peers");
    }

    @Test
    void load_does_not_start_if_no_member_responds() throws Exception {
        List<String> hosts = List.of("etcd1", "etcd2", "etcd3");
        for (String host : hosts) {
            run("lab", "ssh", "--name", LAB, host, "sudo systemctl stop etcd");
        }
        try {
            LocalCommand.Result load = run("lab", "load", "--name", LAB, "--for", "2s");

            assertThat(load.status()).isEqualTo(UNREACHABLE);
            assertThat(load.out()).isEmpty();
            assertThat(load.err())
                    .contains("no member of lab " + LAB + " responds")
                    .contains("etcd1 inactive, etcd2 inactive, etcd3 inactive");
        } finally {
            for (String host : hosts) {
                run("lab", "ssh", "--name", LAB, host, "sudo systemctl start --no-block etcd");
            }
            for (String host : hosts) {
                // Waits for the queued start to finish.
                run("lab", "ssh", "--name", LAB, host, "sudo systemctl start etcd");
            }
        }
    }

    @Test
    void load_counts_what_was_acknowledged_and_loses_nothing() throws Exception {
        LocalCommand.Result load = run("lab", "load", "--name", LAB, "--for", "2s", "--rate", "50");

        assertThat(load.status()).as(load.out() + load.err()).isZero();
        assertThat(load.out())
                .startsWith("nothing lost: all ")
                .contains("read back", "3 leases kept alive", "3 watches saw every write once and in order");
    }

    @Test
    void load_reports_a_revoked_lease() throws Exception {
        Path report = directory().resolve("load.txt");
        Process load = new ProcessBuilder(
                        Launcher.commandLine("lab", "load", "--name", LAB, "--for", "9m", "--rate", "9"))
                .redirectOutput(report.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String lease;
        try {
            Matcher key;
            do {
                assertThat(load.isAlive()).isTrue();
                key = Pattern.compile("/lease/(\\w{16})")
                        .matcher(run("lab", "etcdctl", "--name", LAB, "get", "--prefix", "--keys-only", "rappel-load/")
                                .out());
            } while (!key.find());
            lease = key.group(1);
            assertThat(run("lab", "etcdctl", "--name", LAB, "lease", "revoke", lease)
                            .status())
                    .isZero();
            LocalCommand.of("kill", "-TERM", Long.toString(load.pid())).expect();
            assertThat(load.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            var _ = load.destroyForcibly().waitFor();
        }

        assertThat(load.exitValue()).isEqualTo(FAILED);
        assertThat(report).content().contains("LOST: 1 lease lost").containsPattern(lease + " .* revoked");
    }

    @Test
    void invalid_arguments_are_usage_errors_and_create_nothing() throws Exception {
        LocalCommand.Result members = run("lab", "up", "--name", LabName.of("wrong"), "--members", "0");
        LocalCommand.Result version = run("lab", "up", "--name", LabName.of("wrong"), "--etcd", "3.7");
        LocalCommand.Result config = run("lab", "up", "--name", LabName.of("wrong"), "--config", "ini");
        LocalCommand.Result name = run("lab", "up", "--name", "It/Wrong");

        assertThat(List.of(members, version, config, name)).allMatch(result -> result.status() == 64);
        assertThat(members.err()).contains("cannot create a cluster of 0 members");
        assertThat(version.err()).contains("3.7").contains("3.7.5");
        assertThat(config.err()).contains("'ini'").contains("wrapper");
        assertThat(leftOf(LabName.of("wrong"))).isEmpty();
    }

    @Test
    void an_interrupted_up_leaves_nothing_behind() throws Exception {
        Process up = new ProcessBuilder(Launcher.commandLine("lab", "up", "--name", LabName.of("interrupted")))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        while (leftOf(LabName.of("interrupted")).isEmpty()) {
            assertThat(up.isAlive()).isTrue();
            TimeUnit.MILLISECONDS.sleep(50);
        }
        // SIGTERM; Ctrl-C and a closed terminal do the same.
        up.destroy();

        assertThat(up.waitFor(2, TimeUnit.MINUTES)).isTrue();
        assertThat(up.exitValue()).isEqualTo(143);
        assertThat(leftOf(LabName.of("interrupted"))).isEmpty();
    }

    /** Containers, networks and directories of a lab. */
    private static List<String> leftOf(String lab) throws Exception {
        String filter = "label=dev.rappel.lab=" + lab;
        String docker = docker("ps", "-aq", "--filter", filter) + docker("network", "ls", "-q", "--filter", filter);
        Path directory = CacheDirectory.ofThisUser().labs().resolve(lab);
        return (docker + (Files.exists(directory) ? directory : "")).lines().toList();
    }

    /** The output of Docker; none where the daemon went with the last lab that had started it. */
    private static String docker(String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(words));
        LocalCommand.Result result = LocalCommand.of(command).run();
        if (!result.ok()) {
            assertThat(result.err()).contains("Cannot connect to the Docker daemon");
        }
        return result.out();
    }

    private static Path directory() {
        return CacheDirectory.ofThisUser().labs().resolve(LAB);
    }
}
