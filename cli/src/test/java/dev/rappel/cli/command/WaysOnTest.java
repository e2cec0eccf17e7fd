package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import dev.rappel.shards.Seed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Ends runs in every way, on three names of this machine, and tries both the commands that they offer and the others. */
@Tag("full")
final class WaysOnTest {
    private static final List<String> HOSTS = List.of("one", "two", "three");
    private static final String EDIT = "copy: {dest: '@/{{inventory_hostname}}.conf', content: new}";

    enum Work {
        FILE(EDIT, ""),
        COMMAND("shell: {cmd: 'printf new > @/{{inventory_hostname}}.conf'}", ""),
        FILE_WITHOUT_BACKUPS(EDIT, "rappel_undo_runs: 0"),
        FILE_WITH_ROLLBACK_PLAYBOOK(EDIT, "etcd_way_back: back.yml");

        private final String task;
        private final String variables;

        Work(String task, String variables) {
            this.task = task;
            this.variables = variables;
        }
    }

    enum Ending {
        ROLLED_BACK,
        NOT_ROLLED_BACK,
        KILLED_IN_TASK,
        KILLED_IN_ROLLBACK,
        RESUMED_AND_KILLED_AT_ONCE
    }

    @TempDir
    private Path directory;

    @BeforeEach
    void createHosts() throws IOException {
        writeInventory("hosts.ini", HOSTS);
        for (String host : HOSTS) {
            write(host + ".conf", "old");
        }
        write("back.yml", "- hosts: all\n  tasks: [{" + EDIT.replace("new", "old") + "}]\n");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text.replace("@", directory.toString()));
    }

    private void writeInventory(String file, List<String> hosts) throws IOException {
        write(
                file,
                hosts.stream().map(host -> host + " ansible_connection=local\n").collect(Collectors.joining()));
    }

    private static List<String> except(String lost) {
        return HOSTS.stream().filter(host -> !host.equals(lost)).toList();
    }

    private void switchOff(String host) throws IOException {
        writeInventory("hosts.ini", except(host));
        try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String line = host + " ansible_host=127.0.0.1 ansible_port=" + closed.getLocalPort() + "\n";
            write("hosts.ini", Files.readString(directory.resolve("hosts.ini")) + line);
        }
    }

    private List<String> contents(List<String> hosts) throws IOException {
        List<String> contents = new ArrayList<>();
        for (String host : hosts) {
            contents.add(Files.readString(directory.resolve(host + ".conf")));
        }
        return contents;
    }

    private Outcome rappel(String... arguments) throws InterruptedException {
        return LocalRuns.rappel(directory, arguments);
    }

    private static JsonNode last(Outcome outcome) throws IOException {
        return JsonMapper.shared().readTree(outcome.out().lines().toList().getLast());
    }

    private JsonNode status(String... name) throws Exception {
        Outcome status = rappel(
                Stream.concat(Stream.of("status", "--json"), Stream.of(name)).toArray(String[]::new));
        return JsonMapper.shared().readTree(status.out().lines().findFirst().orElseThrow());
    }

    /** Runs a playbook that stops on a host, and then removes the cause. Returns the run's status. */
    private JsonNode stop(Work work, String failing, Ending ending, String... options) throws Exception {
        write("p.yml", """
            - hosts: all
              serial: 1
              vars: {%s}
              tasks:
                - %s
                - {command: {cmd: 'test ! -e @/{{inventory_hostname}}.broken', read_only: true}}
            """.formatted(work.variables, work.task));
        write(failing + ".broken", "");
        List<String> arguments =
                new ArrayList<>(List.of("run", "-y", "--json", directory + "/p.yml", "-i", directory + "/hosts.ini"));
        arguments.addAll(List.of(options));
        if (ending != Ending.ROLLED_BACK) {
            arguments.add("--no-rollback");
        }
        JsonNode ended = last(rappel(arguments.toArray(String[]::new)));
        assertThat(status().path("next")).as("in status as at the end").isEqualTo(ended.path("next"));
        switch (ending) {
            case ROLLED_BACK, NOT_ROLLED_BACK -> {}
            case KILLED_IN_TASK -> kill("task_failed", 0);
            case KILLED_IN_ROLLBACK -> kill("batch_failed", 1);
            case RESUMED_AND_KILLED_AT_ONCE -> {
                ended = last(rappel("resume", "-y", "--json", "--no-rollback"));
                assertThat(status().path("next")).isEqualTo(ended.path("next"));
                kill("run_started", 1);
            }
        }
        Files.delete(directory.resolve(failing + ".broken"));
        return status();
    }

    /** Cuts the latest journal off before or after an event. The run has changed nothing since. */
    private void kill(String event, int after) throws Exception {
        Path journal = Path.of(status().path("journal").asString(""));
        List<String> lines = Files.readAllLines(journal);
        long before = lines.stream()
                .takeWhile(line -> !line.contains("\"event\":\"" + event + "\""))
                .count();
        assertThat(before).isLessThan(lines.size());
        Files.write(
                journal,
                lines.stream()
                        .limit(before + after)
                        .map(line -> line.replaceAll("\"process\":\\d+", "\"process\":0"))
                        .toList());
    }

    private static Optional<JsonNode> offered(JsonNode event, String purpose, boolean withoutLostHosts) {
        return event.path("next")
                .valueStream()
                .filter(command -> command.path("purpose").asString("").equals(purpose)
                        && command.has("without") == withoutLostHosts)
                .findFirst();
    }

    private Outcome follow(JsonNode command) throws InterruptedException {
        return rappel(
                Stream.concat(command.path("arguments").valueStream().map(each -> each.asString("")), Stream.of("-y"))
                        .toArray(String[]::new));
    }

    static Stream<Arguments> stops() {
        List<Arguments> all = new ArrayList<>();
        for (Ending ending : Ending.values()) {
            // Only a failure on a later host leaves a finished one.
            all.add(Arguments.of(Work.FILE, "one", ending));
            all.add(Arguments.of(Work.FILE, "two", ending));
        }
        for (Ending ending : List.of(Ending.ROLLED_BACK, Ending.KILLED_IN_TASK, Ending.RESUMED_AND_KILLED_AT_ONCE)) {
            all.add(Arguments.of(Work.COMMAND, "two", ending));
            all.add(Arguments.of(Work.FILE_WITH_ROLLBACK_PLAYBOOK, "two", ending));
        }
        // Only a run that ends deletes backups.
        all.add(Arguments.of(Work.FILE_WITHOUT_BACKUPS, "one", Ending.NOT_ROLLED_BACK));
        all.add(Arguments.of(Work.FILE_WITHOUT_BACKUPS, "two", Ending.ROLLED_BACK));
        return all.stream();
    }

    @ParameterizedTest
    @MethodSource("someStops")
    void resume_is_offered_and_finishes_the_run(Work work, String failing, Ending ending) throws Exception {
        JsonNode stopped = stop(work, failing, ending);

        Outcome resumed = follow(offered(stopped, "resume", false).orElseThrow());
        if (ending == Ending.KILLED_IN_ROLLBACK) {
            assertThat(resumed.code()).as(resumed.text()).isEqualTo(8);
            resumed = follow(offered(status(), "resume", false).orElseThrow());
        }

        resumed.expect(0);
        assertThat(contents(HOSTS)).containsOnly("new");
        assertThat(status(stopped.path("run").asString("")).path("next")).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("someStops")
    void undo_is_offered_exactly_if_it_would_revert_something(Work work, String failing, Ending ending)
            throws Exception {
        JsonNode stopped = stop(work, failing, ending);
        List<String> before = contents(HOSTS);

        Optional<JsonNode> undo = offered(stopped, "undo", false);
        if (undo.isPresent()) {
            assertThat(follow(undo.get()).expect(0).out()).doesNotContain("Nothing to undo");
            assertThat(contents(HOSTS)).containsOnly("old");
        } else {
            Outcome refused = rappel("undo", "-y", stopped.path("run").asString(""));
            assertThat(refused.code() == 4 || refused.out().contains("Nothing to undo"))
                    .as(refused.text())
                    .isTrue();
            assertThat(contents(HOSTS)).isEqualTo(before);
        }

        Optional<JsonNode> rollback = offered(stopped, "rollback", false);
        assertThat(rollback.isPresent()).isEqualTo(work == Work.FILE_WITH_ROLLBACK_PLAYBOOK);
        if (rollback.isPresent()) {
            follow(rollback.get()).expect(0);
            assertThat(status(stopped.path("run").asString("")).path("next")).isEmpty();
            assertThat(contents(HOSTS)).containsOnly("old");
        }
    }

    /** Each verb meets each ending with a finished, a failed and an untouched host lost, in either way. */
    @ParameterizedTest
    @MethodSource("stops")
    @Tag("slow")
    void resume_works_after_every_stop(Work work, String failing, Ending ending) throws Exception {
        resume_is_offered_and_finishes_the_run(work, failing, ending);
    }

    @ParameterizedTest
    @MethodSource("stops")
    @Tag("slow")
    void undo_works_after_every_stop(Work work, String failing, Ending ending) throws Exception {
        undo_is_offered_exactly_if_it_would_revert_something(work, failing, ending);
    }

    @ParameterizedTest
    @MethodSource("losses")
    @Tag("slow")
    void the_remaining_hosts_go_on_after_every_loss(String verb, Ending ending, String lost, boolean deleted)
            throws Exception {
        the_remaining_hosts_go_on_and_the_result_names_the_lost_one(verb, ending, lost, deleted);
    }

    static List<Arguments> someStops() {
        return Seed.sample(5, stops().toList());
    }

    static List<Arguments> someLosses() {
        return Seed.sample(5, losses().toList());
    }

    static Stream<Arguments> losses() {
        List<Arguments> all = new ArrayList<>();
        for (String verb : List.of("resume", "undo")) {
            for (Ending ending : List.of(Ending.NOT_ROLLED_BACK, Ending.KILLED_IN_TASK, Ending.KILLED_IN_ROLLBACK)) {
                for (String lost : HOSTS) {
                    all.add(Arguments.of(verb, ending, lost, all.size() % 2 == 0));
                }
            }
        }
        return all.stream();
    }

    @ParameterizedTest
    @MethodSource("someLosses")
    void the_remaining_hosts_go_on_and_the_result_names_the_lost_one(
            String verb, Ending ending, String lost, boolean deleted) throws Exception {
        stop(Work.FILE, "two", ending);
        List<String> left = contents(List.of(lost));
        Outcome outcome;
        if (deleted) {
            writeInventory("rest.ini", except(lost));
            outcome = rappel(verb, "-y", "-i", directory + "/rest.ini");
        } else {
            switchOff(lost);
            outcome = follow(offered(last(rappel(verb, "-y", "--json").expect(UNREACHABLE)), verb, true)
                    .orElseThrow());
        }
        if (verb.equals("resume") && ending == Ending.KILLED_IN_ROLLBACK && !lost.equals("two")) {
            outcome.expect(8); // the rest of the rollback
            outcome = follow(offered(status(), verb, false).orElseThrow());
        }

        outcome.expect(0);
        assertThat(contents(except(lost))).containsOnly(verb.equals("resume") ? "new" : "old");
        assertThat(contents(List.of(lost))).isEqualTo(left);
        assertThat(outcome.out()).contains("Left out: " + lost + ".");
        assertThat(rappel("status").out()).contains("Left out: " + lost + ".").doesNotContain("unfinished");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resume", "undo"})
    void a_host_that_returns_after_all_is_taken_up_again(String verb) throws Exception {
        String run = stop(Work.FILE, "two", Ending.KILLED_IN_TASK).path("run").asString("");
        rappel("resume", "-y", "-l", "!two").expect(0);

        assertThat(rappel(verb, "-y", run, "-l", "all").expect(0).out()).doesNotContain("Left out");

        assertThat(contents(HOSTS)).containsOnly(verb.equals("resume") ? "new" : "old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"!two", "all:!two", "one,three"})
    void a_limit_never_extends_a_resumed_run(String limit) throws Exception {
        stop(Work.FILE, "one", Ending.ROLLED_BACK, "-l", "one:two");

        assertThat(rappel("resume", "-y", "-l", limit).expect(0).out()).contains("Left out: two.");

        assertThat(contents(HOSTS)).containsExactly("new", "old", "old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resume", "undo"})
    void a_run_whose_only_host_is_lost_can_be_closed(String verb) throws Exception {
        String run = stop(Work.FILE, "two", Ending.KILLED_IN_TASK, "-l", "two")
                .path("run")
                .asString("");
        writeInventory("hosts.ini", except("two"));
        assertThat(rappel(verb, "-y").expect(REFUSED).text()).contains("it lacks two", "-l '!two'");

        assertThat(rappel(verb, "-y", "-l", "!two").expect(0).out()).contains("Left out: two.");

        assertThat(status(run).path("next")).isEmpty();
        rappel("report", "--out", directory + "/report.html").expect(0);
        writeInventory("hosts.ini", HOSTS);
        rappel("undo", "-y", run).expect(0);
        assertThat(contents(HOSTS)).containsOnly("old");
    }

    @Test
    void leaving_a_host_out_keeps_the_plays_on_localhost() throws Exception {
        stop(Work.FILE, "two", Ending.ROLLED_BACK);
        write(
                "p.yml",
                Files.readString(directory.resolve("p.yml")) + "- hosts: localhost\n  tasks: [{" + EDIT + "}]\n");

        rappel("resume", "-y", "-l", "!two").expect(0);

        assertThat(contents(List.of("localhost"))).containsExactly("new");
    }
}
