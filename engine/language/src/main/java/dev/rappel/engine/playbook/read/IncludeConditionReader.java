package dev.rappel.engine.playbook.read;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.playbook.check.NameUses;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.PlayNames;
import dev.rappel.engine.playbook.model.TemplatedValueReader;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the {@code when} conditions of includes. */
final class IncludeConditionReader {
    private final PlayNames playNames;
    private final TaskVariablesReader names;
    private final NameUses nameUses;
    private final DiagnosticCollector problems;

    /** The includes read so far, cached so that all tasks of an included file share one condition. */
    private final Map<String, ConditionalInclude> known = new HashMap<>();

    IncludeConditionReader(
            PlayNames playNames, TaskVariablesReader names, NameUses nameUses, DiagnosticCollector problems) {
        this.playNames = playNames;
        this.names = names;
        this.nameUses = nameUses;
        this.problems = problems;
    }

    /**
     * Returns the conditional includes that enclose a task.
     *
     * @param ancestors the enclosing include elements, outermost first
     * @param number the task's index in the play
     */
    List<ConditionalInclude> read(List<YamlNode.Mapping> ancestors, int number) {
        List<ConditionalInclude> found = new ArrayList<>();
        List<YamlNode> when = new ArrayList<>();
        StringBuilder id = new StringBuilder("include");
        for (int i = 0; i < ancestors.size(); i++) {
            ancestors.get(i).entry("when").ifPresent(e -> when.add(e.value()));
            id.append(' ').append(DiagnosticPhrases.begin(ancestors.get(i)).at());
            if (IncludeResolver.isEvaluatedOnce(ancestors.get(i)) && !when.isEmpty()) {
                String name = id.toString();
                if (!known.containsKey(name)) {
                    known.put(name, include(name, ancestors.subList(0, i + 1), when, found, number));
                }
                found.add(known.get(name));
                when.clear();
            }
        }
        return found;
    }

    private ConditionalInclude include(
            String id,
            List<YamlNode.Mapping> ancestors,
            List<YamlNode> when,
            List<ConditionalInclude> outer,
            int number) {
        TaskVariablesReader.Found local = names.on(ancestors, number);
        TemplatedValueReader inputs = new TemplatedValueReader(names.scope(local.names()), problems);
        List<Expression> conditions = new ArrayList<>();
        when.forEach(w -> inputs.conditions(w).ifPresent(conditions::addAll));
        List<Expression> guards = new ArrayList<>();
        outer.forEach(i -> guards.addAll(i.when()));
        conditions.forEach(c -> nameUses.addCondition(c, number, guards, local.layers()));
        return new ConditionalInclude(id, conditions, playNames.scopeWith(local.layers()));
    }
}
