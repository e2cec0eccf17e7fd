package dev.rappel.ansible.task;

import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports what another module would do. It never has acts, so it cannot change a host. */
record CheckModeModule<A extends Record, S>(Module<A, S> module) implements LocalFileReader<A, S> {
    @Override
    public ModuleSpec<A> spec() {
        return module.spec();
    }

    @Override
    public boolean isReadOnly() {
        return true;
    }

    @Override
    public Optional<Path> localInput(ModuleCall<A> call) {
        return module instanceof LocalFileReader<A, S> reader ? reader.localInput(call) : Optional.empty();
    }

    @Override
    public ObservationMethod<S> observe(ModuleCall<A> call) {
        return module.observe(call);
    }

    /** The result exists only for later tasks, which must not be planned with a guess. */
    @Override
    public boolean seesAnything(ModuleCall<A> call) {
        return true;
    }

    @Override
    public S predict(S observed, ModuleCall<A> call, List<Act> earlier) {
        return module.predict(observed, call, earlier);
    }

    @Override
    public Change<S> diff(S state, ModuleCall<A> call) {
        return module.diff(state, call) instanceof Change.Blocked<S> blocked ? blocked : new Change.None<>();
    }

    @Override
    public Undo undo(S before, ModuleCall<A> call, Change.Some<S> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(S state, ModuleCall<A> call) {
        return module.checkModeResult(state, call);
    }

    @Override
    public Value.MapValue facts(S state) {
        return module.facts(state);
    }

    @Override
    public Value.MapValue blockedResult(S state, ModuleCall<A> call) {
        return module.blockedResult(state, call);
    }

    @Override
    public Optional<Message> message(S state, ModuleCall<A> call) {
        if (!(module.diff(state, call) instanceof Change.Some<S> change)) {
            return module.message(state, call);
        }
        String subjects = change.acts().stream().map(Act::subject).distinct().collect(Collectors.joining(", "));
        String verb = module instanceof UserCommand.Source<?, ?> ? "would run " : "would change ";
        return Optional.of(new Message(new Value.Text("check mode: " + verb + subjects), 0));
    }
}
