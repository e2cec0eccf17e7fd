package dev.rappel.modules.file.ansible;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostLocale;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.PathChangePlanner;
import dev.rappel.modules.file.path.AttributeSource;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.NearestParent;
import dev.rappel.modules.file.path.NewContent;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.PathUndo;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the acts of one task, their rollback and its result. Each operation sees the paths as the previous
 * operations leave them, computes the exact permissions that Ansible would give them, and passes those to the planner
 * of a native module.
 */
public final class PathPlan {
    /** Marks a field of the {@link #report} that is journalled but not registered. */
    public static final String INTERNAL_PREFIX = "_";

    private static final String VALIDATE = ScriptFactory.text(PathPlan.class, "validate.sh");
    private static final String BACKUP = ScriptFactory.text(PathPlan.class, "backup.sh");
    private static final int SETGID = 02000;

    private final PathSnapshot snapshot;
    private final FileAttributes attributes;
    private final ModuleCall<?> call;
    private final List<Act> acts = new ArrayList<>();
    private final List<Undo> undos = new ArrayList<>();
    private final Set<String> unknownFields = new HashSet<>();
    private final ResultBuilder result = new ResultBuilder();
    private final ResultBuilder report = new ResultBuilder();

    public PathPlan(PathSnapshot snapshot, FileAttributes attributes, ModuleCall<?> call) {
        this.snapshot = snapshot;
        this.attributes = attributes;
        this.call = call;
    }

    public PathSnapshot snapshot() {
        return snapshot;
    }

    /** Returns the state of a path after the acts so far. */
    public PathState state(PathQuery query) throws BlockedException {
        PathState state = PathPrediction.of(snapshot.state(query), query.path(), query.follow(), acts);
        if (state.place().isEmpty()) {
            throw new BlockedException(FileOwnership.unpredictable(query.path()));
        }
        return state;
    }

    /** Returns the canonical path. */
    public HostPath place(PathQuery query) throws BlockedException {
        return state(query).place().orElseThrow();
    }

    /** Creates a directory and its missing parents, or sets the permissions of an existing one. */
    public void ensureDirectory(PathQuery query, Permissions permissions) throws BlockedException {
        PathState state = state(query);
        switch (state.at()) {
            case PathEntry.Absent _ -> createDirectories(query, place(query), permissions, true);
            case PathEntry.Directory _ -> setPermissions(query, permissions);
            default ->
                throw new BlockedException(
                        query.path().text() + " already exists as " + state.at().noun(),
                        "remove it in an earlier task, or correct the path");
        }
    }

    /** Creates the missing parents of a path. */
    public void createParents(PathQuery query, Permissions permissions) throws BlockedException {
        if (state(query).at() instanceof PathEntry.Absent) {
            createDirectories(query, place(query).parent(), permissions, false);
        }
    }

    /**
     * @param stepwise whether each directory gets its permissions before the next is created, so that they determine
     *     the group that it inherits. Ansible does that in {@code file}, but not for the parents of a file
     */
    private void createDirectories(PathQuery query, HostPath deepest, Permissions permissions, boolean stepwise)
            throws BlockedException {
        PathState state = state(query);
        if (!state.above().isDirectory()) {
            throw new BlockedException(state.above().path().text() + " is not a directory", "correct the path");
        }
        List<HostPath> missing = deepest.missing(state.above().path()).reversed();
        if (missing.isEmpty()) {
            return;
        }
        if (!state.mayReplace()) {
            throw new BlockedException(FileOwnership.unwritable(deepest, state));
        }
        boolean inherits = state.above().inheritedGroup().isPresent();
        PathEntry.Owned initial = createdInPlace(query, permissions, true);
        // Directories that inherit together are one act: after an interruption between them, the next run would let
        // the inner ones inherit from the outer ones' final permissions.
        for (List<HostPath> directories :
                stepwise ? missing.stream().map(List::of).toList() : List.of(missing)) {
            PathEntry.Owned owned =
                    resolve(permissions, initial.mode(initial.mode() | (inherits ? SETGID : 0)), true, state);
            addDirectories(directories, owned);
            inherits = NearestParent.isSetgid(owned);
            PathEntry.Owned own = state.own(initial.mode());
            initial = inherits ? own.group(owned.gid(), owned.group()) : own;
        }
    }

    /** Adds the act that creates nested directories, which are given outermost first. */
    private void addDirectories(List<HostPath> directories, PathEntry.Owned owned) {
        add(
                PathChangePlanner.createDirectory(directories.getLast(), owned)
                        .withDetails(Map.of("permissions", FileOwnership.summary(owned))),
                PathUndo.ofDirectories(directories.reversed()));
    }

    /**
     * Returns the permissions that {@code mkdir} or {@code touch} give a new entry, which follow a default ACL instead
     * of the umask. Ansible applies the umask itself to the files that it moves into place.
     */
    public PathEntry.Owned createdInPlace(PathQuery query, Permissions permissions, boolean directory)
            throws BlockedException {
        PathState state = state(query);
        int mode = directory ? 0777 : 0666;
        DefaultAcl acl = snapshot.defaultAcls().get(query);
        if (acl == null) {
            return initial(state, mode);
        }
        if (acl.allowed().isEmpty()
                && !resolve(permissions, state.created(0), directory, state)
                        .equals(resolve(permissions, state.created(mode), directory, state))) {
            throw new BlockedException(
                    "cannot read the ACL that determines the mode of new entries in "
                            + state.above().path().text(),
                    "set an octal mode, or install GNU tar on the host");
        }
        return state.created(mode & acl.allowed().orElse(0));
    }

    /** Returns the permissions of a new entry with this mode, after the umask. */
    public PathEntry.Owned initial(PathState state, int mode) {
        return state.created(mode & ~snapshot.umask());
    }

    /** Applies permissions, provided that the owner and group exist. */
    public PathEntry.Owned resolve(Permissions permissions, PathEntry.Owned before, boolean directory, PathState state)
            throws BlockedException {
        Optional<FileOwnership.Obstacle> unknown = attributes.accounts().obstacle(state);
        if (unknown.isPresent()) {
            throw new BlockedException(unknown.get());
        }
        return permissions.apply(before, directory, state, snapshot.umask());
    }

    /** Returns the permissions that a file has after its content is replaced, before the task's are applied. */
    public PathEntry.Owned inherited(PathState state) {
        return state.rewritten(snapshot.umask());
    }

    /** Whether the path is a regular file with this content. */
    public boolean hasContent(PathQuery query, NewContent content) throws BlockedException {
        return state(query).at().sha256().equals(Optional.of(content.sha256()));
    }

    /**
     * Creates or replaces a file whose content differs. A replaced file keeps its extended attributes.
     *
     * @param backupField the result field for the name of the backup
     */
    public void write(
            PathQuery query, NewContent content, PathEntry.Owned owned, WriteOptions options, String backupField)
            throws BlockedException {
        write(query, content, owned, options, backupField, AttributeSource.replaced(query.path(), state(query)));
    }

    /** Creates or replaces a file, which gets the extended attributes of the given source. */
    public void write(
            PathQuery query,
            NewContent content,
            PathEntry.Owned owned,
            WriteOptions options,
            String backupField,
            Optional<AttributeSource> source)
            throws BlockedException {
        PathState state = state(query).requesting(owned);
        HostPath dest = query.follow() ? place(query) : query.path();
        FilePlacement placement = new FilePlacement(
                dest, content, FileOwnership.of(owned), FilePlacement.validation(options.validate()), true);
        if (source.isPresent()) {
            placement = placement.finishedBy(source.get().copyTo(dest.stagingPath(), owned));
        }
        for (Act act : acts(placement.diff(state))) {
            List<Step> steps = new ArrayList<>(act.steps());
            List<FileEffect> effects = new ArrayList<>();
            steps.replaceAll(step -> PathChangeSteps.isValidation(step) ? validation(options, dest) : step);
            if (options.backup() && !(state.at() instanceof PathEntry.Absent)) {
                String backup = snapshot.backupPath(query.path(), place(query)).text();
                steps.addFirst(PathChangeSteps.run(BACKUP, dest.text(), backup));
                effects.add(new FileEffect.BackedUp(new HostPath(backup)));
                undos.add(PathUndo.of(
                        new HostPath(backup), PathUndo.Original.ABSENT, PathUndo.Written.copyOf(dest), false));
                report.put(backupField, backup);
                unknownFields.add(backupField);
            }
            PathEntry.RegularFile file =
                    new PathEntry.RegularFile(owned, content.size(), Optional.of(content.sha256()), content.text());
            effects.add(new FileEffect.Written(dest, file));
            add(withSteps(act, steps).withAddedEffects(effects), placement.undo(state));
        }
    }

    private Step validation(WriteOptions options, HostPath dest) {
        HostPath staged = dest.stagingPath();
        List<Value> parameters = new ArrayList<>(List.of(new Value.Text(staged.text())));
        options.validation(staged).forEach(argument -> parameters.add(call.text("validate", argument)));
        return new Step.Run(new Script(
                HostLocale.script(attributes.environment().keySet()) + VALIDATE,
                parameters,
                call.texts("environment", attributes.environment()),
                attributes.deadline()));
    }

    /**
     * Sets the permissions of an existing entry. A link has only an owner and a group.
     *
     * @return whether they change
     */
    public boolean setPermissions(PathQuery query, Permissions permissions) throws BlockedException {
        PathState state = state(query);
        PathEntry.Owned before = state.at().permissions().orElseThrow();
        PathEntry.Owned owned = resolve(permissions, before, state.at() instanceof PathEntry.Directory, state);
        return state.at() instanceof PathEntry.Link link
                ? apply(query, state.requesting(owned), PathChangePlanner.link(query.path(), link.target()))
                : apply(query, state.requesting(owned), PathChangePlanner.permissions(query.path(), owned.mode()));
    }

    /** Creates a symbolic link, or replaces a link or a regular file with it. */
    public void link(PathQuery query, String target, Permissions permissions) throws BlockedException {
        PathState state = state(query);
        PathEntry.Owned before =
                state.at() instanceof PathEntry.Link link && link.target().equals(target)
                        ? link.owned()
                        : initial(state, 0777);
        PathEntry.Owned owned = resolve(permissions, before, false, state).mode(0777);
        var _ = apply(query, state.requesting(owned), PathChangePlanner.link(query.path(), target));
    }

    public void remove(PathQuery query) throws BlockedException {
        if (query.path().depth() <= 1) {
            throw new BlockedException(
                    "refusing to remove the top-level path " + query.path().text(),
                    "specify a path below it",
                    Change.Lifted.NEVER);
        }
        var _ = apply(query, state(query), PathChangePlanner.removal(query.path()));
    }

    private boolean apply(PathQuery query, PathState state, PathChangePlanner planner) throws BlockedException {
        Change<PathState> change = planner.diff(state);
        for (Act act : acts(change)) {
            // The effect of a link does not include its owner.
            List<FileEffect> effects = change instanceof Change.Some<PathState> some
                            && some.promised().at() instanceof PathEntry.Link link
                    ? List.of(new FileEffect.LinkOwnerSet(query.path(), link.owned()))
                    : List.of();
            add(act.withAddedEffects(effects), planner.undo(state));
        }
        return change instanceof Change.Some;
    }

    private static List<Act> acts(Change<PathState> change) throws BlockedException {
        return switch (change) {
            case Change.None<PathState> _ -> List.of();
            case Change.Some<PathState> some -> some.acts();
            case Change.Blocked<PathState>(String why, String help, var lifted) ->
                throw new BlockedException(why, help, lifted);
        };
    }

    public void add(Act act, Undo undo) {
        acts.add(withSteps(act, act.steps().stream().map(this::withDeadline).toList()));
        undos.add(undo);
    }

    /** Appends a step to the latest act. */
    public void append(Step step) {
        Act act = acts.removeLast();
        acts.add(withSteps(
                act,
                Stream.concat(act.steps().stream(), Stream.of(withDeadline(step)))
                        .toList()));
    }

    private Step withDeadline(Step step) {
        return step instanceof Step.Run(Script script)
                ? new Step.Run(
                        new Script(script.text(), script.parameters(), script.environment(), attributes.deadline()))
                : step;
    }

    private static Act withSteps(Act act, List<Step> steps) {
        return new Act(
                act.kind(),
                act.subject(),
                act.place(),
                act.description(),
                act.difference(),
                false,
                steps,
                act.effects());
    }

    public List<Act> acts() {
        return List.copyOf(acts);
    }

    public Undo undo() {
        List<Undo.Steps> parts = new ArrayList<>();
        for (Undo undo : undos) {
            if (!(undo instanceof Undo.Steps part)) {
                return undo;
            }
            parts.add(part);
        }
        return PathUndo.combine(parts);
    }

    /** The result fields that follow from the final state. */
    public ResultBuilder result() {
        return result;
    }

    /** The result fields that describe the change; they override those of {@link #result}. */
    public ResultBuilder report() {
        return report;
    }

    /** Declares a result field as known only after the change. */
    public void markUnknown(String field) {
        unknownFields.add(field);
    }

    public Set<String> unknownFields() {
        return Set.copyOf(unknownFields);
    }

    /** Adds the type and permissions of a path to the result, if it exists. */
    public void describe(PathQuery query) throws BlockedException {
        PathEntry entry = state(query).at();
        if (entry.permissions().filter(PathEntry.Owned::hasPlaceholderId).isPresent()) {
            unknownFields.addAll(List.of("uid", "gid"));
        }
        entry.permissions()
                .ifPresent(owned -> result.put("uid", owned.uid())
                        .put("gid", owned.gid())
                        .put("owner", owned.user())
                        .put("group", owned.group())
                        .put("mode", "0%03o".formatted(owned.mode())));
        result.put("state", entry.state());
        switch (entry) {
            case PathEntry.RegularFile file -> result.put("size", file.size());
            case PathEntry.Link link -> result.put("size", link.target().getBytes(StandardCharsets.UTF_8).length);
            case PathEntry.Other _ -> result.put("size", 0);
            case PathEntry.Directory _, PathEntry.Absent _ -> {}
        }
    }
}
