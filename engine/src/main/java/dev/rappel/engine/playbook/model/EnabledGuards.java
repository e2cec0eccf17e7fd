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

/**
 * The guard files that apply to the hosts of a play and to its delegates. They are fixed when the playbook is read.
 *
 * @param byHost has only the hosts to which a file applies
 */
public record EnabledGuards(Map<String, List<Entry>> byHost) {
    public static final String VARIABLE = "rappel_guards";
    public static final EnabledGuards NONE = new EnabledGuards(Map.of());

    /** An element of the variable as the user wrote it, and the file that it names. */
    public record Entry(String written, LoadedGuardFile file) {}

    public EnabledGuards {
        byHost = Map.copyOf(byHost);
    }

    public List<Entry> entriesOn(String host) {
        return byHost.getOrDefault(host, List.of());
    }

    public List<DeclaredGuard> on(String host) {
        return entriesOn(host).stream()
                .flatMap(entry -> entry.file().guards().stream())
                .toList();
    }

    /** Returns the files that apply to any host, sorted by name. */
    public List<LoadedGuardFile> files() {
        return byHost.values().stream()
                .flatMap(List::stream)
                .map(Entry::file)
                .distinct()
                .sorted(Comparator.comparing(LoadedGuardFile::name))
                .toList();
    }

    /** Returns the guards that apply to any host. */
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
