package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.playbook.check.NameUses;
import dev.rappel.engine.playbook.check.VariableNameRules;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueReader;
import dev.rappel.engine.playbook.model.TemplatedVariables;
import dev.rappel.engine.playbook.model.TypeInference;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** Reads the {@code vars} of tasks and includes. */
final class TaskVariablesReader {
    private final NameScope play;
    private final TemplatedVariables definitions;
    private final NameUses nameUses;
    private final DiagnosticCollector problems;

    /** A cache of scopes, so that tasks with the same local variables share one scope and compiler. */
    private final Map<List<NameScope.Declared>, NameScope> scopes = new HashMap<>();

    TaskVariablesReader(
            NameScope play, TemplatedVariables definitions, NameUses nameUses, DiagnosticCollector problems) {
        this.play = play;
        this.definitions = definitions;
        this.nameUses = nameUses;
        this.problems = problems;
    }

    /** The variables of a task and its includes, in increasing order of precedence. */
    record Found(List<VariableLayers.Layer> layers, List<NameScope.Declared> names) {}

    /** Returns the play's scope extended with local variables. */
    NameScope scope(List<NameScope.Declared> local) {
        return local.isEmpty() ? play : scopes.computeIfAbsent(List.copyOf(local), play::with);
    }

    /**
     * Reads the variables of a task or include and of its enclosing includes. As in Ansible,
     * include variables override task variables.
     *
     * @param number the task's index in the play
     */
    Found on(List<YamlNode.Mapping> ancestors, int number) {
        Found found = new Found(new ArrayList<>(), new ArrayList<>());
        for (VariableOrigin.Kind kind : List.of(VariableOrigin.Kind.TASK, VariableOrigin.Kind.INCLUDE)) {
            ancestors.stream()
                    .filter(n -> IncludeResolver.isEvaluatedOnce(n) == (kind == VariableOrigin.Kind.INCLUDE))
                    .flatMap(n -> n.entry("vars").stream())
                    .forEach(e -> layer(e.value(), kind, number, found));
        }
        return found;
    }

    private void layer(YamlNode node, VariableOrigin.Kind kind, int number, Found found) {
        SequencedMap<InventoryVariable, YamlNode> written = new LinkedHashMap<>();
        for (YamlNode.Entry entry : PlayVariablesReader.entries(node, problems)) {
            if (VariableNameRules.check(entry.key(), "this variable", problems)) {
                String name = entry.key().text();
                Value value = UntypedDecoder.fromNode(entry.value());
                SourceSpan place = entry.key().span();
                InventoryVariable variable = new InventoryVariable(name, value, place);
                ConnectionVariables.checkSpelling(variable, problems);
                written.put(variable, entry.value());
                found.names().add(new NameScope.Declared(name, TypeInference.of(value), Optional.of(place)));
            }
        }
        List<InventoryVariable> variables = List.copyOf(written.keySet());
        EnabledGuards.findMisplaced(variables).ifPresent(problems::add);
        found.layers().add(VariableLayers.Layer.of(new VariableOrigin(kind, ""), variables));
        // Compile after declaring them all, because a task's variables may reference each other.
        TemplatedValueReader reader = new TemplatedValueReader(scope(found.names()), problems);
        NameUses.From from = new NameUses.From(number, List.of(), List.copyOf(found.layers()));
        for (InventoryVariable variable : variables) {
            Optional<TemplatedValue> input = reader.any(written.getOrDefault(variable, node));
            input.ifPresent(i -> nameUses.use(i, from));
            definitions.put(variable, input);
        }
    }
}
