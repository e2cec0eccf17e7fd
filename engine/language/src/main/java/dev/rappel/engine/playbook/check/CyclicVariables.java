package dev.rappel.engine.playbook.check;

import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.playbook.model.TemplatedVariables;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Detects circular references between variables. */
final class CyclicVariables {
    private final Function<String, Set<InventoryVariable>> variables;
    private final TemplatedVariables definitions;
    private final DiagnosticCollector problems;
    private final Set<String> done = new HashSet<>();

    CyclicVariables(
            Function<String, Set<InventoryVariable>> variables,
            TemplatedVariables definitions,
            DiagnosticCollector problems) {
        this.variables = variables;
        this.definitions = definitions;
        this.problems = problems;
    }

    void check(Collection<String> names) {
        names.forEach(name -> follow(name, new ArrayList<>()));
    }

    private void follow(String name, List<InventoryVariable> path) {
        int cycleStart = indexOf(path, name);
        if (cycleStart >= 0) {
            report(path.subList(cycleStart, path.size()));
            return;
        }
        if (done.contains(name) || path.size() > MAX_DEPTH) {
            return;
        }
        for (InventoryVariable variable : variables.apply(name)) {
            if (TemplatedVariables.isPlain(variable.value())) {
                continue;
            }
            path.add(variable);
            definitions
                    .compile(variable)
                    .input()
                    .ifPresent(input -> TemplatedValueEvaluator.names(input).forEach(n -> follow(n, path)));
            path.removeLast();
        }
        done.add(name);
    }

    /** The maximum depth to which references are followed. */
    private static final int MAX_DEPTH = 500;

    private static int indexOf(List<InventoryVariable> path, String name) {
        for (int i = 0; i < path.size(); i++) {
            if (path.get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    private void report(List<InventoryVariable> cycle) {
        InventoryVariable first = cycle.getFirst();
        Diagnostic diagnostic = Diagnostic.error(
                PlaybookErrorCode.VARIABLE_CYCLE,
                cycle.size() == 1
                        ? "`" + first.name() + "` refers to itself"
                        : "`"
                                + first.name()
                                + "` refers to itself through "
                                + DiagnosticPhrases.list(cycle.stream()
                                        .skip(1)
                                        .map(InventoryVariable::name)
                                        .toList()),
                first.span());
        for (InventoryVariable variable : cycle.subList(1, cycle.size())) {
            diagnostic = diagnostic.related(variable.span(), "part of the cycle");
        }
        problems.add(
                diagnostic.help("a variable cannot be defined in terms of itself: use another name for the result"));
    }
}
