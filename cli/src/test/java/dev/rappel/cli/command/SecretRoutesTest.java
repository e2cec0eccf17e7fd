package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.session.StateDirectory;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretsFile;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants a different made-up secret by every route, each named {@code planted-ROUTE}, and searches everything that Rappel
 * prints or stores, and the host's process list.
 */
@Tag("full")
final class SecretRoutesTest {
    private static final Pattern PLANTED = Pattern.compile("planted-[a-z-]+|73550912");

    private static final String PLAYBOOK = """
            - hosts: all
              gather_facts: false
              vars:
                play_password: planted-play-variable
                marked: !secret planted-marked
                seed: planted-derived
                derived_secret: "{{ seed }}-value"
                database: {user: app, password: planted-nested}
                pin_password: 73550912
                dir: "@/{{ inventory_hostname }}"
              tasks:
                - name: Variables
                  copy:
                    dest: "{{ dir }}/variables"
                    content: >-
                      {{ play_password }} {{ derived_secret }} {{ database.password }} {{ pin_password }}
                      {{ inventory_token }} {{ extra_password }} {{ json_token }} {{ api_secret }}
                - set_fact: {fact_password: planted-fact, pin: {password: "{{ pin_password }}"}, copied: "{{ indirect }}"}
                - debug: {msg: "{{ fact_password }} {{ item.password }}"}
                  loop: [{password: planted-item}]
                - copy: {dest: "{{ dir }}/marked", content: "{{ marked }}"}
                - name: Context
                  lineinfile: {path: "{{ dir }}/app.yml", regexp: "^port", line: "port: 2"}
                - {copy: {dest: "{{ dir }}/hidden", content: "planted-no-diff-new\\n"}, diff: false}
                - diff: false
                  block:
                    - lineinfile: {path: "{{ dir }}/line", line: planted-no-diff-line, create: true}
                    - blockinfile: {path: "{{ dir }}/block", block: planted-no-diff-block, create: true}
                    - ini_file: {path: "{{ dir }}/ini", section: s, option: o, value: planted-no-diff-ini}
                    - replace: {path: "{{ dir }}/replace", regexp: old, replace: planted-no-diff-replace}
                - name: Migrate
                  shell: "cat {{ dir }}/issued; cat /proc/[0-9]*/cmdline >>@/processes; echo $PGPASSWORD >>{{ dir }}/runs"
                  environment: {PGPASSWORD: planted-environment}
                  register: join_token
                - name: Check
                  shell: "echo $PGPASSWORD >&2; test -e @/ready"
                  environment: {PGPASSWORD: planted-failure}
                - copy: {dest: "{{ dir }}/late", content: "{{ join_token.stdout }} {{ plain }} {{ copied }} planted-no-log-literal"}
                  no_log: true
                - command: {cmd: cat, stdin: "{{ encoded | b64encode }}"}
                  when: join_token.rc == 0
                  no_log: true
            """;

    private static final String APP_CONFIG = """
            password: planted-file-context
            port: 1
            client-key-data: planted-file-kubeconfig
            """;

    @TempDir
    private Path home;

    /** The input files, and the files of the hosts. */
    @TempDir
    private Path site;

    private final Map<String, String> printed = new LinkedHashMap<>();

    @BeforeEach
    void createSite() throws IOException {
        write("hosts.ini", """
                one ansible_connection=local cluster=a inventory_token=planted-inventory-one
                two ansible_connection=local cluster=b inventory_token=planted-inventory-two
                """);
        write("p.yml", PLAYBOOK);
        write("extra.yml", "api_secret: planted-extra-file\n");
        for (String host : List.of("one", "two")) {
            Files.createDirectory(site.resolve(host));
            write(host + "/app.yml", APP_CONFIG);
            write(host + "/hidden", "planted-no-diff-old\n");
            write(host + "/replace", "old\n");
            write(host + "/issued", "planted-registered\n");
        }
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(site.resolve(file), text.replace("@/", site + "/"));
    }

    private String read(String file) throws IOException {
        return Files.readString(site.resolve(file));
    }

    private Outcome rappel(String... arguments) throws InterruptedException {
        Outcome outcome = LocalRuns.rappel(home, arguments);
        printed.put(printed.size() + ": rappel " + arguments[0], outcome.text());
        return outcome;
    }

    private Outcome playbook(String command, String... options) throws InterruptedException {
        return rappel(arguments(command, options).toArray(String[]::new));
    }

    private List<String> arguments(String command, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of(command, site + "/p.yml", "--ansible", "-i", site + "/hosts.ini"));
        Stream.of(
                        "extra_password=planted-extra plain=planted-plain",
                        "{\"json_token\": \"planted-json \\\"quoted\\\"\"}",
                        "@" + site + "/extra.yml",
                        "encoded=planted-encoded",
                        "indirect=planted-indirect")
                .forEach(extra -> arguments.addAll(List.of("-e", extra)));
        arguments.addAll(List.of(options));
        return arguments;
    }

    /** Runs the command that the output offers under this label. */
    private Outcome follow(Outcome outcome, String label) throws InterruptedException {
        Matcher line = Pattern.compile(label + ": +rappel (.*)").matcher(outcome.text());
        assertThat(line.find()).as(outcome.text()).isTrue();
        return rappel((line.group(1) + " -y").split(" ", -1));
    }

    private String plan() {
        return home + "/plan.json";
    }

    /** Omits the hosts' backups and the links to them, which belong to the hosts although a test keeps them here. */
    private List<Path> storedFiles() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .filter(file -> !file.startsWith(home.resolve(".rappel-backup")))
                    .toList();
        }
    }

    private List<Path> secretsFiles() throws IOException {
        return storedFiles().stream()
                .filter(file -> file.toString().endsWith(".secrets"))
                .toList();
    }

    /** Reads the journal as a rehearsal does to compare it with production's plan. */
    private List<String> subjectsOfOnlyRun() throws Failure {
        StateDirectory state = new StateDirectory(home.resolve(".local/state/rappel"));
        RunHistory.Entry entry = RunHistory.of(state).recent().getFirst();
        KnownSecrets secrets = state.newSecrets();
        new SecretsFile(entry.journal(), secrets).load();
        return entry.run().unsealed(secrets).entries().stream()
                .flatMap(change -> change.acts().stream())
                .map(Act::subject)
                .toList();
    }

    private static List<String> plantedIn(String text) {
        return PLANTED.matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    private void assertNothingLeaked() throws IOException {
        Map<String, List<String>> leaks = new LinkedHashMap<>();
        printed.forEach((command, text) -> leaks.put(command, plantedIn(text)));
        leaks.put("processes", plantedIn(Files.readString(site.resolve("processes"), StandardCharsets.ISO_8859_1)));
        for (Path file : storedFiles()) {
            List<String> found = plantedIn(Files.readString(file));
            if (secretsFiles().contains(file)) {
                assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            }
            leaks.put(home.relativize(file).toString(), found);
        }
        leaks.values().removeIf(List::isEmpty);
        assertThat(leaks).isEmpty();
    }

    private void assertDelivered(String host) throws IOException {
        assertThat(read(host + "/variables"))
                .contains("planted-inventory-" + host, "planted-extra planted-json \"quoted\"");
        assertThat(read(host + "/marked")).isEqualTo("planted-marked");
        assertThat(read(host + "/late")).startsWith("planted-registered planted-plain planted-indirect");
        assertThat(read(host + "/runs")).as("the finished command ran once").isEqualTo("planted-environment\n");
    }

    @Test
    void no_route_leaks_from_a_saved_plan_its_resume_and_its_undo() throws Exception {
        playbook("plan", "--json", "--no-save").expect(0);
        assertThat(playbook("plan", "-v", "--out", plan()).expect(0).out())
                .contains(" password: ••••••", "+port: 2", " client-key-data: ••••••", "(not shown: `diff: false`)");

        rappel("show", "-v", "--files", plan()).expect(0);
        rappel("show", "--json", plan()).expect(0);

        Outcome stopped = rappel("run", "-y", "-v", "--no-rollback", plan()).expect(NEEDS_ATTENTION);
        rappel("status").expect(0);
        assertThat(rappel("status", "--json").expect(0).out()).contains("extra_password=•••••• plain=••••••");
        rappel("report", "--out", home + "/stopped.html").expect(0);
        assertThat(home.resolve("stopped.html")).content().contains("+port: 2").doesNotContain("••••••[");
        rappel("resume", "-y", "-v", "--json", "--no-rollback").expect(NEEDS_ATTENTION);

        write("ready", "");
        follow(stopped, "resume").expect(0);
        assertDelivered("one");
        rappel("report", "--out", home + "/done.html").expect(0);

        rappel("undo", "-y", "-v").expect(ExitCode.INCOMPLETE.number()); // the commands stay
        assertThat(read("one/app.yml")).isEqualTo(APP_CONFIG);
        assertThat(read("one/hidden")).isEqualTo("planted-no-diff-old\n");
        rappel("inventory", "-i", site + "/hosts.ini", "--list").expect(0);

        assertThat(storedFiles()).anyMatch(file -> file.endsWith("debug.log"));
        assertNothingLeaked();
    }

    @Test
    void no_route_leaks_from_a_fleet_plan_its_run_and_its_resume() throws Exception {
        playbook("plan", "--each", "cluster", "--json", "--out", plan()).expect(0);
        rappel("run", "-y", "-v", "--no-rollback", "--wave-soak", "0s", plan()).expect(NEEDS_ATTENTION);
        rappel("status", "--json").expect(0);
        rappel("report", "--out", home + "/fleet.html").expect(0);

        write("ready", "");
        rappel("resume", "-y", "--json").expect(0);

        assertDelivered("one");
        assertDelivered("two");
        assertThat(secretsFiles()).anyMatch(file -> file.endsWith("fleet.jsonl.secrets"));
        assertNothingLeaked();
    }

    @Test
    void a_named_fleet_run_is_not_continued_with_another_secret() throws Exception {
        String[] options = {"-y", "--each", "cluster", "--name", "patch", "--no-rollback"};
        playbook("run", options).expect(NEEDS_ATTENTION);

        assertThat(LocalRuns.rappel(
                                home,
                                arguments("run", options).stream()
                                        .map(argument -> argument.replace("planted-plain", "planted-other"))
                                        .toArray(String[]::new))
                        .expect(REFUSED)
                        .err())
                .contains("other options")
                .doesNotContain("planted-");
    }

    @Test
    void a_password_that_is_also_a_directory_name_changes_no_decision() throws Exception {
        Files.createDirectory(site.resolve("postgres"));
        write("postgres/conf", "old\n");
        write("p.yml", """
                - hosts: one
                  tasks:
                    - copy: {dest: @/postgres/conf, content: new}
                    - shell: {cmd: echo ran >>@/postgres/runs}
                    - shell: {cmd: test -e @/ready}
                """);
        Outcome stopped = rappel(
                "run", "-y", "--no-rollback", site + "/p.yml", "-i", site + "/hosts.ini", "-e", "db_password=postgres");
        assertThat(stopped.expect(NEEDS_ATTENTION).text()).doesNotContain("postgres");
        assertThat(subjectsOfOnlyRun()).contains(site + "/postgres/conf");
        write("ready", "");

        follow(stopped, "resume").expect(0);
        follow(stopped, "undo").expect(ExitCode.INCOMPLETE.number());

        assertThat(read("postgres/runs") + read("postgres/conf")).isEqualTo("ran\nold\n");
    }

    @Test
    void a_masked_value_that_changes_still_makes_a_saved_plan_stale() throws Exception {
        playbook("plan", "--out", plan()).expect(0);

        rappel("run", "-y", plan(), "-e", "extra_password=planted-other").expect(STALE_PLAN);
        write("one/app.yml", APP_CONFIG.replace("context", "edited"));
        rappel("run", "-y", plan()).expect(STALE_PLAN);
        write("one/app.yml", APP_CONFIG);
        write("one/hidden", "edited\n");
        rappel("run", "-y", plan()).expect(STALE_PLAN);
    }

    @Test
    void with_another_digest_key_a_plan_runs_once_it_is_given_the_secrets_again() throws Exception {
        playbook("plan", "--out", plan()).expect(0);
        Files.delete(home.resolve(".local/state/rappel/digest.key"));
        write("ready", "");

        assertThat(rappel("run", "-y", plan()).expect(REFUSED).err())
                .contains("sealed with another digest.key", "extra_password=••••••", "indirect=••••••");
        List<String> again = arguments("run");
        again.subList(1, again.indexOf("-e")).clear();
        again.addAll(List.of("-y", plan()));
        assertThat(rappel(again.toArray(String[]::new)).expect(0).err()).contains("not compared", "/one/hidden");

        assertDelivered("one");
    }

    @Test
    void a_missing_secrets_file_is_reported_with_a_remedy_that_works() throws Exception {
        write(
                "p.yml",
                "- {hosts: one, gather_facts: false, tasks: [copy: {dest: @/out, content: '{{ db_password }}'}]}");
        String[] plan = {
            "plan", site + "/p.yml", "--ansible", "-i", site + "/hosts.ini", "--out", plan(), "-e", "db_password=abc"
        };
        rappel(plan).expect(0);
        assertThat(Path.of(plan())).content().doesNotContain("=abc");
        Files.delete(Path.of(plan() + ".secrets"));

        assertThat(rappel("run", "-y", plan()).expect(REFUSED).err())
                .contains("plan.json.secrets is missing", "-e 'db_password=••••••'");
        rappel("run", "-y", plan(), "-e", "other=1").expect(REFUSED);
        rappel("run", "-y", plan(), "-e", "db_password=abc").expect(0);

        assertThat(read("out")).isEqualTo("abc");
    }

    @Test
    void a_finished_command_does_not_run_again_because_its_result_is_lost() throws Exception {
        write("p.yml", """
                - hosts: one
                  gather_facts: false
                  tasks:
                    - {command: cat @/one/issued, register: token}
                    - command: test -e @/ready
                """);
        rappel("run", "-y", site + "/p.yml", "--ansible", "-i", site + "/hosts.ini", "--no-rollback")
                .expect(NEEDS_ATTENTION);
        Files.delete(secretsFiles().getFirst());

        assertThat(rappel("resume", "-y").expect(REFUSED).err()).contains("journal.jsonl.secrets is missing");
    }

    @Test
    void a_plan_without_secrets_removes_the_secrets_file_of_the_plan_that_it_replaces() throws Exception {
        playbook("plan", "--out", plan()).expect(0);
        write("p.yml", "- {hosts: one, tasks: [copy: {dest: @/out, content: 'ttl 1 true'}]}");

        Outcome plain = rappel(
                "plan",
                site + "/p.yml",
                "-i",
                site + "/hosts.ini",
                "--out",
                plan(),
                "-e",
                "token_ttl=1 use_password=true");

        assertThat(plain.expect(0).out()).contains("+ttl 1 true");
        assertThat(secretsFiles()).isEmpty();
    }
}
