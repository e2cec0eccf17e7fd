package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.CHANGES_PRESENT;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.LabHost;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The shipped example, over three real hosts: a new version of a small service, one host at a time,
 * the leader last. What it shows is kept in files; {@code RAPPEL_GOLDEN=write} regenerates them.
 */
@LabTest
@Tag("commands")
final class RollServiceIT {
    private static final Path EXAMPLE = Path.of("../../playbooks/examples/roll-service");
    private static final Path GOLDEN = Path.of("../../cli/src/test/resources/roll-service");

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("roll"), 3, directory);
        try (Stream<Path> files = Files.walk(EXAMPLE)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                site.write(EXAMPLE.relativize(file).toString(), Files.readString(file));
            }
        }
        site.write("files/broken", "#!/bin/sh\necho no such option >&2\nexit 1\n");
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    /** Version 1.0.0 everywhere, host3 leads. */
    @BeforeEach
    void installed() throws Exception {
        site.reset();
        inventory("");
        leads("host3", true);
        LocalCommand.Result install = run("1.0.0");
        assertThat(install.status()).as(install.out() + install.err()).isZero();
        assertThat(versions()).containsExactly("1.0.0", "1.0.0", "1.0.0");
    }

    /** The example's inventory with the lab's hosts. */
    private static void inventory(String ofHost2) throws Exception {
        StringBuilder text = new StringBuilder();
        text.append("all:\n  children:\n    hello:\n      vars:\n        ansible_user: ops\n");
        text.append("        ansible_ssh_common_args: -F ")
                .append(site.sshConfig())
                .append('\n');
        text.append("        program: files/hello\n        version: 1.0.0\n      hosts:\n");
        for (String name : List.of("host1", "host2", "host3")) {
            LabHost host = site.host(name);
            text.append("        " + name + ": {ansible_host: " + host.address())
                    .append(name.equals("host2") ? ofHost2 : "")
                    .append("}\n");
        }
        site.write("hosts.yml", text.toString());
    }

    private static void leads(String host, boolean leads) throws Exception {
        site.on(host, leads ? "mkdir -p /srv/hello; touch /srv/hello/leader" : "rm -f /srv/hello/leader");
    }

    private static LocalCommand.Result run(String version) throws Exception {
        return site.rappel(words("run", version)).run();
    }

    private static String[] words(String command, String version, String... more) {
        Stream<String> first = Stream.of(command, "roll.yml", "-i", "hosts.yml", "-f", "1", "-e", "version=" + version);
        Stream<String> yes = command.equals("run") ? Stream.of("--yes") : Stream.of();
        return Stream.concat(Stream.concat(first, yes), Stream.of(more)).toArray(String[]::new);
    }

    private static List<String> versions() throws Exception {
        StringBuilder all = new StringBuilder();
        for (String host : List.of("host1", "host2", "host3")) {
            all.append(site.on(host, "systemctl -q is-active hello && cat /run/hello/version"));
        }
        return all.toString().lines().toList();
    }

    @Test
    void undoing_the_installation_does_not_call_the_removed_service_down() throws Exception {
        LocalCommand.Result undo = site.rappel("undo", "--yes").run();

        assertThat(undo.status()).as(undo.out() + undo.err()).isZero();
        assertThat(site.on("host1", "systemctl show -P LoadState hello")).isEqualToIgnoringWhitespace("not-found");
        assertThat(undo.out()).contains("undone").doesNotContain("DOWN");
    }

    /** The hosts of the rolling play's batches, in the order in which they were begun. */
    private static List<String> rolled() throws Exception {
        return site.journal().stream()
                .flatMap(e -> e instanceof Event.BatchStarted batch ? Stream.of(batch) : null)
                .filter(batch -> batch.play() == 1)
                .flatMap(batch -> batch.hosts().stream())
                .toList();
    }

    @Test
    void a_roll_shows_the_same_in_every_view_and_leaves_nothing_to_do() throws Exception {
        LocalCommand.Result plan = site.rappel(words("plan", "2.0.0", "--detailed-exitcode", "--out", "plan.json"))
                .run();
        assertThat(plan.status()).as(plan.err()).isEqualTo(CHANGES_PRESENT);
        golden("plan.txt", plan.out());

        LocalCommand.Result plain =
                site.rappel("run", "--yes", "-f", "1", "plan.json").run();
        assertThat(plain.status()).as(plain.out() + plain.err()).isZero();
        golden("plain.txt", plain.out());
        assertThat(rolled()).containsExactly("host1", "host2", "host3");
        assertThat(versions()).containsExactly("2.0.0", "2.0.0", "2.0.0");

        LocalCommand.Result live = site.atTerminal(words("run", "3.0.0")).run();
        assertThat(live.status()).as(live.out()).isZero();
        golden("live.txt", Screen.of(site.written()));

        LocalCommand.Result json = site.rappel(words("run", "4.0.0", "--json")).run();
        assertThat(json.status()).as(json.out()).isZero();
        // What is said while a host is waited for depends on how long it takes.
        golden(
                "events.jsonl",
                json.out()
                        .lines()
                        .filter(l -> !l.contains("\"event\":\"says\""))
                        .collect(Collectors.joining("\n", "", "\n")));
        assertThat(versions()).containsExactly("4.0.0", "4.0.0", "4.0.0");

        LocalCommand.Result report =
                site.rappel("report", "--out", "report.html").run();
        assertThat(report.status()).as(report.err()).isZero();
        assertThat(directory.resolve("report.html")).content().contains("Done.", "4.0.0", "interrupted for");

        LocalCommand.Result again =
                site.rappel(words("plan", "4.0.0", "--detailed-exitcode")).run();
        assertThat(again.status()).as(again.out()).isZero();
        assertThat(again.out()).contains("No changes. 3 hosts up to date.");
        assertThat(kept()).isEmpty();
    }

    @Test
    void a_roll_stops_at_a_service_that_ends_after_its_start() throws Exception {
        site.write("late.yml", """
            - hosts: host1:host2
              become: true
              strategy: {serial: 1, soak: 5s}
              tasks:
                - copy:
                    content: "[Service]\\nExecStart=/bin/sh -c 'sleep 2; exit 3'\\n"
                    dest: /etc/systemd/system/late.service
                    mode: "0644"
                - systemd: {name: late.service, state: started}
            """);
        LocalCommand.Result run =
                site.rappel("run", "--yes", "late.yml", "-i", "hosts.yml").run();
        assertThat(run.status()).as(run.out() + run.err()).isEqualTo(ROLLED_BACK);
        assertThat(run.out()).contains("has stopped since it was started");
        for (String host : List.of("host1", "host2")) {
            assertThat(site.on(host, "find /etc/systemd/system -name late.service"))
                    .isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void names_of_one_machine_do_not_disturb_each_other() throws Exception {
        String one = "ansible_host: " + site.host("host1").address();
        site.write("twice.yml", """
            all:
              vars: {ansible_user: ops, ansible_ssh_common_args: -F %s}
              hosts: {a: {%s}, b: {%s}, c: {%s}}
            """.formatted(site.sshConfig(), one, one, one));
        site.write("copy.yml", """
            - hosts: all
              become: true
              tasks:
                - copy: {content: "same", dest: /srv/twice, mode: "0644"}
                - lineinfile: {path: /srv/names, line: "{{inventory_hostname}}", create: true}
            """);
        LocalCommand.Result run =
                site.rappel("run", "--yes", "copy.yml", "-i", "twice.yml").run();
        assertThat(run.status()).as(run.out() + run.err()).isZero();
        assertThat(run.out()).contains("Done. 3 hosts, 3 changed");
        assertThat(site.on("host1", "cat /srv/twice; sort /srv/names; rm /srv/twice /srv/names"))
                .isEqualToIgnoringNewLines("sameabc");
    }

    /** The copies that hosts still have of replaced files. */
    private static List<String> kept() throws Exception {
        StringBuilder all = new StringBuilder();
        for (String host : List.of("host1", "host2", "host3")) {
            all.append(site.on(host, "find /etc /usr/local /run -name '*.rappel-*'"));
        }
        return all.toString().lines().toList();
    }

    @Test
    @Tag("slow")
    void a_host_is_not_interrupted_while_the_plays_own_guard_says_no() throws Exception {
        site.write(
                "guarded.yml", Files.readString(directory.resolve("roll.yml")).replace("    soak: 1s\n", """
                soak: 1s
                guard:
                  - name: No backup is being made
                    command: {argv: [test, "!", -e, /run/backup], read_only: true}
            """));
        site.on("host2", "touch /run/backup");
        String before = site.on("host2", "systemctl show -p MainPID hello");
        LocalCommand.Result result = site.rappel(Stream.of(words("run", "2.0.0"))
                        .map(word -> word.equals("roll.yml") ? "guarded.yml" : word)
                        .toArray(String[]::new))
                .run();
        site.on("host2", "rm /run/backup");
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(ROLLED_BACK);
        assertThat(result.out()).contains("\"No backup is being made\" fails");
        assertThat(versions()).containsExactly("2.0.0", "1.0.0", "1.0.0");
        assertThat(site.on("host2", "systemctl show -p MainPID hello")).isEqualTo(before);
    }

    @Test
    @Tag("slow")
    void a_host_whose_new_version_does_not_run_serves_the_old_one_again_and_the_next_is_not_touched() throws Exception {
        inventory(", program: files/broken");
        String before = site.on("host3", "systemctl show -p MainPID hello");

        LocalCommand.Result result = run("2.0.0");

        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(ROLLED_BACK);
        assertThat(versions()).containsExactly("2.0.0", "1.0.0", "1.0.0");
        assertThat(rolled()).containsExactly("host1", "host2");
        assertThat(kept()).isEmpty();
        assertThat(site.on("host3", "systemctl show -p MainPID hello")).isEqualTo(before);
        assertThat(result.out())
                .contains("host2: hello.service exited after it was started")
                .contains("| no such option")
                .contains("✓ host2  rolled back")
                .contains("< host2  rolled back")
                .contains("- host3  untouched")
                .contains("journalctl -u hello.service", "rappel resume")
                .doesNotContain("\tat ");

        // After the fix, the same command continues: one host has nothing left to do.
        inventory("");
        LocalCommand.Result fixed = run("2.0.0");
        assertThat(fixed.status()).as(fixed.out()).isZero();
        assertThat(fixed.out()).contains("✓ host1  done   8 unchanged");
        assertThat(versions()).containsExactly("2.0.0", "2.0.0", "2.0.0");
    }

    @Test
    @Tag("slow")
    void a_leader_that_moves_during_the_roll_is_still_the_last() throws Exception {
        site.write("slow.yml", Files.readString(directory.resolve("roll.yml")).replace("soak: 1s", "soak: 6s"));
        String[] words = words("run", "2.0.0");
        words[1] = "slow.yml";
        Path output = directory.resolve("moving.txt");
        Process run = site.started(output, words);
        while (!site.on("host1", "cat /run/hello/version").equals("2.0.0\n")) {
            assertThat(run.isAlive()).as(Files.readString(output)).isTrue();
            TimeUnit.MILLISECONDS.sleep(50);
        }
        leads("host2", true);
        leads("host3", false);

        assertThat(run.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(run.exitValue()).as(Files.readString(output)).isZero();
        assertThat(rolled()).containsExactly("host1", "host3", "host2");
        assertThat(site.journal())
                .filteredOn(Event.OrderDecided.class::isInstance)
                .extracting(event -> ((Event.OrderDecided) event).last())
                .startsWith(List.of("host3"), List.of("host2"));
    }

    /** Compares with what is kept, all that differs from run to run masked. */
    private static void golden(String name, String seen) throws Exception {
        String masked = seen.replace(directory.toRealPath().toString(), "SITE")
                .replace(directory.toString(), "SITE")
                // Whether this line wraps depends on the length of the temporary directory's name.
                .replaceAll("journal\\n +SITE", "journal SITE")
                .replaceAll("\\n +journal SITE", "   journal SITE")
                .replace(site.sshConfig().toString(), "LAB/ssh_config")
                .replaceAll("20\\d\\d-\\d\\d-\\d\\dT[0-9:.]+Z", "TIME")
                .replaceAll("\\d{8}-\\d{6}-[0-9A-Z]{3}\\b", "RUN")
                .replaceAll("\"id\":\"[0-9A-Z]{3}\"", "\"id\":\"PLAN\"")
                .replaceAll("observed \\d\\d:\\d\\d:\\d\\d", "observed TIME")
                .replaceAll("\\b\\d+(m\\d+)?\\.?\\d*s(?=[\\s).]|$)", "TOOK")
                .replaceAll("\\b1?\\d+\\.\\d+\\.\\d+\\.\\d+\\b", "ADDRESS")
                .replaceAll(
                        "\"(took|seconds|elapsed|main_pid|MainPID|duration|inode|start|by|process|machines)\":(\"[^\"]*\"|[0-9.E-]+|\\{[^}]*\\})",
                        "\"$1\":\"VARIES\"")
                .replaceAll("\\b[0-9a-f]{32}\\b", "INVOCATION")
                .replaceAll("(hosts.yml\",\"sha256\":\")[0-9a-f]+", "$1HASH")
                // What a module runs on a host is its own business.
                .replaceAll("\"script\":\"(?:[^\"\\\\]|\\\\.)*+\"", "\"script\":\"SCRIPT\"");
        Path file = GOLDEN.resolve(name);
        if ("write".equals(System.getenv("RAPPEL_GOLDEN"))) {
            Files.createDirectories(GOLDEN);
            Files.writeString(file, masked);
        }
        assertThat(masked).as(name).isEqualTo(Files.readString(file));
    }
}
