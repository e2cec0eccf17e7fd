package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the undos of changes to paths, with their inspections. None of them destroys data:
 *
 * <ul>
 *   <li>An entry is deleted only if it is <em>disposable</em>: as the change wrote it and, if it was copied from
 *       another file on the host, still equal to that file.
 *   <li>A new entry that is not disposable is kept, unless the engine has it saved. One that has to make way for a backup is saved.
 *   <li>Without the backup, the undo fails and changes nothing.
 * </ul>
 *
 * <p>The parameters are journalled, so they hold neither content nor the hash of a secret.
 */
public final class PathUndo {
    private static final String COMPARE = BackupScripts.load("path-change.sh");
    private static final String RESTORE =
            BackupScripts.UNDO_FUNCTIONS + PathChangeSteps.MAKE_LINK + COMPARE + BackupScripts.load("restore-path.sh");
    private static final String INSPECT = BackupScripts.FUNCTIONS
            + BackupScripts.INSPECTION_FUNCTIONS
            + COMPARE
            + BackupScripts.load("inspect-path.sh");
    private static final String REMOVE_DIRECTORIES = BackupScripts.REPORT + BackupScripts.load("remove-directories.sh");
    private static final String INSPECT_NEW = BackupScripts.INSPECTION_FUNCTIONS + BackupScripts.load("inspect-new.sh");
    private static final String INSPECT_PERMISSIONS =
            BackupScripts.REPORT + BackupScripts.load("inspect-permissions.sh");

    /** The index of the first parameter of {@code path-change.sh} that describes the {@link Written} entry. */
    private static final int WRITTEN_PARAMETERS = 5;

    private PathUndo() {}

    /**
     * What was at a path before a change.
     *
     * @param tree whether it is a directory that the change removes with its contents
     * @param backedUp whether the change makes a backup of it
     */
    public record Original(String fingerprint, String mode, String ids, boolean tree, boolean backedUp) {
        public static final Original ABSENT = new Original("absent", "", "", false, false);

        /** Describes the entry that a change overwrites. A secret file is identified by its stamp, not by its hash. */
        public static Original replaced(PathState state, boolean secret) {
            return switch (state.at()) {
                case PathEntry.Absent _ -> ABSENT;
                case PathEntry.Link(var owned, String target) ->
                    new Original("link:" + target, "", owned.ids(), false, false);
                case PathEntry.RegularFile file ->
                    new Original(
                            file.sha256()
                                    .filter(_ -> !secret)
                                    .map("file:"::concat)
                                    .orElse("stamp:" + state.stamp()),
                            PathChangeSteps.octal(file.owned()),
                            file.owned().ids(),
                            false,
                            true);
                case PathEntry.Directory _, PathEntry.Other _ ->
                    throw new IllegalStateException("cannot roll back a blocked change");
            };
        }

        /** Describes an overwritten file by its {@link PathState#stamp} alone. */
        public static Original stamped(String stamp) {
            return new Original("stamp:" + stamp, "", "", false, true);
        }

        /** Describes the entry that {@link PathChangeSteps#moveAside} removes. */
        public static Original removed(PathState state) {
            return new Original("moved:" + state.stamp(), "", "", state.at() instanceof PathEntry.Directory, true);
        }
    }

    /**
     * What a change leaves at a path.
     *
     * @param source the file on the host that it is a copy of; empty if it has none
     */
    public record Written(String fingerprint, String source) {
        public static final Written NOTHING = new Written("absent", "");

        /** A file whose hash is on the host, from {@link BackupScripts#backUpAndNote}. */
        public static final Written NOTED = new Written("noted", "");

        public static Written file(String sha256) {
            return new Written("file:" + sha256, "");
        }

        public static Written link(String target) {
            return new Written("link:" + target, "");
        }

        /** A file that is disposable only while it has the same content as the source. */
        public static Written copyOf(HostPath source) {
            return new Written("copy", source.text());
        }

        public static Written hardLinkTo(HostPath source) {
            return new Written("hardlink", source.text());
        }

        Written from(HostPath origin) {
            return new Written(fingerprint, origin.text());
        }
    }

    /**
     * Returns the undo of a change that creates, replaces or removes an entry.
     *
     * @param secret whether the backup must be deleted at the end of the run
     */
    public static Undo.Steps of(HostPath path, Original original, Written written, boolean secret) {
        String[] parameters = {
            path.text(),
            original.tree() ? treeSubject(path) : path.text(),
            original.fingerprint(),
            original.mode(),
            original.ids(),
            written.fingerprint(),
            written.source()
        };
        boolean leavesBackup = original.backedUp()
                || written.fingerprint().equals(Written.NOTED.fingerprint())
                || !written.source().isEmpty();
        return new Undo.Steps(
                List.of(PathChangeSteps.run(RESTORE, parameters), inspection(INSPECT, parameters)),
                List.of(),
                leavesBackup ? List.of(BackupScripts.tidy(path, secret)) : List.of());
    }

    /** Returns the undo of creating directories, which are given deepest first. */
    public static Undo.Steps ofDirectories(List<HostPath> created) {
        String[] paths = created.stream().map(HostPath::text).toArray(String[]::new);
        return new Undo.Steps(List.of(PathChangeSteps.run(REMOVE_DIRECTORIES, paths), inspection(INSPECT_NEW, paths)));
    }

    /** Returns the inspection of a new directory. */
    public static Step inspectNew(String subject) {
        return inspection(INSPECT_NEW, subject);
    }

    /** Returns the undo of changing the permissions of a path, and of these entries within it. */
    public static Undo.Steps ofPermissions(
            HostPath path, PathEntry.Owned before, PathEntry.Owned after, List<PathState.Within> within) {
        List<String> parameters = new ArrayList<>(List.of(
                within.isEmpty() ? path.text() : treeSubject(path),
                after.ids(),
                PathChangeSteps.octal(after),
                before.ids(),
                PathChangeSteps.octal(before),
                path.text()));
        within.forEach(entry -> parameters.addAll(List.of(entry.ids(), entry.mode(), entry.path())));
        List<Step> steps = new ArrayList<>();
        if (!within.isEmpty()) {
            steps.add(PathChangeSteps.withinBack(within));
        }
        steps.add(PathChangeSteps.setPermissions(path, before));
        steps.add(inspection(INSPECT_PERMISSIONS, parameters.toArray(String[]::new)));
        return new Undo.Steps(steps);
    }

    /** Returns the subject that stands for a directory with everything in it. */
    public static String treeSubject(HostPath directory) {
        return directory.isRoot() ? "/" : directory.text() + "/";
    }

    public static Step inspection(String script, String... parameters) {
        return UndoInspection.step(((Step.Run) PathChangeSteps.run(script, parameters)).script());
    }

    /**
     * Combines the undos of the acts of one change, which are given oldest first. A change has one backup and one
     * inspection for each path, so acts on the same path are reverted as one, from the last state to the first.
     */
    public static Undo.Steps combine(List<Undo.Steps> parts) {
        Map<Value, List<Value>> lastWritten = new HashMap<>();
        parts.stream()
                .flatMap(part -> part.steps().stream())
                .flatMap(step -> scriptOf(step, RESTORE).stream())
                .map(Script::parameters)
                .forEach(all -> lastWritten.put(all.getFirst(), all.subList(WRITTEN_PARAMETERS, all.size())));
        Set<Value> restored = new HashSet<>();
        Set<Value> inspected = new HashSet<>();
        List<Step> steps = new ArrayList<>();
        List<Step> inspections = new ArrayList<>();
        for (Undo.Steps part : parts) {
            List<Step> own = new ArrayList<>();
            for (Step step : part.steps()) {
                if (UndoInspection.isInspection(step)) {
                    if (inspected.add(firstParameter(step))) {
                        inspections.add(withWritten(step, INSPECT, lastWritten));
                    }
                } else if (scriptOf(step, RESTORE).isEmpty() || restored.add(firstParameter(step))) {
                    own.add(withWritten(step, RESTORE, lastWritten));
                }
            }
            steps.addAll(0, own);
        }
        steps.addAll(inspections);
        return new Undo.Steps(
                steps,
                List.of(),
                parts.stream().flatMap(part -> part.tidy().stream()).distinct().toList());
    }

    private static Optional<Script> scriptOf(Step step, String text) {
        return step instanceof Step.Run(Script script) && script.text().equals(text)
                ? Optional.of(script)
                : Optional.empty();
    }

    private static Value firstParameter(Step step) {
        return ((Step.Run) step).script().parameters().getFirst();
    }

    private static Step withWritten(Step step, String text, Map<Value, List<Value>> lastWritten) {
        return scriptOf(step, text)
                .<Step>map(script -> {
                    List<Value> parameters = Stream.concat(
                                    script.parameters().stream().limit(WRITTEN_PARAMETERS),
                                    lastWritten.getOrDefault(firstParameter(step), List.of()).stream())
                            .toList();
                    return new Step.Run(
                            new Script(text, parameters, script.environment(), script.deadline(), script.impact()));
                })
                .orElse(step);
    }
}
