package dev.rappel.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.PathUndo;
import dev.rappel.modules.file.path.PlannedLink;
import dev.rappel.modules.file.path.UploadedContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Plans the changes that {@code file} makes to a path, and their rollback. */
public record PathChangePlanner(HostPath path, FileArguments args) {
    private static final int DEFAULT_MODE = 0755;

    /** The maximum number of entries whose permissions are recorded for rollback. */
    private static final int MAX_RECORDED_ENTRIES = 2000;

    /** Plans the removal of a path. */
    public static PathChangePlanner removal(HostPath path) {
        return of(path, Optional.of(FileArguments.State.ABSENT), Optional.empty(), Optional.empty());
    }

    /** Plans a link that may replace a file, with the owner and group that the state requests. */
    public static PathChangePlanner link(HostPath path, String target) {
        return of(path, Optional.of(FileArguments.State.LINK), Optional.of(target), Optional.empty());
    }

    /** Plans the mode of an existing path, with the owner and group that the state requests. */
    public static PathChangePlanner permissions(HostPath path, int mode) {
        return of(path, Optional.empty(), Optional.empty(), Optional.of(new FileMode(mode)));
    }

    private static PathChangePlanner of(
            HostPath path, Optional<FileArguments.State> state, Optional<String> target, Optional<FileMode> mode) {
        return new PathChangePlanner(
                path,
                new FileArguments(
                        path.text(),
                        state,
                        target,
                        Optional.empty(),
                        Optional.empty(),
                        mode,
                        /* recurse= */ false,
                        /* force= */ true,
                        /* follow= */ true,
                        Optional.empty(),
                        Optional.empty()));
    }

    public Change<PathState> diff(PathState state) {
        if (state.place().isEmpty()) {
            return FileOwnership.unpredictable(path).blocked();
        }
        if (args.kind() == FileArguments.State.ABSENT) {
            return absent(state);
        }
        Optional<FileOwnership.Obstacle> unknown = args.ownership().obstacle(state);
        if (unknown.isPresent()) {
            return unknown.get().blocked();
        }
        return switch (args.kind()) {
            case FILE -> file(state);
            case TOUCH -> state.at() instanceof PathEntry.Absent ? empty().diff(state) : file(state);
            case DIRECTORY -> directory(state);
            case LINK -> link(state, args.src().orElse(""));
            case ABSENT -> throw new IllegalStateException("handled above");
        };
    }

    private Change<PathState> absent(PathState state) {
        if (state.at() instanceof PathEntry.Absent) {
            return new Change.None<>();
        }
        if (!state.mayReplace()) {
            return FileOwnership.unwritable(path, state).blocked();
        }
        if (!state.within().isEmpty()) {
            return new Change.Blocked<>(
                    "`%s` is not permitted to remove the contents of %s"
                            .formatted(
                                    state.me().user(), state.within().getFirst().path()),
                    "add `become: true` to the task");
        }
        Act act = Act.quiet(Act.Kind.REMOVE, path.text(), state.at().noun(), PathChangeSteps.moveAside(path))
                .withEffects(List.of(new FileEffect.Removed(path)))
                .withDetails(Map.of("before", summary(state.at())));
        return some(act, state.at(new PathEntry.Absent()));
    }

    /** Summarizes a file system entry for the details of a planned action. */
    private static String summary(PathEntry entry) {
        return switch (entry) {
            case PathEntry.Absent _ -> "absent";
            case PathEntry.RegularFile _ -> "file";
            case PathEntry.Directory _ -> "directory";
            case PathEntry.Link link -> "link:" + link.target();
            case PathEntry.Other _ -> "other";
        };
    }

    private static Change<PathState> some(Act act, PathState expected) {
        return new Change.Some<>(List.of(expected.placed(act)), expected, Set.of());
    }

    private Change<PathState> wrongKind(PathState state) {
        return new Change.Blocked<>(
                path.text() + " is " + state.at().noun(),
                "remove it in an earlier task: `file: {path: " + path.text() + ", state: absent}`",
                Change.Lifted.BY_PROGRAMS);
    }

    /** The empty file that {@code state: touch} creates. */
    private FilePlacement empty() {
        return new FilePlacement(
                path, UploadedContent.of(new Value.Text("")), args.ownership(), Optional.empty(), false);
    }

    private Change<PathState> file(PathState state) {
        return switch (state.at()) {
            case PathEntry.Absent _ ->
                new Change.Blocked<>(
                        "no such file: " + path.text(),
                        "create it with `copy` or `template`; `file` only sets its permissions",
                        Change.Lifted.BY_PROGRAMS);
            case PathEntry.Directory directory when allowsDirectory() -> planOwnership(state, directory.owned());
            case PathEntry.Directory _, PathEntry.Link _ ->
                new Change.Blocked<>(
                        path.text() + " is " + state.at().noun(),
                        "use `state: directory` or `state: link`",
                        Change.Lifted.BY_PROGRAMS);
            case PathEntry.RegularFile plain -> planOwnership(state, plain.owned());
            case PathEntry.Other other -> planOwnership(state, other.owned());
        };
    }

    /** Whether the task sets permissions on any existing path, including a directory. */
    private boolean allowsDirectory() {
        return args.state().isEmpty() || args.kind() == FileArguments.State.TOUCH;
    }

    private Change<PathState> directory(PathState state) {
        return switch (state.at()) {
            case PathEntry.Absent _ -> {
                if (!state.above().isDirectory()) {
                    yield new Change.Blocked<>(
                            state.above().path().text() + " is not a directory",
                            "correct `path`",
                            Change.Lifted.BY_PROGRAMS);
                }
                if (!state.mayReplace()) {
                    yield FileOwnership.unwritable(path, state).blocked();
                }
                PathEntry.Owned owned = args.ownership().fresh(state, DEFAULT_MODE);
                yield some(createDirectory(path, owned), state.at(new PathEntry.Directory(owned)));
            }
            case PathEntry.Directory directory -> planOwnership(state, directory.owned());
            case PathEntry.RegularFile _, PathEntry.Link _, PathEntry.Other _ -> wrongKind(state);
        };
    }

    /** Returns the act that creates a directory and its missing parents. */
    public static Act createDirectory(HostPath path, PathEntry.Owned owned) {
        String description = "new directory, " + FileOwnership.describe(owned);
        return Act.quiet(Act.Kind.CREATE, path.text(), description, PathChangeSteps.directory(path, owned))
                .withEffects(List.of(new FileEffect.DirectoryCreated(path, owned)));
    }

    private Change<PathState> link(PathState state, String target) {
        PathEntry.Owned owned = args.ownership().fresh(state, 0777);
        String description = switch (state.at()) {
            case PathEntry.Absent _ -> "link → " + target;
            case PathEntry.Link(var _, String now) -> now.equals(target) ? "" : "link " + now + " → " + target;
            case PathEntry.RegularFile _ when args.force() -> "a file → a link to " + target;
            case PathEntry.RegularFile _, PathEntry.Directory _, PathEntry.Other _ -> "no";
        };
        if (description.equals("no")) {
            return state.at() instanceof PathEntry.RegularFile
                    ? new Change.Blocked<>(
                            path.text() + " is a file",
                            "set `force: true` to replace it with the link",
                            Change.Lifted.BY_PROGRAMS)
                    : wrongKind(state);
        }
        boolean createsLink = !description.isEmpty();
        List<Step> steps = new ArrayList<>();
        if (state.at() instanceof PathEntry.RegularFile) {
            steps.add(PathChangeSteps.moveAside(path));
        }
        List<String> descriptions = new ArrayList<>();
        if (createsLink) {
            if (!state.hasParentDirectory()) {
                return new Change.Blocked<>(
                        "no such directory: " + path.parent().text(), "create it first", Change.Lifted.BY_PROGRAMS);
            }
            if (!state.mayReplace()) {
                return FileOwnership.unwritable(path, state).blocked();
            }
            descriptions.add(description);
        }
        // A recreated link belongs to the task's user; its mode is irrelevant.
        PathEntry.Owned now =
                state.at() instanceof PathEntry.Link link && !createsLink ? link.owned() : state.own(0777);
        PathEntry.Owned then =
                createsLink ? owned : args.ownership().on(now, state).mode(now.mode());
        boolean chown = now.uid() != then.uid() || now.gid() != then.gid();
        if (!createsLink) {
            descriptions.addAll(FileOwnership.differences(now, then));
        } else if (chown || !(state.at() instanceof PathEntry.Link)) {
            descriptions.add(FileOwnership.names(then));
        }
        // Whether a new link inherits a setgid directory's group depends on where it is staged.
        boolean setsOwner =
                chown || (createsLink && state.above().inheritedGroup().isPresent());
        if (setsOwner) {
            Optional<FileOwnership.Obstacle> forbidden = FileOwnership.forbidden(path, now, then, state);
            if (forbidden.isPresent()) {
                return forbidden.get().blocked();
            }
        }
        if (createsLink) {
            steps.add(PathChangeSteps.link(path, target, setsOwner ? Optional.of(then.ids()) : Optional.empty()));
        } else if (setsOwner) {
            steps.add(PathChangeSteps.run(PathChangeSteps.LINK_OWNER, path.text(), then.ids()));
        }
        if (steps.isEmpty()) {
            return new Change.None<>();
        }
        Act.Kind kind = state.at() instanceof PathEntry.Absent ? Act.Kind.CREATE : Act.Kind.CHANGE;
        return some(
                Act.quiet(kind, path.text(), String.join(", ", descriptions), steps.toArray(Step[]::new))
                        .withEffects(createsLink ? List.of(new PlannedLink(path.text(), target)) : List.of())
                        .withDetails(Map.of(
                                "before",
                                summary(state.at()),
                                "target",
                                target,
                                "permissions",
                                FileOwnership.summary(then))),
                state.at(new PathEntry.Link(then, target)));
    }

    private Change<PathState> planOwnership(PathState state, PathEntry.Owned now) {
        if (state.withinLater()) {
            return new Change.Blocked<>(
                    "earlier tasks may add files to " + path.text(), "run those first", Change.Lifted.BY_ACTS);
        }
        PathEntry.Owned then = args.ownership().on(now, state);
        List<String> descriptions = FileOwnership.differences(now, then);
        Optional<FileOwnership.Obstacle> forbidden = FileOwnership.forbidden(path, now, then, state);
        if (forbidden.isPresent()) {
            return forbidden.get().blocked();
        }
        List<Step> steps = new ArrayList<>();
        List<FileEffect> effects = new ArrayList<>();
        if (!descriptions.isEmpty()) {
            steps.add(PathChangeSteps.setPermissions(path, then));
            effects.add(new FileEffect.PermissionsSet(path, then));
        }
        if (!state.within().isEmpty()) {
            int count = state.within().size();
            descriptions.add(
                    (state.withinCut() ? "more than " : "") + count + (count == 1 ? " entry" : " entries") + " in it");
            steps.add(PathChangeSteps.within(
                    path, args.mode().map(m -> PathChangeSteps.octal(m.bits())).orElse(""), owner(state)));
            effects.add(new FileEffect.PermissionsSetRecursively(path, owner(state)));
        }
        if (steps.isEmpty()) {
            return new Change.None<>();
        }
        return some(
                Act.quiet(
                                Act.Kind.CHANGE,
                                path.text(),
                                String.join(", ", descriptions) + describeLinkTarget(state),
                                steps.toArray(Step[]::new))
                        .withEffects(effects)
                        .withDetails(Map.of(
                                "permissions_before",
                                FileOwnership.summary(now),
                                "permissions",
                                FileOwnership.summary(then),
                                "recursive",
                                Boolean.toString(!state.within().isEmpty()))),
                state.at(state.at().with(then)).settled());
    }

    /**
     * Returns a message suffix that names the link target whose permissions change, if the path is a symbolic link.
     */
    private String describeLinkTarget(PathState state) {
        return state.place()
                .filter(place -> !place.equals(path))
                .map(place -> ", on the link's target " + place.text())
                .orElse("");
    }

    private static String owner(PathState state) {
        String owner = state.owner().map(o -> Long.toString(o.uid())).orElse("");
        return owner + state.group().map(g -> ":" + g.gid()).orElse("");
    }

    public Undo undo(PathState before) {
        if (args.kind() == FileArguments.State.TOUCH && before.at() instanceof PathEntry.Absent) {
            return empty().undo(before);
        }
        boolean hasMore = before.withinCut() || before.within().size() > MAX_RECORDED_ENTRIES;
        if (args.kind() != FileArguments.State.ABSENT && hasMore) {
            return new Undo.Impossible("the permissions of more than "
                    + MAX_RECORDED_ENTRIES
                    + " entries in "
                    + path.text()
                    + " are not recorded for rollback");
        }
        HostPath place = before.place().orElse(path);
        return switch (args.kind()) {
            case ABSENT -> PathUndo.of(place, PathUndo.Original.removed(before), PathUndo.Written.NOTHING, false);
            case LINK ->
                PathUndo.of(
                        place,
                        before.at() instanceof PathEntry.RegularFile
                                ? PathUndo.Original.removed(before)
                                : PathUndo.Original.replaced(before, false),
                        PathUndo.Written.link(args.src().orElse("")),
                        false);
            case FILE, TOUCH, DIRECTORY ->
                before.at()
                        .permissions()
                        .map(old -> PathUndo.ofPermissions(
                                place, old, args.ownership().on(old, before), before.within()))
                        .orElseGet(() -> PathUndo.ofDirectories(
                                place.missing(before.above().path())));
        };
    }
}
