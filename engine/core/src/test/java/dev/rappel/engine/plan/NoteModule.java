package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** A plan-only module that manages a note on a host; certain notes block the plan. */
public final class NoteModule implements Module<NoteModule.Arguments, NoteModule.State> {
    record Arguments(String path, String text, Optional<String> needs) {}

    record State(Optional<String> text, boolean needed) {}

    static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("note", Arguments.class, "A note is there.", "")
            .results(new DeclaredOutput("text", ValueType.Simple.TEXT, "What it says."))
            .publishes(new DeclaredOutput("note.text", ValueType.Simple.TEXT, "What it says."));

    public static final Modules ALL = OnlyModule.of(new NoteModule());

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<Arguments> call) {
        if (call.args().path().equals("/unseen")) {
            return new ObservationMethod.Known<>(new State(Optional.empty(), true));
        }
        return new ObservationMethod.Direct<>(host -> {
            if (call.args().path().equals("/forbidden")) {
                throw Failure.of(Failure.Kind.FAILED, "cannot look").why("permission denied");
            }
            return new State(
                    text(host, call.args().path()),
                    call.args().needs().isEmpty()
                            || text(host, call.args().needs().get()).isPresent());
        });
    }

    private static Optional<String> text(HostAccess host, String path) throws Failure, InterruptedException {
        return host.read(path, 1000).map(b -> new String(b, StandardCharsets.UTF_8));
    }

    @Override
    public State predict(State observed, ModuleCall<Arguments> call, List<Act> earlier) {
        return new State(
                observed.text(),
                observed.needed()
                        || earlier.stream()
                                .anyMatch(a -> Optional.of(a.subject())
                                        .equals(call.args().needs())));
    }

    @Override
    public boolean changesAnything(ModuleCall<Arguments> call, List<Act> acts) {
        return call.args().text().equals("a program");
    }

    @Override
    public Change<State> diff(State state, ModuleCall<Arguments> call) {
        if (!state.needed()) {
            return new Change.Blocked<>("it needs another note", "write that first");
        }
        if (call.args().text().equals("impossible")) {
            return new Change.Blocked<>("it cannot be written", "", Change.Lifted.BY_ACTS);
        }
        if (call.args().text().equals("out of reach")) {
            return new Change.Blocked<>("nothing leads there", "", Change.Lifted.BY_PROGRAMS);
        }
        if (call.args().text().equals("unwanted")) {
            return new Change.Blocked<>("nobody wants it", "", Change.Lifted.BY_RESULTS);
        }
        if (state.text().equals(Optional.of(call.args().text()))) {
            return new Change.None<>();
        }
        Act act = Act.quiet(Act.Kind.CREATE, call.args().path(), "note");
        return new Change.Some<>(List.of(act), new State(Optional.of(call.args().text()), true), Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act) {
        throw new IllegalStateException("a plan does nothing");
    }

    @Override
    public Undo undo(State before, ModuleCall<Arguments> call, Change.Some<State> change) {
        return call.args().path().startsWith("/tmp")
                ? new Undo.Impossible("nobody keeps notes in /tmp")
                : new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<Arguments> call) {
        return fields("text", state);
    }

    @Override
    public Value.MapValue facts(State state) {
        return fields("note.text", state);
    }

    private static Value.MapValue fields(String name, State state) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        state.text().ifPresent(t -> fields.put(name, new Value.Text(t)));
        return new Value.MapValue(fields);
    }
}
