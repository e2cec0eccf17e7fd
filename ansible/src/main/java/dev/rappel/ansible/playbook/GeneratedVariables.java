package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.lookup.Lookups;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.PendingVariables;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.PlannedFiles;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Lets one {@code include_vars} task load a file that the run writes. The plan treats its variables as unknown, and the
 * run verifies that the file changes none of those that the plan had to rely on. Thread-safe.
 */
final class GeneratedVariables {
    /** What the task stores in a plan, in place of its files. */
    private static final Binding DEFERRED = new Binding.Known(new Value.Text("files that are known later"));

    private final YamlFiles files;
    private final Optional<String> namespace;
    private final SourceSpan span;
    /** The variables that were looked up behind the task while the playbook was read. */
    private final Set<String> reliedOn = ConcurrentHashMap.newKeySet();

    private volatile boolean deferred;

    GeneratedVariables(YamlFiles files, Optional<String> namespace, SourceSpan span) {
        this.files = files;
        this.namespace = namespace;
        this.span = span;
    }

    /** Whether an earlier task has yet to write this path, or a directory above it. */
    static boolean isPlanned(Path path, HostScope scope) {
        return isSet(PlannedFiles.KNOWN_PATHS, scope)
                && (isSet(PlannedFiles.writtenIn(path), scope)
                        || Stream.iterate(path, Objects::nonNull, Path::getParent)
                                .anyMatch(written -> isSet(PlannedFiles.written(written), scope)));
    }

    /** Like {@link #isPlanned}, but also if a local command mentions the file's name. */
    static boolean mayBeWritten(Path path, HostScope scope) {
        return isPlanned(path, scope) || isSet(PlannedFiles.mentioned(String.valueOf(path.getFileName())), scope);
    }

    static boolean mayBeCreated(HostScope scope) {
        return isSet(PlannedFiles.UNKNOWN_PATHS, scope);
    }

    private static boolean isSet(String flag, HostScope scope) {
        return scope.learned(flag).orElse(null) instanceof Binding.Known;
    }

    /** Returns the value for the task to store, which tells {@link #pending} that a file has yet to be written. */
    Evaluable deferring(Evaluable entries) {
        return scope -> {
            Binding chosen = entries.evaluate(scope).force();
            if (!chosen.equals(Lookups.PENDING_FILE)) {
                return chosen;
            }
            deferred = true;
            return DEFERRED;
        };
    }

    /**
     * Returns the layer that makes the variables unknown until the file is written.
     *
     * @param possible the existing files that the task may choose
     */
    Layer pending(String key, List<Path> possible) {
        return new PendingVariables(
                name -> namespace.map(name::equals).orElse(true),
                scope -> scope.learned(key)
                        .filter(chosen -> chosen instanceof Binding.Unknown
                                ? mayChooseGenerated(possible, scope)
                                : chosen.equals(DEFERRED))
                        .isPresent());
    }

    private static boolean mayChooseGenerated(List<Path> possible, HostScope scope) {
        return isSet(PlannedFiles.ANY_PATH, scope)
                || (possible.isEmpty()
                        ? mayBeCreated(scope) || isSet(PlannedFiles.KNOWN_PATHS, scope)
                        : possible.stream().anyMatch(file -> mayBeWritten(file, scope)));
    }

    /** Records that the list of tasks depends on this variable, or on its absence. */
    void relyOn(String name) {
        reliedOn.add(name);
    }

    /** Loads a file as it is now, and returns its version. */
    String load(Path file, HostScope scope) throws Refusal {
        boolean isNew = deferred && !files.isLoaded(file);
        String version = files.loadVersion(file);
        if (!isNew && version.equals(file.toString())) {
            return version;
        }
        Map<String, Value> before = isNew ? Map.of() : firstValues(file);
        Map<String, Value> now = values(files.definitionsOf(version));
        Optional<String> changed = Stream.concat(now.keySet().stream(), before.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), now.get(name)))
                .map(namespace::orElse)
                .filter(name -> reliedOn.contains(name) || PendingVariables.isReserved(name, scope))
                .findFirst();
        if (changed.isPresent()) {
            throw Refusal.unsupported("changing `" + changed.get() + "` in a file that the run writes", span)
                    .help("the plan depends on it: set it in the inventory, or write the file in a separate run");
        }
        return version;
    }

    private Map<String, Value> firstValues(Path file) {
        try {
            return values(files.definitions(file));
        } catch (Refusal unreadable) {
            return Map.of();
        }
    }

    private static Map<String, Value> values(List<InventoryVariable> definitions) {
        Map<String, Value> values = new HashMap<>();
        definitions.forEach(variable -> values.put(variable.name(), variable.value()));
        return values;
    }
}
