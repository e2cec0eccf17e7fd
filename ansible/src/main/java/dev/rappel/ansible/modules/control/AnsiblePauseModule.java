package dev.rappel.ansible.modules.control;

import dev.rappel.ansible.modules.time.PythonTimeFormat;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.control.PauseArguments;
import dev.rappel.modules.control.PauseModule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Ansible's {@code pause}. With a duration, the prompt is only shown and does not end the pause. */
public final class AnsiblePauseModule implements ReadOnlyModule<AnsiblePauseModule.Arguments, PauseModule.Waited> {
    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of(
            "ansible.builtin.pause", Arguments.class, "Pauses for a time or until the operator answers.", """
                - pause:
                    seconds: 5
                """);

    private final PauseModule pause = new PauseModule();

    /** The arguments. Fractions are dropped, and a pause lasts at least a second. */
    @MutuallyExclusive({"seconds", "minutes"})
    public record Arguments(
            @Doc("The length of the pause in seconds.") @ExampleValue("30")
            Optional<Value> seconds,

            @Doc("The length of the pause in minutes.") @ExampleValue("5")
            Optional<Value> minutes,

            @Doc("A prompt for the operator. Without a duration, the task requires a terminal.")
            @ExampleValue("Continue?")
            Optional<String> prompt,

            @Doc("Whether the answer is shown while it is typed. Only `true` is supported.") @DefaultValue("true")
            boolean echo) {
        public Arguments {
            if (toNative(seconds, minutes, prompt).isInteractive() && !echo) {
                throw new IllegalArgumentException("`echo: false` is not supported; pass a secret in a vault instead");
            }
        }

        private static PauseArguments toNative(
                Optional<Value> seconds, Optional<Value> minutes, Optional<String> prompt) {
            Optional<Integer> time = seconds.map(Arguments::truncated)
                    .or(() -> minutes.map(value -> truncated(value) * 60))
                    .map(length -> Math.clamp(length, 1, Integer.MAX_VALUE));
            return new PauseArguments(time, Optional.empty(), prompt.filter(_ -> time.isEmpty()));
        }

        private static long truncated(Value value) {
            return switch (value) {
                case Value.Secret secret -> truncated(secret.reveal());
                case Value.Int(long number, var _) -> Math.clamp(number, 0, Integer.MAX_VALUE);
                case Value.Decimal(double number, var _) -> (int) number;
                case Value.Text(String text)
                when text.strip().matches("[+-]?[0-9]{1,9}") -> Integer.parseInt(text.strip());
                default -> throw new IllegalArgumentException("`seconds` and `minutes` must be numbers");
            };
        }
    }

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    private static ModuleCall<PauseArguments> toNative(ModuleCall<Arguments> call) {
        Arguments args = call.args();
        return ModuleCall.of(Arguments.toNative(args.seconds(), args.minutes(), args.prompt()));
    }

    @Override
    public ObservationMethod<PauseModule.Waited> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Known<>(new PauseModule.Waited(call.done()));
    }

    @Override
    public Change<PauseModule.Waited> diff(PauseModule.Waited state, ModuleCall<Arguments> call) {
        return pause.diff(state, toNative(call));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        ModuleCall<PauseArguments> nativeCall = toNative(call);
        if (!nativeCall.args().isInteractive()) {
            call.args().prompt().ifPresent(host::reportProgress);
        }
        Instant start = Instant.now();
        Countdown time = Countdown.stopwatch(host);
        Value.MapValue answer = pause.act(host, nativeCall, act);
        Duration elapsed = time.elapsed();
        boolean inSeconds = call.args().seconds().isPresent();
        double length = Math.round(elapsed.toMillis() / (inSeconds ? 10.0 : 600.0)) / 100.0;
        return new ResultBuilder()
                .put("rc", 0)
                .put("stdout", "Paused for " + length + (inSeconds ? " seconds" : " minutes"))
                .put("stderr", "")
                .put("start", PythonTimeFormat.of(start))
                .put("stop", PythonTimeFormat.of(start.plus(elapsed)))
                .put("delta", elapsed.toSeconds())
                .put("echo", call.args().echo())
                .put("user_input", ResultBuilder.field(answer, "user_input", new Value.Text("")))
                .fields();
    }

    @Override
    public Value.MapValue result(PauseModule.Waited state, ModuleCall<Arguments> call) {
        return state.outcome().orElseGet(ModuleCall::nothing);
    }
}
