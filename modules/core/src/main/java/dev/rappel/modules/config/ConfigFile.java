package dev.rappel.modules.config;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.FileMode;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import java.util.List;
import java.util.Optional;

/** A small text file on a host. A symbolic link to it is followed. */
public record ConfigFile(HostPath path, FileOwnership ownership, PathState state) {
    /** Reads a file, whose owner and mode become {@code ownership} when it is written. */
    public static ConfigFile observe(HostAccess host, String path, FileOwnership ownership)
            throws Failure, InterruptedException {
        HostPath checked;
        try {
            checked = HostPath.of("path", path);
        } catch (IllegalArgumentException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read " + path).why(String.valueOf(e.getMessage()));
        }
        PathQuery query = new PathQuery(
                checked, true, Optional.of(PathQuery.Wanted.anything(PathQuery.EDIT_LIMIT)), ownership, false);
        return new ConfigFile(checked, ownership, query.read(host.run(query.script())));
    }

    public static ConfigFile observe(HostAccess host, String path) throws Failure, InterruptedException {
        return observe(host, path, FileOwnership.ANY);
    }

    /** Returns an ownership that sets only the mode. */
    public static FileOwnership mode(FileMode mode) {
        return new FileOwnership(Optional.empty(), Optional.empty(), Optional.of(mode));
    }

    /** Predicts the file after these acts. */
    public ConfigFile after(List<Act> earlier) {
        return new ConfigFile(path, ownership, PathPrediction.of(state, path, true, earlier));
    }

    public ConfigFile with(FileOwnership other) {
        return new ConfigFile(path, other, state);
    }

    public boolean exists() {
        return !(state.at() instanceof PathEntry.Absent);
    }

    /** Whether {@link #text} is all that is at the path. */
    public boolean isReadable() {
        return state.place().isPresent()
                && (!exists()
                        || (state.at() instanceof PathEntry.RegularFile file
                                && file.text().isPresent()));
    }

    /** Returns the content, or an empty string if the file is missing or not {@link #isReadable readable}. */
    public String text() {
        return state.at() instanceof PathEntry.RegularFile file ? file.text().orElse("") : "";
    }

    public boolean isObservedByRoot() {
        return state.me().uid() == 0;
    }
}
