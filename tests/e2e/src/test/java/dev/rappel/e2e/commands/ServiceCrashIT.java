package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What counts as a crash on a real systemd. Most tests kill Rappel in the soak time, and continue with {@code resume}. */
@LabTest
@Tag("commands")
@Tag("slow")
final class ServiceCrashIT {
    private static final String RESPAWNING = "[Service]\nExecStart=/bin/sleep infinity\nRestart=always\nRestartSec=0";

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("crash"), 2, directory);
        site.write("hosts.yml", site.inventory());
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @Test
    void a_crash_that_systemd_has_hidden_is_rolled_back() throws Exception {
        install("hidden", RESPAWNING);
        restartUntilSoak("hidden");
        crash("hidden");

        resume(ROLLED_BACK, "hidden.service has stopped since it was started", "it has crashed", "status=9/KILL");
        assertThat(site.on("host1", "find /etc -name hidden.conf")).isEmpty();
    }

    @Test
    void a_service_that_the_resumed_run_cannot_start_again_is_rolled_back() throws Exception {
        install("broken", """
            [Service]
            ExecStartPre=/bin/sh -c '[ ! -e /run/broken ] || [ ! -e /etc/broken.conf ]'
            ExecStart=/bin/sleep infinity""");
        site.write("broken.yml", """
            - hosts: host1
              become: true
              strategy: {serial: 1, soak: 3s}
              tasks:
                - copy: {content: new, dest: /etc/broken.conf, mode: "0644"}
                - systemd: {name: broken, state: started, reads: [/etc/broken.conf]}
            """);
        killInSoak("run", "-y", "broken.yml", "-i", "hosts.yml");
        String _ = site.on("host1", "touch /run/broken; systemctl kill -s KILL broken");

        resume(ROLLED_BACK, "rolled back");

        assertThat(site.on("host1", "find /etc -name broken.conf; systemctl is-active broken"))
                .isEqualTo("active\n");
    }

    @Test
    void a_service_that_an_ansible_roll_has_restarted_is_watched_too() throws Exception {
        install("plain", "[Service]\nExecStart=/bin/sleep infinity");
        site.write("plain.yml", """
            - hosts: host1
              become: true
              gather_facts: false
              serial: 1
              tasks:
                - copy: {content: new, dest: /etc/plain.conf, mode: "0644"}
                - service: {name: plain, state: restarted}
                - wait_for: {path: /run/go, timeout: 120}
            """);
        Path output = Files.createTempFile(directory, "output", ".txt");
        Process rappel = site.started(output, "run", "-y", "--json", "--ansible", "plain.yml", "-i", "hosts.yml");
        awaitEvent(rappel, output, "services_seen");

        String _ = site.on("host1", "systemctl kill -s KILL plain; touch /run/go");

        assertThat(rappel.waitFor()).as(Files.readString(output)).isEqualTo(8);
        assertThat(site.on("host1", "find /etc -name plain.conf; systemctl is-active plain"))
                .isEqualTo("active\n");
    }

    @Test
    void a_restart_on_request_is_no_crash_and_the_soak_is_repeated() throws Exception {
        install("requested", RESPAWNING);
        restartUntilSoak("requested");
        crash("requested");
        String _ = site.on("host1", "systemctl restart requested");

        resume(0, "Done");
        assertThat(site.journal()).hasAtLeastOneElementOfType(Event.SoakStarted.class);
    }

    @Test
    void a_unit_that_groups_others_is_down_if_one_of_them_fails() throws Exception {
        install("part", "[Unit]\nPartOf=group.service\n[Service]\nExecStart=/bin/sleep infinity");
        install("group", "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true");
        restartUntilSoak("group");
        String _ = site.on("host1", "systemctl kill -s KILL part");

        resume(ROLLED_BACK, "a unit that depends on it has failed: part.service");
    }

    @Test
    void a_daemon_without_a_main_pid_is_down_if_its_cgroup_is_empty() throws Exception {
        install(
                "forked",
                "[Service]\nType=forking\nGuessMainPID=no\nRemainAfterExit=yes\nExecStart=/bin/sh -c 'sleep infinity &'");
        restartUntilSoak("forked");
        String _ = site.on("host1", "systemctl kill -s KILL forked");

        resume(ROLLED_BACK, "it has no process left");
    }

    @Test
    void a_crash_after_an_undo_is_found_by_the_resumed_undo() throws Exception {
        install("undone", RESPAWNING);
        restartUntilSoak("undone");
        resume(0, "Done");
        killInSoak("undo", "-y");
        crash("undone");

        resume(NEEDS_ATTENTION, "undone.service ran before the run", "it has crashed");
    }

    @Test
    void a_crashed_canary_without_a_guard_stops_a_resumed_roll_and_a_new_one() throws Exception {
        prepareRoll("canary");
        rappel(11, "run", "-y", "canary.yml", "-i", "hosts.yml", "--stop-after", "1");

        crash("canary");

        resume(REFUSED, "crashed-canary", "canary.service has crashed 1 time");
        assertThat(rappel(REFUSED, "run", "-y", "canary.yml", "-i", "hosts.yml"))
                .contains("crashed-canary");
        assertThat(rappel(REFUSED, "resume", "-y", "-l", "!host1")).contains("crashed-canary");
        assertThat(rappel(REFUSED, "run", "-y", "canary.yml", "-i", "hosts.yml", "-l", "host2"))
                .contains("crashed-canary");
        String _ = site.on("host1", "systemctl stop canary");
        resume(REFUSED, "crashed-canary", "canary.service has");
        assertThat(site.on("host2", "find /etc -name canary.conf")).isEmpty();
        rappel(0, "resume", "-y", "--accept", "crashed-canary");
    }

    @Test
    void a_crashed_canary_stops_a_fleet_until_that_is_accepted() throws Exception {
        prepareRoll("fleet");
        site.write("clusters.ini", "[all]\nhost1 cluster=a\nhost2 cluster=b\n");
        String[] run = {"run", "-y", "fleet.yml", "-i", "hosts.yml", "-i", "clusters.ini", "--each", "cluster", "--json"
        };
        Path output = Files.createTempFile(directory, "output", ".txt");
        Process fleet = site.started(output, run);
        awaitEvent(fleet, output, "wave_soaking");

        crash("fleet");

        assertThat(fleet.waitFor()).as(Files.readString(output)).isEqualTo(FAILED);
        assertThat(rappel(FAILED, "resume", "-y", "--wave-soak", "0s")).contains("--accept crashed-canary");
        assertThat(rappel(FAILED, run)).contains("--accept crashed-canary");
        assertThat(site.on("host2", "find /etc -name fleet.conf")).isEmpty();
        String first = Files.readString(output).replaceFirst("(?s).*\"fleet_started\".*?\"run\":\"([^\"]+).*", "$1");
        rappel(0, "resume", first, "-y", "--accept", "crashed-canary");
        assertThat(site.on("host2", "find /etc -name fleet.conf")).isNotEmpty();
    }

    private static void prepareRoll(String name) throws Exception {
        install("host1", name, RESPAWNING);
        install("host2", name, RESPAWNING);
        site.write(name + ".yml", """
            - hosts: all
              become: true
              serial: 1
              tasks:
                - {copy: {content: new, dest: /etc/%1$s.conf, mode: "0644"}, notify: Restart}
              handlers:
                - {name: Restart, systemd: {name: %1$s.service, state: restarted}}
            """.formatted(name));
    }

    private static String rappel(int status, String... arguments) throws Exception {
        LocalCommand.Result result = site.rappel(arguments).run();
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }

    private static void install(String name, String unit) throws Exception {
        install("host1", name, unit);
    }

    private static void install(String host, String name, String unit) throws Exception {
        String _ = site.on(host, """
            cat >/etc/systemd/system/%1$s.service <<'END'
            %2$s
            END
            systemctl daemon-reload && systemctl start %1$s
            """.formatted(name, unit));
    }

    private static void crash(String name) throws Exception {
        String _ = site.on("host1", """
            systemctl kill -s KILL %1$s
            until [ "$(systemctl show --value -p NRestarts %1$s)" = 1 ] && systemctl -q is-active %1$s; do sleep 0.1; done
            """.formatted(name));
    }

    private static void restartUntilSoak(String name) throws Exception {
        site.write(name + ".yml", """
            - hosts: host1
              become: true
              vars: {rappel_restart_watch: 1s}
              strategy: {serial: 1, soak: 3s}
              tasks:
                - copy: {content: new, dest: /etc/%1$s.conf, mode: "0644"}
                - systemd: {name: %1$s.service, state: restarted}
            """.formatted(name));
        killInSoak("run", "-y", name + ".yml", "-i", "hosts.yml");
    }

    private static void killInSoak(String... arguments) throws Exception {
        Path output = Files.createTempFile(directory, "output", ".txt");
        String[] json = Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new);
        Process rappel = site.started(output, json);
        try {
            awaitEvent(rappel, output, "soaking");
        } finally {
            rappel.destroyForcibly().waitFor();
        }
    }

    private static void awaitEvent(Process rappel, Path output, String event) throws Exception {
        while (!Files.readString(output).contains('"' + event + '"')) {
            assertThat(rappel.isAlive()).as(Files.readString(output)).isTrue();
            TimeUnit.MILLISECONDS.sleep(30);
        }
    }

    private static void resume(int status, String... texts) throws Exception {
        String output = rappel(status, "resume", "-y");
        assertThat(output.replaceAll("\\s+", " ")).contains(texts);
    }
}
