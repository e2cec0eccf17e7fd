package dev.rappel.engine.simulation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.simulation.SimulatedCluster.Verb;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Models {@code command}. Its state is whether it has run. It may {@code secretly} stop, start or restart the member. */
final class ExecModule extends SimulatedModule<ExecModule.Arguments, Boolean>
        implements CommandLike<ExecModule.Arguments, Boolean> {
    record Arguments(
            String task, @DefaultValue("once") String item, Optional<String> writes, Optional<String> secretly) {}

    ExecModule() {
        super("exec", Arguments.class);
    }

    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Known<>(call.done().isPresent());
    }

    @Override
    public Change<Boolean> diff(Boolean hasRun, ModuleCall<Arguments> call) {
        Arguments args = call.args();
        String command = args.task() + "-" + args.item();
        Step step = Verb.COMMAND.step(
                args.task(), command, args.writes().orElse(""), args.secretly().orElse(""));
        return hasRun
                ? new Change.None<>()
                : new Change.Some<>(
                        List.of(Act.quiet(Act.Kind.CHANGE, command, "runs " + command, step)
                                .withAddedEffects(List.of(new UndeclaredDisruption()))),
                        true,
                        Set.of(CONTENT));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        ScriptResult result = StepRunner.run(host, act.steps().getFirst());
        if (!result.ok()) {
            throw StepRunner.failure(act.subject() + " failed", result);
        }
        return content(result.out());
    }

    @Override
    public boolean changesAnything(ModuleCall<Arguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public boolean mayDisruptAnything(Map<String, String> arguments) {
        return true;
    }

    @Override
    public boolean isRepeatable(ModuleCall<Arguments> call) {
        return false;
    }

    @Override
    public Undo undo(Boolean before, ModuleCall<Arguments> call, Change.Some<Boolean> change) {
        return new Undo.Impossible("the effects of a command are unknown");
    }

    @Override
    public Value.MapValue result(Boolean hasRun, ModuleCall<Arguments> call) {
        return call.done().orElseGet(() -> content(""));
    }
}
