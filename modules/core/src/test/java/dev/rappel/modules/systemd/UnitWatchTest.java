package dev.rappel.modules.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.testkit.LocalHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The reasons that a unit which does not start is told with. */
class UnitWatchTest {
    private static final SystemdArguments APP = new SystemdArguments(
            Optional.of("app"),
            Optional.of(SystemdArguments.State.STARTED),
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            List.of(),
            true,
            Optional.empty());

    /** A host whose unit is like this, with these lines in its journal. */
    private static LocalHost host(String unit, String journal) {
        return new LocalHost() {
            @Override
            public ScriptResult run(Script script) {
                return new ScriptResult(0, script.text().startsWith("# Whether a unit is up") ? unit : journal, "");
            }
        };
    }

    @Test
    void a_slow_start_that_systemd_ended_is_told_with_the_setting_that_allows_more() {
        LocalHost host =
                host("ActiveState=activating\nSubState=auto-restart\nResult=timeout\nTimeoutStartUSec=1min 30s\n", """
                    Loading the index
                    app.service: start operation timed out. Terminating.
                    app.service: Main process exited, code=killed, status=15/TERM
                    """);
        Failure failure = catchThrowableOfType(
                Failure.class, () -> UnitWatch.until(host, APP, "active", Countdown.stopwatch(host)));
        assertThat(failure).isNotNull();
        assertThat(failure.why()).contains("TimeoutStartSec", "1min 30s");
        assertThat(failure.help()).contains("`drop_ins`");
        assertThat(failure.evidence()).contains("Loading the index");
    }

    @Test
    void a_configuration_that_a_service_refuses_is_not_told_by_the_end_of_the_old_process() {
        for (String exit : List.of("code=exited, status=1/FAILURE", "code=exited status=1")) {
            LocalHost host = host(
                    "ActiveState=failed\nSubState=failed\nResult=exit-code\nExecMainCode=1\nExecMainStatus=0\n",
                    "nginx: [emerg] unknown directive\nnginx.service: Control process exited, " + exit);
            Failure failure = catchThrowableOfType(
                    Failure.class, () -> UnitWatch.until(host, APP, "active", Countdown.stopwatch(host)));
            assertThat(failure).isNotNull();
            assertThat(failure.why()).isEqualTo("its start command exited with status 1");
        }
    }

    @Test
    void a_command_that_tidies_up_after_a_service_is_not_why_it_ended() {
        String tidied = "app.service: Control process exited, code=exited, status=1/FAILURE\n";
        Map.of(
                        "app.service: Main process exited, code=exited, status=3/NOTIMPLEMENTED\n",
                        "its main process exited with status 3",
                        // systemd logs no clean end.
                        "",
                        "its main process exited with status 0")
                .forEach((ended, why) -> {
                    LocalHost host = host(
                            "ActiveState=failed\nSubState=failed\nResult=exit-code\nExecMainCode=1\nExecMainStatus=0\n",
                            "Starting The app...\nStarted The app.\n" + ended + tidied);
                    Failure failure = catchThrowableOfType(
                            Failure.class, () -> UnitWatch.until(host, APP, "active", Countdown.stopwatch(host)));
                    assertThat(failure).isNotNull();
                    assertThat(failure.why()).isEqualTo(why);
                });
    }

    @Test
    void a_service_that_is_about_to_be_started_again_has_not_failed() throws Exception {
        List<String> looks = new ArrayList<>(List.of(
                "ActiveState=activating\nSubState=auto-restart\nJob=7\nend=later\n",
                "ActiveState=active\nSubState=running\n"));
        LocalHost host = new LocalHost() {
            @Override
            public ScriptResult run(Script script) {
                return new ScriptResult(0, looks.removeFirst(), "");
            }
        };
        UnitWatch.until(host, APP, "active", Countdown.stopwatch(host));
        assertThat(looks).isEmpty();
    }
}
