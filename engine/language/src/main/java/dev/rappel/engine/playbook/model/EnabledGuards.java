package dev.rappel.engine.playbook.model;

import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.GuardErrorCode;
import dev.rappel.engine.registry.LoadedGuardFile;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What {@link #VARIABLE} says about the hosts of a play and its delegates. It is fixed when the playbook is read.
 *
 * @param byHost the named files; has only the hosts that name one
 * @param optedOut the hosts with an empty list. On all others, the bundled guards apply also without being named
 */
public record EnabledGuards(Map<String, List<Entry>> byHost, Set<String> optedOut) {
    public static final String VARIABLE = "rappel_guards";
    public static final EnabledGuards NONE = new EnabledGuards(Map.of(), Set.of());

    /** An element of the variable as the user wrote it, and the file that it names. */
    public record Entry(String written, LoadedGuardFile file) {}

    public EnabledGuards {
        byHost = Map.copyOf(byHost);
        optedOut = Set.copyOf(optedOut);
    }

    public List<Entry> entriesOn(String host) {
        return byHost.getOrDefault(host, List.of());
    }

    public List<DeclaredGuard> on(String host) {
        return entriesOn(host).stream()
                .flatMap(entry -> entry.file().guards().stream())
                .toList();
    }

    /** Returns the files that any host names, sorted by name. */
    public List<LoadedGuardFile> files() {
        return byHost.values().stream()
                .flatMap(List::stream)
                .map(Entry::file)
                .distinct()
                .sorted(Comparator.comparing(LoadedGuardFile::name))
                .toList();
    }

    /** Returns the guards that any host names. */
    public List<DeclaredGuard> all() {
        return files().stream().flatMap(file -> file.guards().stream()).toList();
    }

    /** Returns the error for a definition that would apply to only some of a play's tasks. */
    public static Diagnostic misplaced(SourceSpan definition) {
        return Diagnostic.error(
                        GuardErrorCode.ENABLED_TOO_LATE,
                        "`" + VARIABLE + "` cannot be set by a task or a role",
                        definition)
                .note("a host's guards apply to the whole play, and must be known when it is planned")
                .help("set it in the inventory, in the play's `vars` or with `-e`");
    }

    /** Returns an error if the variables of a task or a role include {@link #VARIABLE}. */
    public static Optional<Diagnostic> findMisplaced(List<InventoryVariable> local) {
        return local.stream()
                .filter(variable -> variable.name().equals(VARIABLE))
                .findFirst()
                .map(variable -> misplaced(variable.span()));
    }
}
