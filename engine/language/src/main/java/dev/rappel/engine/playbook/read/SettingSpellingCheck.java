package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Warns about inventory variables that are one typo away from a setting of a guard, a module or a playbook. */
final class SettingSpellingCheck {
    /** Shorter names are too often similar by chance. */
    private static final int MIN_LENGTH = 8;

    private SettingSpellingCheck() {}

    /**
     * @param settings those that the playbook and its modules read
     * @param used the other variables that the playbook reads
     */
    static void check(
            PlaybookContext context,
            List<Play> plays,
            Set<String> settings,
            Set<String> used,
            DiagnosticCollector problems) {
        Map<String, InventoryVariable> unused = new LinkedHashMap<>();
        context.inventory().ifPresent(inventory -> unused.putAll(variables(inventory)));
        unused.values()
                .removeIf(variable -> variable.name().length() < MIN_LENGTH
                        || variable.name().matches("(ansible|rappel)_.*")
                        || settings.contains(variable.name())
                        || used.contains(variable.name())
                        || ConnectionVariables.intendedName(variable).isPresent());
        if (unused.isEmpty()) {
            return;
        }
        Set<String> all = new HashSet<>(settings);
        all.addAll(context.modules().settings());
        plays.forEach(play -> play.guards().all().forEach(guard -> all.addAll(guard.variables())));
        unused.keySet().removeAll(all);
        unused.forEach((name, variable) -> DidYouMean.within(1, name, all)
                .ifPresent(meant -> problems.add(ConnectionVariables.misspelled(variable, meant))));
    }

    private static Map<String, InventoryVariable> variables(Inventory inventory) {
        Set<VariableLayers.Layer> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Map<String, InventoryVariable> variables = new LinkedHashMap<>();
        inventory.hosts().stream()
                .flatMap(host -> inventory.vars(host).layers().stream())
                .filter(seen::add)
                .forEach(layer -> layer.variables().forEach(variables::putIfAbsent));
        return variables;
    }
}
