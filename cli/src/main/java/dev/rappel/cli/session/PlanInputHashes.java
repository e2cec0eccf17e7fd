package dev.rappel.cli.session;

import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.planner.TaskFiles;
import dev.rappel.engine.plan.resolve.LocalFileDigestCache;
import dev.rappel.engine.plan.saved.SecretDigests;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.registry.LoadedGuardFile;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.SourceSpan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Hashes the local files that a plan depends on. */
final class PlanInputHashes {
    /** Precedes the name of a bundled guard, which has no path. */
    private static final String BUNDLED_GUARD = "bundled:";

    private final LocalFileDigestCache digests = new LocalFileDigestCache();
    private final SortedMap<String, String> hashes = new TreeMap<>();
    private final Set<String> guards = new HashSet<>();
    private final Set<String> names = new HashSet<>();
    private final Map<String, TaskFiles.Read> reads = new HashMap<>();

    private PlanInputHashes() {}

    /** Returns all files of a plan. The paths of the direct ones are never masked from then on. */
    static List<Plan.FileHash> of(
            LoadedPlaybooks loaded, Inventory inventory, List<PlayPlan> plays, TaskFiles tasks, KnownSecrets secrets) {
        PlanInputHashes files = collect(loaded, inventory, plays, tasks::isWritten);
        loaded.plays().forEach(play -> play.guards().files().forEach(files::add));
        Set<String> direct = Set.copyOf(files.hashes.keySet());
        secrets.addPublicNames(direct);
        loaded.sources().stream().filter(file -> !tasks.isWritten(file)).forEach(files::add);
        tasks.reads().forEach((path, read) -> files.add(path, read, tasks));
        return files.hashes.entrySet().stream()
                .map(file -> {
                    TaskFiles.Read read = files.reads.getOrDefault(file.getKey(), new TaskFiles.Read(false, false));
                    Plan.FileHash.Use indirect =
                            read.afterCommand() ? Plan.FileHash.Use.AFTER_COMMAND : Plan.FileHash.Use.INDIRECT;
                    return new Plan.FileHash(
                            file.getKey(),
                            file.getValue(),
                            files.guards.contains(file.getKey()),
                            direct.contains(file.getKey()) ? Plan.FileHash.Use.DIRECT : indirect,
                            secretDigest(file.getKey(), file.getValue(), read.hidden(), secrets, tasks.secrets()));
                })
                .toList();
    }

    private static Optional<Plan.SecretDigest> secretDigest(
            String path, String sha256, boolean hidden, KnownSecrets secrets, KnownSecrets others) {
        try {
            return Files.isRegularFile(Path.of(path))
                    ? SecretDigests.of(Path.of(path), sha256, hidden, secrets, others)
                    : Optional.empty();
        } catch (IOException removedMeanwhile) {
            return Optional.empty();
        }
    }

    private void add(Path path, TaskFiles.Read read, TaskFiles tasks) {
        List<Path> found = List.of(path);
        if (Files.isDirectory(path)) {
            LocalTree tree = LocalTree.of(path, tasks::isWritten);
            hashes.put(path + "/", tree.sha256());
            reads.merge(path + "/", read, TaskFiles.Read::and);
            found = tree.files();
        }
        for (Path file : found) {
            add(file);
            reads.merge(file.toString(), read, TaskFiles.Read::and);
        }
    }

    /** @param isWritten selects the files that the plays overwrite, and whose first content an Ansible task may have read in vain */
    private static PlanInputHashes collect(
            LoadedPlaybooks loaded, Inventory inventory, List<PlayPlan> plays, Predicate<Path> isWritten) {
        PlanInputHashes files = new PlanInputHashes();
        Set<String> ofTasks = new HashSet<>();
        loaded.kinds().sequencedKeySet().forEach(files::add);
        inventory.hosts().forEach(h -> files.add(h.declared()));
        inventory.groups().forEach(g -> files.add(inventory.vars(g)));
        for (Play play : loaded.plays()) {
            files.add(play.span());
            play.hosts().stream()
                    .flatMap(h -> inventory.host(h).stream())
                    .forEach(h -> files.add(play.names().vars(h)));
            for (Task task : play.tasks()) {
                files.add(task.span());
                ofTasks.addAll(task.scope().files());
            }
        }
        ofTasks.stream().filter(name -> !isWritten.test(Path.of(name))).forEach(files::add);
        plays.stream()
                .flatMap(p -> p.tasks().stream())
                .flatMap(TaskPlan::outcomes)
                .forEach(files::add);
        return files;
    }

    /**
     * Returns the files of the playbooks, and those of a whole inventory of which they may see only a part. Omits
     * the guard files, which may differ between the parts.
     */
    static List<Plan.FileHash> offline(LoadedPlaybooks loaded, Inventory whole) {
        PlanInputHashes files = collect(loaded, whole, List.of(), _ -> false);
        whole.hosts().forEach(host -> files.add(whole.vars(host)));
        return files.sorted();
    }

    private List<Plan.FileHash> sorted() {
        return hashes.entrySet().stream()
                .map(e -> new Plan.FileHash(e.getKey(), e.getValue(), guards.contains(e.getKey())))
                .toList();
    }

    private void add(LoadedGuardFile file) {
        if (file.bundledName().isPresent()) {
            guards.add(BUNDLED_GUARD + file.name());
            hashes.put(
                    BUNDLED_GUARD + file.name(), Sha256.of(file.source().text().getBytes(StandardCharsets.UTF_8)));
        } else {
            guards.add(file.name());
            add(file.name());
        }
    }

    private void add(VariableLayers vars) {
        vars.layers().forEach(this::add);
    }

    private void add(VariableLayers.Layer layer) {
        layer.variables().values().forEach(v -> add(v.span()));
    }

    private void add(PlannedOutcome outcome) {
        if (outcome instanceof PlannedOutcome.Acts(var acts, var _, var _)) {
            for (Act act : acts) {
                for (Step step : act.steps()) {
                    if (step instanceof Step.Put(var upload) && upload.content() instanceof FileContent.Local local) {
                        hashes.put(local.file().toAbsolutePath().normalize().toString(), local.sha256());
                    }
                }
            }
        }
    }

    /** Adds the file that a source span refers to. Ignores spans from the command line, which have no file. */
    private void add(SourceSpan span) {
        add(span.source().name());
    }

    private void add(String name) {
        try {
            if (names.add(name)) {
                add(Path.of(name));
            }
        } catch (InvalidPathException e) {
            // Not a valid path, so there is no file to hash.
            return;
        }
    }

    private void add(Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        if (!hashes.containsKey(absolute.toString()) && Files.isRegularFile(absolute) && Files.isReadable(absolute)) {
            hashes.put(absolute.toString(), digests.file(absolute).sha256());
        }
    }
}
