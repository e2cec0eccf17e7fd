package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users, groups, packages, settings of the kernel and a reboot, on a real Debian. */
@LabTest
@Tag("commands")
@Tag("slow")
final class HostChangesIT {
    /**
     * A repository in a folder, with {@code tool} in two versions, the newer one with a library.
     */
    private static final String REPOSITORY = """
        mkdir -p /srv/repo /etc/apt/sources.list.d && cd /srv/repo
        build() {
          mkdir -p /tmp/$1/DEBIAN /tmp/$1/etc
          echo "as $2 has it" > /tmp/$1/etc/$1.conf
          echo /etc/$1.conf > /tmp/$1/DEBIAN/conffiles
          printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\nMaintainer: lab <lab@example.com>\\n%sDescription: test\\n' \
            "$1" "$2" "$3" > /tmp/$1/DEBIAN/control
          dpkg-deb --root-owner-group -b /tmp/$1 $1_$2.deb
        }
        build lab-tool 1.0
        build lab-library 1.0
        build lab-tool 2.0 "Depends: lab-library
        "
        for f in *.deb; do
          dpkg-deb -f $f
          printf 'Filename: ./%s\\nSize: %s\\nSHA256: %s\\n\\n' $f $(stat -c %s $f) $(sha256sum < $f | cut -d ' ' -f 1)
        done > Packages
        rm -f /etc/apt/sources.list
        echo 'deb [trusted=yes] file:/srv/repo ./' > /etc/apt/sources.list.d/lab.list
        apt-get -q update && apt-get -q -y install lab-tool=1.0
        echo mine > /etc/lab-tool.conf
        chage -d 20000 -M 90 -W 5 games
        chage -d 20001 -I 30 -E 40000 ops
        """;

    /** All that the playbook changes; a group without a password may have it as ! or as *. */
    private static final String STATE = """
        sort /etc/passwd /etc/group
        getent shadow ops games
        dpkg-query -W -f '${Package} ${Version} ${db:Status-Status}\\n' 'lab-*'
        cat /etc/lab-*.conf /etc/sysctl.conf
        ls /home /home/*/.ssh
        ls -d /srv/*
        systemctl is-active app
        """;

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("changes"), 1, directory);
    }

    @AfterAll
    static void down() throws Exception {
        if (site != null) {
            site.down();
        }
    }

    private static LocalCommand.Result run(String playbook) throws Exception {
        site.write("play.yml", playbook);
        return site.rappel("run", "--yes", "play.yml", "-i", "hosts.yml").run();
    }

    @Test
    void all_of_it_is_done_and_is_taken_back_when_a_later_task_fails() throws Exception {
        assertThat(site.host("host1").exec(REPOSITORY).status()).isZero();
        String before = site.on("host1", STATE);
        String playbook = """
            - hosts: all
              become: true
              tasks:
                - group: {name: shared, gid: 1600}
                - group: {name: voice, state: absent}
                - user:
                    name: app
                    groups: shared,adm
                    comment: The application
                    generate_ssh_key: true
                    ssh_key_type: ed25519
                - file: {path: /srv/app, state: directory, owner: app}
                - user: {name: games, state: absent}
                - user:
                    name: ops
                    shell: /bin/sh
                    password: "!"
                    generate_ssh_key: true
                    ssh_key_file: .ssh/id_new
                - package: {name: lab-tool, state: latest, update_cache: true}
                - sysctl: {name: net.core.somaxconn, value: 4096, reload: false}
                - copy:
                    dest: /etc/systemd/system/app.service
                    content: |
                      [Service]
                      User=app
                      ExecStart=/bin/sleep infinity
                - service: {name: app, state: started}
            """;

        LocalCommand.Result failed = run(playbook + "    - command: \"false\"\n");

        assertThat(failed.status()).as(failed.out()).isEqualTo(ROLLED_BACK);
        assertThat(failed.out())
                .contains("lab-library 1.0 (new)", "lab-tool 1.0 → 2.0")
                .contains("< host1  rolled back");
        // A rollback removes a new package but never purges it, so its configuration remains.
        assertThat(site.on("host1", STATE)).contains("lab-library 1.0 config-files");
        site.on("host1", "dpkg --purge lab-library");
        assertThat(site.on("host1", STATE)).isEqualTo(before);

        LocalCommand.Result done = run(playbook);

        assertThat(done.status()).as(done.out()).isZero();
        assertThat(site.on("host1", STATE))
                .contains("app:x:1001:", "shared:x:1600:app", "lab-tool 2.0 installed")
                .contains("mine\n", "net.core.somaxconn = 4096\n", "\nactive\n")
                .contains("id_ed25519.pub\n", "id_new.pub\n", "/srv/app\n")
                .doesNotContain("games:", "voice:");
    }

    @Test
    void a_rollback_keeps_a_used_home_and_restores_a_secret_drop_in_from_the_host() throws Exception {
        String dropIn = "/etc/systemd/system/idle.service.d/key.conf";
        site.on("host1", """
            cd /etc/systemd/system && mkdir idle.service.d
            printf '[Service]\\nExecStart=/bin/true\\n[Install]\\nWantedBy=multi-user.target\\n' > idle.service
            printf '[Service]\\nEnvironment=KEY=before\\n' > idle.service.d/key.conf
            systemctl daemon-reload
            """);

        LocalCommand.Result failed = run("""
            - hosts: all
              become: true
              vars:
                key: !secret hunter2
              tasks:
                - user: {name: writer, uid: 1700, home: /opt/writer}
                - systemd:
                    name: idle
                    enabled: true
                    drop_ins: {key.conf: "[Service]\\nEnvironment=KEY={{key}}\\n"}
                - shell: echo data > /opt/writer/db; exit 1
            """);

        assertThat(failed.status()).as(failed.out()).isEqualTo(ROLLED_BACK);
        assertThat(failed.out())
                .contains("stays: /opt/writer", "stays: user writer")
                .containsOnlyOnce("cannot restore it without");
        assertThat(site.on(
                        "host1",
                        "cat /opt/writer/db " + dropIn + "; systemctl is-enabled idle; id -u writer; userdel writer"))
                .isEqualTo("data\n[Service]\nEnvironment=KEY=before\ndisabled\n1700\n");
    }

    @Test
    void a_package_on_hold_is_refused_before_anything_is_changed() throws Exception {
        site.on("host1", "apt-mark hold sudo");
        String playbook = """
            - hosts: all
              become: true
              tasks:
                - file: {path: /srv/early, state: directory}
                - package: {name: sudo, state: absent}
            """;

        LocalCommand.Result result = run(playbook);
        site.on("host1", "apt-mark unhold sudo");

        assertThat(result.status()).as(result.out()).isNotZero();
        assertThat(result.out() + result.err()).contains("Held packages", "apt-mark unhold");
        assertThat(site.on("host1", "ls /srv")).doesNotContain("early");
    }

    /** The lock goes with the connection, and what comes after a boot needs it all the same. */
    @Test
    void a_host_that_needs_it_is_rebooted_once_and_is_locked_again() throws Exception {
        site.on("host1", "touch /run/reboot-required");
        String boot = site.on("host1", "cut -d ' ' -f 22 /proc/1/stat");
        String playbook = """
            - hosts: all
              become: true
              tasks:
                - reboot: {only_if_needed: true, test_command: "! test -e /run/reboot-required"}
            """;

        LocalCommand.Result result = run(playbook + """
                - command:
                    argv: [sh, -c, "grep -alz 'rappel-[l]ock-' /proc/[0-9]*/cmdline"]
                    read_only: true
            """);

        assertThat(result.status()).as(result.out()).isZero();
        assertThat(result.out()).contains("1 restart", "✓ host1  reboot");
        assertThat(site.on("host1", "cut -d ' ' -f 22 /proc/1/stat")).isNotEqualTo(boot);
        assertThat(run(playbook).out()).contains("No changes");
    }
}
