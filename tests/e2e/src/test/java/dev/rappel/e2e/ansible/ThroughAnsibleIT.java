package dev.rappel.e2e.ansible;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.LOCKED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.Launcher;
import dev.rappel.e2e.commands.Site;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.DebianPackages;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tasks that Rappel leaves to the installed ansible-core. */
@LabTest
@Tag("modules")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class ThroughAnsibleIT {
    private static final String ANSIBLE = "host1";
    private static final String RAPPEL = "host2";
    private static final String SECRET = "s3cret-" + "of-this-test";
    private static final String LOG = "killed.log";

    private static final String PREPARE = """
        git init -q -b main /srv/origin && cd /srv/origin && echo one > file && git add file &&
        git -c user.name=test -c user.email=test@example.com commit -qm one""";

    private static final String STATE = """
        cd /srv/through || exit
        find . -path ./clone/.git -prune -o -printf '%p %u %m\\n' | sort
        cat as-nobody again handler own.conf stamp clone/file *.calls; zcat own.conf.gz
        readlink /etc/localtime; crontab -l; getent group through""";

    private AnsibleCore ansible;
    private Site site;

    @BeforeAll
    void boot(@TempDir Path directory) throws Exception {
        ansible = AnsibleCore.install();
        site = Site.up(LabName.of("through-ansible"), 2, directory);
        LocalCommand.of("cp", "-r", "src/test/resources/through-ansible/.", directory.toString())
                .expect();
        DebianPackages packages = new DebianPackages(
                "setfacl", List.of("acl", "git", "cron", "rsync", "tzdata", "python3", "python3-cryptography"));
        try (var step = ProgressListener.NO_OP.start("installing Python")) {
            for (String host : List.of(ANSIBLE, RAPPEL)) {
                packages.install(site.host(host), step);
                site.on(host, PREPARE);
            }
        }
    }

    @AfterAll
    void stop() throws Exception {
        site.down();
    }

    @Test
    @Tag("slow")
    void both_leave_the_same_state_and_report_the_same_changes_twice() throws Exception {
        String plan = rappel(0, "plan", "site.yml");
        assertThat(plan).contains("through Ansible", "known later", "cannot be rolled back");
        assertThat(site.on(RAPPEL, "ls -d /srv/through; crontab -l")).isEmpty();

        for (String round : List.of("first run", "second run")) {
            int expected = ansible.run(site.directory(), "site.yml", ANSIBLE);
            rappel(0, "run", "site.yml", "-y");

            assertThat(((Event.RunEnded) site.journal().getLast())
                            .hosts()
                            .getFirst()
                            .changed())
                    .as("changed tasks of the " + round)
                    .isEqualTo(expected);
            assertThat(site.on(RAPPEL, STATE))
                    .as("state after the " + round)
                    .contains(
                            "./as-nobody nobody", "{{ 6 * 7 }} hello", "{{ 6 * 7 }} nobody", "colour=red system=Linux")
                    .isEqualTo(site.on(ANSIBLE, STATE));
        }
    }

    @Test
    void a_plan_shows_the_diff_of_a_safe_check_mode_and_is_bound_to_the_version() throws Exception {
        String cron = "cron: {name: nightly, user: nobody, hour: '3', job: /bin/false}";
        play("cron.yml", cron);
        assertThat(rappel(0, "plan", "cron.yml")).as("a crontab is private").doesNotContain("/bin/false");
        play("cron.yml", cron + ", diff: true");

        assertThat(rappel(0, "plan", "cron.yml", "--out", "cron.json"))
                .contains("+* 3 * * * /bin/false", "1 change cannot be rolled back")
                .doesNotContain("known later");
        assertThat(site.on(RAPPEL, "crontab -l -u nobody")).isEmpty();

        site.write(
                "old.json",
                Files.readString(site.directory().resolve("cron.json"))
                        .replace('"' + AnsibleCore.VERSION + '"', "\"2.18.1\""));
        LocalCommand.Result stale =
                withAnsible(site.rappel("run", "old.json", "-y")).run();
        assertThat(stale.out() + stale.err()).contains("ansible-core is now " + AnsibleCore.VERSION + ", not 2.18.1");
        assertThat(site.on(RAPPEL, "crontab -l -u nobody")).isEmpty();

        withAnsible(site.rappel("run", "cron.json", "-y")).expect();
        assertThat(site.on(RAPPEL, "crontab -l -u nobody")).contains("* 3 * * * /bin/false");
        assertThat(rappel(0, "plan", "cron.yml")).contains("No changes.");
    }

    @Test
    void a_module_that_only_reads_changes_nothing_through_ansible_either() throws Exception {
        site.write("read.yml", """
            - hosts: all
              gather_facts: false
              tasks:
                - {find: {paths: /etc, patterns: passwd, contains: root, read_whole_file: true}, register: found}
                - {uri: {url: "http://localhost/", unix_socket: /run/none, status_code: -1}, register: reply}
                - assert: {that: [found.matched == 1, reply.status == -1]}
            """);

        assertThat(rappel(0, "plan", "read.yml"))
                .contains("through Ansible", "No changes.")
                .doesNotContain("rolled back");
        assertThat(rappel(0, "run", "read.yml")).contains("0 changed");
    }

    @Test
    @Tag("slow")
    void mistakes_and_safety_refusals_stop_the_plan() throws Exception {
        play("module.yml", "hostnam: {name: x}");
        play("argument.yml", "group: {name: x, gid_mni: 1}");
        play("unsafe.yml", "file: {path: /mnt, state: absent, attributes: '-i'}");
        play("valid.yml", "hostname: {name: x}");

        assertThat(rappel(INVALID, "check", "module.yml")).contains("does not have it either", "`hostname`");
        assertThat(rappel(INVALID, "check", "argument.yml")).contains("does not have it either", "`gid_min`");
        assertThat(rappel(REFUSED, "plan", "unsafe.yml")).contains("/mnt", "1 blocked");
        assertThat(rappel(0, "check", "valid.yml")).doesNotContain("not supported");
        assertThat(rappel(INVALID, "check", "valid.yml", "--no-ansible-core")).contains("is not supported");
    }

    @Test
    @Tag("slow")
    void a_known_module_keeps_its_guard_with_an_argument_that_only_ansible_has() throws Exception {
        site.on(RAPPEL, """
            mkdir -p /etc/kubernetes/manifests
            printf 'kind: Pod\\nspec:\\n  containers:\\n  - command:\\n    - etcd\\n' > /etc/kubernetes/manifests/etcd.yaml""");
        play("pod.yml", "lineinfile: {path: /etc/kubernetes/manifests/etcd.yaml, line: '    - --a', attributes: '-i'}");

        assertThat(rappel(0, "plan", "pod.yml"))
                .contains("through Ansible", "restarts the static pod etcd", "1 restart,");
    }

    @Test
    @Tag("slow")
    void a_module_that_needs_its_arguments_in_a_file_gets_no_secret() throws Exception {
        play(
                "file.yml",
                "acme.tools.stamp: {path: /srv/never, url: 'db://app:{{ db_password }}@db'}, vars: {db_password: "
                        + SECRET + "}");

        LocalCommand.Result result = command("run", "file.yml", "-y").run();

        assertThat(result.out() + result.err())
                .contains("reads its arguments from a file")
                .doesNotContain(SECRET);
        assertThat(site.on(RAPPEL, "ls /srv/never")).isEmpty();
    }

    @Test
    @Tag("slow")
    void a_killed_run_leaves_no_process_and_no_secret_and_resumes_at_its_task() throws Exception {
        site.write("kill/secrets.yml", "db_password: " + SECRET + "\n");
        site.write("kill.yml", """
            - hosts: all
              become: true
              gather_facts: false
              vars_files: [kill/secrets.yml]
              tasks:
                - import_role: {name: own, tasks_from: none}
                - note: {path: /srv/first, text: one}
                  register: first
                - note: {path: /srv/second, text: "{{ first.text }}", password: "{{ db_password }}", wait_for: /srv/go}
                  environment: {TOKEN: "{{ db_password }}"}
            """);
        Process run = start(
                "kill.yml", () -> !site.on(RAPPEL, "cat /srv/second.calls").isEmpty());
        List<ProcessHandle> python = run.descendants()
                .filter(process -> process.info().commandLine().orElse("").contains("rappel-ansible-"))
                .toList();
        Path scratch = Path.of(python.getFirst().info().arguments().orElseThrow()[0]);

        assertThat(python).as("the process and one worker").hasSize(2);
        assertThat(run.descendants().map(process -> process.info().toString()))
                .noneMatch(line -> line.contains(SECRET));
        assertThat(site.on(RAPPEL, "cat /proc/[0-9]*/cmdline"))
                .contains("python")
                .doesNotContain(SECRET);
        assertThat(site.on(RAPPEL, "grep -rlF " + SECRET + " /tmp /var/tmp /var/log /run /root /home /srv"))
                .isEmpty();
        assertThat(LocalCommand.of("grep", "-rlF", "--exclude=*.secrets", SECRET, scratch.toString(), "state", LOG)
                        .in(site.directory())
                        .run()
                        .out())
                .isEmpty();

        run.destroyForcibly().waitFor();
        for (ProcessHandle process : python) {
            process.onExit().get();
        }
        assertThat(scratch).doesNotExist();

        site.on(RAPPEL, "touch /srv/go");
        withAnsible(site.rappel("resume", String.valueOf(site.lastRun().getFileName()), "-y"))
                .expect();

        assertThat(site.on(RAPPEL, "cat /srv/first.calls /srv/second").lines()).containsExactly("called", "one None");
    }

    @Test
    @Tag("slow")
    void a_run_that_is_killed_between_two_tasks_and_resumed_ends_as_under_ansible() throws Exception {
        site.on(ANSIBLE, "touch /srv/between.go");
        var _ = ansible.run(site.directory(), "between.yml", ANSIBLE);

        Process run = start(
                "between.yml", () -> !site.on(RAPPEL, "ls /srv/between.waiting").isEmpty());
        run.destroyForcibly().waitFor();
        assertThat(site.on(RAPPEL, "ls /srv/between").lines()).containsExactly("first", "first.calls");
        site.on(RAPPEL, "touch /srv/between.go");
        withAnsible(site.rappel(
                        "resume", String.valueOf(site.lastRun().getFileName()), "-y", "--accept", "repeated-command"))
                .expect();

        assertThat(contents(RAPPEL, "/srv/between"))
                .contains("|*one*| True root", "notified")
                .isEqualTo(contents(ANSIBLE, "/srv/between"));
    }

    @Test
    @Tag("slow")
    void synchronize_holds_the_lock_dies_with_its_run_and_resumes_on_the_selected_host_only() throws Exception {
        assumeTrue(LocalCommand.of("sh", "-c", "command -v rsync").run().ok(), "rsync is not installed");
        site.write("tree/large", "x".repeat(500_000));
        site.write("sync.yml", """
            - hosts: all
              become: true
              gather_facts: false
              tasks:
                - {copy: {dest: /srv/only-checked, content: x}, check_mode: true, register: checked}
                - synchronize: {src: tree/, dest: /srv/synced, compress: false, rsync_opts: [--bwlimit=20]}
                  when: checked is changed
            """);
        play("other.yml", "copy: {dest: /srv/other, content: x}");
        Process run =
                start("sync.yml", () -> !site.on(RAPPEL, "ls -A /srv/synced").isEmpty());
        List<ProcessHandle> children = run.descendants().toList();
        String killed = String.valueOf(site.lastRun().getFileName());

        rappel(LOCKED, "run", "other.yml", "-y");
        run.destroyForcibly().waitFor();

        for (ProcessHandle child : children) {
            child.onExit().get(1, TimeUnit.MINUTES);
        }
        assertThat(site.on(RAPPEL, "ls -d /srv/other /srv/only-checked /srv/synced/large"))
                .isEmpty();

        withAnsible(site.rappel("resume", killed, "-y")).expect();

        assertThat(site.on(RAPPEL, "stat -c '%n %s' /srv/synced/large /srv/only-checked")
                        .lines())
                .containsExactly("/srv/synced/large 500000");
        assertThat(site.on(ANSIBLE, "ls -d /srv/synced")).isEmpty();
    }

    @Test
    @Tag("slow")
    void groups_jobs_and_lookups_work_over_ssh_with_become_as_under_ansible() throws Exception {
        for (String host : List.of(ANSIBLE, RAPPEL)) {
            site.on(host, "useradd --create-home jobs");
        }
        var _ = ansible.run(site.directory(), "runtime.yml", ANSIBLE);

        rappel(0, "run", "runtime.yml", "-y");

        assertThat(contents(RAPPEL, "/srv/runtime"))
                .contains("early=False polled=jobs done=jobs rc=0", "piped", "as_root+privileged")
                .isEqualTo(contents(ANSIBLE, "/srv/runtime"));
        assertThat(site.on(RAPPEL, "ls -A /home/jobs/.rappel-async")).isEmpty();
    }

    /** Returns the owner and the lines of each file in a directory. */
    private String contents(String host, String directory) throws Exception {
        return site.on(host, "cd " + directory + " && stat -c '%n %U' * && grep '' *");
    }

    /** Starts a run, and returns it once the condition holds. */
    private Process start(String playbook, Callable<Boolean> condition) throws Exception {
        Path log = site.directory().resolve(LOG);
        ProcessBuilder builder = new ProcessBuilder(
                        Launcher.commandLine("run", "--ansible", playbook, "-i", "hosts.yml", "-l", RAPPEL, "-y"))
                .directory(site.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("PATH", path());
        builder.environment().remove("RAPPEL_ANSIBLE_PATH");
        builder.environment()
                .put("RAPPEL_STATE", site.directory().resolve("state").toString());
        Process run = builder.start();
        while (!condition.call()) {
            assertThat(run.waitFor(500, TimeUnit.MILLISECONDS))
                    .as(Files.readString(log))
                    .isFalse();
        }
        return run;
    }

    private void play(String file, String task) throws Exception {
        site.write(file, "- {hosts: all, become: true, gather_facts: false, tasks: [{" + task + "}]}\n");
    }

    private String rappel(int status, String... arguments) throws Exception {
        LocalCommand.Result result = command(arguments).run();
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }

    private LocalCommand command(String... arguments) {
        return withAnsible(
                site.rappel(Stream.concat(Stream.of(arguments), Stream.of("--ansible", "-i", "hosts.yml", "-l", RAPPEL))
                        .toArray(String[]::new)));
    }

    private LocalCommand withAnsible(LocalCommand command) {
        return command.with("RAPPEL_ANSIBLE_PATH", "").with("PATH", path()).within(Duration.ofMinutes(10));
    }

    private String path() {
        return ansible.bin() + ":" + System.getenv("PATH");
    }
}
