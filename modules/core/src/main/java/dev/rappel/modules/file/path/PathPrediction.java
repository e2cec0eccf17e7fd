package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Predicts the state of a path after the planned actions of earlier tasks have run. */
public final class PathPrediction {
    private final HostPath written;
    private final boolean follow;
    private final List<Act> done = new ArrayList<>();
    private final Map<String, Upload> waiting = new HashMap<>();
    private final Optional<PathEntry.Owned> first;
    private HostPath path;
    private PathState state;

    private PathPrediction(HostPath written, boolean follow, PathState state) {
        this.written = written;
        this.follow = follow;
        this.path = state.place().orElse(written);
        this.first = state.at().permissions();
        this.state = state;
    }

    /**
     * Replays earlier acts on the observed state.
     *
     * @param written the path as given in the task; comparisons use canonical paths
     * @param follow whether a symbolic link at the path itself is followed
     */
    public static PathState of(PathState observed, HostPath written, boolean follow, List<Act> earlier) {
        PathPrediction replay = new PathPrediction(written, follow, observed);
        for (Act act : earlier) {
            if (replay.state.place().isPresent()) {
                replay.act(act);
                replay.done.add(act);
            }
        }
        return replay.state;
    }

    /** Like {@link #of}, and also resolves a requested owner or group that the acts create. */
    public static PathState withAccounts(PathState observed, HostPath written, boolean follow, List<Act> earlier) {
        return PlannedAccount.resolve(of(observed, written, follow, earlier), earlier);
    }

    /**
     * Whether the acts may add entries to a directory or change their permissions. Commands and
     * services are assumed to write anywhere.
     */
    public static boolean mayFill(HostPath directory, List<Act> earlier) {
        return earlier.stream()
                .filter(act -> act.kind().changes() && act.kind() != Act.Kind.REMOVE)
                .anyMatch(act -> !act.place().startsWith("/")
                        || act.place().startsWith(directory.text() + "/")
                        || act.effects(FileEffect.Unpacked.class)
                                .anyMatch(archive -> archive.directory().isIn(directory)));
    }

    /** Whether an act may change paths that it does not name, as a command, a package or a service may. */
    public static boolean mayChangeAnyPath(Act act) {
        return act.kind().changes() && act.effects(FileEffect.class).findAny().isEmpty() && !uploadsSubject(act);
    }

    /** Whether an act uploads the file that is its subject. */
    public static boolean uploadsSubject(Act act) {
        return act.steps().stream()
                .anyMatch(step ->
                        step instanceof Step.Put(Upload file) && file.target().equals(act.subject()));
    }

    private void act(Act act) {
        boolean known = false;
        for (Step step : act.steps()) {
            if (step instanceof Step.Put(Upload upload)) {
                put(act, upload);
                known = true;
            }
        }
        for (FileEffect effect : act.effects(FileEffect.class).toList()) {
            apply(act, effect);
            known = true;
        }
        if (!known && act.subject().startsWith("/")) {
            other(act);
        }
    }

    /**
     * Applies an action planned by a non-file module, for which only the affected path and the kind of change are
     * known.
     */
    private void other(Act act) {
        HostPath subject;
        try {
            subject = HostPath.of("path", act.place());
        } catch (IllegalArgumentException e) {
            return;
        }
        switch (act.kind()) {
            case CREATE -> {
                if (!subject.isRoot() && !path.isRoot() && subject.isIn(path.parent())) {
                    state = state.above(path.parent(), true);
                }
            }
            case REMOVE -> applyRemoval(subject, subject);
            case CHANGE, INTERRUPT, CHECK, ASK -> {}
        }
    }

    private void apply(Act act, FileEffect effect) {
        switch (effect) {
            case FileEffect.DirectoryCreated(HostPath made, var permissions) ->
                directory(place(act, made.text()), permissions);
            case FileEffect.Written(HostPath there, PathEntry.RegularFile file) -> {
                if (place(act, there.text()).equals(path)) {
                    state = state.at(file);
                }
            }
            case FileEffect.Unpacked archive -> {
                if (archive.affects(path)) {
                    state = state.place(Optional.empty());
                }
            }
            case FileEffect.PermissionsSet(HostPath there, var permissions) -> {
                HostPath place = place(act, there.text());
                if (place.equals(path)) {
                    state = state.at(state.at().with(permissions));
                }
                if (place.equals(state.above().path())) {
                    markWritable(permissions.letsWrite(state.me()));
                    state = state.above(state.above().with(permissions));
                } else if (state.above().path().isIn(place)) {
                    state = state.above(state.above().below(permissions));
                }
            }
            case FileEffect.PermissionsSetRecursively(HostPath directory, String owner) -> {
                String me = Long.toString(state.me().uid());
                markWritable(
                        state.above().path().isIn(place(act, directory.text())) && owner.split(":", -1)[0].equals(me));
            }
            case FileEffect.LinkOwnerSet(HostPath link, var permissions) -> {
                if (state.at() instanceof PathEntry.Link
                        && place(act, link.text()).equals(path)) {
                    state = state.at(state.at().with(permissions));
                }
            }
            case FileEffect.Modified(HostPath modified) -> {
                if (path.isIn(modified) && !(state.at() instanceof PathEntry.Absent)) {
                    state = state.place(Optional.empty());
                }
            }
            case PlannedLink(String link, String target) -> link(new HostPath(link), place(act, link), target);
            case FileEffect.BackedUp _ -> {}
            case FileEffect.Removed(HostPath gone) -> applyRemoval(gone, place(act, gone.text()));
            case FileEffect.Moved(HostPath from, HostPath to) -> {
                Upload fresh = waiting.get(from.text());
                if (fresh != null && place(act, to.text()).equals(path)) {
                    state = state.at(uploaded(fresh));
                }
            }
        }
    }

    /**
     * Returns the action's canonical path if the given path is the action's subject, and otherwise the given path.
     */
    private static HostPath place(Act act, String path) {
        return new HostPath(path.equals(act.subject()) ? act.place() : path);
    }

    /**
     * Returns the predicted path rewritten to go through {@code place}, the canonical location of {@code subject}, so
     * that a link at that location is not resolved. Returns empty if the predicted path does not pass through {@code
     * subject}.
     */
    private Optional<HostPath> by(HostPath subject, HostPath place) {
        if (path.isIn(place)) {
            return Optional.of(path);
        }
        return written.isIn(subject)
                ? Optional.of(new HostPath(
                        place.text() + written.text().substring(subject.text().length())))
                : Optional.empty();
    }

    private void link(HostPath subject, HostPath link, String target) {
        Optional<HostPath> by = by(subject, link);
        if (by.filter(link::equals).isPresent() && !follow) {
            state = state.at(new PathEntry.Link(state.own(0777), target));
        } else {
            by.map(p -> target + p.text().substring(link.text().length()))
                    .map(link.parent()::leadsTo)
                    .ifPresent(this::redirectTo);
        }
    }

    /**
     * Redirects the prediction to a link's target. The target was not observed, so its state is
     * known only if the plan itself creates it.
     */
    private void redirectTo(HostPath there) {
        boolean made = done.stream()
                .filter(act -> act.kind() == Act.Kind.CREATE)
                .anyMatch(act -> (there.text() + "/").startsWith(act.place() + "/"));
        path = there;
        state = made
                ? of(
                        state.place(Optional.of(there))
                                .at(new PathEntry.Absent())
                                .above(new HostPath("/"), false),
                        there,
                        follow,
                        done)
                : state.place(Optional.empty());
    }

    private void put(Act act, Upload upload) {
        waiting.put(upload.target(), upload);
        if (place(act, upload.target()).equals(path)) {
            state = state.at(uploaded(upload));
        }
    }

    private PathEntry uploaded(Upload upload) {
        PathEntry.Owned own = state.own(Integer.parseInt(upload.mode(), 8));
        return new PathEntry.RegularFile(
                upload.owner().map(ids -> ids(own, ids)).orElse(own),
                upload.content().size(),
                Optional.of(upload.content().sha256()),
                new UploadedContent(upload.content()).text());
    }

    /** Applies the creation of a directory, including missing parents with the same permissions. */
    private void directory(HostPath directory, PathEntry.Owned permissions) {
        if (directory.isIn(path) && state.at() instanceof PathEntry.Absent) {
            state = state.at(new PathEntry.Directory(permissions));
        }
        HostPath shared = path.parent();
        while (!directory.isIn(shared)) {
            shared = shared.parent();
        }
        if (shared.depth() > state.above().path().depth()) {
            state = state.above(state.above()
                    .directory(shared, permissions.letsWrite(state.me()))
                    .with(permissions));
        }
    }

    /** Marks the parent as writable if an earlier task makes it so. */
    private void markWritable(boolean writable) {
        if (writable && state.above().isDirectory()) {
            state = state.above(state.above().path(), true);
        }
    }

    private void applyRemoval(HostPath subject, HostPath what) {
        Optional<HostPath> by = by(subject, what);
        if (by.isPresent()) {
            path = by.get();
            state = state.place(by).at(new PathEntry.Absent());
            if (!state.above().path().equals(what.parent())) {
                state = state.above(what.parent(), state.me().isRoot());
            }
        }
    }

    /** Applies numeric IDs, using the names that the host reported for them where available. */
    private PathEntry.Owned ids(PathEntry.Owned own, String ids) {
        int colon = ids.indexOf(':');
        if (colon < 0 || !ids.chars().allMatch(c -> c == ':' || (c >= '0' && c <= '9'))) {
            return own;
        }
        long uid = Long.parseLong(ids.substring(0, colon));
        long gid = Long.parseLong(ids.substring(colon + 1));
        String user = uid == own.uid()
                ? own.user()
                : state.owner()
                        .filter(o -> o.uid() == uid)
                        .map(PathState.Account::user)
                        .or(() -> first.filter(f -> f.uid() == uid).map(PathEntry.Owned::user))
                        .orElse(Long.toString(uid));
        String group = gid == own.gid()
                ? own.group()
                : state.group()
                        .filter(g -> g.gid() == gid)
                        .or(() -> state.owner().filter(o -> o.gid() == gid))
                        .map(PathState.Account::group)
                        .or(() -> first.filter(f -> f.gid() == gid).map(PathEntry.Owned::group))
                        .orElse(Long.toString(gid));
        return new PathEntry.Owned(uid, gid, user, group, own.mode());
    }
}
