package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a member's options come from, and the messages about a member that does not run. */
@Tag("shell")
final class RunningMemberOptionsTest {
    /** As 3.6.14 ended on the data of a 3.7. */
    private static final String TOO_OLD = """
        Starting etcd.service - etcd...
        {"level":"error","msg":"bootstrap failed","error":"version \\"3.7.0\\" is not supported"}
        {"level":"fatal","msg":"discovery failed","error":"version \\"3.7.0\\" is not supported"}
        etcd.service: Main process exited, code=exited, status=1/FAILURE
        """;

    /** As a new member of 3.7.1 ended that was added while the downgrade to 3.6 was enabled. */
    private static final String NO_ENTRY = """
        Starting etcd.service - etcd...
        {"level":"fatal","msg":"discovery failed","error":"incompatible with current running cluster"}
        etcd.service: Main process exited, code=exited, status=1/FAILURE
        """;

    @Test
    void an_embedded_member_is_configured_by_the_file_in_its_data_directory(@TempDir Path data) throws Exception {
        Path database = Files.createFile(
                Files.createDirectories(data.resolve("member/snap")).resolve("db"));
        Files.writeString(data.resolve("config"), "name: node1\nclient-transport-security:\n  cert-file: /tls/a.crt\n");
        Process k3s = new ProcessBuilder("sleep", "600")
                .redirectInput(database.toFile())
                .start();
        try {
            LocalHost host = new LocalHost() {
                @Override
                public ScriptResult run(Script script) throws InterruptedException {
                    String systemctl = "systemctl() { echo MainPID=" + k3s.pid() + "; }\n";
                    return super.run(new Script(
                            systemctl + script.text(), script.parameters(), script.environment(), script.deadline()));
                }
            };
            assertThat(RunningMemberOptions.of(host, "k3s").options())
                    .containsEntry("name", "node1")
                    .containsEntry("cert-file", "/tls/a.crt");
        } finally {
            k3s.destroy();
        }
    }

    @Test
    void explains_a_member_that_cannot_join_during_a_downgrade() {
        assertThat(down("failed", NO_ENTRY).help())
                .contains("cannot join while a downgrade is enabled", "etcd-back-to-3.7.yml");
    }

    @Test
    void a_binary_too_old_for_its_data_gets_the_rollback_as_help() {
        Failure down = down("failed");
        assertThat(down.why()).contains("has no process: discovery failed", "is not supported");
        assertThat(down.help()).contains("etcd-back-to-3.7.yml").doesNotContain("etcd_unit");
    }

    @Test
    void a_cleanly_stopped_member_has_no_fatal_message() {
        Failure down = down("inactive");
        assertThat(down.why()).isEqualTo("the unit etcd has no process");
        assertThat(down.help()).isEqualTo("check: systemctl status etcd");
    }

    @Test
    void only_a_disabled_unit_may_be_the_wrong_one() {
        assertThat(query("printf 'MainPID=0\\nActiveState=inactive\\nUnitFileState=disabled\\n'", "")
                        .help())
                .contains("etcd_unit");
    }

    @ParameterizedTest
    @CsvSource({
        "activating, auto-restart, 1, 0, true",
        "activating, start, 2, 0, true",
        "active, running, 2, 999999999999999, true",
        "active, running, 2, -60000000, false",
        "activating, start, 1, 0, false",
        "activating, auto-restart, 0, 0, false",
        "failed, failed, 5, 0, false"
    })
    void a_unit_that_systemd_keeps_restarting_explains_a_failed_query(
            String active, String sub, int restarts, long began, boolean crashing) throws Exception {
        LocalHost host = host(
                "printf '%%s\\n' ActiveState=%s SubState=%s NRestarts=%d ExecMainStartTimestampMonotonic=%d"
                        .formatted(active, sub, restarts, began),
                TOO_OLD);
        for (MemberReason reason :
                List.of(MemberReason.NO_PERMISSION, MemberReason.TLS, MemberReason.CONNECTION_REFUSED)) {
            Optional<Failure> crash = CrashLoopExplainer.explain(
                    host, "etcd", Failure.of(Failure.Kind.FAILED, "no answer").reason(reason));

            assertThat(crash.isPresent()).isEqualTo(crashing);
            crash.ifPresent(failure -> {
                assertThat(failure.why()).startsWith("the unit etcd keeps crashing: discovery failed");
                assertThat(failure.help()).contains("etcd-back-to-3.7.yml");
                assertThat(failure.reason()).isEqualTo(reason);
            });
        }
    }

    @Test
    void explains_how_to_start_a_unit_that_hit_its_start_limit() {
        String log = """
            Starting etcd.service - etcd...
            {"level":"fatal","msg":"listen failed","error":"address in use"}
            etcd.service: Start request repeated too quickly.
            """;
        assertThat(down("failed", log).help())
                .contains("systemctl status etcd", "systemctl reset-failed etcd && systemctl start");
    }

    @Test
    void only_a_unit_that_systemd_reports_as_down_counts_as_not_running() {
        assertThat(MemberReason.of(down("inactive"))).isEqualTo(MemberReason.NOT_RUNNING);
        assertThat(MemberReason.of(down("activating"))).isEqualTo(MemberReason.NOT_RUNNING);
        assertThat(MemberReason.of(down("active"))).isEqualTo(MemberReason.PROCESS_NOT_FOUND);
        assertThat(MemberReason.of(query("false", ""))).isEqualTo(MemberReason.UNKNOWN);
    }

    private static Failure down(String state) {
        return down(state, TOO_OLD);
    }

    private static Failure down(String state, String log) {
        return query("printf 'MainPID=0\\nActiveState=%s\\n' " + state, log);
    }

    private static Failure query(String show, String log) {
        return catchThrowableOfType(Failure.class, () -> RunningMemberOptions.of(host(show, log), "etcd"));
    }

    private static LocalHost host(String show, String log) {
        return new LocalHost() {
            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                String before = """
                    systemctl() { case $1 in show) %s ;; *) echo active ;; esac; } # It has started since.
                    journalctl() { cat <<'X'
                    %sX
                    }
                    """.formatted(show, log);
                // The machine that runs the test may have etcd servers of its own.
                String text =
                        script.text().replace("\nreport_user\n", "\nreport_other_servers() { :; }\nreport_user\n");
                return super.run(
                        new Script(before + text, script.parameters(), script.environment(), script.deadline()));
            }
        };
    }
}
