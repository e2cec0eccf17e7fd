package dev.rappel.modules.config;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.NewContent;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.PathUndo;
import dev.rappel.modules.file.path.UploadedContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the acts of one task together with their rollback. The first blocker wins. */
public final class ConfigChange {
    private final List<Act> acts = new ArrayList<>();
    private final List<Undo.Steps> undos = new ArrayList<>();
    private final List<Step> afterUndo = new ArrayList<>();
    private final ResultBuilder outcome = new ResultBuilder();
    private Optional<String> irreversible = Optional.empty();
    private Optional<Change.Blocked<Object>> blocker = Optional.empty();

    /** The result fields that describe a change, and cannot be derived from the state after it. */
    record Outcome(Value.MapValue fields) implements Effect {}

    /** The steps that revert the task's earlier acts if this one fails. */
    record RevertOnFailure(List<Step> steps) implements Effect {}

    /** Adds an act whose failure reverts the acts before it, even if the task tolerates failure. */
    public void addOrRevert(Act act) {
        acts.add(act.withAddedEffects(
                List.of(new RevertOnFailure(PathUndo.combine(undos).steps()))));
    }

    /** Makes the first act begin with this step, which {@code revert} undoes. */
    public void beginWith(Step step, Step revert) {
        Act act = acts.removeFirst();
        acts.addFirst(new Act(
                act.kind(),
                act.subject(),
                act.place(),
                act.description(),
                act.difference(),
                act.disrupts(),
                Stream.concat(Stream.of(step), act.steps().stream()).toList(),
                act.effects()));
        undos.addFirst(new Undo.Steps(List.of(revert)));
    }

    /** Adds an act with the steps that revert it. */
    public void add(Act act, Step... revert) {
        add(act, new Undo.Steps(List.of(revert)));
    }

    public void add(Act act, Undo.Steps undo) {
        acts.add(act);
        undos.add(undo);
    }

    /** Adds an act that makes the task's rollback impossible. */
    public void addIrreversible(Act act, String why) {
        acts.add(act);
        irreversible = Optional.of(why);
    }

    /** Adds a step that a rollback runs after it has reverted all acts. */
    public void afterUndo(Step step) {
        afterUndo.add(step);
    }

    public void block(String why, String help, Change.Lifted lifted) {
        blocker = blocker.or(() -> Optional.of(new Change.Blocked<>(why, help, lifted)));
    }

    /** Blocks the acts added so far unless root runs them. {@code what} completes "only root may …". */
    public void requireRoot(boolean root, String what) {
        if (!root && !acts.isEmpty() && ScriptFactory.onlyRoot(what) instanceof Change.Blocked<Object> blocked) {
            blocker = Optional.of(blocked);
        }
    }

    /** Returns whether the file's text is known, and blocks the change if it is not. */
    public boolean requireReadable(ConfigFile file) {
        if (!file.isReadable()) {
            block(file.path().text() + " is not a small UTF-8 text file", "correct the file", Change.Lifted.BY_ACTS);
        }
        return file.isReadable();
    }

    /** Gives a file this text, and its ownership. */
    public void write(ConfigFile file, Value text) {
        write(file, UploadedContent.of(text));
    }

    /** Gives a file this content, and its ownership. */
    public void write(ConfigFile file, NewContent content) {
        PathState state = file.after(acts).state();
        FilePlacement placement =
                new FilePlacement(state.place().orElse(file.path()), content, file.ownership(), Optional.empty(), true);
        switch (placement.diff(state)) {
            case Change.None<PathState> _ -> {}
            case Change.Blocked<PathState> blocked -> block(blocked.why(), blocked.help(), blocked.lifted());
            case Change.Some<PathState> some -> {
                acts.addAll(some.acts());
                undos.add(placement.undo(state));
            }
        }
    }

    /** Removes a file if it exists. */
    public void remove(ConfigFile file) {
        if (file.state().at() instanceof PathEntry.Directory) {
            block(file.path().text() + " is a directory", "remove it with `file`", Change.Lifted.BY_ACTS);
        } else if (file.exists()) {
            HostPath path = file.path();
            add(
                    Act.quiet(Act.Kind.REMOVE, path.text(), file.state().at().noun(), PathChangeSteps.moveAside(path))
                            .withEffects(List.of(new FileEffect.Removed(path))),
                    PathUndo.of(path, PathUndo.Original.removed(file.state()), PathUndo.Written.NOTHING, false));
        }
    }

    /** Creates the directory of a file, and its parents, if it is missing. */
    public void createParent(ConfigFile file, PathEntry.Owned permissions) {
        PathState state = file.after(acts).state();
        if (state.hasParentDirectory() || state.place().isEmpty()) {
            return;
        }
        HostPath directory = state.place().get().parent();
        add(
                Act.quiet(
                                Act.Kind.CREATE,
                                directory.text(),
                                "new directory, " + FileOwnership.describe(permissions),
                                PathChangeSteps.directory(directory, permissions))
                        .withEffects(List.of(new FileEffect.DirectoryCreated(directory, permissions))),
                PathUndo.ofDirectories(directory.missing(state.above().path())));
    }

    /** Adds an effect to the last act, if there is one. */
    public void declare(Effect effect) {
        if (!acts.isEmpty()) {
            acts.add(acts.removeLast().withAddedEffects(List.of(effect)));
        }
    }

    /** Returns the builder of the task's result. */
    public ResultBuilder outcome() {
        return outcome;
    }

    public boolean isEmpty() {
        return acts.isEmpty();
    }

    <S> Change<S> toChange(S state) {
        if (blocker.isPresent()) {
            return DelegatedCalls.convert(blocker.get(), _ -> state);
        }
        declare(new Outcome(outcome.fields()));
        return acts.isEmpty() ? new Change.None<>() : new Change.Some<>(acts, state, Set.of());
    }

    Undo toUndo() {
        if (irreversible.isPresent()) {
            return new Undo.Impossible(irreversible.get());
        }
        return PathUndo.combine(Stream.concat(Stream.of(new Undo.Steps(afterUndo)), undos.stream())
                .toList());
    }
}
