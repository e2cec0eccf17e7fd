package dev.rappel.modules.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShutdownState;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.command.CommandOrShellModule;
import dev.rappel.modules.command.CommandSpec;
import dev.rappel.modules.command.ShellArguments;
import dev.rappel.testkit.Rounds;
import dev.rappel.testkit.VirtualTimeHost;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How the tasks that reboot wait for a host, in a run and after a kill. */
final class RebootWaitTest {
    private static final Duration DELAY = Duration.ofSeconds(60);
    private static final Duration NEVER = Duration.ofDays(1);

    private final RebootModule reboot = new RebootModule();
    private final ModuleCall<RebootArguments> rebootCall = Arguments.call(RebootArguments.class, "{}");
    private final CommandOrShellModule<ShellArguments> shell = new CommandOrShellModule<>(CommandSpec.SHELL);
    private final Host host = new Host();

    /** Runs no script, and takes each one that changes something for a request to reboot. */
    private static final class Host extends VirtualTimeHost {
        ShutdownState whileWaiting = ShutdownState.DELAYED;
        Duration bootsAt = DELAY;
        String serviceAfterBoot = "active";
        int requests;

        boolean hasBooted() {
            return requests > 0 && monotonicTime().compareTo(bootsAt) >= 0;
        }

        @Override
        public ScriptResult run(Script script) {
            if (!script.text().contains(BootState.SCRIPT)) {
                requests++;
                return new ScriptResult(0, "", "");
            }
            String state = """
                boot=%s
                me=0
                system=running
                shutdown=%s
                schedule=%s
                units
                Id=db.service
                ActiveState=%s
                SubState=running
                UnitFileState=enabled
                """.formatted(
                            hasBooted() ? "new" : "old",
                            requests == 0 || hasBooted() ? ShutdownState.NONE : whileWaiting,
                            requests,
                            hasBooted() ? serviceAfterBoot : "active");
            return new ScriptResult(0, state, "");
        }
    }

    private static ModuleCall<ShellArguments> command(String text) {
        return Arguments.call(ShellArguments.class, "{cmd: '" + text + "', disrupts: host}");
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void the_module_waits_until_the_host_has_booted(ShutdownState state) throws Exception {
        host.whileWaiting = state;

        var _ = Rounds.run(host, reboot, rebootCall);

        assertThat(host.hasBooted()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void a_command_waits_until_the_host_has_booted(ShutdownState state) throws Exception {
        host.whileWaiting = state;

        var _ = Rounds.run(host, shell, command("systemctl reboot"));

        assertThat(host.hasBooted()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "systemctl reboot, true",
        "sudo reboot, true",
        "sync && shutdown -r now, true",
        "systemctl start reboot.target, true",
        "init 6, true",
        "shutdown -r 03:00, false",
        "systemctl reboot --when=+2h, false",
        "systemctl poweroff, false",
        "shutdown -h now, false",
        "systemd-run --on-active=1h reboot, false"
    })
    void on_a_host_without_members_a_command_waits_only_for_a_reboot_that_is_due(String text, boolean waits)
            throws Exception {
        var _ = Rounds.run(host, shell, Arguments.call(ShellArguments.class, "{cmd: '" + text + "'}"));

        assertThat(host.hasBooted()).isEqualTo(waits);
    }

    @Test
    void evidence_that_no_shutdown_is_pending_ends_a_command_and_fails_the_module() throws Exception {
        host.whileWaiting = ShutdownState.NONE;
        host.bootsAt = NEVER;

        var _ = Rounds.run(host, shell, command("needs-restarting -r || reboot"));

        assertThatThrownBy(() -> Rounds.run(host, reboot, rebootCall)).hasMessageContaining("did not reboot");
    }

    @Test
    void a_command_waits_for_its_background_job() throws Exception {
        host.whileWaiting = ShutdownState.NONE;

        var _ = Rounds.run(host, shell, command("systemd-run --on-active=50 systemctl reboot"));

        assertThat(host.hasBooted()).isTrue();
    }

    @Test
    void a_delay_that_never_ends_fails_at_the_deadline() {
        host.bootsAt = NEVER;

        assertThatThrownBy(() -> Rounds.run(host, reboot, rebootCall))
                .hasMessageContaining("logind is delaying the shutdown");
    }

    /** Returns the call as a run gets it whose predecessor was killed right after it had requested the reboot. */
    private <A extends Record, S> ModuleCall<A> afterKill(Module<A, S> module, ModuleCall<A> call) throws Exception {
        Act act = firstAct(module, call);
        var observation = (ObservationMethod.Direct<Optional<ResumePoint>>) module.resumePoint(call, act);
        Value.MapValue point = observation.observer().at(host).orElseThrow().toValue();
        var _ = host.run(((Step.Run) act.steps().getFirst()).script());
        return call.resuming(point);
    }

    private <A extends Record, S> Act firstAct(Module<A, S> module, ModuleCall<A> call) throws Exception {
        return ((Change.Some<S>) Rounds.diff(host, module, call)).acts().getFirst();
    }

    @Test
    void a_resumed_command_waits_for_the_pending_reboot_instead_of_requesting_another() throws Exception {
        var _ = Rounds.run(host, shell, afterKill(shell, command("sleep 2 && reboot")));

        assertThat(host.hasBooted()).isTrue();
        assertThat(host.requests).isEqualTo(1);
    }

    @Test
    void a_new_boot_does_not_show_that_a_command_has_done_its_other_work() throws Exception {
        ModuleCall<ShellArguments> resumed = afterKill(shell, command("migrate && reboot"));
        host.pause(DELAY);

        assertThat(firstAct(shell, resumed).reboots()).isTrue();
    }

    @Test
    void a_resumed_reboot_that_is_not_pending_is_requested_again() throws Exception {
        host.whileWaiting = ShutdownState.NONE;

        assertThat(firstAct(reboot, afterKill(reboot, rebootCall)).reboots()).isTrue();
    }

    @Test
    void a_resumed_reboot_still_checks_the_services_that_ran_before() throws Exception {
        ModuleCall<RebootArguments> resumed = afterKill(reboot, rebootCall);
        host.serviceAfterBoot = "inactive";
        host.pause(DELAY);

        assertThat(firstAct(reboot, resumed).disrupts()).isFalse();
        assertThatThrownBy(() -> Rounds.run(host, reboot, resumed))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("db.service is inactive");
    }
}
