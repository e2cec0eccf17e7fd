package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JournalExplainerTest {
    @Test
    void the_reason_is_the_fatal_line_without_its_surroundings() {
        assertThat(JournalExplainer.reason(List.of(
                        "{\"level\":\"info\",\"msg\":\"starting\"}",
                        "{\"level\":\"fatal\",\"ts\":\"x\",\"msg\":\"failed to start\","
                                + "\"error\":\"bind: in use\",\"stacktrace\":\"y\"}",
                        "{\"level\":\"info\",\"msg\":\"later\"}")))
                .contains("failed to start: bind: in use");
    }

    @Test
    void the_latest_start_with_a_fatal_line_wins() {
        assertThat(JournalExplainer.reason(List.of(
                        "Starting etcd.service - etcd...",
                        "panic: mended since",
                        "Starting etcd.service - etcd...",
                        "panic: why it is down",
                        "panic: [recovered]",
                        "Starting etcd.service - etcd...",
                        "{\"level\":\"info\",\"msg\":\"starting\"}")))
                .contains("panic: why it is down");
    }

    @Test
    void a_repeated_line_does_not_push_the_others_out_of_the_evidence() {
        String log = "why it did not become ready\nreceiving database snapshot\n"
                + "{\"level\":\"warn\",\"msg\":\"failed to publish\"}\n".repeat(30);

        Failure failure = JournalExplainer.failure("n2", "etcd.service", new ScriptResult(3, log, ""));

        assertThat(failure.evidence()).containsExactly("receiving database snapshot", "failed to publish (30 times)");
    }

    @Test
    void a_refused_start_is_not_blamed_on_a_dependent_unit() {
        String refusal = "Failed to start etcd.service: Operation refused";
        Failure refused = JournalExplainer.failure("n2", "etcd.service", new ScriptResult(4, "", refusal + "\n"));
        Failure dependent = JournalExplainer.failure(
                "n2", "etcd.service", new ScriptResult(4, "flanneld.service\nwhy it failed to start again\n", ""));

        assertThat(refused.what()).isEqualTo("etcd.service on n2 is not serving");
        assertThat(refused.why()).isEqualTo(refusal);
        assertThat(dependent.what()).isEqualTo("flanneld.service on n2 is not serving");
    }

    @Test
    void a_binary_older_than_its_data_suggests_a_cancelled_downgrade() {
        String log = """
            why it exited right after starting
            {"level":"fatal","msg":"discovery failed","error":"version \\"3.7.0\\" is not supported"}
            """;
        Failure failure = JournalExplainer.failure("n2", "etcd.service", new ScriptResult(3, log, ""));
        assertThat(failure.why()).endsWith("discovery failed: version \"3.7.0\" is not supported");
        assertThat(failure.help()).contains("has been cancelled");
    }

    @Test
    void a_member_rejected_by_a_downgrade_gets_its_own_remedy() {
        String help = help("{\"level\":\"fatal\",\"msg\":\"invalid downgrade; server version is not allowed to join"
                + " when downgrade is enabled\",\"current-server-version\":\"3.5.33\","
                + "\"target-cluster-version\":\"3.4\"}");
        assertThat(help)
                .startsWith("a downgrade is enabled")
                .contains("etcdctl downgrade cancel")
                .doesNotContain("never enabled");
    }

    /** A 3.4 has no downgrade to be enabled: the option alone lets it start. */
    @Test
    void a_3_4_on_data_of_3_5_is_told_which_option_it_lacks() {
        String plain =
                "invalid downgrade; (current version: 3.4.45 is lower than determined cluster" + " version: 3.5).";
        String json = "{\"level\":\"fatal\",\"msg\":\"invalid downgrade; server version is lower than determined"
                + " cluster version\",\"current-server-version\":\"%s\","
                + "\"determined-cluster-version\":\"%s\"}";
        assertThat(help(plain)).contains("next-cluster-version-compatible");
        assertThat(help(json.formatted("3.4.45", "3.5"))).contains("next-cluster-version-compatible");
        assertThat(help(json.formatted("3.5.33", "3.6"))).contains("older than its data", "etcd-back-to-3.6.yml");
    }

    @Test
    void explains_3_7_crashing_on_entries_of_3_5() {
        String log = """
            {"level":"panic","caller":"schedule/schedule.go:202","msg":"execute job failed","job":"server_applyAll","panic":"unmarshal should never fail (proto: cannot parse invalid wire-format data)","stacktrace":"x"}
            panic: unmarshal should never fail (proto: cannot parse invalid wire-format data) [recovered]
            \tpanic: execute job failed
            """;
        Failure failure = JournalExplainer.failure("n2", "etcd.service", new ScriptResult(3, log, ""));
        assertThat(failure.why())
                .endsWith("execute job failed: unmarshal should never fail (proto: cannot parse invalid"
                        + " wire-format data)");
        assertThat(failure.help()).contains("3.7.4");
    }

    @Test
    void explains_3_6_exiting_on_v2_keys() {
        String store = "detected disallowed custom content in v2store for stage --v2-deprecation=x";
        for (String line : List.of(
                "{\"level\":\"fatal\",\"msg\":\"discovery failed\",\"error\":\"" + store + "\"}",
                "panic: detected disallowed v2 WAL for stage --v2-deprecation=write-only")) {
            assertThat(help(line)).contains("v2 keys", "reinstall 3.5");
        }
    }

    private static String help(String line) {
        return JournalExplainer.failure("n2", "etcd.service", new ScriptResult(3, line, ""))
                .help();
    }

    @Test
    void names_a_dependent_unit_that_did_not_restart() {
        ScriptResult reply = new ScriptResult(4, "flanneld.service\nwhy it ran before\npanic: no lease\n", "");
        assertThat(JournalExplainer.failure("h1", "etcd.service", reply))
                .hasMessage("flanneld.service on h1 is not serving: it ran before: panic: no lease");
    }

    @Test
    void a_rollback_also_takes_the_reason_from_the_journal() {
        ScriptResult old = new ScriptResult(
                3,
                "why it exited right after starting\npanic: disk is gone\n",
                "etcd.service: it exited right after starting");
        assertThat(JournalExplainer.why(old)).isEqualTo("it exited right after starting: panic: disk is gone");
        ScriptResult other = new ScriptResult(4, "flanneld.service\nwhy it ran before\npanic: no lease\n", "");
        assertThat(JournalExplainer.why(other)).isEqualTo("flanneld.service: it ran before: panic: no lease");
    }

    @Test
    void a_flag_that_is_not_known_is_the_reason() {
        assertThat(JournalExplainer.reason(List.of("flag provided but not defined: -max-learners", "Usage:")))
                .contains("flag provided but not defined: -max-learners");
    }

    @Test
    void ignores_log_lines_of_the_previous_process() {
        String log = """
            why it exited right after starting
            {"level":"info","msg":"closed etcd server"}
            Starting etcd.service - etcd...
            panic: oh
            """;
        assertThat(JournalExplainer.failure("n2", "etcd.service", new ScriptResult(3, log, ""))
                        .evidence())
                .containsExactly("Starting etcd.service - etcd...", "panic: oh");
    }

    @Test
    void a_failure_names_the_host_and_shows_the_last_lines() {
        assertThat(JournalExplainer.failure(
                        "n2",
                        "etcd.service",
                        new ScriptResult(3, "why it exited right after starting\npanic: oh\n", "")))
                .hasMessage("etcd.service on n2 is not serving: it exited right after starting: panic: oh");
    }

    /** The lines are those of 3.4.45, 3.5.33, 3.6.14 and 3.7.1, and of systemd 252; {@code ~} separates them. */
    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
        invalid value "abc" for flag -max-wals: parse error~Usage:~~  etcd [flags]~    Run the proxy.~ # exited # invalid value "abc" for flag -max-wals: parse error
        {"level":"warn","msg":"failed to verify flags","error":"bad timers"} # exited # failed to verify flags: bad timers
        2027-01-02 03:40:28.435201 C | etcdmain: listen tcp: address already in use # exited # listen tcp: address already in use
        etcd.service: Failed at step EXEC spawning /usr/bin/etcd: No such file # exited # etcd.service: Failed at step EXEC spawning /usr/bin/etcd: No such file
        Failed to attach 1648 to compat systemd cgroup /system.slice # exited # Main process exited, code=exited
        {"level":"info","msg":"starting"} # exited # Main process exited, code=exited
        ready to serve client requests # killed # Main process exited, code=killed
        """)
    void a_failed_start_is_explained_by_the_line_with_the_cause(String lines, String code, String cause) {
        String log = "Starting etcd.service - etcd...\n%s\netcd.service: Main process exited, code=%s\n"
                .formatted(lines.replace('~', '\n'), code);
        Failure failure = JournalExplainer.failure("n2", "etcd.service", new ScriptResult(3, log, ""));

        assertThat(failure.why()).isEqualTo(cause);
        assertThat(String.join("\n", failure.evidence()))
                .contains(cause)
                .doesNotContain("\"level\"", "Usage:", "Run the proxy");
    }

    @ParameterizedTest
    @CsvSource({
        "Stopped etcd.service., ls: no licence",
        "Failed to start etcd.service., ls: no licence",
        // After a power cut, the last line of the previous run precedes the start.
        "Started etcd.service., 'Control process exited, code=exited, status=2'"
    })
    void output_may_precede_the_announcement_of_its_start(String earlier, String cause) {
        assertThat(JournalExplainer.reason(List.of(
                        "Starting etcd.service...",
                        earlier,
                        "ls: no licence",
                        "Starting etcd.service...",
                        "etcd.service: Control process exited, code=exited, status=2")))
                .contains(cause);
    }

    @Test
    void the_starts_of_a_simple_unit_are_told_apart() {
        assertThat(JournalExplainer.reason(List.of(
                        "panic: fixed since",
                        "etcd.service: Scheduled restart job, restart counter is at 1.",
                        "Started etcd.service - etcd.",
                        "panic: why it is down")))
                .contains("panic: why it is down");
    }
}
