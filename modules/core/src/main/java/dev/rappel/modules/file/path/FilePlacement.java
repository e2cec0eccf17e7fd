package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Emptying;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.CommandLineSplitter;
import dev.rappel.modules.ResultBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The desired content and permissions of a file. Implements the logic shared by {@code copy} and {@code template}.
 *
 * @param validate a command that validates the new file, with {@code %s} for its path
 * @param force whether to replace an existing file
 * @param finish a step that gives the staged file, which is private until then, its attributes and final mode
 */
public record FilePlacement(
        HostPath dest,
        NewContent content,
        FileOwnership ownership,
        Optional<List<String>> validate,
        boolean force,
        Optional<Step> finish) {
    private static final int PRIVATE_MODE = 0600;
    private static final int DEFAULT_MODE = 0644;
    private static final String NEW_FILE = "%s";

    /**
     * Identifies a private key. A file containing one is never shown, even if it is not marked
     * secret.
     */
    private static final String PRIVATE_KEY_MARKER = "PRIVATE KEY-----";

    public FilePlacement(
            HostPath dest,
            NewContent content,
            FileOwnership ownership,
            Optional<List<String>> validate,
            boolean force) {
        this(dest, content, ownership, validate, force, Optional.empty());
    }

    /** Returns a copy that stages the file at {@link HostPath#stagingPath} and runs this step on it. */
    public FilePlacement finishedBy(Step step) {
        return new FilePlacement(dest, content, ownership, validate, force, Optional.of(step));
    }

    private boolean isStaged() {
        return validate.isPresent() || finish.isPresent();
    }

    public PathQuery query() {
        return new PathQuery(
                dest,
                false,
                Optional.of(new PathQuery.Wanted(content.sha256(), content.size(), PathQuery.TEXT_LIMIT)),
                ownership,
                false);
    }

    public Change<PathState> diff(PathState state) {
        if (keepsExisting(state)) {
            return new Change.None<>();
        }
        Optional<FileOwnership.Obstacle> obstacle = obstacle(state);
        if (obstacle.isPresent()) {
            return obstacle.get().blocked();
        }
        PathEntry.Owned after = after(state);
        boolean same = isWanted(state.at());
        List<String> words = new ArrayList<>();
        if (!same) {
            words.add(describeContent(state.at(), withInheritedGroup(state, after)));
        }
        if (state.at() instanceof PathEntry.RegularFile plain) {
            words.addAll(FileOwnership.differences(plain.owned(), after));
            if (words.isEmpty()) {
                return new Change.None<>();
            }
            Optional<FileOwnership.Obstacle> forbidden = FileOwnership.forbidden(dest, plain.owned(), after, state);
            if (same && forbidden.isPresent()) {
                return forbidden.get().blocked();
            }
        }
        PathEntry.RegularFile expected =
                new PathEntry.RegularFile(after, content.size(), Optional.of(content.sha256()), Optional.empty());
        Act act = new Act(
                        state.at() instanceof PathEntry.Absent ? Act.Kind.CREATE : Act.Kind.CHANGE,
                        dest.text(),
                        String.join(", ", words),
                        same ? Optional.empty() : difference(state.at()),
                        false,
                        same ? List.of(PathChangeSteps.setPermissions(dest, after)) : steps(state, after))
                .withEffects(effects(same, expected))
                .withDetails(details(state.at(), after))
                .withAddedEffects(emptying(state).stream().toList());
        if (!same && (state.isPrivate() || HiddenContent.isPrivate(after.mode()))) {
            act = act.withAddedEffects(List.of(HiddenContent.PRIVATE_FILE));
        }
        return new Change.Some<>(
                List.of(state.placed(act)),
                state.at(expected),
                content.sha256().isEmpty() ? Set.of("sha256") : Set.of());
    }

    /**
     * Returns the attributes that, in addition to the diff, are compared with a saved plan to detect drift. Omits the
     * hashes of secret content, because a short secret could be guessed from its hash.
     */
    private Map<String, String> details(PathEntry before, PathEntry.Owned after) {
        Map<String, String> details = new HashMap<>();
        boolean hashed = !isSecret(before) && !isWanted(before);
        details.put("permissions", FileOwnership.summary(after));
        if (hashed) {
            details.put("sha256", content.sha256());
        }
        if (before instanceof PathEntry.RegularFile plain) {
            details.put("permissions_before", FileOwnership.summary(plain.owned()));
            if (hashed && difference(before).isEmpty()) {
                details.put("sha256_before", plain.sha256().orElse(""));
            }
        }
        return details;
    }

    private Optional<Emptying> emptying(PathState state) {
        return content.size() == 0
                        && state.at() instanceof PathEntry.RegularFile file
                        && file.size() > 0
                        && !isSecret(file)
                ? Optional.of(new Emptying(state.stamp().replaceFirst("/.*", ""), file.size()))
                : Optional.empty();
    }

    private boolean keepsExisting(PathState state) {
        return !force
                && state.place().isPresent()
                && (state.at() instanceof PathEntry.RegularFile || state.at() instanceof PathEntry.Link);
    }

    private Optional<FileOwnership.Obstacle> obstacle(PathState state) {
        if (state.place().isEmpty()) {
            return Optional.of(FileOwnership.unpredictable(dest));
        }
        NearestParent above = state.above();
        if (!above.isDirectory()) {
            return Optional.of(new FileOwnership.Obstacle(
                    above.path().text() + " is not a directory", "correct `dest`", Change.Lifted.BY_PROGRAMS));
        }
        if (!state.hasParentDirectory()) {
            return Optional.of(FileOwnership.noDirectory(dest.parent()));
        }
        if (state.at() instanceof PathEntry.Directory || state.at() instanceof PathEntry.Other) {
            return Optional.of(new FileOwnership.Obstacle(
                    dest.text() + " is " + state.at().noun(),
                    state.at() instanceof PathEntry.Directory
                            ? "`dest` must include the file name, as in `"
                                    + dest.in("NAME").text()
                                    + "`"
                            : "correct `dest`",
                    Change.Lifted.NEVER));
        }
        Optional<FileOwnership.Obstacle> unknown = ownership.obstacle(state);
        if (unknown.isPresent()) {
            return unknown;
        }
        if (isWanted(state.at())) {
            return Optional.empty();
        }
        return state.mayReplace() ? checkDiskSpace(above) : Optional.of(FileOwnership.unwritable(dest, state));
    }

    /**
     * Checks that there is enough free disk space. The old file is kept until the new one is complete, so the full
     * size of the new file must be available.
     */
    private Optional<FileOwnership.Obstacle> checkDiskSpace(NearestParent above) {
        long size = content.size();
        long free = above.free().orElse(size);
        return free >= size
                ? Optional.empty()
                : Optional.of(new FileOwnership.Obstacle(
                        "%s has %s free, but %s needs %s"
                                .formatted(
                                        above.path().text(),
                                        QuantityText.size(free),
                                        dest.text(),
                                        QuantityText.size(size)),
                        "free up disk space and try again",
                        Change.Lifted.BY_PROGRAMS));
    }

    private boolean isWanted(PathEntry entry) {
        return entry.sha256().equals(Optional.of(content.sha256()));
    }

    /**
     * Returns the permissions that the file will have. Only root can assign a file to another user, so a non-root
     * user becomes the owner of any file they replace.
     */
    private PathEntry.Owned after(PathState state) {
        if (!(state.at() instanceof PathEntry.RegularFile plain)) {
            return ownership.fresh(state, DEFAULT_MODE);
        }
        return isWanted(plain) || state.me().isRoot()
                ? ownership.on(plain.owned(), state)
                : ownership.fresh(state, plain.owned().mode());
    }

    private boolean needsChown(PathState state, PathEntry.Owned after) {
        return after.uid() != state.me().uid()
                || after.gid() != state.me().gid()
                || (ownership.group().isPresent()
                        && state.above().inheritedGroup().isPresent());
    }

    /** Applies the group of a setgid parent directory, which a new file inherits unless chown is run. */
    private PathEntry.Owned withInheritedGroup(PathState state, PathEntry.Owned after) {
        return state.above()
                .inheritedGroup()
                .filter(_ -> !needsChown(state, after))
                .map(group -> after.group(group.gid(), group.group()))
                .orElse(after);
    }

    private String describeContent(PathEntry before, PathEntry.Owned after) {
        String size = content.describe();
        if (before instanceof PathEntry.Absent) {
            return "new, " + size + ", " + FileOwnership.describe(after);
        }
        if (!(before instanceof PathEntry.RegularFile plain)) {
            return "replaces " + before.noun() + " with a file, " + size + ", " + FileOwnership.describe(after);
        }
        if (isSecret(before)) {
            return "content, secret";
        }
        Optional<String> text = content.text();
        if (plain.text().isPresent() && text.isPresent()) {
            long old = plain.text().get().lines().count();
            long fresh = text.get().lines().count();
            String lines = fresh == 1 && old == 1 ? " line" : " lines";
            return "content, " + (old == fresh ? fresh : old + " → " + fresh) + lines;
        }
        String old = content.size() < 0 ? size : QuantityText.size(plain.size());
        return "content, " + (old.equals(size) ? size : old + " → " + size);
    }

    private boolean isSecret(PathEntry before) {
        return content.secret()
                || content.text().filter(t -> t.contains(PRIVATE_KEY_MARKER)).isPresent()
                || (before instanceof PathEntry.RegularFile plain
                        && plain.text()
                                .filter(t -> t.contains(PRIVATE_KEY_MARKER))
                                .isPresent());
    }

    private Optional<Act.Difference> difference(PathEntry before) {
        Optional<String> old = before instanceof PathEntry.RegularFile plain ? plain.text() : Optional.of("");
        Optional<String> text = content.text();
        if (old.isEmpty() || text.isEmpty()) {
            return Optional.empty();
        }
        Value one = new Value.Text(old.get());
        Value other = new Value.Text(text.get());
        return Optional.of(
                isSecret(before)
                        ? new Act.Difference(new Value.Secret(one), new Value.Secret(other))
                        : new Act.Difference(one, other));
    }

    private List<FileEffect> effects(boolean same, PathEntry.RegularFile expected) {
        if (same) {
            return List.of(new FileEffect.PermissionsSet(dest, expected.owned()));
        }
        if (content.isFetched()) {
            return List.of(new FileEffect.Written(dest, expected));
        }
        if (finish.isPresent()) {
            return List.of(new FileEffect.Written(
                    dest,
                    new PathEntry.RegularFile(expected.owned(), expected.size(), expected.sha256(), content.text())));
        }
        return validate.isEmpty() ? List.of() : List.of(new FileEffect.Moved(dest.stagingPath(), dest));
    }

    private List<Step> steps(PathState state, PathEntry.Owned after) {
        List<Step> steps = new ArrayList<>();
        if (isNotedOnHost(state.at())) {
            steps.add(BackupScripts.backUpAndNote(dest, content.sha256()));
        } else if (state.at() instanceof PathEntry.RegularFile old) {
            steps.add(BackupScripts.backUp(dest, old.sha256().isPresent()));
        }

        HostPath target = isStaged() ? dest.stagingPath() : dest;
        steps.add(content.put(
                target,
                finish.isPresent() ? after.mode(PRIVATE_MODE) : after,
                needsChown(state, after) ? Optional.of(after.ids()) : Optional.empty(),
                target.equals(dest)));
        finish.ifPresent(steps::add);
        if (validate.isPresent()) {
            String[] words = validate.get().stream()
                    .map(w -> w.replace(NEW_FILE, target.text()))
                    .toArray(String[]::new);
            steps.add(PathChangeSteps.run(PathChangeSteps.VALIDATE, words));
        }
        if (isStaged()) {
            String move = content.sha256().isEmpty() ? PathChangeSteps.NOTE_AND_MOVE : PathChangeSteps.MOVE;
            String keep = finish.isPresent() ? "" : PathChangeSteps.KEEP_ATTRIBUTES;
            steps.add(PathChangeSteps.run(keep + move, target.text(), dest.text()));
        }
        return steps;
    }

    /** Whether the hash of the new content is kept out of the journal, because it is secret or not known yet. */
    private boolean isNotedOnHost(PathEntry before) {
        return isSecret(before) || content.sha256().isEmpty();
    }

    public Undo.Steps undo(PathState before) {
        HostPath path = before.place().orElse(dest);
        if (before.at() instanceof PathEntry.RegularFile plain && isWanted(plain)) {
            return PathUndo.ofPermissions(path, plain.owned(), after(before), List.of());
        }
        List<Step> steps = new ArrayList<>();
        if (finish.isPresent() && content.isFetched()) {
            // A download to the staging path has a temporary file of its own.
            steps.add(PathChangeSteps.run(
                    PathChangeSteps.REMOVE_STAGED,
                    dest.stagingPath().stagingPath().text()));
        }
        if (isStaged() || content.isFetched()) {
            steps.add(PathChangeSteps.run(
                    PathChangeSteps.REMOVE_STAGED, dest.stagingPath().text()));
        }
        boolean secret = isSecret(before.at());
        PathUndo.Written written =
                isNotedOnHost(before.at()) ? PathUndo.Written.NOTED : PathUndo.Written.file(content.sha256());
        Undo.Steps restore = PathUndo.of(
                path,
                // A log may grow until it is backed up, so its hash does not identify it.
                emptying(before).isPresent()
                        ? PathUndo.Original.removed(before)
                        : PathUndo.Original.replaced(before, secret),
                content.origin().map(written::from).orElse(written),
                secret);
        return PathUndo.combine(List.of(restore, new Undo.Steps(steps)));
    }

    public Value.MapValue result(PathState state) {
        ResultBuilder fields = new ResultBuilder().put("dest", dest.text());
        // A file that was left unchanged may have different content.
        Optional<PathEntry.RegularFile> own =
                state.at() instanceof PathEntry.RegularFile plain ? Optional.of(plain) : Optional.empty();
        fields.put("sha256", own.flatMap(PathEntry.RegularFile::sha256).orElse(content.sha256()));
        long size = own.map(PathEntry.RegularFile::size).orElse(content.size());
        if (size >= 0) {
            fields.put("size", size);
        }
        state.at().permissions().ifPresent(owned -> owned.addTo(fields));
        return fields.fields();
    }

    /** Splits the {@code validate} command into arguments. */
    public static Optional<List<String>> validation(Optional<String> command) {
        return command.map(c -> {
            List<String> words = CommandLineSplitter.split("validate", c);
            if (words.stream().noneMatch(w -> w.contains(NEW_FILE))) {
                throw new IllegalArgumentException(
                        "`validate` needs `" + NEW_FILE + "` as a placeholder for the new file's path");
            }
            return words;
        });
    }
}
