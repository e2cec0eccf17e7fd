package dev.rappel.modules.file.ansible;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.platform.RandomHex;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathUndo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Creates a temporary file or directory. Its name is chosen before the act, so that the rollback can name it. */
public final class TempfileModule implements Module<TempfileArguments, TempfileModule.State> {
    public static final ModuleSpec<TempfileArguments> SPEC = ModuleSpec.of(
                    "tempfile", TempfileArguments.class, """
        Creates a private file or directory with a random name, on every run. Remove it with \
        `file` when it is no longer needed.\
        """, """
        - tempfile: {state: directory, prefix: build.}
          register: build
        """)
            .results(Outputs.text("path", "The new file or directory."));

    private static final String FIND = ScriptFactory.text(TempfileModule.class, "temporary-directory.sh");
    private static final String CREATE = ScriptFactory.text(TempfileModule.class, "create-temporary.sh");

    /** The number of random characters in a name. */
    private static final int RANDOM_LENGTH = 8;

    /**
     * @param path the entry that the task has created or will create; empty if its directory is not writable
     * @param created whether the task has created it and it still exists
     */
    record State(Optional<HostPath> path, boolean created) {}

    private record Created(HostPath path) implements Effect {}

    @Override
    public ModuleSpec<TempfileArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<TempfileArguments> call) {
        TempfileArguments args = call.args();
        SequencedMap<String, Value> environment = call.texts("environment", args.environment());
        Optional<HostPath> done = call.done().flatMap(TempfileModule::pathIn);
        Optional<HostPath> earlier = done.or(() -> call.resumed().flatMap(TempfileModule::pathIn));
        return ExpandedPath.observe(args.path().stream().toList(), environment, paths -> {
            Script script = ScriptFactory.reading(
                    FIND,
                    paths.isEmpty() ? "" : paths.getFirst().location().text(),
                    done.map(HostPath::text).orElse(""));
            return new ObservationMethod.Scripted<>(
                    new Script(FIND, script.parameters(), environment, script.deadline(), script.impact()), reply -> {
                        Map<String, String> output =
                                ScriptFactory.parseOutput(reply, "cannot find a temporary directory");
                        Optional<HostPath> fresh = Optional.ofNullable(output.get("directory"))
                                .map(directory -> new HostPath("/")
                                        .leadsTo(directory)
                                        .in(name(args, RandomHex.of(RANDOM_LENGTH / 2))));
                        return new State(earlier.or(() -> fresh), output.containsKey("exists"));
                    });
        });
    }

    private static Optional<HostPath> pathIn(Value.MapValue recorded) {
        return recorded.fields().get("path") instanceof Value.Text(String path)
                ? Optional.of(new HostPath(path))
                : Optional.empty();
    }

    private static String name(TempfileArguments args, String middle) {
        return args.prefix() + middle + args.suffix();
    }

    private static boolean isDirectory(ModuleCall<TempfileArguments> call) {
        return call.args().state() == TempfileArguments.State.DIRECTORY;
    }

    @Override
    public Change<State> diff(State state, ModuleCall<TempfileArguments> call) {
        if (state.created()) {
            return new Change.None<>();
        }
        if (state.path().isEmpty()) {
            return new Change.Blocked<>(
                    call.args().path().orElse("/tmp") + " is not a writable directory",
                    "correct `path`, or create the directory first",
                    Change.Lifted.BY_ACTS);
        }
        HostPath path = state.path().get();
        String kind = isDirectory(call) ? "directory" : "file";
        Act act = Act.quiet(
                        Act.Kind.CREATE,
                        path.parent()
                                .in(name(call.args(), "X".repeat(RANDOM_LENGTH)))
                                .text(),
                        "temporary " + kind,
                        ScriptFactory.step(
                                CREATE, path.text(), kind, call.resumed().isPresent() ? "resumed" : "new"))
                .withEffects(List.of(new Created(path), new FileEffect.Modified(path)))
                .withDetails(Map.of("state", kind));
        return new Change.Some<>(List.of(act), new State(state.path(), true), Set.of("path"));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<TempfileArguments> call, Act act)
            throws Failure, InterruptedException {
        var _ = Module.super.act(host, call, act);
        return result(new State(act.effects(Created.class).findFirst().map(Created::path), true), call);
    }

    /** A resumed run uses the same name, because the killed run may have created the entry. */
    @Override
    public ObservationMethod<Optional<ResumePoint>> resumePoint(ModuleCall<TempfileArguments> call, Act act) {
        return new ObservationMethod.Known<>(act.effects(Created.class)
                .findFirst()
                .map(created -> new ResumePoint(Map.of("path", created.path().text()), Duration.ZERO)));
    }

    @Override
    public Undo undo(State before, ModuleCall<TempfileArguments> call, Change.Some<State> change) {
        HostPath path = before.path().orElseThrow();
        return isDirectory(call)
                ? PathUndo.ofDirectories(List.of(path))
                : PathUndo.of(path, PathUndo.Original.ABSENT, PathUndo.Written.file(Sha256.of(new byte[0])), false);
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<TempfileArguments> call) {
        return new ResultBuilder()
                .put("path", state.path().orElseThrow().text())
                .fields();
    }
}
