package dev.rappel.e2e.guards;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.LabHost;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.json.JsonMapper;

/**
 * What every bundled guard must pass: an ordinary Ansible play without {@code serial} changes a setting on three real
 * servers. A subclass installs the service and inspects it with the service's own tools. Each test starts from any
 * healthy cluster, so it can run alone; a subclass's own tests run after these. Every subclass but Redis's is tagged
 * {@code slow}.
 */
@LabTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class GuardScenario {

    /**
     * @param guard the name in {@code rappel_guards}, and the prefix of the guard's variables
     * @param unit the full name of the unit that the play restarts
     * @param port a port that is open on the host's address while the member runs
     */
    record Service(String guard, String unit, int port) {}

    /**
     * A numeric setting that takes effect with a restart. Each test raises it by one.
     *
     * @param prefix the text of its line up to the value, such as {@code max_connections=}; not a regular expression
     * @param badValue a value with which the server does not start
     */
    record Setting(String file, String prefix, String badValue) {}

    final Service service;
    final Setting setting;

    @SuppressWarnings("NullAway.Init")
    ServiceLab lab;

    /** The inventory's variables, which a test may change before it runs Rappel. */
    final Map<String, Object> variables = new LinkedHashMap<>();

    private final StringBuilder transcript = new StringBuilder();

    @SuppressWarnings("NullAway.Init")
    Command command;

    GuardScenario(Service service, Setting setting) {
        this.service = service;
        this.setting = setting;
    }

    /** Installs and starts the service on {@link #lab}, with passwords or TLS. */
    abstract void install() throws Exception;

    /** Returns the variables with which the guard can query the service. */
    abstract Map<String, Object> credentials();

    /** Returns replacements for some of the {@link #credentials} that the service rejects. */
    abstract Map<String, Object> wrongCredentials();

    /** Returns the right and the wrong secrets. No test may leave one in Rappel's output or state. */
    abstract List<String> secrets();

    abstract CountingClient.Scripts client();

    /** Whether the member serves and has caught up. Returns false if it is down. */
    abstract boolean isHealthy(LabHost host) throws Exception;

    /** Returns the leader of the healthy cluster, or empty if the service has none. */
    abstract Optional<LabHost> leader() throws Exception;

    /** Returns the value of the {@link #setting} in the running server. */
    abstract long liveValue(LabHost host) throws Exception;

    /** Returns how long a run waits for the member with the bad setting, and for its return in the rollback. */
    String startDeadline() {
        return "60s";
    }

    String labName() {
        return LabName.of(service.guard());
    }

    @BeforeAll
    final void up() throws Exception {
        lab = ServiceLab.up(labName());
        Path installed = lab.directory().resolve("installed");
        if (!Files.exists(installed)) {
            install();
            Files.createFile(installed);
        }
    }

    @AfterAll
    final void down() throws Exception {
        lab.down();
    }

    @BeforeEach
    final void startFromHealthyCluster() throws Exception {
        lab.execEverywhere("systemctl reset-failed \"$1\"; systemctl start \"$1\"", service.unit());
        awaitHealthy();
        command = new Command(Files.createTempDirectory(lab.directory(), "test"));
        transcript.setLength(0);
        variables.clear();
        variables.putAll(credentials());
    }

    @AfterEach
    final void assertNoSecretLeaked() throws IOException {
        assertThat(transcript).doesNotContain(secrets());
        try (Stream<Path> files = Files.walk(command.directory())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.endsWith("inventory.yml")) {
                    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .as(file.toString())
                            .doesNotContain(secrets());
                }
            }
        }
    }

    @Test
    @Order(1)
    void a_play_without_serial_restarts_one_member_at_a_time_and_the_leader_last() throws Exception {
        Optional<LabHost> leader = leader();
        long value = nextValue();
        List<String> play = play(value);

        try (CountingClient client = startClient();
                OutageWatch watch = watch()) {
            rappel(0, "run", play, "--yes");

            assertThat(watch.sawOverlap()).as("two members down").isFalse();
            List<LabHost> interrupted = watch.interrupted();
            assertThat(interrupted).containsExactlyInAnyOrderElementsOf(lab.hosts());
            leader.ifPresent(host -> assertThat(interrupted).endsWith(host));
            client.assertNothingLost();
            assertThat(liveValues()).containsOnly(value);

            assertThat(rappel(0, "run", play, "--yes")).contains("No changes");
            assertThat(watch.interrupted()).isEqualTo(interrupted);
        }
    }

    @Test
    @Tag("slow")
    @Order(2)
    void the_guard_can_be_named_or_turned_off() throws Exception {
        List<String> play = play(nextValue());
        assertThat(rappel(0, "plan", play, "-e", "rappel_guards="))
                .contains("guard-off")
                .doesNotContain("guard for " + service.guard());
        assertThat(rappel(0, "plan", play, "-e", "rappel_guards=" + service.guard()))
                .contains("guard for " + service.guard());
        assertThat(rappel(0, "guards", inventory(), service.guard(), "-v")).contains(" is healthy: 3 members");
    }

    @Test
    @Tag("slow")
    @Order(3)
    void with_a_member_down_the_plan_is_blocked() throws Exception {
        LabHost stopped = follower();
        variables.put(service.guard() + "_spare_timeout", "5s");
        List<String> play = play(nextValue());
        lab.exec(stopped, "systemctl stop \"$1\"", service.unit());

        // A play that includes the stopped member would start it first.
        assertThat(assertRefused(play, "-l", "all:!" + stopped.name())).contains(" requires that ");
        assertThat(rappel(REFUSED, "guards", inventory(), service.guard())).contains(" is UNHEALTHY");
    }

    @Test
    @Tag("slow")
    @Order(4)
    void a_play_that_restarts_a_stopped_member_starts_with_it() throws Exception {
        LabHost stopped = follower();
        long value = nextValue();
        List<String> play = play(value);
        lab.exec(stopped, "systemctl stop \"$1\"", service.unit());

        try (OutageWatch watch = watch()) {
            rappel(0, "run", play, "--yes");

            assertThat(watch.sawOverlap()).as("two members down").isFalse();
        }
        assertThat(liveValues()).containsOnly(value);
    }

    @Test
    @Tag("slow")
    @Order(5)
    void wrong_credentials_block_the_plan() throws Exception {
        variables.putAll(wrongCredentials());

        assertThat(assertRefused(play(nextValue()), "-v")).contains("cannot query", "--accept guard-cannot-answer");
    }

    @Test
    @Tag("slow")
    @Order(6)
    void a_bad_setting_stops_at_the_first_host_which_is_rolled_back() throws Exception {
        List<Long> values = liveValues();
        List<String> lines = settingLines();
        variables.put(service.guard() + "_start_deadline", startDeadline());

        try (CountingClient client = startClient();
                OutageWatch watch = watch()) {
            rappel(ROLLED_BACK, "run", play(setting.badValue()), "--yes");

            assertThat(watch.sawOverlap()).as("two members down").isFalse();
            assertThat(watch.interrupted().stream().distinct()).hasSize(1);
            client.assertNothingLost();
        }
        assertThat(settingLines()).isEqualTo(lines);
        assertThat(liveValues()).isEqualTo(values);
        awaitHealthy();
    }

    @Test
    @Tag("slow")
    @Order(7)
    void a_killed_run_resumes() throws Exception {
        long value = nextValue();

        try (CountingClient client = startClient();
                OutageWatch watch = watch()) {
            command.killAt("\"act_started\".*Restart", arguments("run", play(value), "--yes"));
            assertThat(watch.interrupted()).hasSizeLessThan(2);
            rappel(0, "resume", List.of(), "--yes");

            assertThat(watch.sawOverlap()).as("two members down").isFalse();
            client.assertNothingLost();
        }
        assertThat(liveValues()).containsOnly(value);
    }

    @Test
    @Tag("slow")
    @Order(8)
    void a_run_that_is_limited_to_one_host_restarts_only_that_member() throws Exception {
        LabHost host = leader().orElse(lab.hosts().getFirst());
        long value = nextValue();

        try (CountingClient client = startClient();
                OutageWatch watch = watch()) {
            rappel(0, "run", play(value), "--yes", "-l", host.name());

            assertThat(watch.interrupted()).containsExactly(host);
            client.assertNothingLost();
        }
        assertThat(liveValue(host)).isEqualTo(value);
        assertThat(liveValues()).containsOnlyOnce(value);
    }

    /** Runs a play, asserts that it is refused and has changed nothing, and returns its output. */
    final String assertRefused(List<String> play, String... options) throws Exception {
        List<String> lines = settingLines();
        try (OutageWatch watch = watch()) {
            String output = rappel(
                    REFUSED,
                    "run",
                    Stream.concat(play.stream(), Stream.of("--yes")).toList(),
                    options);
            assertThat(watch.interrupted()).isEmpty();
            assertThat(settingLines()).isEqualTo(lines);
            return output;
        }
    }

    /** Writes the play and the inventory of the healthy cluster, and returns the arguments that name them. */
    final List<String> play(Object value) throws Exception {
        Files.writeString(command.directory().resolve("play.yml"), """
            - hosts: all
              become: true
              gather_facts: false
              tasks:
                - name: Configure
                  ansible.builtin.lineinfile:
                    path: %s
                    regexp: '^%s'
                    line: '%s%s'
                  notify: Restart
              handlers:
                - name: Restart
                  ansible.builtin.service:
                    name: %s
                    state: restarted
            """.formatted(
                        setting.file(), setting.prefix().replace(".", "\\."), setting.prefix(), value, service.unit()));
        return Stream.concat(Stream.of("--ansible", "play.yml"), inventory().stream())
                .toList();
    }

    /** Writes the inventory with the current {@link #variables}, and returns the arguments that name it. */
    final List<String> inventory() throws Exception {
        // The leader is listed first, so that only the guard can make it go last.
        Optional<LabHost> leader = leader();
        Map<String, Object> hosts = new LinkedHashMap<>();
        lab.hosts().stream()
                .sorted(Comparator.comparing(host -> !leader.equals(Optional.of(host))))
                .forEach(host -> hosts.put(host.name(), Map.of("ansible_host", host.address())));
        Map<String, Object> vars = new LinkedHashMap<>(variables);
        vars.put("ansible_user", lab.hosts().getFirst().user());
        vars.put("ansible_ssh_common_args", "-F " + lab.sshConfig());
        JsonMapper.shared()
                .writeValue(
                        command.directory().resolve("inventory.yml").toFile(),
                        Map.of("all", Map.of("hosts", hosts, "vars", vars)));
        return List.of("-i", "inventory.yml");
    }

    /** Runs Rappel, asserts its exit code, and returns its output on one line. */
    final String rappel(int status, String verb, List<String> play, String... options) throws Exception {
        LocalCommand.Result result = command.run(arguments(verb, play, options));
        String output = result.out() + result.err();
        transcript.append(output);
        assertThat(result.status()).as(output).isEqualTo(status);
        return output.replaceAll("\\s+", " ");
    }

    static List<String> arguments(String verb, List<String> play, String... options) {
        List<String> arguments = new ArrayList<>(List.of(verb));
        arguments.addAll(play);
        arguments.addAll(List.of(options));
        return arguments;
    }

    final OutageWatch watch() {
        return new OutageWatch(lab, service.unit(), service.port());
    }

    final CountingClient startClient() throws Exception {
        return CountingClient.start(lab, client());
    }

    final void awaitHealthy() throws Exception {
        for (LabHost host : lab.hosts()) {
            ServiceLab.await(host.name() + " to be healthy", () -> isHealthy(host));
        }
    }

    /** Returns the last host that does not lead. */
    final LabHost follower() throws Exception {
        List<LabHost> hosts = new ArrayList<>(lab.hosts());
        leader().ifPresent(hosts::remove);
        return hosts.getLast();
    }

    /** Returns a value that no member has. */
    final long nextValue() throws Exception {
        return Collections.max(liveValues()) + 1;
    }

    final List<Long> liveValues() throws Exception {
        List<Long> values = new ArrayList<>();
        for (LabHost host : lab.hosts()) {
            values.add(liveValue(host));
        }
        return values;
    }

    /** Returns the setting's lines on each host. The rest of the file is ignored, as a server may rewrite it. */
    private List<String> settingLines() throws Exception {
        return lab.execEverywhere("grep -F -- \"$1\" \"$2\" || true", setting.prefix(), setting.file());
    }
}
