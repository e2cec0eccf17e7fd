package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The hazards of inputs, and {@code --accept} on each command, with hosts on this machine. */
@Tag("shell")
final class InputHazardsTest {
    private static final int INVALID = 65;
    private static final int REFUSED = 4;
    private static final String VAULT = "undecrypted-variables";
    private static final String WRITE = "copy: {dest: 'DIR/app.conf', content: '{{ db_password }}'}";
    private static final String LITERAL = "copy: {dest: 'DIR/app.conf', content: literal}";

    @TempDir
    private Path directory;

    @BeforeEach
    void writeInventory() throws IOException {
        write("hosts.ini", "[web]\nweb1 ansible_connection=local\n[db]\ndb1 ansible_connection=local\n");
    }

    private String write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(".").normalize());
        return Files.writeString(file, text.replace("DIR", directory.toString()))
                .toString();
    }

    private void encrypt(String name) throws IOException {
        write(name, Files.readString(Path.of("src/test/resources/vault/variables.vault")));
    }

    /** Writes a role with these tasks, whose default the vault overrides. */
    private void role(String tasks) throws IOException {
        write("roles/app/defaults/main.yml", "db_password: changeme\nusers: [guest]\nflavor: plain\n");
        write("roles/app/tasks/main.yml", tasks);
        write("roles/app/tasks/plain.yml", "- copy: {dest: 'DIR/app.conf', content: \"{{ item | default('x') }}\"}\n");
        write("roles/app/handlers/main.yml", "- {name: Load, command: 'echo {{ db_password }}'}\n");
        write("roles/app/templates/app.j2", "{% if true %}{{ db_password }}{% endif %}\n");
        write("site.yml", "- {hosts: web, gather_facts: false, roles: [app]}\n");
    }

    private Outcome rappel(String... arguments) throws InterruptedException {
        return LocalRuns.rappel(directory, arguments);
    }

    private Outcome site(String command, String... options) throws InterruptedException {
        Stream<String> files = Stream.of(
                command,
                directory.resolve("site.yml").toString(),
                "-i",
                directory.resolve("hosts.ini").toString());
        return rappel(Stream.concat(files, Stream.of(options)).toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- " + WRITE,
                "- copy: {dest: 'DIR/app.conf', content: \"{{ api_key | default('none') }}\"}",
                "- template: {src: app.j2, dest: 'DIR/app.conf'}",
                "- {" + LITERAL + ", when: api_key is not defined}",
                "- set_fact: {chosen: '{{ db_password }}'}\n- copy: {dest: 'DIR/app.conf', content: '{{ chosen }}'}",
                "- {command: echo, register: out}\n- copy: {dest: 'DIR/app.conf', content: '{{ out.stdout }}{{ db_password }}'}",
                "- {command: 'touch DIR/app.conf', register: out, changed_when: out.rc == 0, notify: Load}",
                "- {include_tasks: plain.yml, loop: '{{ users }}'}",
                "- include_tasks: '{{ flavor }}.yml'\n  loop: [a]"
            })
    void a_value_that_an_undecrypted_file_may_override_is_not_written(String tasks) throws Exception {
        encrypt("group_vars/all/vault.yml");
        role(tasks);
        assertThat(site("run", "--ansible", "--yes").expect(REFUSED).text()).contains("--accept " + VAULT, "vault.yml");
        assertThat(directory.resolve("app.conf")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"debian", "db", "'{{ ansible_connection | replace(\"local\", \"debian\") }}'"})
    void so_is_one_from_a_group_that_a_task_adds_the_host_to(String key) throws Exception {
        encrypt("group_vars/" + (key.equals("db") ? "db" : "debian") + "/vault.yml");
        role("- group_by: {key: " + key + "}\n- " + WRITE);
        assertThat(site("run", "--ansible", "--yes").expect(REFUSED).text()).contains("--accept " + VAULT);

        role("- group_by: {key: other}\n- " + WRITE);
        site("run", "--ansible", "--yes").expect(0);
    }

    @Test
    void so_is_one_from_the_file_of_another_host() throws Exception {
        encrypt("host_vars/db1.yml");
        role("- copy: {dest: 'DIR/app.conf', content: \"{{ hostvars.db1.db_password | default('none') }}\"}");
        assertThat(site("run", "--ansible", "--yes").expect(REFUSED).text()).contains(VAULT);
    }

    @ParameterizedTest
    @ValueSource(strings = {WRITE, "template: {src: app.mustache, dest: 'DIR/app.conf'}"})
    void so_is_the_default_of_a_native_play(String task) throws Exception {
        encrypt("group_vars/web.yml");
        write("app.mustache", "{{db_password}}\n");
        write("site.yml", "- {hosts: web, defaults: {db_password: changeme}, tasks: [{" + task + "}]}\n");
        assertThat(site("run", "--yes").expect(REFUSED).text()).contains(VAULT, "db_password");
        site("run", "--yes", "-e", "db_password=given").expect(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- " + LITERAL,
                "- copy: {dest: 'DIR/app.conf', content: '{{ inventory_hostname }} {{ item }}'}\n  loop: [a]",
                "- {" + WRITE + ", vars: {db_password: own}}",
                "- debug: {msg: '{{ flavor }}'}\n- " + LITERAL,
                "- setup:\n- copy: {dest: 'DIR/app.conf', content: '{{ ansible_system }} {{ ansible_facts.system }}'}",
                "- {command: 'echo {{ flavor }}', changed_when: false, when: false}\n- " + LITERAL
            })
    void work_that_the_file_cannot_affect_goes_on(String tasks) throws Exception {
        encrypt("group_vars/all/vault.yml");
        role(tasks);
        site("run", "--ansible", "--yes").expect(0);
        assertThat(directory.resolve("app.conf")).exists();
    }

    @Test
    void a_file_of_other_hosts_or_of_lower_precedence_is_no_hazard() throws Exception {
        role("- " + WRITE);
        encrypt("group_vars/db.yml");
        site("plan", "--ansible", "--no-save").expect(0);
        encrypt("group_vars/all.yml");
        site("plan", "--ansible", "--no-save").expect(REFUSED);
        write("host_vars/web1.yml", "db_password: own\n");
        site("plan", "--ansible", "--no-save").expect(0);
    }

    @Test
    void a_playbook_that_only_reads_goes_on() throws Exception {
        encrypt("group_vars/all.yml");
        role("- {stat: {path: '/{{ flavor }}'}, register: found}");
        site("run", "--ansible").expect(0);
    }

    @Test
    void an_acceptance_lasts_from_the_saved_plan_to_the_resume_and_the_report() throws Exception {
        encrypt("group_vars/all.yml");
        role("- " + WRITE + "\n- command: test -e DIR/repaired");
        String plan = directory.resolve("plan.json").toString();
        site("plan", "--ansible", "--out", plan, "--accept", VAULT).expect(0);
        assertThat(rappel("show", plan).text()).contains(VAULT + "  on web1  accepted with --accept");
        rappel("run", plan, "--yes").expect(8);

        write("repaired", "");
        rappel("resume", "--yes").expect(0);
        assertThat(directory.resolve("app.conf")).hasContent("changeme");
        Path report = directory.resolve("report.html");
        rappel("report", "--out", report.toString()).expect(0);
        assertThat(report).content().contains("Hazard " + VAULT + ", accepted with --accept");
    }

    @Test
    void a_saved_plan_with_an_open_hazard_runs_only_with_the_option() throws Exception {
        encrypt("group_vars/all.yml");
        role("- " + WRITE);
        String plan = directory.resolve("plan.json").toString();
        site("plan", "--ansible", "--out", plan).expect(REFUSED);
        Outcome refused = rappel("run", plan, "--yes", "--json").expect(REFUSED);
        assertThat(refused.out().substring(refused.out().indexOf("\"next\""))).doesNotContain("--accept");
        rappel("run", plan, "--yes", "--accept", VAULT).expect(0);
    }

    @Test
    void exec_accepts_a_hazard_too() throws Exception {
        encrypt("group_vars/all.yml");
        String inventory = directory.resolve("hosts.ini").toString();
        String command = "touch " + directory + "/{{ name | default('none') }}";
        rappel("exec", "web", "-i", inventory, "-a", command, "-y").expect(REFUSED);
        rappel("exec", "web", "-i", inventory, "-a", command, "-y", "--accept", VAULT)
                .expect(0);
        assertThat(directory.resolve("none")).exists();
    }

    @Test
    void an_unknown_name_is_a_usage_error() throws Exception {
        role("- " + LITERAL);
        assertThat(site("run", "--accept", "undecrypted-variable").expect(64).text())
                .contains("did you mean `" + VAULT + "`");
        assertThat(site("run", "--accept", "outage").expect(64).text()).contains("allow_outage");
    }

    @Test
    void a_misspelled_setting_stops_a_change() throws Exception {
        role("- " + LITERAL);
        write("group_vars/all.yml", "rappel_guard: [app.yml]\n");
        assertThat(site("run", "--ansible", "--yes").expect(REFUSED).text())
                .contains("misspelled-setting", "rename it to `rappel_guards`");
        site("run", "--ansible", "--yes", "--accept", "misspelled-setting").expect(0);
        // Nothing is left to change.
        site("run", "--ansible", "--yes").expect(0);
    }

    @Test
    void a_misspelled_tag_stops_the_task_that_it_should_skip() throws Exception {
        write("site.yml", """
            - hosts: all
              tasks:
                - {copy: {dest: DIR/schema, content: x}, tags: [migrate, step1]}
                - {copy: {dest: DIR/other, content: x}, tags: [step2]}
            """);
        assertThat(site("run", "--yes", "--skip-tags", "migrte").expect(REFUSED).text())
                .contains("misspelled-tag", "write `migrate`");
        site("plan", "--no-save", "--ansible", "--skip-tags", "migrte").expect(REFUSED);
        site("plan", "--no-save", "--skip-tags", "migrte", "--accept", "misspelled-tag")
                .expect(0);
        site("plan", "--no-save", "--skip-tags", "step2").expect(0);
        site("plan", "--no-save", "--skip-tags", "slow").expect(0);
    }

    @Test
    void a_misspelled_selection_is_an_error() throws Exception {
        write("site.yml", "- {hosts: all, tasks: [{copy: {dest: DIR/schema, content: x}, tags: [migrate]}]}\n");

        assertThat(site("run", "--yes", "-t", "migrte").expect(INVALID).text()).contains("write `migrate`");
        assertThat(site("run", "--yes", "-l", "db,wbe1").expect(INVALID).text()).contains("write `web1`");
        site("plan", "--no-save", "-t", "migrate,slow", "-l", "db,web2").expect(0);
    }

    @Test
    void a_misspelled_exclusion_stops_a_change_of_that_host() throws Exception {
        write("site.yml", "- {hosts: all, tasks: [copy: {dest: 'DIR/{{inventory_hostname}}', content: x}]}\n");
        assertThat(site("run", "--yes", "-l", "!wbe1").expect(REFUSED).text())
                .contains("misspelled-exclusion  on web1", "write `!web1`");
        assertThat(site("run", "--yes", "--json", "-l", "!wbe1").expect(REFUSED).out())
                .contains("\"hazards\":[{\"name\":\"misspelled-exclusion\"");
        site("plan", "--no-save", "-l", "!web01").expect(REFUSED);
        site("plan", "--no-save", "-l", "!wbe1", "--accept", "misspelled-exclusion")
                .expect(0);
        site("plan", "--no-save", "-l", "db,!wbe1").expect(0);
        // It may be a lost host that was deleted from the inventory.
        site("plan", "--no-save", "-l", "!web2").expect(0);

        write("site.yml", "- {hosts: 'all:!wbe1', tasks: [copy: {dest: 'DIR/{{inventory_hostname}}', content: x}]}\n");
        assertThat(site("run", "--yes").expect(REFUSED).text()).contains("misspelled-exclusion  on web1");
        site("plan", "--no-save", "-l", "db").expect(0);
    }
}
