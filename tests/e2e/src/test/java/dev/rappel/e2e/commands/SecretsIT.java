package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets reach the files and programs that need them, and nothing else at all. */
@LabTest
@Tag("commands")
final class SecretsIT {
    /** In two halves, so that what looks for them does not carry them itself. */
    private static final List<String> SECRETS = List.of("hunter" + "2-Xq9wz", "tok-7Zz" + "81kQ");

    private static final String PLAYBOOK = """
        - name: Secrets
          hosts: host1
          become: true
          secrets: [token]
          vars:
            password: !secret %s
            token: %s
          tasks:
            - name: Template
              template: {src: app.conf, dest: /srv/app.conf, mode: "0600"}
            - name: Content
              copy: {content: "{{password}}\\n", dest: /srv/content, mode: "0600"}
            - name: Environment and input
              command:
                argv: [/bin/sh, -c, 'cat >/srv/input; printf "%%s" "$APP_TOKEN" >/srv/token; sleep 2']
                environment: {APP_TOKEN: "{{token}}"}
                stdin: "{{password}}"
            - name: Answer
              command: {argv: [cat, /srv/input, /srv/token], read_only: true}
              register: answer
            - name: Shown
              debug: {msg: "it says {{answer.stdout}} and {{token}}"}
            - name: Last
              command: {argv: [/bin/sh, -c, 'cat /srv/input /srv/token >&2; exit %s'], creates: /srv/never}
        """;

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("secret"), 1, directory);
        site.write("app.conf", "password={{password}} token={{token}}\n");
        site.write("secrets.yml", PLAYBOOK.formatted(SECRETS.getFirst(), SECRETS.getLast(), "0"));
        site.write("fails.yml", PLAYBOOK.formatted(SECRETS.getFirst(), SECRETS.getLast(), "3"));
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @AfterEach
    void clean() throws Exception {
        site.reset();
    }

    private static void hidden(String what, String text) {
        SECRETS.forEach(secret -> assertThat(text).as(what).doesNotContain(secret));
    }

    /** The files that are left in the folder, without those of the test itself. */
    private static List<Path> leftBehind() throws Exception {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .filter(f -> !f.endsWith("secrets.yml") && !f.endsWith("fails.yml") && !f.endsWith("blocked.yml"))
                    .toList();
        }
    }

    private static void nothingIsLeftBehind() throws Exception {
        assertThat(site.lastRun().resolve("journal.jsonl")).isNotEmptyFile();
        assertThat(site.lastRun().resolve("debug.log")).content().contains(" ms, status 0: ");
        for (Path file : leftBehind()) {
            hidden(file.toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
        }
    }

    @Test
    void neither_plan_nor_journal_nor_log_nor_console_nor_process_lists_show_one() throws Exception {
        LocalCommand.Result plan = site.rappel("plan", "-v", "secrets.yml", "-i", "hosts.yml", "--out", "plan.json")
                .run();
        assertThat(plan.status()).as(plan.err()).isZero();
        hidden("plan", plan.out() + plan.err());

        Path output = directory.resolve("output.txt");
        Process run = site.started(output, "run", "-v", "--yes", "plan.json");
        StringBuilder processes = new StringBuilder();
        boolean slept = false;
        while (run.isAlive()) {
            String seen = site.on(
                    "host1",
                    "cat /proc/[0-9]*/cmdline | tr '\\0' ' ';"
                            // What any other user may read.
                            + " su nobody -s /bin/sh -c 'cat /proc/[0-9]*/cmdline"
                            + " /proc/[0-9]*/environ 2>/dev/null' | tr '\\0' ' '");
            slept |= seen.contains("sleep 2");
            processes.append(seen);
            TimeUnit.MILLISECONDS.sleep(20);
        }
        String shown = Files.readString(output);

        assertThat(run.exitValue()).as(shown).isNotEqualTo(0);
        assertThat(shown).contains("•••");
        assertThat(slept).as("the processes were seen while the command ran").isTrue();
        hidden("processes", processes.toString());
        nothingIsLeftBehind();
    }

    @Test
    void json_lines_and_a_failure_that_quotes_the_program_show_none() throws Exception {
        List<LocalCommand.Result> results = new ArrayList<>();
        results.add(site.rappel("plan", "--json", "fails.yml", "-i", "hosts.yml", "--no-save")
                .run());
        results.add(site.rappel("run", "--yes", "--json", "-v", "fails.yml", "-i", "hosts.yml")
                .run());
        assertThat(results.getLast().status()).as(results.getLast().out()).isEqualTo(NEEDS_ATTENTION);
        assertThat(results.getLast().out()).contains("\"run_ended\"", "•••");
        results.add(site.rappel("run", "--yes", "-v", "fails.yml", "-i", "hosts.yml")
                .run());
        assertThat(results.getLast().out()).contains("exited with status 3", "| •••");

        results.forEach(r -> hidden(r.words().toString(), r.out() + r.err()));
        nothingIsLeftBehind();
    }

    @Test
    void a_value_that_is_only_named_like_a_secret_is_in_no_process_list_and_in_no_file() throws Exception {
        site.write("named.yml", """
                - hosts: host1
                  become: true
                  tasks:
                    - command:
                        argv: [/bin/sh, -c, 'cat - /proc/self/environ >/srv/input; cat /proc/[0-9]*/cmdline >/srv/processes; :']
                        environment: {PGPASSWORD: "{{plain}}"}
                        stdin: "{{api_token}}"
                """);

        LocalCommand.Result run = site.rappel(
                        "run",
                        "--yes",
                        "-v",
                        "named.yml",
                        "-i",
                        "hosts.yml",
                        "-e",
                        "plain=made-up-one api_token=made-up-two")
                .run();

        assertThat(run.status()).as(run.out() + run.err()).isZero();
        assertThat(site.on("host1", "tr '\\0' ' ' </srv/input")).contains("made-up-one", "made-up-two");
        assertThat(site.on("host1", "tr '\\0' ' ' </srv/processes"))
                .contains("sshd")
                .doesNotContain("made-up");
        assertThat(run.out() + run.err()).doesNotContain("made-up");
        assertThat(leftBehind())
                .filteredOn(file ->
                        contentOf(file.toFile(), StandardCharsets.ISO_8859_1).contains("made-up"))
                .isEmpty();
    }

    /** The second is cut where it is shown, in the middle of the secret. */
    @Test
    void a_blocked_run_shows_no_secret() throws Exception {
        site.write("blocked.yml", """
            - hosts: host1
              vars: {password: !secret %s}
              tasks:
                - command: {argv: [echo, "%s{{password}}"], read_only: true}
                  register: answer
                - assert: {that: answer.stdout == "x", fail_msg: "not {{password}}"}
            """.formatted(SECRETS.getFirst(), "x".repeat(143)));
        LocalCommand.Result run =
                site.rappel("run", "--yes", "blocked.yml", "-i", "hosts.yml").run();
        assertThat(run.out() + run.err()).contains("not •••", "xxx");
        assertThat(run.out() + run.err()).doesNotContain(SECRETS.getFirst().substring(0, 5));
    }

    @Test
    void the_programs_and_files_that_need_them_do_get_them() throws Exception {
        LocalCommand.Result _ =
                site.rappel("run", "--yes", "secrets.yml", "-i", "hosts.yml").run();

        assertThat(site.on("host1", "cat /srv/input").strip()).isEqualTo(SECRETS.getFirst());
        assertThat(site.on("host1", "cat /srv/token").strip()).isEqualTo(SECRETS.getLast());
    }
}
