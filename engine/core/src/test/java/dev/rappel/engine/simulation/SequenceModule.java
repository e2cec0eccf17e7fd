package dev.rappel.engine.simulation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.simulation.SimulatedCluster.Verb;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Models {@code reboot} and other changes of several acts, which are performed whatever state the member is in. */
final class SequenceModule extends SimulatedModule<SequenceModule.Arguments, Boolean> {
    /** The act that only takes time, as {@code pre_reboot_delay} does. */
    static final String DELAY = "delay";

    /** @param acts any of {@code delay}, {@code start}, {@code stop} and {@code restart}, separated by spaces */
    record Arguments(String acts) {}

    SequenceModule() {
        super("sequence", Arguments.class);
    }

    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Known<>(call.done().isPresent());
    }

    @Override
    public Change<Boolean> diff(Boolean done, ModuleCall<Arguments> call) {
        List<Act> acts = Stream.of(call.args().acts().split(" "))
                .map(SequenceModule::act)
                .toList();
        return done ? new Change.None<>() : new Change.Some<>(acts, true, Set.of());
    }

    private static Act act(String name) {
        String unit = SimulatedGuard.UNIT.name();
        return switch (name) {
            case DELAY -> Act.quiet(Act.Kind.CHECK, "users", name, Verb.STATUS.step(DELAY));
            case "start" ->
                Act.quiet(Act.Kind.CHANGE, unit, name, Verb.START.step(name))
                        .withAddedEffects(List.of(new ServiceStart(SimulatedGuard.UNIT)));
            case "stop" -> interruption(name, Verb.STOP, Disruption.Extent.LASTING);
            default -> interruption(name, Verb.RESTART, Disruption.Extent.TEMPORARY);
        };
    }

    private static Act interruption(String name, Verb verb, Disruption.Extent extent) {
        return Act.quiet(Act.Kind.INTERRUPT, SimulatedGuard.UNIT.name(), name, verb.step(name))
                .withAddedEffects(List.of(new Disruption(SimulatedGuard.UNIT, extent)));
    }

    @Override
    public boolean mayDisrupt(Map<String, String> arguments) {
        return true;
    }
}
