package dev.rappel.engine.playbook.check;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.playbook.check.NameUses.Settled;
import dev.rappel.engine.playbook.check.NameUses.Use;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.PlayNames;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.playbook.model.TemplatedVariables;
import dev.rappel.engine.playbook.model.TypeInference;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.Vault;
import dev.rappel.engine.value.YamlErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks every variable reference in a play. Each variable must be defined on every host by the time it is used, and
 * values known at load time must have the expected type.
 */
public final class NameUseCheck {
    private final PlayNames names;
    private final TemplatedVariables definitions;
    private final VariablesSetByTasks setByTasks;
    private final List<Host> hosts;
    private final DiagnosticCollector problems;
    private final VariableLayers common;
    private final List<VariableLayers> vars;

    /** The distinct definitions of a variable, and the indexes of the hosts on which it is undefined. */
    private record Defined(Set<InventoryVariable> variables, List<Integer> lacking) {}

    private final Map<String, Defined> defined = new HashMap<>();

    public NameUseCheck(
            PlayNames names,
            TemplatedVariables definitions,
            VariablesSetByTasks setByTasks,
            List<Host> hosts,
            DiagnosticCollector problems) {
        this.names = names;
        this.definitions = definitions;
        this.setByTasks = setByTasks;
        this.hosts = hosts;
        this.problems = problems;
        this.common = names.common();
        this.vars = hosts.stream().map(names::vars).toList();
    }

    /** Checks the references and returns the referenced names, including indirect ones. */
    public Set<String> check(NameUses nameUses) {
        Map<String, List<Use>> byName = new LinkedHashMap<>();
        Deque<Use> todo = new ArrayDeque<>(nameUses.uses());
        Set<InventoryVariable> opened = Collections.newSetFromMap(new IdentityHashMap<>());
        while (!todo.isEmpty()) {
            Use use = todo.remove();
            byName.computeIfAbsent(use.name(), n -> new ArrayList<>()).add(use);
            for (InventoryVariable variable : defined(use.name()).variables()) {
                if (!TemplatedVariables.isPlain(variable.value()) && opened.add(variable)) {
                    todo.addAll(inside(variable, use));
                }
            }
        }
        byName.forEach(this::check);
        new CyclicVariables(this::variables, definitions, problems).check(byName.keySet());
        nameUses.settled().forEach(this::check);
        return byName.keySet();
    }

    /**
     * Returns the references inside a templated variable, attributed to the task that uses the
     * variable.
     */
    private List<Use> inside(InventoryVariable variable, Use use) {
        TemplatedVariables.Compiled compiled = definitions.compile(variable);
        compiled.problems().sorted().stream()
                .map(d -> d.related(use.place(), "`" + use.name() + "` is used here"))
                .forEach(problems::add);
        List<Use> uses = new ArrayList<>();
        compiled.input()
                .ifPresent(input -> TemplatedValueEvaluator.each(
                        input,
                        leaf -> TemplatedValueEvaluator.names(leaf)
                                .forEach(n -> uses.add(
                                        new Use(n, leaf.span(), use.task(), use.guards(), use.local(), true)))));
        return uses;
    }

    private Set<InventoryVariable> variables(String name) {
        return defined(name).variables();
    }

    private Defined defined(String name) {
        return defined.computeIfAbsent(name, this::findDefinitions);
    }

    private Defined findDefinitions(String name) {
        Optional<VariableLayers.Definition> everywhere = common.find(name);
        if (everywhere.isPresent()) {
            return new Defined(Set.of(everywhere.get().variable()), List.of());
        }
        Set<InventoryVariable> found = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Integer> lacking = new ArrayList<>();
        for (int i = 0; i < vars.size(); i++) {
            Optional<VariableLayers.Definition> definition = vars.get(i).find(name);
            if (definition.isPresent()) {
                found.add(definition.get().variable());
            } else {
                lacking.add(i);
            }
        }
        return new Defined(found, lacking);
    }

    private void check(String name, List<Use> uses) {
        Optional<NameScope.Declared> declared = names.scope().find(name);
        Optional<VariablesSetByTasks.Set> set = setByTasks.find(name);
        Defined known = defined(name);
        boolean anywhere = !known.variables().isEmpty();
        known.variables().stream()
                .filter(InventoryVariable::isEncrypted)
                .findFirst()
                .ifPresent(variable -> problems.add(encrypted(variable, uses.getFirst())));
        if (set.isPresent()) {
            if (!anywhere) {
                uses.stream()
                        .filter(u -> u.task() <= set.get().task())
                        .forEach(u -> problems.add(tooEarly(u, set.get())));
            }
            return;
        }
        if (declared.isEmpty() || !anywhere || known.lacking().isEmpty()) {
            return;
        }
        for (Use use : uses) {
            List<String> undefinedOn = known.lacking().stream()
                    .filter(i -> use.needed() && !isGuarded(use, hosts.get(i)))
                    .map(i -> hosts.get(i).name())
                    .toList();
            if (!undefinedOn.isEmpty()) {
                problems.add(notEverywhere(use, undefinedOn, known));
                return;
            }
        }
    }

    private boolean isGuarded(Use use, Host host) {
        if (use.guards().isEmpty()) {
            return false;
        }
        NameBindings bindings = names.bindings(host, use.local(), setByTasks.later());
        return use.guards().stream()
                .map(g -> g.evaluate(bindings))
                .anyMatch(o -> o instanceof EvaluationResult.Known(Value.Bool(boolean truth, var _)) && !truth);
    }

    private static Diagnostic encrypted(InventoryVariable variable, Use use) {
        return Diagnostic.error(
                        YamlErrorCode.VAULT, "`" + variable.name() + "` is encrypted with ansible-vault", use.place())
                .label("used here")
                .related(variable.span(), "encrypted here")
                .note(Vault.current().valueFailureReason())
                .help(Vault.PASSWORD_HELP);
    }

    private static Diagnostic tooEarly(Use use, VariablesSetByTasks.Set set) {
        Diagnostic error = Diagnostic.error(
                        PlaybookErrorCode.USED_TOO_EARLY, "`" + use.name() + "` has no value yet", use.place())
                .label("used before it is set");
        return BlockSection.FAILURE_VARIABLES.contains(use.name())
                ? error.help("use it under `rescue`")
                : error.related(set.place(), "set by this task").help("move this task after the one that sets it");
    }

    private Diagnostic notEverywhere(Use use, List<String> undefinedOn, Defined known) {
        Diagnostic diagnostic = Diagnostic.error(
                PlaybookErrorCode.NOT_ON_EVERY_HOST,
                "`"
                        + use.name()
                        + "` is not defined for "
                        + DiagnosticPhrases.hosts(undefinedOn.size())
                        + " of "
                        + hosts.size(),
                use.place());
        InventoryVariable one = known.variables().iterator().next();
        return diagnostic
                .related(one.span(), "defined here for other hosts")
                .note("undefined on: " + DiagnosticPhrases.list(undefinedOn))
                .help("define the variable for all hosts in `group_vars`, give it a default in"
                        + " the play's `defaults`, or skip these hosts with `when`");
    }

    private void check(Settled settled) {
        if (!(settled.input() instanceof TemplatedValue.Filled filled) || fitsAlways(filled)) {
            return;
        }
        Map<List<Object>, Host> different = new LinkedHashMap<>();
        Set<Diagnostic> diagnostics = new LinkedHashSet<>();
        if (hosts.isEmpty()) {
            return;
        }
        for (int i = 0; i < hosts.size(); i++) {
            different.putIfAbsent(key(filled, i), hosts.get(i));
        }
        List<String> wrong = new ArrayList<>();
        for (Host host : different.values()) {
            if (isGuarded(new Use("", filled.span(), settled.task(), settled.guards(), settled.local(), true), host)) {
                continue;
            }
            NameBindings bindings = names.bindings(host, settled.local(), setByTasks.later());
            boolean lacks =
                    filled.template().names().stream().anyMatch(n -> bindings.find(n) instanceof NameBindings.Absent);
            if (!lacks
                    && TemplatedValueEvaluator.evaluate(filled, bindings)
                            instanceof EvaluationResult.Failed(Diagnostic diagnostic)) {
                diagnostics.add(diagnostic);
                wrong.add(host.name());
            }
        }
        if (!diagnostics.isEmpty()) {
            Diagnostic noted = diagnostics.iterator().next().note("on " + DiagnosticPhrases.list(wrong));
            Optional<VariableLayers> first = first(wrong);
            for (String name : filled.template().names()) {
                Optional<VariableLayers.Definition> definition = first.flatMap(v -> v.find(name));
                if (definition.isPresent()) {
                    noted = noted.related(definition.get().variable().span(), "`" + name + "` is defined here");
                }
            }
            problems.add(noted);
        }
    }

    private Optional<VariableLayers> first(List<String> wrong) {
        return hosts.stream()
                .filter(h -> h.name().equals(wrong.getFirst()))
                .findFirst()
                .map(names::vars);
    }

    /**
     * Returns a deduplication key for a template on one host, built from the template's input values. Hosts with
     * equal keys render the same string.
     */
    private List<Object> key(TemplatedValue.Filled filled, int host) {
        List<Object> key = new ArrayList<>();
        for (String name : filled.template().names()) {
            Optional<VariableLayers.Definition> definition = vars.get(host).find(name);
            boolean plain = definition.isPresent()
                    && TemplatedVariables.isPlain(definition.get().variable().value());
            if (definition.isPresent() && !plain) {
                return List.of(host);
            }
            definition.ifPresent(d -> key.add(d.variable().value()));
        }
        return Collections.unmodifiableList(key);
    }

    private boolean fitsAlways(TemplatedValue.Filled filled) {
        ValueType wanted = TypeInference.open(filled.wanted());
        return wanted == ValueType.Simple.TEXT
                || wanted == ValueType.Simple.ANY
                || wanted == ValueType.Simple.PATH
                || filled.template().names().stream()
                        .anyMatch(n -> n.equals(BuiltInNames.ITEM)
                                || setByTasks.find(n).isPresent());
    }
}
