package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The modules that edit, fetch and unpack files, in one playbook on a real host. */
@LabTest
@Tag("commands")
final class FileModulesIT {
    private static final String PLAYBOOK = """
        - hosts: all
          become: true
          vars:
            password: !secret hunter2
          tasks:
            - stat: {path: /srv/app}
              register: app
            - name: Folder
              file: {path: /srv/app, state: directory}
              when: "!app.stat.exists"
            - name: Archive
              unarchive:
                src: app.tar.gz
                dest: /srv/app
                owner: daemon
                group: daemon
            - name: Archive over what is there
              unarchive: {src: app.tar.gz, dest: /opt}
            - name: Option
              lineinfile:
                path: /etc/app.conf
                regexp: ^#?port
                line: port = 81
            - name: Block
              blockinfile:
                path: /etc/app.conf
                block: "password = {{password}}"
            - name: Download
              get_url:
                url: http://127.0.0.1:8099/file
                dest: /srv/app/conf/fetched
                url_username: ops
                url_password: plain-hunter3
            - stat: {path: /srv/app/conf/fetched}
              register: fetched
            - name: Whole
              assert: {that: fetched.stat.exists && fetched.stat.size == 4}
        """;

    /** A server on the host itself, which wants to know who asks. */
    private static final String PREPARE = """
        printf '#port = 80\\nname = x\\n' > /etc/app.conf
        chmod 640 /etc/app.conf
        mkdir /opt/conf
        echo old > '/opt/conf/a b'
        systemd-run -q --unit serve perl -MIO::Socket::INET -e '
          $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:8099", Listen => 5, ReuseAddr => 1);
          while ($asks = $server->accept) {
            $known = 0;
            while (<$asks>) { $known = 1 if /^Authorization: Basic/; last if /^\\r?$/ }
            print $asks $known ? "HTTP/1.0 200 OK\\r\\n\\r\\nnew\\n" : "HTTP/1.0 401 No\\r\\n\\r\\n";
            close $asks;
          }'
        """;

    private static final String STATE =
            "cd / && find srv opt etc/app.conf var/lib/rappel/backup .rappel-backup -printf '%p %M %U:%G %l\\n'"
                    + " 2>/dev/null | sort; cat /etc/app.conf /opt/conf/*";

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("file-modules"), 1, directory);
        Path tree = Files.createDirectories(directory.resolve("tree/conf"));
        Files.writeString(tree.resolve("a b"), "text\n");
        LocalCommand.Result _ = LocalCommand.of("tar", "-C", "tree", "-czf", "app.tar.gz", ".")
                .in(directory)
                .run();
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @BeforeEach
    void prepare() throws Exception {
        site.reset();
        site.on("host1", PREPARE);
    }

    private static LocalCommand.Result run(String playbook) throws Exception {
        site.write("site.yml", playbook);
        return site.rappel("run", "--yes", "site.yml", "-i", "hosts.yml").run();
    }

    @Test
    void all_is_done_once_and_no_secret_is_written_down() throws Exception {
        LocalCommand.Result first = run(PLAYBOOK);
        assertThat(first.status()).as(first.out() + first.err()).isZero();
        assertThat(site.on("host1", STATE))
                .contains("srv/app/conf/a b -rw-r--r-- 1:1", "srv/app/conf/fetched")
                .contains("port = 81\nname = x\n# BEGIN", "password = hunter2\n")
                .doesNotContainPattern("(?m)^(srv|opt|etc)/.*rappel-");
        assertThat(site.on("host1", "grep -rl hunter /var/lib/rappel || :")).isEmpty();
        assertThat(run(PLAYBOOK).out()).contains("No changes.");
        assertThat(first.out()).doesNotContain("hunter");
        try (Stream<Path> written = Files.walk(directory.resolve("state"))) {
            for (Path file : written.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file)).as(file.toString()).doesNotContain("hunter");
            }
        }
    }

    @Test
    void a_later_failure_puts_everything_back() throws Exception {
        String before = site.on("host1", STATE);
        LocalCommand.Result result = run(PLAYBOOK
                + "    - {name: Fails, shell: {cmd: cat /srv/app/conf/* | grep nothing,"
                + " read_only: true}}\n");
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(ROLLED_BACK);
        assertThat(result.out()).contains("✓ host1  Download", "✓ host1  rolled back");
        assertThat(site.on("host1", STATE)).isEqualTo(before);
    }
}
