package dev.rappel.modules.file.archive;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathUndo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The undo of an extraction, under the rules of {@link PathUndo}. The host keeps a manifest of what was extracted, by
 * which the undo tells the entries that it may delete from those that have changed since.
 *
 * @param staged the temporary path of the archive, whose name identifies the extraction
 * @param source the archive, if it is a file on the host
 */
record ExtractionUndo(UnpackedState before, HostPath staged, Optional<String> source, Duration deadline) {
    /** The shell functions that an extraction script needs: {@code extract DIRECTORY COMMAND}. */
    static final String FUNCTIONS =
            BackupScripts.WRITING_FUNCTIONS + ShellResource.library("durable-trees.sh") + load("manifest.sh");

    /** Backs up the entries to be overwritten. $1 directory, $2 unused, then names of files and links in it. */
    static final String BACK_UP = FUNCTIONS + load("back-up.sh");

    private static final String PREPARE = FUNCTIONS + load("prepare.sh");
    private static final String ROLL_BACK = BackupScripts.UNDO_FUNCTIONS
            + ShellResource.library("durable-trees.sh")
            + load("manifest.sh")
            + load("roll-back.sh");
    private static final String INSPECT = BackupScripts.FUNCTIONS
            + load("manifest.sh")
            + BackupScripts.INSPECTION_FUNCTIONS
            + load("inspect-extraction.sh");

    /** The step that begins the notes. It is not among the act's steps, whose parameters saved plans compare. */
    record Preparation(Step step) implements Effect {}

    private static String load(String file) {
        return ShellResource.compact(ExtractionUndo.class, file);
    }

    /** Returns the steps of an act, after its preparation. */
    static List<Step> steps(Act act) {
        return Stream.concat(act.effects(Preparation.class).map(Preparation::step), act.steps().stream())
                .toList();
    }

    Preparation preparation() {
        List<String> first = List.of(directory().text(), staged.name(), source.orElse(""));
        return new Preparation(new Step.Run(script(PREPARE, first, before.unpackedNames())));
    }

    /** @param first the steps that run before the entries are reverted */
    Undo undo(List<Step> first) {
        List<String> replaced = before.replaced();
        List<String> names = Stream.concat(replaced.stream(), before.fresh().reversed().stream())
                .toList();
        List<String> parameters = new ArrayList<>(List.of(
                directory().text(), PathUndo.treeSubject(directory()), source.orElse(""), "" + replaced.size()));
        List<Step> steps = new ArrayList<>(first);
        steps.add(PathChangeSteps.run(PathChangeSteps.REMOVE_STAGED, staged.text()));
        steps.add(new Step.Run(script(ROLL_BACK, parameters, names)));
        parameters.add(staged.name());
        parameters.add(replaced.stream()
                .map(name -> Objects.requireNonNull(before.there().get(name)))
                .map(entry -> "%x %d %s".formatted(entry.mode(), entry.size(), entry.changed()))
                .collect(Collectors.joining("\n")));
        parameters.add(String.join("\n", topmost(before.fresh())));
        steps.add(UndoInspection.step(script(INSPECT, parameters, names)));
        return new Undo.Steps(
                steps, List.of(), List.of(BackupScripts.tidy(directory().in(".rappel-archive"), false)));
    }

    private static List<String> topmost(List<String> names) {
        Set<String> all = Set.copyOf(names);
        return names.stream()
                .filter(name -> !all.contains(name.substring(0, Math.max(0, name.lastIndexOf('/')))))
                .toList();
    }

    private HostPath directory() {
        return before.directory().orElseThrow();
    }

    private Script script(String text, List<String> first, List<String> names) {
        return Script.of(text, deadline, ScriptFactory.values(Stream.concat(first.stream(), names.stream())));
    }
}
