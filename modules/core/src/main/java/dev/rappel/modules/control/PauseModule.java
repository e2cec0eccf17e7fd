package dev.rappel.modules.control;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Pauses for a fixed time or until the operator answers a prompt. */
public final class PauseModule implements ReadOnlyModule<PauseArguments, PauseModule.Waited> {
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** The result of the pause; empty until it has happened in this run. */
    public record Waited(Optional<Value.MapValue> outcome) {}

    @Override
    public ModuleSpec<PauseArguments> spec() {
        return ControlSpecs.PAUSE;
    }

    @Override
    public ObservationMethod<Waited> observe(ModuleCall<PauseArguments> call) {
        return new ObservationMethod.Known<>(new Waited(call.done()));
    }

    @Override
    public Change<Waited> diff(Waited state, ModuleCall<PauseArguments> call) {
        if (state.outcome().isPresent()) {
            return new Change.None<>();
        }
        PauseArguments args = call.args();
        String time = args.time().map(DurationText::print).orElse("");
        Act act = args.isInteractive()
                ? Act.quiet(
                        time.isEmpty() ? Act.Kind.ASK : Act.Kind.CHECK,
                        "a person",
                        "answers" + (time.isEmpty() ? "" : ", within " + time))
                : Act.quiet(Act.Kind.CHECK, time, "pause");
        return new Change.Some<>(
                java.util.List.of(act),
                new Waited(Optional.of(outcome("", Duration.ZERO))),
                Set.of("user_input", "seconds"));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<PauseArguments> call, Act act)
            throws Failure, InterruptedException {
        PauseArguments args = call.args();
        Countdown time = Countdown.stopwatch(host);
        String typed = "";
        if (args.isInteractive()) {
            typed = ask(host, args);
        } else {
            sleep(host, args.time().orElse(Duration.ZERO));
        }
        return outcome(typed, time.elapsed());
    }

    /**
     * Prompts the operator. If there is no terminal, sleeps for the configured duration as if nobody had answered.
     */
    private static String ask(HostAccess host, PauseArguments args) throws Failure, InterruptedException {
        try {
            return host.ask(args.prompt().orElse("Press Enter to continue"), args.time())
                    .orElse("");
        } catch (Failure noTerminal) {
            if (args.time().isEmpty()) {
                throw noTerminal;
            }
            sleep(host, args.time().get());
            return "";
        }
    }

    private static void sleep(HostAccess host, Duration time) throws InterruptedException {
        Duration left = time;
        while (left.isPositive()) {
            host.reportProgress("pausing (" + time.minus(left).toSeconds() + "/" + time.toSeconds() + "s)");
            Duration interval = left.compareTo(SECOND) < 0 ? left : SECOND;
            host.pause(interval);
            left = left.minus(interval);
        }
    }

    private static Value.MapValue outcome(String typed, Duration took) {
        return new ResultBuilder()
                .put("user_input", typed)
                .seconds("seconds", took)
                .fields();
    }

    @Override
    public Value.MapValue result(Waited state, ModuleCall<PauseArguments> call) {
        return state.outcome().orElseGet(() -> outcome("", Duration.ZERO));
    }
}
