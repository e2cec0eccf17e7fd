package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.LOCKED;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real dnf and zypper, locales, ownership of new files, hidepid and logind, on one host. */
@LabTest
@Tag("commands")
@Tag("slow")
final class HostVariantsIT {
    private static final String HOST = "host1";
    private static final String FAILING_TASK = "command: 'false'";

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("variants"), 1, directory);
    }

    @AfterAll
    static void down() throws Exception {
        if (site != null) {
            site.down();
        }
    }

    private static String exec(String script, String... arguments) throws Exception {
        LocalCommand.Result result = site.host(HOST)
                .script(script, arguments)
                .within(Duration.ofMinutes(10))
                .run();
        assertThat(result.status()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    private static void usePackageTool(String tool) throws Exception {
        exec(Files.readString(Path.of("src/test/resources/rpm-host.sh")), tool);
    }

    private static String run(int status, String... tasks) throws Exception {
        site.write(
                "play.yml", "- hosts: all\n  become: true\n  tasks:\n    - " + String.join("\n    - ", tasks) + "\n");
        LocalCommand.Result result =
                site.rappel("run", "--yes", "play.yml", "-i", "hosts.yml").run();
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out();
    }

    private static List<String> versions(String name) throws Exception {
        return exec("rpm -qa --qf '%{VERSION}\\n' \"$1\"", name)
                .lines()
                .sorted()
                .toList();
    }

    @Test
    void a_fourth_kernel_replaces_the_oldest_and_a_rollback_keeps_the_others() throws Exception {
        usePackageTool("dnf");
        exec("""
            set -e
            add-rpms kernel 1 2 3 4
            rpm -i /srv/rpms/noarch/kernel-[123]-1.noarch.rpm
            printf '[gone]\\nname=gone\\nbaseurl=file:///gone\\nskip_if_unavailable=1\\n' > /etc/yum.repos.d/gone.repo
            """);
        String update = "package: {name: kernel, state: latest, update_cache: true}";

        assertThat(run(ROLLED_BACK, update, FAILING_TASK)).contains("kernel 4-1 (new)", "kernel 1-1 → removed");
        assertThat(versions("kernel")).containsExactly("1", "2", "3");

        run(0, update);
        assertThat(versions("kernel")).containsExactly("2", "3", "4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dnf", "zypper"})
    void a_wildcard_selects_the_newest_match_and_the_plan_names_running_units(String tool) throws Exception {
        usePackageTool(tool);
        exec("""
            set -e
            add-rpms app 1.0 2.9 2.10 3.0
            add-rpms extra 1.0
            rpm -i /srv/rpms/noarch/app-1.0-1.noarch.rpm
            systemctl daemon-reload
            systemctl start app
            """);
        String install = "package: {name: ['app=2.*', extra], update_cache: true}";

        assertThat(run(ROLLED_BACK, install, FAILING_TASK))
                .contains("app 1.0-1 → 2.10-1", "may restart app.service")
                .doesNotContain("extra.service");
        assertThat(versions("app")).containsExactly("1.0");
        assertThat(versions("extra")).isEmpty();

        assertThat(run(ROLLED_BACK, "package: {name: app, state: absent}", FAILING_TASK))
                .contains("stops app.service");
        assertThat(versions("app")).containsExactly("1.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG=C.UTF-8", "LC_ALL=C.UTF-8"})
    void commands_get_the_locale_of_the_host(String setting) throws Exception {
        exec("echo \"$1\" > /etc/default/locale", setting);
        String utf8 = "shell: {cmd: 'locale charmap | grep -x UTF-8', read_only: true}";

        run(
                0,
                utf8,
                "{" + utf8 + ", become: false}",
                "{" + utf8 + ", become_user: daemon}",
                "shell: {cmd: 'locale charmap | grep ANSI', read_only: true, environment: {LC_ALL: C}}");
    }

    @Test
    void the_plan_shows_the_owner_and_group_that_new_files_get() throws Exception {
        String plan = run(
                0,
                "file: {path: /srv/shared, state: directory, group: adm, mode: '2775'}",
                "copy: {content: a, dest: /srv/shared/inherited, mode: '0601'}",
                "copy: {content: a, dest: /srv/shared/named, group: root, mode: '0602'}",
                "copy: {content: a, dest: /srv/shared/owned, owner: sync, mode: '0603'}",
                "file: {path: /srv/shared/owned, mode: '0604'}");

        assertThat(plan).contains("2775, root:adm", "0601, root:adm", "0602, root:root", "0603, sync:nogroup");
        assertThat(exec("stat -c %U:%G /srv/shared/*").lines())
                .containsExactly("root:adm", "root:root", "sync:nogroup");
        assertThat(run(0, "copy: {content: a, dest: /srv/shared/later}")).contains("0644, root:adm");
    }

    @Test
    void accounts_are_found_without_getent() throws Exception {
        exec("mv /usr/bin/getent /srv/getent; tar -cf /srv/plain.tar -C /etc hostname; mkdir /srv/plain");
        try {
            String key = Files.readString(site.knownHosts())
                    .lines()
                    .findFirst()
                    .orElseThrow()
                    .split(" ", 2)[1];
            run(
                    0,
                    "copy: {content: a, dest: /srv/plain/copied, owner: root, group: adm}",
                    "unarchive: {src: /srv/plain.tar, dest: /srv/plain, remote_src: true, group: adm}",
                    "authorized_key: {user: ops, key: '%s'}".formatted(key));
            assertThat(exec("stat -c %G /srv/plain/*").lines()).containsExactly("adm", "adm");
            assertThat(exec("cat ~ops/.ssh/authorized_keys")).contains(key);
        } finally {
            exec("mv /srv/getent /usr/bin/getent");
        }
    }

    @Test
    void the_plan_shows_the_ownership_of_unpacked_files_links_and_homes() throws Exception {
        exec("cd /tmp && touch unpacked && tar --owner=daemon:77 --group=adm:77 -cf /tmp/a.tar unpacked");

        String plan = run(
                0,
                "file: {path: /srv/app, state: directory, group: staff, mode: '2775'}",
                "file: {path: /srv/app/link, state: link, src: unpacked}",
                "unarchive: {host_src: /tmp/a.tar, dest: /srv/app, owner: sync}",
                "user: {name: own, generate_ssh_key: true, ssh_key_type: ed25519}");
        exec("sed -i 's/^USERGROUPS_ENAB.*/USERGROUPS_ENAB no/' /etc/login.defs");

        assertThat(plan)
                .contains("link → unpacked, root:root", "1 new, sync:adm", "new, own:own", "new, 0600, own:own");
        assertThat(run(0, "user: {name: shared}")).contains("new, shared:users");
        assertThat(exec("stat -c %U:%G /srv/app/* /home/own /home/own/.ssh/id_ed25519 /home/shared")
                        .lines())
                .containsExactly("root:root", "sync:adm", "own:own", "own:own", "shared:users");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dnf", "zypper"})
    void an_obsoleted_package_is_planned_as_removed_and_comes_back_in_a_rollback(String tool) throws Exception {
        usePackageTool(tool);
        exec("""
            set -e
            add-rpms app 1.0
            OBSOLETES=app add-rpms successor 2.0
            rpm -i /srv/rpms/noarch/app-1.0-1.noarch.rpm
            systemctl daemon-reload
            systemctl start app
            """);

        assertThat(run(ROLLED_BACK, "package: {name: successor, update_cache: true}", FAILING_TASK))
                .contains("successor 2.0-1 (new)", "app 1.0-1 → removed", "stops app.service");
        assertThat(versions("app")).containsExactly("1.0");
        assertThat(versions("successor")).isEmpty();
    }

    @Test
    void missing_directories_of_a_sysctl_file_are_created_and_rolled_back() throws Exception {
        String task = "sysctl: {name: %s, value: 1, reload: false, sysctl_file: /srv/new/sysctl.d/50.conf}";
        String first = task.formatted("vm.swappiness");

        run(ROLLED_BACK, first, task.formatted("vm.overcommit_memory"), FAILING_TASK);
        assertThat(exec("ls /srv").lines()).doesNotContain("new");

        run(0, first);
        assertThat(exec("cat /srv/new/sysctl.d/50.conf")).isEqualTo("vm.swappiness = 1\n");
    }

    @Test
    void zypper_installs_and_rolls_back_although_it_skips_a_repository() throws Exception {
        usePackageTool("zypper");
        exec("""
            set -e
            add-rpms base 1.0
            add-rpms extra 1.0
            zypper -n refresh
            zypper -n install base
            zypper -n addrepo --refresh dir:/srv/missing missing
            """);
        try {
            assertThat(run(ROLLED_BACK, "package: {name: extra}", FAILING_TASK)).contains("extra");
            assertThat(versions("extra")).isEmpty();
            run(0, "package: {name: extra}");
            assertThat(versions("extra")).containsExactly("1.0");
        } finally {
            exec("zypper -n removerepo missing");
        }
    }

    /** Runs until {@link #finishWork} or a signal, but for at most three minutes. Records any overlap with itself. */
    private static final String WORK = """
        #!/bin/sh
        exec >/dev/null 2>&1 3</srv/work
        flock -n 3 || touch /srv/work/overlap
        trap '' HUP TERM
        mktemp /srv/work/started.XXXXXX
        [ "$(ls /srv/work | grep -c started)" = 1 ] || exit 0
        for _ in $(seq 180); do [ -e /srv/work/go ] || sleep 1; done
        touch /srv/work/finished
        """;

    private static final String HIDEPID = "mount -o remount,hidepid=2 /proc";
    private static final String KILL_USER_PROCESSES = """
        mkdir -p /run/systemd/logind.conf.d
        printf '[Login]\\nKillUserProcesses=yes\\n' >/run/systemd/logind.conf.d/kill.conf
        systemctl restart systemd-logind
        """;
    private static final String STARTED = "ls /srv/work/started.*";
    private static final String LOGGED_OUT = "! systemctl list-units --state=active 'session-*.scope' | grep session-";

    private static void restricted(String restriction, Executable test) throws Throwable {
        exec("rm -rf /srv/work; mkdir -m 777 /srv/work");
        site.host(HOST).putText(WORK, "/usr/bin/work", "755", "root");
        exec(restriction);
        try {
            test.execute();
        } finally {
            finishWork();
            exec("""
                mount -o remount,hidepid=0 /proc
                rm -f /etc/sudoers.d/zz-work /run/systemd/logind.conf.d/kill.conf
                systemctl reset-failed; systemctl restart systemd-logind
                """);
        }
    }

    private static void finishWork() throws Exception {
        exec("touch /srv/work/go; flock /srv/work true");
    }

    private static void await(String condition) throws Exception {
        exec("timeout 120 sh -c \"until $1; do sleep 0.3; done\"", condition);
    }

    private static String[] ansible(String... tasks) throws Exception {
        site.write(
                "play.yml",
                "- hosts: all\n  gather_facts: false\n  tasks:\n    - " + String.join("\n    - ", tasks) + "\n");
        return new String[] {"run", "--yes", "--ansible", "play.yml", "-i", "hosts.yml"};
    }

    private static String expect(int status, String... arguments) throws Exception {
        LocalCommand.Result result = site.rappel(arguments).run();
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    private static void killDuring(String task) throws Exception {
        Process run = site.started(directory.resolve("killed.txt"), ansible(task));
        try {
            await(STARTED);
        } finally {
            run.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: work, become: true",
                "command: sudo work",
                "command: work, become: true, become_user: daemon"
            })
    void hidepid_does_not_hide_the_command_of_a_killed_run(String task) throws Throwable {
        restricted(HIDEPID, () -> {
            killDuring("{" + task + "}");
            expect(0, "resume", "--yes", "--accept", "repeated-command");
            assertThat(exec("ls /srv/work /run/lock")).doesNotContain("overlap", "finished", "rappel-command");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {HIDEPID, "true"})
    void hidepid_or_not_a_timeout_kills_what_sudo_has_started_before_the_rescue(String restriction) throws Throwable {
        restricted(restriction, () -> {
            String output = expect(
                    0, ansible("{block: [{shell: echo | sudo work 8>&-, timeout: 3}], rescue: [command: work]}"));
            assertThat(exec("ls /srv/work")).doesNotContain("overlap", "finished");
            assertThat(output.contains("the guards may miss a member")).isEqualTo(restriction.equals(HIDEPID));
        });
    }

    @Test
    void hidepid_and_a_command_that_cannot_be_killed_block_the_host_until_it_ends() throws Throwable {
        restricted(HIDEPID + "; echo 'ops ALL=(ALL) NOPASSWD: !/bin/sh' >/etc/sudoers.d/zz-work", () -> {
            String output = run(
                    NEEDS_ATTENTION,
                    "{copy: {dest: /srv/work/config, content: new}, become: false}",
                    "{command: {cmd: sudo work, deadline: 3s}, become: false}");
            assertThat(output).contains("may still be running");
            assertThat(expect(LOCKED, "resume", "--yes")).contains("is still running");
            expect(LOCKED, "undo", "--yes");
            assertThat(exec("ls /srv/work")).contains("config");

            finishWork();
            expect(0, "resume", "--yes");
            assertThat(exec("ls /srv/work")).doesNotContain("overlap", "config");
        });
    }

    @Test
    void logind_spares_the_jobs_of_root_and_the_plan_names_the_others() throws Throwable {
        restricted(KILL_USER_PROCESSES, () -> {
            String[] run = ansible(
                    "{shell: 'work; touch /srv/work/job', async: 300, poll: 0, become: true}",
                    "{shell: 'nohup sleep 301 >/dev/null 2>&1 &', become: true}",
                    "{name: Job, command: sleep 302, async: 300, poll: 0}",
                    "{name: Nohup, shell: 'nohup sleep 303 >/dev/null 2>&1 &'}");
            assertThat(expect(4, run)).contains("--accept daemon-killed-at-logout");
            String output = expect(
                    0,
                    Stream.concat(Stream.of(run), Stream.of("--accept", "daemon-killed-at-logout"))
                            .toArray(String[]::new));
            await(LOGGED_OUT);
            finishWork();
            assertThat(exec("pgrep -ax sleep || true")).contains("sleep 301").doesNotContain("sleep 302", "sleep 303");
            await("test -e /srv/work/job");
            assertThat(output).contains("will not survive the run on host1", "run \"Job\" as root");
        });
    }

    @Test
    void logind_spares_the_command_of_a_killed_run() throws Throwable {
        restricted(KILL_USER_PROCESSES, () -> {
            killDuring("{shell: 'exec 4</srv; flock 4; work; touch /srv/work/restarted', become: true}");
            await(LOGGED_OUT);
            finishWork();
            assertThat(exec("flock /srv ls /srv/work")).contains("restarted");
        });
    }

    @Test
    void logind_has_killed_the_shell_but_not_its_command() throws Throwable {
        restricted(KILL_USER_PROCESSES, () -> {
            killDuring("command: work");
            await(LOGGED_OUT);
            expect(0, "resume", "--yes", "--accept", "repeated-command");
            assertThat(exec("ls /srv/work")).doesNotContain("overlap", "finished");
        });
    }

    @Test
    void a_job_that_a_reboot_has_killed_has_failed() throws Exception {
        expect(
                0,
                ansible(
                        "{command: sleep 600, async: 600, poll: 0, register: job}",
                        "{reboot: {}, become: true}",
                        "{async_status: {jid: '{{ job.ansible_job_id }}'}, register: status, ignore_errors: true}",
                        "assert: {that: status is finished and status is failed}"));
    }
}
