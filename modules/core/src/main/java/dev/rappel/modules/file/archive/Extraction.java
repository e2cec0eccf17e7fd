package dev.rappel.modules.file.archive;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathUndo;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps of an extraction, and its undo under the rules of {@link PathUndo}. The host keeps a manifest of what was
 * extracted, by which the undo tells the entries that it may delete from those that have changed since.
 *
 * @param staged the temporary path of the archive, whose name identifies the extraction
 * @param source the archive, if it is a file on the host
 */
public record Extraction(
        ArchiveSelection selection,
        String dest,
        UnpackedState before,
        HostPath staged,
        Optional<String> source,
        Optional<String> owner,
        Optional<String> group) {
    /** The shell functions that an extraction script needs: {@code extract DIRECTORY COMMAND}. */
    static final String FUNCTIONS =
            BackupScripts.WRITING_FUNCTIONS + ShellResource.library("durable-trees.sh") + load("manifest.sh");

    /** Backs up the entries to be overwritten. $1 directory, $2 unused, then names of files and links in it. */
    private static final String BACK_UP = FUNCTIONS + load("back-up.sh");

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
    private record Preparation(Step step) implements Effect {}

    private static String load(String file) {
        return ShellResource.compact(Extraction.class, file);
    }

    /** Returns the temporary path of the archive, given a text that is unique to the change. */
    public static HostPath stagingPath(HostPath directory, String change) {
        return directory.in(".rappel-archive-"
                + Sha256.of(change.getBytes(StandardCharsets.UTF_8)).substring(0, 12));
    }

    /** Runs the steps of an act, after its preparation. */
    public static void run(HostAccess host, Act act, String failureMessage) throws Failure, InterruptedException {
        Stream<Step> preparation = act.effects(Preparation.class).map(Preparation::step);
        StepRunner.run(
                host,
                failureMessage,
                Stream.concat(preparation, act.steps().stream()).toList());
    }

    public static Step upload(FileContent.Local archive, HostPath staged) {
        return new Step.Put(new Upload(archive, staged.text(), "600", Optional.empty(), true));
    }

    /** Returns the step that backs up the entries to be overwritten, if there are any. */
    public Optional<Step> backUp() {
        List<String> replaced = before.replaced();
        return replaced.isEmpty() ? Optional.empty() : Optional.of(step(BACK_UP, List.of(dest), replaced));
    }

    /** Returns the step that extracts a zip archive, or a tar archive with the given script. */
    public Step extract(String untar) {
        return step(
                selection.zip() ? ArchiveScripts.UNZIP : untar,
                List.of(dest, source.orElse(staged.text())),
                selection.arguments());
    }

    public Step removeStaged() {
        return PathChangeSteps.run(PathChangeSteps.REMOVE_STAGED, staged.text());
    }

    /** Returns the step that applies the task's owner and group, and these modes unless they are empty. */
    public Step setPermissions(String fileMode, String directoryMode, List<String> names) {
        String chown = owner.orElse("") + group.map(name -> ":" + name).orElse("");
        return step(ArchiveScripts.SET_PERMISSIONS, List.of(dest, chown, fileMode, directoryMode), names);
    }

    /**
     * Returns the change that extracts the archive, unless the task's user cannot write to the destination.
     *
     * @param remark appended to the description
     */
    public <S> Change<S> change(List<Step> steps, String remark, List<Effect> effects, S promised) {
        if (!before.writable()) {
            return new Change.Blocked<>(
                    "the task's user has no write permission on " + dest, "add `become: true` to the task");
        }
        String description = before.describe(selection.name()) + ", "
                + before.ownership().describe(owner, group, selection.extraOpts()) + remark;
        List<String> names = before.unpackedNames();
        Step prepare = step(PREPARE, List.of(directory().text(), staged.name(), source.orElse("")), names);
        Act act = Act.quiet(Act.Kind.CHANGE, dest, description, steps.toArray(Step[]::new))
                .withEffects(
                        List.of(new FileEffect.Unpacked(directory(), Set.copyOf(names)), new Preparation(prepare)));
        return new Change.Some<>(List.of(act.withAddedEffects(effects)), promised, Set.of());
    }

    /** @param first the steps that run before the entries are reverted */
    public Undo undo(List<Step> first) {
        List<String> replaced = before.replaced();
        List<String> names = Stream.concat(replaced.stream(), before.fresh().reversed().stream())
                .toList();
        List<String> parameters = new ArrayList<>(List.of(
                directory().text(), PathUndo.treeSubject(directory()), source.orElse(""), "" + replaced.size()));
        List<Step> steps = new ArrayList<>(first);
        steps.add(removeStaged());
        steps.add(step(ROLL_BACK, parameters, names));
        parameters.add(staged.name());
        parameters.add(replaced.stream()
                .map(name -> Objects.requireNonNull(before.there().get(name)))
                .map(entry -> "%x %d %s".formatted(entry.mode(), entry.size(), entry.changed()))
                .collect(Collectors.joining("\n")));
        parameters.add(String.join("\n", topmost(before.fresh())));
        steps.add(UndoInspection.step(selection.script(INSPECT, parameters, names)));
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

    public Step step(String text, List<String> first, List<String> names) {
        return new Step.Run(selection.script(text, first, names));
    }
}
