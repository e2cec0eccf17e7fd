package dev.rappel.engine.simulation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.simulation.SimulatedCluster.Verb;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/** Models {@code copy}. */
final class PutModule extends SimulatedModule<PutModule.Arguments, String> {
    record Arguments(String task, String path, String content) {}

    PutModule() {
        super("put", Arguments.class);
    }

    @Override
    public ObservationMethod<String> observe(ModuleCall<Arguments> call) {
        return observation(Verb.READ.script(call.args().task(), call.args().path()), ScriptResult::out);
    }

    @Override
    public String predict(String observed, ModuleCall<Arguments> call, List<Act> earlier) {
        return earlier.stream()
                .flatMap(act -> act.effects(Written.class))
                .filter(written -> written.path().equals(call.args().path()))
                .map(Written::content)
                .reduce(observed, (_, later) -> later);
    }

    @Override
    public Change<String> diff(String content, ModuleCall<Arguments> call) {
        Arguments args = call.args();
        if (content.equals(args.content())) {
            return new Change.None<>();
        }
        boolean isNew = content.equals(HostState.ABSENT);
        Step write = Verb.WRITE.step(args.task(), args.path(), args.content());
        Act act = new Act(
                isNew ? Act.Kind.CREATE : Act.Kind.CHANGE,
                args.path(),
                "content",
                Optional.of(new Act.Difference(new Value.Text(content), new Value.Text(args.content()))),
                false,
                isNew ? List.of(write) : List.of(Verb.BACK_UP.step(args.task(), args.path()), write));
        return change(act.withAddedEffects(List.of(new Written(args.path(), args.content()))), args.content());
    }

    @Override
    public Undo undo(String before, ModuleCall<Arguments> call, Change.Some<String> change) {
        String[] arguments = {call.args().task(), call.args().path(), before, change.promised()};
        return new Undo.Steps(
                List.of(UndoInspection.step(Verb.INSPECT_FILE.script(arguments)), Verb.RESTORE_FILE.step(arguments)),
                List.of(),
                List.of(Verb.TIDY.step(arguments)));
    }
}
