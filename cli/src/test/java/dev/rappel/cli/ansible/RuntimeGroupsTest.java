package dev.rappel.cli.ansible;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs plays for groups that {@code group_by} and {@code add_host} build. The file {@code leader} names a host. */
@Tag("full")
final class RuntimeGroupsTest {

    private static final String ASK =
            "{command: 'cat {{ playbook_dir }}/leader', register: leader, changed_when: false}";
    private static final String ASK_IN_PLAN = ASK.replace("false}", "false, check_mode: false}");
    private static final String BY_ROLE =
            "group_by: {key: \"role_{{ 'primary' if leader.stdout == inventory_hostname else 'replica' }}\"}";
    private static final String ADD =
            "{add_host: {name: '{{ item }}', groups: %s}, loop: '{{ groups.db }}', when: 'hostvars[item].leader.stdout %s item'}";
    private static final String ELECTION =
            play("db", ASK, ADD.formatted("primary", "=="), ADD.formatted("secondary", "!="));

    @TempDir
    private Path directory;

    @BeforeEach
    void writeInventory() throws IOException {
        write(
                "hosts.ini",
                "[db]\na\nb\nc\n[spare]\n[pool:children]\nspare\n[all:vars]\nansible_connection=local\nrappel_command_turns=false\n");
        write("leader", "b");
    }

    @Test
    void a_result_decides_the_hosts_of_later_plays_and_their_order() throws Exception {
        String playbook = ELECTION
                + play("'primary:secondary'", once("{{ inventory_hostname }} of {{ ansible_play_hosts | join }}"))
                + play("secondary\n  serial: 1", log("replica {{ inventory_hostname }} of {{ groups.primary[0] }}"))
                + play("db:!secondary", log("{{ inventory_hostname }} in {{ group_names | join('+') }}"))
                + play("primary:&secondary", once("nobody"));

        assertThat(rappel("plan", playbook, "--no-save").text()).contains("if selected");
        rappel("run", playbook, "-y").expect(0);

        assertLog("b of bac", "replica a of b", "replica c of b", "b in db+primary");
    }

    @Test
    void batches_are_formed_from_the_selected_hosts() throws Exception {
        rappel("run", ELECTION + play("secondary\n  serial: 2", once("{{ inventory_hostname }}")), "-y")
                .expect(0);

        assertLog("a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        role_primary     | all            | b
        role_replica[-1] | all            | c
        role_p*          | all            | b
        role_replica     | a,b            | a
        db               | '!role_replica' | b
        """)
    void patterns_and_the_limit_see_the_groups(String pattern, String limit, String expected) throws Exception {
        String playbook = play("db", ASK, BY_ROLE) + play(pattern, log("{{ inventory_hostname }}"));

        rappel("run", playbook, "-y", "-l", limit).expect(0);

        assertLog(expected);
    }

    @Test
    void add_host_runs_once_and_reaches_the_parents_of_a_group() throws Exception {
        String add = "add_host: {name: '{{ inventory_hostname }}', groups: 'spare, new'}";
        String state =
                "{{ groups.pool | join }} {{ hostvars.a.group_names | join('+') }} {{ 'other' in groups }} {{ groups | sort | join('+') }}";

        rappel("run", play("db", add) + play("pool", log(state)), "-y").expect(0);

        assertLog("a db+new+pool+spare False all+db+new+pool+spare+ungrouped");
    }

    @Test
    void a_task_can_be_delegated_to_a_member() throws Exception {
        String task = "{" + log("{{ inventory_hostname }}") + ", delegate_to: '{{ groups.primary[0] }}'}";

        rappel("run", ELECTION + play("a", task), "-y").expect(0);

        assertLog("a");
    }

    @Test
    void members_that_the_plan_knows_get_an_exact_plan() throws Exception {
        String copy = "copy: {dest: '{{ playbook_dir }}/of-{{ inventory_hostname }}', content: x}";
        String playbook =
                play("db", ASK_IN_PLAN, BY_ROLE) + play("role_primary", copy) + play("role_other", once("nobody"));

        assertThat(rappel("plan", playbook, "--no-save").text())
                .contains("of-b")
                .doesNotContain("of-a", "of-c", "if selected");
        rappel("run", playbook, "-y").expect(0);

        assertThat(directory.resolve("of-b")).exists();
        assertThat(directory.resolve("log")).doesNotExist();
    }

    @Test
    void a_member_that_the_plan_did_not_have_stops_the_run() throws Exception {
        String movesLeader =
                "{shell: 'cat leader; printf c >leader', args: {chdir: '{{ playbook_dir }}'}, run_once: true,"
                        + " register: leader, changed_when: false, check_mode: false}";

        LocalRuns.Outcome outcome =
                rappel("run", play("db", movesLeader, BY_ROLE) + play("role_primary", log("ran")), "-y");

        assertThat(outcome.expect(REFUSED).text()).contains("`role_primary` was not planned for c");
        assertThat(directory.resolve("log")).doesNotExist();
    }

    @Test
    void a_resumed_run_keeps_the_groups_after_the_leader_has_moved() throws Exception {
        String playbook = ELECTION.replace(ASK, ASK_IN_PLAN)
                + play("secondary\n  serial: 1", log("replica {{ inventory_hostname }}"))
                + play("primary", "command: test -e {{ playbook_dir }}/fixed", log("primary {{ inventory_hostname }}"));
        LocalRuns.Outcome failed = rappel("run", playbook, "-y");
        write("leader", "a");

        LocalRuns.Outcome failedAgain = resume(failed);
        write("fixed", "");
        resume(failedAgain).expect(0);

        assertLog("replica a", "replica c", "primary b");
    }

    @Test
    void a_host_that_the_last_play_does_not_select_stays_done_in_a_resumed_run() throws Exception {
        String playbook = play("db", log("{{ inventory_hostname }}"))
                + ELECTION
                + play("primary", "command: test -e {{ playbook_dir }}/fixed");

        LocalRuns.Outcome failedAgain = resume(rappel("run", playbook, "-y"));

        assertThat(failedAgain.text().replaceAll("\\s+", " "))
                .contains("a done", "c done")
                .doesNotContain("b done");
    }

    @ParameterizedTest
    @CsvSource({"group_vars/primary.yml, primary", "group_vars/pool/main.yml, spare"})
    void a_group_with_connection_variables_is_refused_in_the_plan(String file, String group) throws Exception {
        write(file, "ansible_port: 1\n");

        LocalRuns.Outcome outcome = rappel("run", play("db", log("ran"), ASK, ADD.formatted(group, "==")), "-y");

        assertThat(outcome.code()).isIn(REFUSED, INVALID);
        assertThat(outcome.text()).contains("group `" + group + "` is not supported", "`ansible_port` cannot change");
        assertThat(directory.resolve("log")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        new   | add_host: {name: '{{ leader.stdout }}', groups: g} | adding the new host `new`
        tuned | group_by: {key: '{{ leader.stdout }}'}             | `tuned` has variables
        web   | group_by: {key: '{{ leader.stdout }}'}             | name the group literally
        """)
    void an_unsupported_name_from_a_result_stops_the_run(String result, String task, String message) throws Exception {
        write("hosts.ini", Files.readString(directory.resolve("hosts.ini")) + "[web]\nw\n");
        write("group_vars/tuned", "port: 1\n");
        write("leader", result);

        assertThat(rappel("run", play("db", ASK, task, log("ran")), "-y")
                        .expect(FAILED)
                        .text())
                .contains(message);
        assertThat(directory.resolve("log")).doesNotExist();
    }

    @Test
    void a_template_in_hosts_cannot_read_a_group_that_is_built_later() throws Exception {
        String playbook = ELECTION + play("\"{{ groups.primary | default('db') }}\"", log("ran"));

        assertThat(rappel("run", playbook, "-y").expect(INVALID).text()).contains("known only after groups");
    }

    @Test
    void a_role_of_a_native_play_cannot_build_groups() throws Exception {
        write("roles/r/tasks/main.yml", "- group_by: {key: g}\n");
        Path site = write("site.yml", "- {hosts: db, gather_facts: false, roles: [r]}\n");

        assertThat(LocalRuns.rappel(directory, "run", site.toString(), "-y", "-i" + directory.resolve("hosts.ini"))
                        .expect(INVALID)
                        .text())
                .contains("`group_by` in a native play");
    }

    @Test
    void the_members_of_a_selected_play_are_guarded() throws Exception {
        FakeCluster cluster = new FakeCluster(directory);
        String group = "{group_by: {key: chosen}, when: \"r.rc == 0 and inventory_hostname != 'h3'\"}";
        String ask = play("db", "{command: 'true', register: r}", group);

        assertThat(cluster.run(ask + play("chosen", "service: name=db state=restarted")))
                .isEmpty();
        assertThat(cluster.log).containsExactly("h2 restart db", "h1 transfer", "h1 restart db");

        cluster.log.clear();
        assertThat(cluster.run(ask + play("chosen", "service: name=db state=stopped")))
                .isPresent();
        assertThat(cluster.log).containsOnlyOnce("h1 stop db").doesNotContain("h2 stop db");
    }

    private static String play(String hosts, String... tasks) {
        return "- hosts: " + hosts + "\n  gather_facts: false\n  tasks:\n    - " + String.join("\n    - ", tasks)
                + "\n";
    }

    private static String log(String line) {
        return "shell: \"echo '" + line + "' >>{{ playbook_dir }}/log\"";
    }

    private static String once(String line) {
        return "{" + log(line) + ", run_once: true}";
    }

    private void assertLog(String... lines) throws IOException {
        assertThat(Files.readAllLines(directory.resolve("log"))).containsExactly(lines);
    }

    private LocalRuns.Outcome resume(LocalRuns.Outcome failed) throws InterruptedException {
        Matcher command = Pattern.compile("rappel resume (\\S+)").matcher(failed.text());
        assertThat(command.find()).as(failed.text()).isTrue();
        return LocalRuns.rappel(directory, "resume", command.group(1), "-y");
    }

    private LocalRuns.Outcome rappel(String command, String playbook, String... options) throws Exception {
        Stream<String> arguments = Stream.of(
                command, write("site.yml", playbook).toString(), "--ansible", "-i" + directory.resolve("hosts.ini"));
        return LocalRuns.rappel(
                directory, Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }
}
