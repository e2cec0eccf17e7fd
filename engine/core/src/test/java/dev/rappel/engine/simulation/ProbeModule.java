package dev.rappel.engine.simulation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Probe;
import dev.rappel.engine.simulation.SimulatedCluster.Verb;

/** Checks that the member serves, in its observation or in an act. Its state is whether the check has passed. */
final class ProbeModule extends SimulatedModule<ProbeModule.Arguments, Boolean> {
    record Arguments(String task, boolean asAct) implements Probe {}

    ProbeModule() {
        super("probe", Arguments.class);
    }

    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
        return call.args().asAct()
                ? new ObservationMethod.Known<>(call.done().isPresent())
                : new ObservationMethod.Direct<>(
                        host -> host.run(Verb.PROBE.script(call.args().task())).ok());
    }

    @Override
    public Change<Boolean> diff(Boolean passed, ModuleCall<Arguments> call) {
        if (passed) {
            return new Change.None<>();
        }
        return call.args().asAct()
                ? change(
                        Act.quiet(
                                Act.Kind.CHECK,
                                "db",
                                "serves",
                                Verb.PROBE.step(call.args().task())),
                        true)
                : failedCheck();
    }

    @Override
    public boolean seesAnything(ModuleCall<Arguments> call) {
        return !call.args().asAct();
    }

    @Override
    public boolean isReadOnly() {
        return true;
    }
}
