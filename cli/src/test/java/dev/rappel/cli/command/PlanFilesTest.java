package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.engine.module.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The local files that make a saved plan stale. Every task under test follows a command whose result is {@code r}. */
@Tag("full")
final class PlanFilesTest {
    private static final String SECRET = "correct-horse-battery";

    @TempDir
    private Path directory;

    private Path checkout = Path.of("");
    private String state = "home";

    @BeforeEach
    void writeFiles() throws IOException {
        checkout = directory.resolve("checkout");
        write("hosts", "one ansible_connection=local\nother ansible_connection=local\n");
        write("files/data", "1");
        write("files/tree/sub/leaf", "1");
        write("files/db.ini", "[db]\nport=1\n");
        write("files/setup.sh", "true\n");
        write("templates/plain.j2", "{{ r.stdout }}");
        write("templates/outer.j2", "{{ r.stdout }}{% if r.rc %}{% include 'middle.j2' %}{% endif %}");
        write("templates/middle.j2", "{% import inner as inner %}");
        write("templates/inner.j2", "{{ lookup('file', 'data') }}");
        write("app.mustache", "{{r.stdout}}");
        write("vars/extra.yml", "extra: \"{{ lookup('file', 'data') }}\"\n");
        write("host_vars/other.yml", "remote: 1\n");
        write("group_vars/all.yml", """
                inner: inner.j2
                both: {first: "{{ r.stdout }}", second: "{{ lookup('file', 'data') }}"}
                overridden: "{{ lookup('file', 'data') }}"
                """);
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(checkout.resolve(name).getParent());
        Files.writeString(checkout.resolve(name), text);
    }

    private LocalRuns.Outcome rappel(String... arguments) throws InterruptedException {
        return LocalRuns.rappel(directory.resolve(state), arguments);
    }

    private String saved() {
        return directory.resolve("plan.json").toString();
    }

    /** @param tasks flow mappings without their outer braces; {@code @} is a directory for their output */
    private String plan(boolean ansible, String tasks) throws Exception {
        write(
                "site.yml",
                "- {hosts: one, %s tasks: [{command: {cmd: echo x}, register: r}, {%s}]}\n"
                        .formatted(ansible ? "gather_facts: false," : "", tasks.replace("@", directory.toString())));
        List<String> arguments =
                new ArrayList<>(List.of("plan", checkout + "/site.yml", "-i", checkout + "/hosts", "--out", saved()));
        if (ansible) {
            arguments.add("--ansible");
        } else {
            Files.delete(checkout.resolve("group_vars/all.yml"));
        }
        return rappel(arguments.toArray(String[]::new)).expect(0).out();
    }

    private String files() throws InterruptedException {
        return rappel("show", saved(), "--files").expect(0).out();
    }

    private LocalRuns.Outcome run() throws InterruptedException {
        return rappel("run", saved(), "--yes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        false | app.mustache        | template: {src: app.mustache, dest: @/out}
        false | files/data          | copy: {src: files/data, dest: @/out}, when: r.rc == 0
        false | files/data          | copy: {src: "files/{{item}}", dest: "@/{{r.stdout}}"}, loop: [data]
        false | files/setup.sh      | command: {cmd: sh files/setup.sh}
        true  | templates/plain.j2  | template: {src: plain.j2, dest: @/out}, when: r.rc == 0
        true  | templates/inner.j2  | template: {src: outer.j2, dest: "@/{{ r.stdout }}"}
        true  | files/data          | template: {src: outer.j2, dest: @/out}
        true  | templates/middle.j2 | copy: {content: "{{ r.stdout ~ lookup('template', 'outer.j2') }}", dest: @/out}
        true  | files/data          | copy: {src: data, dest: "@/{{ r.stdout }}"}
        true  | files/data          | copy: {src: "{{ item }}", dest: @/out}, with_fileglob: "d*", when: r.rc == 0
        true  | files/tree/sub/leaf | copy: {src: tree/, dest: @/out}, when: r.rc == 0
        true  | files/tree/new      | copy: {src: tree/, dest: @/out}, when: r.rc == 0
        true  | files/later         | copy: {src: later, dest: @/out}, when: r.rc == 0
        true  | files/data          | unarchive: {src: data, dest: @}, when: r.rc == 0
        true  | files/data          | command: {cmd: "true", creates: files/data}}, {copy: {src: data, dest: @/out}, when: r.rc == 0
        true  | files/setup.sh      | script: setup.sh
        true  | files/setup.sh           | script: "setup.sh {{ r.stdout }}"
        true  | files/data          | copy: {content: "{{ both }}", dest: @/out}
        true  | files/data          | command: "true", failed_when: "r.stdout == lookup('file', 'data')"
        true  | files/data          | set_fact: {overridden: 1}, when: r.rc == 1}, {copy: {content: "{{ overridden }}", dest: @/out}
        true  | files/data          | include_vars: extra.yml, when: r.rc == 0}, {copy: {content: "{{ extra }}", dest: @/out}
        true  | vars/extra.yml      | include_vars: "{{ item }}", loop: [extra.yml], when: r.rc == 0
        true  | host_vars/other.yml | copy: {content: "{{ r.stdout }} {{ hostvars.other.remote }}", dest: @/out}
        true  | files/data          | block: [{command: "false"}], rescue: [{copy: {src: data, dest: @/out}}]
        true  | files/data          | file: {path: @, state: directory}, register: d}, {copy: {src: data, dest: @/out}, when: d.changed
        """)
    void an_edit_makes_the_plan_stale(boolean ansible, String file, String tasks) throws Exception {
        Path edited = checkout.resolve(file);
        assertThat(plan(ansible, tasks)).doesNotContain("name of a local file");
        assertThat(files().contains(edited.toString())).isEqualTo(Files.exists(edited));

        Files.writeString(edited, "\n# edited\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);

        assertThat(run().expect(STALE_PLAN).err()).contains(file);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        false | copy: {src: "{{r.stdout}}", dest: @/out}
        true  | template: {src: "{{ r.stdout }}.j2", dest: @/out}
        true  | copy: {content: "{{ lookup('file', r.stdout) }}", dest: @/out}
        true  | copy: {content: "{{ r.rc }}{% for f in ['data'] %}{{ lookup('file', f) }}{% endfor %}", dest: @/out}
        true  | copy: {content: "{{ item }}", dest: @/out}, with_file: ["{{ r.stdout }}"]
        true  | include_vars: "{{ r.stdout }}.yml"
        """)
    void a_name_that_is_known_later_is_reported(boolean ansible, String tasks) throws Exception {
        plan(ansible, tasks);

        assertThat(files()).contains("the name of a local file is known later", "site.yml:1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shell: 'echo 2 > {{ playbook_dir }}/files/data'",
                "copy: {content: '{{ r.stdout }}', dest: '{{ playbook_dir }}/files/data'}"
            })
    void a_file_that_the_play_writes_or_does_not_use_is_exempt(String writer) throws Exception {
        plan(
                true,
                writer
                        + "}, {copy: {src: data, dest: @/out}, when: r.rc == 0}, {template: {src: plain.j2, dest: @/no}, when: false");
        write("files/data", "left by another run");
        write("templates/plain.j2", "edited");

        run().expect(0);

        assertThat(Files.readString(directory.resolve("out"))).doesNotContain("left");
    }

    @Test
    void a_file_of_secrets_has_only_a_keyed_digest() throws Exception {
        write("host_vars/one.yml", "port: 1\ndb_password: " + SECRET + "\n");
        write("files/pin", "1234");
        write("files/app.env", "API_TOKEN=" + SECRET + "\n");
        plan(true, "copy: {src: app.env, dest: @/env}}, {copy: {src: pin, dest: @/out}, no_log: true, when: r.rc == 0");

        for (String file : List.of("host_vars/one.yml", "files/pin", "files/app.env")) {
            assertThat(Files.readString(Path.of(saved()))).as(file).doesNotContain(Sha256.of(checkout.resolve(file)));
            assertThat(files()).containsPattern("keyed:\\w+  .*" + file);
        }
        write("files/pin", "1235");
        assertThat(run().expect(STALE_PLAN).err()).contains("files/pin has changed");
    }

    @Test
    void with_another_key_the_lines_without_secrets_are_still_compared() throws Exception {
        write("host_vars/one.yml", "port: 1\ndb_password: " + SECRET + "\n");
        plan(true, "copy: {content: '{{ r.stdout }} {{ port }}', dest: @/out}");
        state = "another home";

        write("host_vars/one.yml", "port: 2\ndb_password: " + SECRET + "\n");
        run().expect(STALE_PLAN);
        write("host_vars/one.yml", "port: 1\ndb_password: " + SECRET + "\n");
        assertThat(run().expect(0).err()).contains("another digest.key", "host_vars/one.yml");
    }

    @Test
    void a_plan_of_the_last_release_runs_although_it_lacks_its_template() throws Exception {
        Files.delete(checkout.resolve("group_vars/all.yml"));
        Files.copy(Path.of("src/test/resources/released/direct-files/site.yml"), checkout.resolve("site.yml"));
        write("host_vars/one.yml", "db_password: " + SECRET + "\n");
        Files.writeString(
                Path.of(saved()),
                Files.readString(Path.of("src/test/resources/released/direct-files/plan.json"))
                        .replace("/srv/site", checkout.toString())
                        .replace("/srv/out", directory + "/out"));

        run().expect(0);

        assertThat(directory.resolve("out")).hasContent("x");
    }
}
