package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.INCOMPLETE;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plants a random secret by every route on a host whose sudo records input and output. It then plans, runs, fails,
 * kills, resumes, undoes and reports, and searches all that Rappel has printed or stored, and the host's logs and
 * process lists. {@code -Dseed=N} repeats a failure.
 */
@LabTest
@Tag("commands")
final class SecretLeaksIT {
    private static final long SEED = Long.getLong("seed", new Random().nextLong());
    private static final List<String> INPUTS =
            List.of("site.yml", "native.yml", "vault-password", "sudo.yml", "new-key.pem");

    private static final String HOST = """
            echo 'ops:<sudo-password>' | chpasswd
            printf 'ops ALL=(ALL) ALL\\nDefaults log_input, log_output, !compress_io\\n' >/etc/sudoers.d/zz-audit
            cd /srv
            mkdir -m 700 closed
            echo 'open=<closed-directory>' >closed/conf
            printf 'url = https://me:<public-url>@example.org/\\nlevel = 1\\n' >public.conf
            umask 077
            printf 'db:5432:shop:shop:<private-file>\\nworkers=4\\n' >pgpass
            printf 'kept=<opened-file>\\n' >opened
            printf 'kept=<native-file>\\n' >native
            printf 'kept=<other-user>\\n' >/tmp/theirs && chown nobody: /tmp/theirs
            printf -- '-----BEGIN PRIVATE KEY-----\\n<old-key>\\n-----END PRIVATE KEY-----\\n' >key.pem
            echo '<no-log-output>' >issued
            """;

    private static final String PLAYBOOK = """
            - hosts: host1
              become: true
              gather_facts: false
              vars:
                db_password: <named>
                marked: !secret <marked>
              tasks:
                - lineinfile: {path: /srv/pgpass, regexp: ^workers, line: "workers=8 {{ dsn }}"}
                - lineinfile: {path: /srv/closed/conf, line: added=1}
                - lineinfile: {path: /srv/opened, line: added=1, mode: "0644"}
                - lineinfile: {path: /srv/public.conf, regexp: ^level, line: level = 2}
                - {lineinfile: {path: /tmp/theirs, line: added=1}, become_user: nobody}
                - copy: {dest: /srv/new, content: "<new-file> {{ api_token }}\\n", mode: "0640"}
                - copy: {dest: /srv/variables, content: "{{ db_password }} {{ marked }} {{ from_vault }}\\n"}
                - {slurp: {src: /srv/key.pem}, register: old_key}
                - fetch: {src: /srv/key.pem, dest: fetched.pem, flat: true}
                - copy: {src: new-key.pem, dest: /srv/key.pem, mode: "0600"}
                - {command: cat /srv/issued, register: issued, no_log: true, changed_when: false}
                - debug: {msg: "amqp://app:<message-url>@queue/ {{ issued.stdout }}"}
                - name: Migrate
                  shell: {cmd: 'cat >/srv/input; echo "$DSN" >>/srv/input', stdin: <input>}
                  environment: {DSN: <environment>}
                - name: Wait
                  shell: touch /srv/waiting; cat /proc/[0-9]*/cmdline >>/srv/processes; until [ -e /srv/go ]; do sleep 0.1; done
                  environment: {PGPASSWORD: <failure>}
                  args: {creates: /srv/go}
                - name: Check
                  shell: echo $PGPASSWORD redis://:$(cat /srv/url)@cache >&2; test -e /srv/ready
                  environment: {PGPASSWORD: <failure>}
                  args: {creates: /srv/ready}
            """;

    private static final String NATIVE = """
            - hosts: host1
              become: true
              tasks:
                - lineinfile: {path: /srv/native, line: added=1}
                - shell: {cmd: cat >/srv/native-input, stdin: <native-input>, environment: {DSN: <native-environment>}}
            """;

    @TempDir
    private static Path directory;

    private static Site site;

    private final Map<String, String> printed = new LinkedHashMap<>();
    private List<String> options = List.of();

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("leaks"), 1, directory);
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @AfterEach
    void clean() throws Exception {
        site.reset();
        LocalCommand.Result _ = LocalCommand.of("rm", "-rf", "state", "fetched.pem")
                .in(directory)
                .run();
    }

    private String[] words(String line) {
        return Stream.concat(Stream.of(line.split(" ", -1)), options.stream()).toArray(String[]::new);
    }

    private String rappel(int status, String... words) throws Exception {
        LocalCommand.Result result = site.rappel(words).run();
        String text = result.out() + result.err();
        assertThat(result.status())
                .as("seed %d: %s%n%s", SEED, List.of(words), text)
                .isEqualTo(status);
        printed.put(printed.size() + ": rappel " + words[0], text);
        return text;
    }

    private void plant(PlantedSecrets secrets) throws Exception {
        site.on("host1", secrets.fill(HOST + "printf %s '<output-url>' >url\n"));
        site.write("site.yml", secrets.fill(PLAYBOOK));
        site.write("native.yml", secrets.fill(NATIVE));
        site.write("new-key.pem", secrets.fill("-----BEGIN PRIVATE KEY-----\n<new-key>\n-----END PRIVATE KEY-----\n"));
        site.write("vault-password", secrets.of("vault-password"));
        site.write("host_vars/host1/sudo.yml", secrets.fill("ansible_become_password: <sudo-password>\n"));
        site.write(
                "group_vars/all.yml",
                secrets.vault(secrets.fill("from_vault: <vault>\n"), secrets.of("vault-password")));
    }

    private void killWhileWaiting() throws Exception {
        Path output = directory.resolve("killed.txt");
        Process run = site.started(output, words("run -y plan.json"));
        try {
            while (run.isAlive()
                    && site.on("host1", "test -e /srv/waiting || echo no").contains("no")) {
                Thread.sleep(100);
            }
            assertThat(run.isAlive()).as(Files.readString(output)).isTrue();
        } finally {
            run.destroyForcibly().waitFor();
        }
    }

    @Test
    void no_planted_value_is_printed_stored_or_logged() throws Exception {
        searchAfterRunsWith("-v");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--forks=5", "-v --json"})
    @Tag("slow")
    void nor_in_another_kind_of_output(String verbosity) throws Exception {
        searchAfterRunsWith(verbosity);
    }

    private void searchAfterRunsWith(String verbosity) throws Exception {
        PlantedSecrets secrets = new PlantedSecrets(SEED + verbosity.length());
        plant(secrets);
        options = List.of(verbosity.split(" ", -1));

        rappel(0, words("run -y native.yml -i hosts.yml --vault-password-file vault-password"));
        rappel(
                0,
                words(secrets.fill("plan --ansible site.yml -i hosts.yml --vault-password-file vault-password"
                        + " -e dsn=<plain-extra> -e api_token=<named-extra> --out plan.json")));
        assertThat(rappel(0, "show", "-v", "--files", "plan.json"))
                .contains("/srv/pgpass", "1 line added, 1 removed; not shown", "+level = 2");
        rappel(0, "show", "--json", "plan.json");
        killWhileWaiting();
        rappel(0, "status", "-v");
        site.on("host1", "touch /srv/go");
        rappel(NEEDS_ATTENTION, words("resume -y --no-rollback"));
        rappel(0, "status", "--json");
        rappel(0, "report", "--out", "failed.html");
        site.on("host1", "touch /srv/ready");
        rappel(0, words("resume -y"));
        assertThat(secrets.foundIn(site.on("host1", "cd /srv; cat pgpass new variables key.pem input native-input")))
                .contains(
                        "plain-extra",
                        "named-extra",
                        "new-file",
                        "named",
                        "marked",
                        "vault",
                        "new-key",
                        "input",
                        "environment",
                        "native-input");
        rappel(0, "report", "--out", "done.html");
        rappel(INCOMPLETE, words("undo -y --skip /srv/key.pem")); // The commands stay.
        assertThat(site.on("host1", "cat /srv/pgpass")).contains(secrets.of("private-file"), "workers=4");

        assertThat(Files.getPosixFilePermissions(directory.resolve("fetched.pem")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        String sudoLog = site.on("host1", "find /var/log/sudo-io -type f -exec cat {} +");
        assertThat(sudoLog)
                .as("sudo's log still says what was run")
                .contains("touch /srv/waiting", "/srv/pgpass", "rappel: status 1");
        assertThat(leaks(secrets)).as("seed %d", SEED).isEmpty();
    }

    private Map<String, List<String>> leaks(PlantedSecrets secrets) throws Exception {
        Map<String, String> texts = new LinkedHashMap<>(printed);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!INPUTS.contains(file.getFileName().toString()) && !file.endsWith("fetched.pem")) {
                    texts.put(
                            directory.relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            }
        }
        texts.put(
                "the host's logs",
                site.on("host1", "journalctl -o export; find /var/log -type f ! -name '*.journal' -exec cat {} +"));
        texts.put("the host's processes", site.on("host1", "cat /srv/processes"));
        Map<String, List<String>> leaks = new LinkedHashMap<>();
        texts.forEach((where, text) -> leaks.put(where, secrets.foundIn(text)));
        leaks.values().removeIf(List::isEmpty);
        return leaks;
    }

    @Test
    void the_search_finds_a_value_in_each_form() {
        PlantedSecrets secrets = new PlantedSecrets(SEED);
        for (String before : List.of("", "a", "ab")) {
            byte[] bytes = secrets.fill(before + "<route> behind".repeat(4)).getBytes(StandardCharsets.US_ASCII);
            assertThat(secrets.foundIn(Base64.getMimeEncoder().encodeToString(bytes)))
                    .containsExactly("route");
            assertThat(secrets.foundIn(HexFormat.of().formatHex(bytes))).containsExactly("route");
        }
        assertThat(secrets.foundIn("nothing")).isEmpty();
    }
}
