package dev.rappel.e2e.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Operator;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run of staging is continued from the directory of production, which has the same names for its files and hosts. */
@LabTest
@Tag("commands")
@Tag("slow")
final class RunDirectoryIT {
    @TempDir
    private static Path root;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("directory"), 3, root);
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    /** Fails on web1, before web2 is changed. Only the SSH configuration tells the environments apart. */
    @BeforeEach
    void failInStaging() throws Exception {
        for (String host : List.of("host1", "host2", "host3")) {
            site.on(host, "rm -f /srv/*");
        }
        environment("staging", "host2");
        environment("prod", "host3");
        rappel("staging", 8, "run plays/deploy.yml -i hosts.ini -e conf=app.conf --yes");
        site.on("host1", "touch /srv/ready");
    }

    private static void environment(String name, String second) throws Exception {
        site.write(
                name + "/ssh_config",
                Files.readString(site.sshConfig())
                        .replace("Host host1", "Host web1 host1")
                        .replace("Host " + second, "Host web2 " + second));
        site.write(name + "/hosts.ini", "web[1:2] ansible_ssh_common_args='-F ssh_config'\n");
        site.write(name + "/app.conf", name);
        site.write(name + "/plays/deploy.yml", """
    - hosts: all
      become: true
      serial: 1
      tasks:
        - copy: {src: "{{conf}}", dest: /srv/app.conf}
        - {command: {cmd: test -e /srv/ready, disrupts: none}, when: "inventory_hostname == 'web1'"}
    """);
    }

    private static String rappel(String directory, int status, String line) throws Exception {
        LocalCommand.Result result = site.rappel(line.replace("'", "").split(" "))
                .in(root.resolve(directory))
                .run();
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }

    private static String conf(String host) throws Exception {
        return site.on(host, "cat /srv/app.conf 2>/dev/null || :").strip();
    }

    @Test
    void resume_and_undo_work_in_the_directory_of_the_run() throws Exception {
        assertThat(rappel("prod", 0, "status")).contains("directory " + root.resolve("staging"));

        rappel("prod", 0, "resume --yes");
        assertThat(List.of(conf("host2"), conf("host3"))).containsExactly("staging", "");

        rappel("prod", 0, "undo --yes");
        assertThat(conf("host2")).isEmpty();
    }

    @Test
    void a_printed_command_works_there_too() throws Exception {
        rappel(
                "prod",
                0,
                Operator.remedy(rappel("prod", 0, "status --json"), "rappel (run [^\"]+)")
                                .group(1) + " --yes");

        assertThat(List.of(conf("host2"), conf("host3"))).containsExactly("staging", "");
    }

    @Test
    void a_checkout_may_move_but_not_to_other_machines() throws Exception {
        Files.move(root.resolve("staging"), root.resolve("moved"));

        assertThat(rappel("prod", 5, "resume --yes")).contains("the machine ID differs on web2");
        assertThat(conf("host1") + conf("host3")).isEmpty();

        assertThat(rappel("moved", 0, "resume --yes")).contains(root.resolve("moved") + " takes its place");
        assertThat(conf("host2")).isEqualTo("staging");
    }

    @Test
    void a_reinstalled_host_gets_a_way_on() throws Exception {
        site.on("host2", "tr -d - </proc/sys/kernel/random/uuid >/etc/machine-id");
        String refusal = rappel("prod", 5, "resume --yes");

        rappel("prod", 0, Operator.remedy(refusal, "rappel (resume .*)").group(1) + " --yes");
        assertThat(List.of(conf("host1"), conf("host2"))).containsExactly("staging", "");

        String plan =
                rappel("prod", 0, Operator.remedy(refusal, "rappel (plan .*)").group(1));
        rappel("prod", 0, Operator.remedy(plan, "rappel (run .*)").group(1) + " --yes");
        assertThat(List.of(conf("host2"), conf("host3"))).containsExactly("staging", "");
    }

    @Test
    void the_variable_pwd_is_the_directory_of_the_run() throws Exception {
        site.write("staging/pwd.yml", """
    - hosts: web2
      become: true
      gather_facts: false
      tasks:
        - command: test -e /srv/ready
        - copy: {src: "{{ lookup('env', 'PWD') }}/app.conf", dest: /srv/app.conf}
    """);
        rappel("staging", 3, "run --ansible pwd.yml -i hosts.ini --yes");
        site.on("host2", "touch /srv/ready");

        rappel("prod", 0, "resume --yes");
        assertThat(conf("host2")).isEqualTo("staging");
    }

    @Test
    void a_saved_plan_that_is_stale_elsewhere_prints_how_to_run_it_in_its_directory() throws Exception {
        rappel("staging", 0, "plan plays/deploy.yml -i hosts.ini -e conf=app.conf --out plan.json");

        String refusal = rappel("prod", 5, "run ../staging/plan.json --yes");
        rappel("prod", 0, Operator.remedy(refusal, "there: rappel (.*)").group(1) + " --yes");
        assertThat(List.of(conf("host2"), conf("host3"))).containsExactly("staging", "");
    }
}
