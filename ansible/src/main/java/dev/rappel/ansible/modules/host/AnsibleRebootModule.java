package dev.rappel.ansible.modules.host;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DisruptingModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.host.BootState;
import dev.rappel.modules.host.RebootArguments;
import dev.rappel.modules.host.RebootModule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Ansible's {@code reboot}: {@link RebootModule} with Ansible's arguments and result. */
public final class AnsibleRebootModule implements DisruptingModule<AnsibleRebootModule.Arguments, BootState> {
    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of(
            "ansible.builtin.reboot", Arguments.class, "Reboots the host and waits until it is back.", """
                - reboot:
                    reboot_timeout: 1800
                """);

    private final RebootModule reboot = new RebootModule();

    public record Arguments(
            @Doc("How long to wait for the host and its services, in seconds.") @DefaultValue("600")
            int rebootTimeout,

            @Doc("How long to wait before the reboot, in seconds; rounded down to minutes.") @DefaultValue("0")
            int preRebootDelay,

            @Doc("How long to wait after the reboot, in seconds.") @DefaultValue("0")
            int postRebootDelay,

            @Doc("A shell command that must succeed after the reboot.") @ExampleValue("mountpoint -q /srv/data")
            Optional<String> testCommand,

            @Doc("The message for logged-in users.") @DefaultValue("rebooted by Rappel")
            String msg,

            @Doc("Has no effect: the connection's own timeout applies.") @ExampleValue("5")
            Optional<Integer> connectTimeout,

            @Doc("Has no effect: systemd reboots the host.") @ExampleValue("[/sbin]")
            Optional<List<String>> searchPaths) {
        public Arguments {
            RebootArguments _ = new RebootArguments(
                    rebootTimeout, Math.max(0, preRebootDelay), Math.max(0, postRebootDelay), testCommand, msg, false);
        }
    }

    private static ModuleCall<RebootArguments> toNative(ModuleCall<Arguments> call) {
        Arguments args = call.args();
        ModuleCall<RebootArguments> fresh = ModuleCall.of(new RebootArguments(
                args.rebootTimeout(),
                Math.max(0, args.preRebootDelay()) / 60 * 60,
                Math.max(0, args.postRebootDelay()),
                args.testCommand(),
                args.msg(),
                false));
        ModuleCall<RebootArguments> converted =
                call.resumed().map(fresh::resuming).orElse(fresh);
        return call.done().map(converted::done).orElse(converted);
    }

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<BootState> observe(ModuleCall<Arguments> call) {
        return reboot.observe(toNative(call));
    }

    @Override
    public boolean changesAnything(ModuleCall<Arguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public Change<BootState> diff(BootState state, ModuleCall<Arguments> call) {
        return reboot.diff(state, toNative(call));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        return reboot.act(host, toNative(call), act);
    }

    @Override
    public ObservationMethod<Optional<ResumePoint>> resumePoint(ModuleCall<Arguments> call, Act act) {
        return reboot.resumePoint(toNative(call), act);
    }

    @Override
    public Undo undo(BootState before, ModuleCall<Arguments> call, Change.Some<BootState> change) {
        return RebootModule.UNDO;
    }

    @Override
    public Value.MapValue result(BootState state, ModuleCall<Arguments> call) {
        SequencedMap<String, Value> fields =
                new LinkedHashMap<>(reboot.result(state, toNative(call)).fields());
        fields.computeIfPresent(
                "elapsed",
                (_, time) ->
                        time instanceof Value.Decimal(double seconds, var _) ? new Value.Int((long) seconds) : time);
        return new Value.MapValue(fields);
    }

    @Override
    public Value.MapValue checkModeResult(BootState state, ModuleCall<Arguments> call) {
        return new ResultBuilder()
                .put("changed", true)
                .put("elapsed", 0)
                .put("rebooted", true)
                .fields();
    }
}
