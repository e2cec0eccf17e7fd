package dev.rappel.modules.control;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Returns the current time plus an offset. The clock is read by an act, not by the observation, so that no plan holds a
 * time that its run would contradict.
 */
public final class TimestampModule implements ReadOnlyModule<TimestampArguments, TimestampModule.Reading> {
    private static final String RFC3339 = "rfc3339";

    private final InstantSource clock;

    /** The task's result; empty until the run has read the clock. */
    public record Reading(Optional<Value.MapValue> result) {}

    public TimestampModule(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public ModuleSpec<TimestampArguments> spec() {
        return ControlSpecs.TIMESTAMP;
    }

    @Override
    public ObservationMethod<Reading> observe(ModuleCall<TimestampArguments> call) {
        return new ObservationMethod.Known<>(new Reading(call.done()));
    }

    @Override
    public Change<Reading> diff(Reading state, ModuleCall<TimestampArguments> call) {
        if (state.result().isPresent()) {
            return new Change.None<>();
        }
        Act read = Act.quiet(
                Act.Kind.CHECK,
                "the current time",
                call.args().offset().isZero()
                        ? ""
                        : "plus " + DurationText.print(call.args().offset()));
        return new Change.Some<>(List.of(read), new Reading(Optional.of(resultOf(""))), Set.of(RFC3339));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<TimestampArguments> call, Act act) {
        return resultOf(clock.instant()
                .plus(call.args().offset())
                .truncatedTo(ChronoUnit.SECONDS)
                .toString());
    }

    @Override
    public Value.MapValue result(Reading state, ModuleCall<TimestampArguments> call) {
        return state.result().orElseGet(() -> resultOf(""));
    }

    private static Value.MapValue resultOf(String time) {
        return new ResultBuilder().put(RFC3339, time).fields();
    }
}
