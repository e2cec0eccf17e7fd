package dev.rappel.ansible.modules.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.command.BackgroundWork;
import dev.rappel.engine.command.SuspectedInterruption;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.command.CommandOrShellModule;
import dev.rappel.modules.command.CommandSpec;
import dev.rappel.modules.command.CommandState;
import dev.rappel.modules.command.ShellArguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Interruptions that a command does not wait for. */
@Tag("shell")
final class LateInterruptionTest {
    private static final String UP = "loaded active 1 0";

    private final CommandOrShellModule<ShellArguments> shell = new CommandOrShellModule<>(CommandSpec.SHELL);

    /** Runs no command, and has a unit that passes through these states. */
    private static final class UnitHost extends LocalHost {
        private final Deque<String> states;
        private Duration now = Duration.ZERO;

        UnitHost(String... states) {
            this.states = new ArrayDeque<>(List.of(states));
        }

        @Override
        public ScriptResult run(Script script) {
            if (!script.text().contains("ActiveEnterTimestampMonotonic")) {
                return new ScriptResult(0, "", "");
            }
            return new ScriptResult(0, "unit db.service " + (states.size() > 1 ? states.remove() : states.peek()), "");
        }

        @Override
        public boolean interruptsMembers() {
            return true;
        }

        @Override
        public void pause(Duration time) {
            now = now.plus(time);
        }

        @Override
        public Duration monotonicTime() {
            return now;
        }
    }

    private static String yaml(String script, String disrupts) {
        return "cmd: |\n  " + script + (disrupts.isEmpty() ? "\n" : "\ndisrupts: " + disrupts);
    }

    private static ModuleCall<ShellArguments> call(String script, String disrupts) {
        return Arguments.call(ShellArguments.class, yaml(script, disrupts));
    }

    private Act nativeAct(ModuleCall<ShellArguments> call) throws Exception {
        return ((Change.Some<CommandState>) Rounds.diff(new UnitHost(), shell, call))
                .acts()
                .getFirst();
    }

    private static Act ansibleAct(String script, String disrupts) throws Exception {
        Change<CommandState> change = Rounds.diff(
                new UnitHost(),
                new AnsibleCommandModule<>(AnsibleCommandModule.SHELL),
                Arguments.call(AnsibleShellArguments.class, yaml(script, disrupts)));
        return ((Change.Some<CommandState>) change).acts().getFirst();
    }

    private static boolean isRefusedOnMember(Act act) {
        return CommandRules.withInferredEffects(act).effects().contains(new Disruption.Detached())
                || act.effects(SuspectedInterruption.class).anyMatch(SuspectedInterruption::detached);
    }

    /** Performs the act as the engine does on the host of a member. */
    private void perform(LocalHost host, String script, String disrupts) throws Exception {
        ModuleCall<ShellArguments> call = call(script, disrupts);
        Disruption member = new Disruption(new Disruption.Unit("db.service"), Disruption.Extent.UNKNOWN);
        var _ = shell.act(host, call, nativeAct(call).withAddedEffects(List.of(member)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', textBlock = """
        systemctl --no-block restart db                 ~ ^^   ~ false
        nohup systemctl restart db &                    ~ ^^   ~ false
        systemd-run systemctl restart db                ~ db   ~ false
        pkill db &                                      ~ ^^   ~ false
        nohup ./rotate &                                ~ db   ~ false
        ./stop; nohup db &                              ~ host ~ false
        systemctl restart db; (sleep 9; ./report) &     ~ db   ~ false
        (sleep 1; systemctl restart db) &               ~ ^^   ~ true
        (sleep 1; systemctl restart db) &               ~ none ~ true
        (sleep 1; systemctl restart db) &               ~ host ~ true
        systemd-run --on-active=9 systemctl restart db  ~ db   ~ true
        echo systemctl restart db | at now              ~ ^^   ~ true
        echo 'systemctl restart db' | at now            ~ db   ~ true
        systemctl --no-block restart $unit              ~ ^^   ~ true
        (sleep 1; pkill db) &                           ~ ^^   ~ true
        (sleep 1; docker stop db) &                     ~ ^^   ~ true
        systemd-run --on-active=9 /bin/rotate           ~ db   ~ true
        nohup sh rotate.sh &                            ~ host ~ true
        """)
    void only_what_cannot_be_awaited_is_refused_in_both_languages(String script, String disrupts, boolean refused)
            throws Exception {
        assertThat(isRefusedOnMember(nativeAct(call(script, disrupts)))).isEqualTo(refused);
        assertThat(isRefusedOnMember(ansibleAct(script, disrupts))).isEqualTo(refused);
    }

    @Test
    void a_native_reboot_in_the_background_is_not_refused() throws Exception {
        assertThat(isRefusedOnMember(nativeAct(call("(sleep 5; reboot) &", ""))))
                .isFalse();
        assertThat(isRefusedOnMember(nativeAct(call("systemd-run --on-active=5 reboot", "host"))))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"systemctl restart db &, ''", "nohup ./rotate &, db"})
    void a_background_job_is_awaited_until_the_old_process_is_gone(String script, String disrupts) throws Exception {
        String starting = "loaded activating 1 7";
        UnitHost host = new UnitHost(UP, UP, "loaded deactivating 1 7", "loaded inactive 1 7", starting, UP);

        perform(host, script, disrupts);

        assertThat(host.states).containsExactly(UP);
    }

    @Test
    void a_background_job_that_interrupts_nothing_fails_the_task() {
        assertThatThrownBy(() -> perform(new UnitHost(UP), "systemctl restart db &", ""))
                .hasMessageContaining("db.service has not stopped");
    }

    @Test
    void a_queued_restart_is_awaited_only_while_it_has_a_job() throws Exception {
        UnitHost host = new UnitHost(UP, "loaded active 1 7", UP, "not asked");

        perform(host, "systemctl --no-block try-restart db", "");

        assertThat(host.states).containsExactly("not asked");
    }

    @Test
    void a_signalled_process_is_awaited(@TempDir Path directory) throws Exception {
        Process server =
                new ProcessBuilder("sh", "-c", "trap 'sleep 1; exit' TERM; echo; while :; do sleep 0.1; done").start();
        try {
            assertThat(server.getInputStream().read()).isNotNegative();
            Path pidFile = Files.writeString(directory.resolve("pid"), Long.toString(server.pid()));
            LocalHost host = new LocalHost() {
                @Override
                public boolean interruptsMembers() {
                    return true;
                }
            };

            perform(host, "kill $(cat " + pidFile + ")", "");

            assertThat(server.waitFor(Duration.ofMillis(300))).isTrue();
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void a_process_that_cannot_be_listed_is_not_taken_for_absent() throws Exception {
        Act act = nativeAct(call("kill $(cat relative.pid)", ""));
        Script query = act.effects(SuspectedInterruption.class)
                .findFirst()
                .orElseThrow()
                .query();

        assertThat(new LocalHost().run(query).out()).isEqualTo("blind\n");
    }

    @Test
    void a_read_only_command_that_interrupts_does_not_run_during_planning() throws Exception {
        ModuleCall<ShellArguments> call = Arguments.call(ShellArguments.class, "{cmd: pkill db, read_only: true}");

        assertThat(shell.mayChangeHost(call)).isTrue();
        assertThat(nativeAct(call).effects(SuspectedInterruption.class)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"nohup app &, true", "setsid app, true", "app & kill $!, false", "nohup app, false"})
    void only_a_detached_process_that_ignores_the_logout_is_a_daemon(String script, boolean expected) throws Exception {
        assertThat(nativeAct(call(script, "")).effects().contains(BackgroundWork.DAEMON))
                .isEqualTo(expected);
    }
}
