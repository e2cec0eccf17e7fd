package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files and values as people write and save them. */
@Tag("full")
final class UserInputsTest {
    private static final String PLAY = "- hosts: all\n  tasks:\n    - %s\n";
    private static final List<String> BREAKS = List.of(
            "!",
            "!!",
            "*",
            "&",
            "{{",
            "}}",
            "{",
            "[",
            "]",
            ",",
            ": ",
            "\"",
            "'",
            "@",
            "`",
            "%",
            "|",
            "> ",
            "\\",
            "\t",
            " ",
            "- ",
            "? ",
            "{% ",
            "\n      ",
            "\u00a0",
            "\u0001",
            "=");

    @TempDir
    private Path directory;

    @BeforeEach
    void createHost() throws IOException {
        write("hosts.ini", "one ansible_connection=local\n");
    }

    private String write(String file, String text) throws IOException {
        return Files.writeString(directory.resolve(file), text).toString();
    }

    private Outcome rappel(String verb, String playbook, String... options) throws Exception {
        return LocalRuns.rappel(
                directory,
                Stream.concat(
                                Stream.of(verb, write("play.yml", playbook), "-i", directory + "/hosts.ini"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void no_output_has_a_part_of_a_secret_however_its_line_is_broken() throws Exception {
        SplittableRandom random = new SplittableRandom(Long.getLong("seed", 1));
        String uses = PLAY.formatted("debug: {msg: '{{db_password}} {{word}}'}");
        for (int trial = 0; trial < 400; trial++) {
            Supplier<String> noise = () -> random.nextInt(3) == 0 ? "" : BREAKS.get(random.nextInt(BREAKS.size()));
            String quote = List.of("", "", "\"", "'").get(random.nextInt(4));
            String value = quote + noise.get() + "7Kqv" + noise.get() + "Rw2xLm" + noise.get()
                    + (random.nextBoolean() ? quote : "");
            String line = random.nextBoolean() ? "db_password: " + value : "word: !secret " + value;
            String[] format = random.nextInt(4) == 0
                    ? new String[] {"--json"}
                    : random.nextBoolean() ? new String[] {"--ansible"} : new String[0];
            String other = line.startsWith("word") ? "db_password: x" : "word: x";

            Outcome outcome = random.nextBoolean()
                    ? rappel(
                            "check",
                            uses.replace("  tasks:", "  vars:\n    " + other + "\n    " + line + "\n  tasks:"),
                            format)
                    : rappel(
                            "check",
                            uses,
                            Stream.concat(
                                            Stream.of("-e", "@" + write("vars.yml", other + "\n" + line + "\n")),
                                            Stream.of(format))
                                    .toArray(String[]::new));

            assertThat(outcome.text()).as(line).doesNotContain("Kqv", "Rw2", "xLm", "internal error");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"%s", "%s: x", "[%s", "'%s' x", "*%s", "{{ base }} %s"})
    void the_credentials_of_a_url_are_not_printed_with_its_broken_line(String form) throws Exception {
        for (String url :
                List.of("https://deploy:7KqvRw2xLm@mirror.test/etcd", "https://mirror.test/etcd?token=7KqvRw2xLm")) {
            String variables = write("vars.yml", "mirror: " + form.formatted(url) + "\n");

            assertThat(rappel("check", PLAY.formatted("debug: {msg: x}"), "-e", "@" + variables)
                            .expect(65)
                            .text())
                    .contains("vars.yml")
                    .doesNotContain("Kqv", "xLm");
        }
    }

    @Test
    void a_password_that_looks_like_a_timestamp_keeps_its_bytes() throws Exception {
        String variables = write(
                "vars.yml", "db_password: 2001-12-14 21:59:43.10\nusers: {root: {password: 2001-1-2t3:04:05Z}}\n");

        rappel(
                        "run",
                        PLAY.formatted("copy: {dest: " + directory
                                + "/out, content: '{{db_password}}|{{users.root.password}}'}"),
                        "-y",
                        "-e",
                        "@" + variables)
                .expect(0);

        assertThat(directory.resolve("out")).hasContent("2001-12-14 21:59:43.10|2001-1-2t3:04:05Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'%x' | format(id) == '8e9e05c52164694d' and '{:016x}'.format(id) == '8e9e05c52164694d'",
                "'8e9e05c52164694d' | int(base=16) == id and id | string | int == id and id != id + 1",
                "([id] | to_json | from_json)[0] == id and (id | to_yaml | from_yaml) == id and id is odd and id > 2 ** 63",
                "-id // 7 == -1468093963418996492 and -id % 7 == 7 - id % 7 or id % 7 == 0",
                "[id, 1, id] | unique | sort == [1, id] and [1, id] | max == id and {id: 1}[id] == 1"
            })
    void jinja_keeps_an_integer_beyond_64_bits(String condition) throws Exception {
        rappel(
                        "run",
                        PLAY.formatted("assert: {that: \"" + condition + "\"}\n      vars: {id: 10276657743932975437}"),
                        "-y",
                        "--ansible")
                .expect(0);
    }

    @Test
    void a_native_expression_tells_large_ids_apart_and_compares_them_with_small_ones() throws Exception {
        String variables = write("vars.yml", "ids: [10276657743932975437, 10276657743932975438, 5]\n");
        String condition =
                "ids[0] != ids[1] && ids[0] != ids[2] && ids[0] == 10276657743932975437u && ids[1] != 10276657743932975437u";

        rappel("run", PLAY.formatted("assert: {that: '" + condition + "'}"), "-y", "-e", "@" + variables)
                .expect(0);
    }

    @Test
    void until_retries_missing_data_but_not_what_cannot_be_evaluated() throws Exception {
        String task = "{shell: 'echo >>" + directory + "/%s', register: seen, retries: 2, delay: 0, until: \"%s\"}";

        assertThat(rappel("run", PLAY.formatted(task.formatted("data", "seen.stdout | from_json")), "-y", "--ansible")
                        .text())
                .contains("tried 3 times");
        assertThat(rappel(
                                "run",
                                PLAY.formatted(task.formatted("flaw", "(seen.stdout ~ '{:^9}').format(1)")),
                                "-y",
                                "--ansible")
                        .text())
                .contains("`until` cannot be evaluated at", "play.yml:3");
        assertThat(directory.resolve("flaw")).hasContent("\n");
    }

    @Test
    void a_plan_runs_after_it_was_saved_with_a_byte_order_mark() throws Exception {
        Path plan = directory.resolve("plan.json");
        rappel("plan", PLAY.formatted("copy: {dest: " + directory + "/out, content: é}"), "--out", plan.toString())
                .expect(0);
        Files.writeString(plan, "\ufeff" + Files.readString(plan).replace("\n", "\r\n"));

        LocalRuns.rappel(directory, "run", plan.toString(), "-y").expect(0);

        assertThat(directory.resolve("out")).hasContent("é");
    }

    private List<Path> runs() throws IOException {
        try (Stream<Path> runs = Files.list(directory.resolve(".local/state/rappel/runs"))) {
            return runs.toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0\0\0\0", "", "{\"seq\":1,"})
    void status_does_not_pass_over_a_damaged_journal(String remains) throws Exception {
        rappel("run", PLAY.formatted("command: 'true'"), "-y").expect(0);
        Path first = runs().getFirst();
        rappel("run", PLAY.formatted("command: 'false'"), "-y");
        Path second =
                runs().stream().filter(run -> !run.equals(first)).findFirst().orElseThrow();
        Files.writeString(second.resolve("journal.jsonl"), remains);

        assertThat(LocalRuns.rappel(directory, "status").expect(65).text())
                .contains(second.toString())
                .doesNotContain("Done.");
    }

    @Test
    void undo_takes_the_latest_run_after_the_clock_was_set_back() throws Exception {
        String copy = PLAY.formatted("copy: {dest: " + directory + "/%s, content: new}");
        rappel("run", copy.formatted("first"), "-y").expect(0);
        Files.move(runs().getFirst(), runs().getFirst().resolveSibling("29990101-000000-AAA"));
        rappel("run", copy.formatted("second"), "-y").expect(0);

        LocalRuns.rappel(directory, "undo", "-y").expect(0);

        assertThat(directory.resolve("first")).exists();
        assertThat(directory.resolve("second")).doesNotExist();
    }

    @Test
    void a_template_whose_sections_multiply_is_stopped() throws Exception {
        String variables =
                write("vars.yml", "list: " + IntStream.range(0, 100).boxed().toList() + "\n");
        String content = "{{#list}}".repeat(6) + "0123456789" + "{{/list}}".repeat(6);

        assertThat(rappel("check", PLAY.formatted("debug: {msg: '" + content + "'}"), "-e", "@" + variables)
                        .expect(65)
                        .text())
                .contains("the template's output exceeds 16 MiB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"copy", "unarchive"})
    void the_plan_names_a_missing_file_of_a_task_whose_condition_is_known_later(String module) throws Exception {
        String playbook = PLAY.formatted(
                "{tempfile: {}, register: seen}\n    - {%s: {src: release.tar.gz, dest: %s}, when: seen.path is search('a')}"
                        .formatted(module, directory));

        assertThat(rappel("plan", playbook, "--ansible", "--out", directory + "/plan.json")
                        .text())
                .contains("release.tar.gz", "does not exist");
    }

    @Test
    void a_misspelled_filter_gets_a_suggestion_without_ansible_core() throws Exception {
        assertThat(rappel(
                                "check",
                                PLAY.formatted("debug: {msg: '{{ 1 | fromjson }}'}"),
                                "--ansible",
                                "--no-ansible-core")
                        .text())
                .contains("did you mean `from_json`?");
    }

    @Test
    void a_host_on_which_only_a_check_has_failed_is_not_counted_as_changed() throws Exception {
        String playbook = PLAY.formatted(
                "{command: 'true', changed_when: false, register: seen}\n    - assert: {that: 'seen.rc == 1'}");

        assertThat(rappel("run", playbook, "-y", "--ansible").text()).contains("1 host, 0 changed");
    }
}
