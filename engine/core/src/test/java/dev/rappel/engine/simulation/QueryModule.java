package dev.rappel.engine.simulation;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.simulation.SimulatedCluster.Verb;
import dev.rappel.engine.value.Value;

/** Models a {@code command} with {@code read_only}. */
final class QueryModule extends SimulatedModule<QueryModule.Arguments, ScriptResult> {
    record Arguments(String task, String path) {}

    QueryModule() {
        super("query", Arguments.class);
    }

    @Override
    public ObservationMethod<ScriptResult> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Direct<>(host ->
                host.run(Verb.QUERY.script(call.args().task(), call.args().path())));
    }

    @Override
    public Change<ScriptResult> diff(ScriptResult result, ModuleCall<Arguments> call) {
        return result.ok() ? new Change.None<>() : failedCheck();
    }

    @Override
    public boolean seesAnything(ModuleCall<Arguments> call) {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return true;
    }

    @Override
    public Value.MapValue result(ScriptResult result, ModuleCall<Arguments> call) {
        return content(result.out());
    }
}
