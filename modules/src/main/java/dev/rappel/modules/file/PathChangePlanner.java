package dev.rappel.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The changes of {@code file} to a path, and their rollback. */
record PathChangePlanner(HostPath path, FileArguments args) {
    private static final int USUAL_MODE = 0755;

    /** More than this is not remembered one by one. */
    private static final int MOST_WITHIN = 2000;

    Change<PathState> diff(PathState state) {
        if (state.place().isEmpty()) {
            return FileOwnership.unseen(path).blocked();
        }
        if (args.kind() == FileArguments.State.ABSENT) {
            return absent(state);
        }
        Optional<FileOwnership.Obstacle> unknown = args.rights().obstacle(state);
        if (unknown.isPresent()) {
            return unknown.get().blocked();
        }
        return switch (args.kind()) {
            case FILE -> file(state);
            case TOUCH ->
                    state.at() instanceof PathEntry.Absent ? empty().diff(state) : file(state);
            case DIRECTORY -> folder(state);
            case LINK -> link(state, args.src().orElse(""));
            case ABSENT -> throw new IllegalStateException("seen to above");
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
                    "`%s` may not remove what is in %s"
                            .formatted(state.me().user(), state.within().getFirst().path()),
                    "add `become: true` to the task");
        }
        Act act =
                Act.quiet(
                                Act.Kind.REMOVE,
                                path.text(),
                                state.at().noun(),
                                PathChangeSteps.aside(path))
                        .having(List.of(new FileEffect.Removed(path)))
                        .detailing(Map.of("before", summary(state.at())));
        return some(act, state.at(new PathEntry.Absent()));
    }

    /** What is at a path, for the details of an act. */
    private static String summary(PathEntry entry) {
        return switch (entry) {
            case PathEntry.Absent _ -> "absent";
            case PathEntry.Plain _ -> "file";
            case PathEntry.Folder _ -> "directory";
            case PathEntry.Link link -> "link:" + link.target();
            case PathEntry.Other _ -> "other";
        };
    }

    private static Change<PathState> some(Act act, PathState promised) {
        return new Change.Some<>(List.of(promised.placed(act)), promised, Set.of());
    }

    private Change<PathState> wrongKind(PathState state) {
        return new Change.Blocked<>(
                path.text() + " is " + state.at().noun(),
                "remove it first, with a task of its own: `file: {path: "
                        + path.text()
                        + ", state: absent}`",
                Change.Lifted.BY_PROGRAMS);
    }

    /** The file that is made where there is none. */
    private FilePlacement empty() {
        return new FilePlacement(
                path,
                UploadedContent.of(new Value.Text("")),
                args.rights(),
                Optional.empty(),
                false);
    }

    private Change<PathState> file(PathState state) {
        return switch (state.at()) {
            case PathEntry.Absent _ ->
                    new Change.Blocked<>(
                            "there is no file " + path.text(),
                            "make it with `copy` or `template`; `file` only sets its rights",
                            Change.Lifted.BY_PROGRAMS);
            case PathEntry.Folder folder when mayBeFolder() -> rights(state, folder.owned());
            case PathEntry.Folder _, PathEntry.Link _ ->
                    new Change.Blocked<>(
                            path.text() + " is " + state.at().noun(),
                            "say `state: directory` or `state: link`",
                            Change.Lifted.BY_PROGRAMS);
            case PathEntry.Plain plain -> rights(state, plain.owned());
            case PathEntry.Other other -> rights(state, other.owned());
        };
    }

    /** Whether the task is about the rights of whatever is there. */
    private boolean mayBeFolder() {
        return args.state().isEmpty() || args.kind() == FileArguments.State.TOUCH;
    }

    private Change<PathState> folder(PathState state) {
        return switch (state.at()) {
            case PathEntry.Absent _ -> {
                if (!state.above().isFolder()) {
                    yield new Change.Blocked<>(
                            state.above().path().text() + " is not a folder",
                            "correct `path`",
                            Change.Lifted.BY_PROGRAMS);
                }
                if (!state.mayReplace()) {
                    yield FileOwnership.unwritable(path, state).blocked();
                }
                PathEntry.Owned owned = args.rights().fresh(state, USUAL_MODE);
                Act act =
                        Act.quiet(
                                        Act.Kind.CREATE,
                                        path.text(),
                                        "new folder, " + FileOwnership.describe(owned),
                                        PathChangeSteps.folder(path, owned))
                                .having(List.of(new FileEffect.FolderMade(path, owned)));
                yield some(act, state.at(new PathEntry.Folder(owned)));
            }
            case PathEntry.Folder folder -> rights(state, folder.owned());
            case PathEntry.Plain _, PathEntry.Link _, PathEntry.Other _ -> wrongKind(state);
        };
    }

    private Change<PathState> link(PathState state, String target) {
        PathEntry.Owned owned = args.rights().fresh(state, 0777);
        String words =
                switch (state.at()) {
                    case PathEntry.Absent _ -> "link → " + target;
                    case PathEntry.Link(var _, String now) ->
                            now.equals(target) ? "" : "link " + now + " → " + target;
                    case PathEntry.Plain _ when args.force() -> "a file → a link to " + target;
                    case PathEntry.Plain _, PathEntry.Folder _, PathEntry.Other _ -> "no";
                };
        if (words.equals("no")) {
            return state.at() instanceof PathEntry.Plain
                    ? new Change.Blocked<>(
                            path.text() + " is a file",
                            "say `force: true` where the link is to take its place",
                            Change.Lifted.BY_PROGRAMS)
                    : wrongKind(state);
        }
        List<Step> steps = new ArrayList<>();
        if (state.at() instanceof PathEntry.Plain) {
            steps.add(PathChangeSteps.aside(path));
        }
        List<String> said = new ArrayList<>();
        if (!words.isEmpty()) {
            if (!state.hasFolder()) {
                return new Change.Blocked<>(
                        "there is no folder " + path.parent().text(),
                        "make it first",
                        Change.Lifted.BY_PROGRAMS);
            }
            if (!state.mayReplace()) {
                return FileOwnership.unwritable(path, state).blocked();
            }
            said.add(words);
            steps.add(PathChangeSteps.link(path, target));
        }
        // A link that is made anew is mine; its mode means nothing.
        PathEntry.Owned now =
                state.at() instanceof PathEntry.Link link && words.isEmpty()
                        ? link.owned()
                        : state.own(0777);
        PathEntry.Owned then =
                words.isEmpty() ? args.rights().on(now, state).mode(now.mode()) : owned;
        boolean chown = now.uid() != then.uid() || now.gid() != then.gid();
        if (words.isEmpty()) {
            said.addAll(FileOwnership.differences(now, then));
        } else if (chown || !(state.at() instanceof PathEntry.Link)) {
            said.add(FileOwnership.names(then));
        }
        // Whether a new link inherits a setgid directory's group depends on where it is staged.
        if (chown || (!words.isEmpty() && state.above().inheritedGroup().isPresent())) {
            Optional<FileOwnership.Obstacle> forbidden =
                    FileOwnership.forbidden(path, now, then, state);
            if (forbidden.isPresent()) {
                return forbidden.get().blocked();
            }
            steps.add(PathChangeSteps.run(PathChangeSteps.LINK_OWNER, path.text(), then.ids()));
        }
        if (steps.isEmpty()) {
            return new Change.None<>();
        }
        Act.Kind kind = state.at() instanceof PathEntry.Absent ? Act.Kind.CREATE : Act.Kind.CHANGE;
        return some(
                Act.quiet(kind, path.text(), String.join(", ", said), steps.toArray(Step[]::new))
                        .having(
                                words.isEmpty()
                                        ? List.of()
                                        : List.of(new PlannedLink(path.text(), target)))
                        .detailing(
                                Map.of(
                                        "before",
                                        summary(state.at()),
                                        "target",
                                        target,
                                        "permissions",
                                        FileOwnership.summary(then))),
                state.at(new PathEntry.Link(then, target)));
    }

    private Change<PathState> rights(PathState state, PathEntry.Owned now) {
        if (state.withinLater()) {
            return new Change.Blocked<>(
                    "earlier tasks may put things into " + path.text(),
                    "run those first",
                    Change.Lifted.BY_ACTS);
        }
        PathEntry.Owned then = args.rights().on(now, state);
        List<String> said = FileOwnership.differences(now, then);
        Optional<FileOwnership.Obstacle> forbidden =
                FileOwnership.forbidden(path, now, then, state);
        if (forbidden.isPresent()) {
            return forbidden.get().blocked();
        }
        List<Step> steps = new ArrayList<>();
        List<FileEffect> effects = new ArrayList<>();
        if (!said.isEmpty()) {
            steps.add(PathChangeSteps.rights(path, then));
            effects.add(new FileEffect.RightsSet(path, then));
        }
        if (!state.within().isEmpty()) {
            int many = state.within().size();
            said.add(
                    (state.withinCut() ? "more than " : "")
                            + many
                            + (many == 1 ? " thing" : " things")
                            + " in it");
            steps.add(
                    PathChangeSteps.within(
                            path,
                            args.mode().map(m -> PathChangeSteps.octal(m.bits())).orElse(""),
                            owner(state)));
            effects.add(new FileEffect.RightsSetWithin(path, owner(state)));
        }
        if (steps.isEmpty()) {
            return new Change.None<>();
        }
        return some(
                Act.quiet(
                                Act.Kind.CHANGE,
                                path.text(),
                                String.join(", ", said) + elsewhere(state),
                                steps.toArray(Step[]::new))
                        .having(effects)
                        .detailing(
                                Map.of(
                                        "permissions_before",
                                        FileOwnership.summary(now),
                                        "permissions",
                                        FileOwnership.summary(then),
                                        "recursive",
                                        Boolean.toString(!state.within().isEmpty()))),
                state.at(state.at().with(then)).settled());
    }

    /** The target whose rights change, if a link leads there. */
    private String elsewhere(PathState state) {
        return state.place()
                .filter(place -> !place.equals(path))
                .map(place -> ", of " + place.text() + ", where it leads")
                .orElse("");
    }

    private static String owner(PathState state) {
        String owner = state.owner().map(o -> Long.toString(o.uid())).orElse("");
        return owner + state.group().map(g -> ":" + g.gid()).orElse("");
    }

    Undo undo(PathState before) {
        if (args.kind() == FileArguments.State.TOUCH && before.at() instanceof PathEntry.Absent) {
            return empty().undo(before);
        }
        boolean more = before.withinCut() || before.within().size() > MOST_WITHIN;
        if (args.kind() != FileArguments.State.ABSENT && more) {
            return new Undo.Impossible(
                    "the rights of more than "
                            + MOST_WITHIN
                            + " things in "
                            + path.text()
                            + " are not remembered one by one");
        }
        return new Undo.Steps(
                back(before),
                List.of(),
                args.kind() == FileArguments.State.ABSENT || isReplacedByLink(before)
                        ? List.of(PathChangeSteps.forget(path))
                        : List.of());
    }

    private boolean isReplacedByLink(PathState before) {
        return args.kind() == FileArguments.State.LINK && before.at() instanceof PathEntry.Plain;
    }

    private List<Step> linkBack(PathState before, String written) {
        if (before.at() instanceof PathEntry.Link(var owned, String target)) {
            return List.of(
                    PathChangeSteps.linkBack(path, target, written),
                    PathChangeSteps.run(PathChangeSteps.LINK_OWNER, path.text(), owned.ids()));
        }
        Step gone = PathChangeSteps.run(PathChangeSteps.LINK_GONE, path.text(), written);
        return isReplacedByLink(before)
                ? List.of(gone, PathChangeSteps.asideBack(path))
                : List.of(gone);
    }

    private List<Step> back(PathState before) {
        return switch (args.kind()) {
            case ABSENT -> List.of(PathChangeSteps.asideBack(path));
            case LINK -> linkBack(before, args.src().orElse(""));
            case FILE, TOUCH, DIRECTORY -> {
                if (before.at() instanceof PathEntry.Absent) {
                    yield List.of(
                            PathChangeSteps.run(
                                    PathChangeSteps.FOLDERS_GONE,
                                    before
                                            .place()
                                            .orElse(path)
                                            .missing(before.above().path())
                                            .stream()
                                            .map(HostPath::text)
                                            .toArray(String[]::new)));
                }
                List<Step> steps = new ArrayList<>();
                if (!before.within().isEmpty()) {
                    steps.add(PathChangeSteps.withinBack(before.within()));
                }
                before.at().rights().ifPresent(o -> steps.add(PathChangeSteps.rights(path, o)));
                yield List.copyOf(steps);
            }
        };
    }
}
