package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PlannedLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A path whose content an act changes, whichever module has planned it.
 *
 * @param path the path as the task names it
 * @param place the path with links resolved
 * @param before its previous content; empty if unknown
 * @param after its new content, likewise
 * @param sha256 the digest of its new content, which may be known although the content is not
 */
record FileChange(
        Kind kind,
        HostPath path,
        HostPath place,
        Optional<String> before,
        Optional<String> after,
        Optional<String> sha256) {
    enum Kind {
        /** The path is new, or may be. */
        CREATE,
        REPLACE,
        /** The path is removed, with everything below it. */
        REMOVE
    }

    /** Returns what an act changes, apart from permissions and timestamps. */
    static List<FileChange> of(Act act) {
        Kind write = act.kind() == Act.Kind.CREATE ? Kind.CREATE : Kind.REPLACE;
        List<FileChange> changes = new ArrayList<>();
        for (Step step : act.steps()) {
            if (step instanceof Step.Put(Upload upload) && upload.target().equals(act.subject())) {
                changes.add(at(act, write, new HostPath(upload.target())));
            }
        }
        for (FileEffect effect : act.effects(FileEffect.class).toList()) {
            switch (effect) {
                case FileEffect.Written(HostPath path, var _) -> changes.add(at(act, write, path));
                case FileEffect.Moved(var _, HostPath to) -> changes.add(at(act, write, to));
                case PlannedLink(String path, var _) -> changes.add(at(act, write, new HostPath(path)));
                case FileEffect.Removed(HostPath path) -> changes.add(at(act, Kind.REMOVE, path));
                case FileEffect.Unpacked(HostPath directory, var names) ->
                    names.stream().sorted().forEach(name -> changes.add(at(act, Kind.CREATE, directory.leadsTo(name))));
                default -> {}
            }
        }
        return changes.stream().distinct().toList();
    }

    private static FileChange at(Act act, Kind kind, HostPath path) {
        Optional<PathEntry.RegularFile> written = act.effects(FileEffect.Written.class)
                .filter(effect -> effect.path().equals(path))
                .map(FileEffect.Written::file)
                .findFirst();
        boolean isSubject = path.text().equals(act.subject());
        // The difference of a link is that of its target's name.
        Optional<Act.Difference> difference = act.difference()
                .filter(_ ->
                        isSubject && act.effects(PlannedLink.class).findAny().isEmpty());
        return new FileChange(
                kind,
                path,
                isSubject ? new HostPath(act.place()) : path,
                text(difference, Act.Difference::before),
                text(difference, Act.Difference::after).or(() -> written.flatMap(PathEntry.RegularFile::text)),
                written.flatMap(PathEntry.RegularFile::sha256));
    }

    private static Optional<String> text(Optional<Act.Difference> difference, Function<Act.Difference, Value> side) {
        return difference
                .map(side)
                .map(value -> value instanceof Value.Secret secret ? secret.reveal() : value)
                .flatMap(value -> value instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty());
    }

    /** Whether the change replaces or removes this path, or a directory or link that leads to it. */
    boolean covers(HostPath other) {
        return other.isIn(path) || other.isIn(place);
    }
}
