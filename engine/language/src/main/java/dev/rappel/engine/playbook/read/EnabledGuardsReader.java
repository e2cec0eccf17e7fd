package dev.rappel.engine.playbook.read;

import static dev.rappel.engine.playbook.model.EnabledGuards.VARIABLE;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.playbook.model.TemplatedVariables;
import dev.rappel.engine.registry.GuardErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Evaluates {@link EnabledGuards#VARIABLE} for the hosts of each play. A plan must know its guards, so a value that
 * depends on the run is an error.
 */
final class EnabledGuardsReader {
    private final GuardEntryReader entries;

    /** The names that the tasks of the plays read so far may set. */
    private final Set<String> assigned = new HashSet<>();

    private final NameBindings beforeRun =
            name -> assigned.contains(NameBindings.Qualified.parse(name).name())
                    ? new NameBindings.Unknown()
                    : new NameBindings.Absent();

    EnabledGuardsReader(GuardEntryReader entries) {
        this.entries = entries;
    }

    /** Returns the plays with their guards. Must be called in the order in which they run. */
    List<Play> read(List<Play> plays, DiagnosticCollector problems) {
        return plays.stream().map(play -> play.with(read(play, problems))).toList();
    }

    /** Checks the definitions of an inventory that need no play to be evaluated. */
    void check(Inventory inventory, DiagnosticCollector problems) {
        for (Host host : inventory.hosts()) {
            inventory
                    .vars(host)
                    .find(VARIABLE)
                    .map(VariableLayers.Definition::variable)
                    .filter(variable -> TemplatedVariables.isPlain(variable.value()))
                    .ifPresent(variable -> entries.requireDistinctServices(
                            entries.read(variable.value(), variable.span(), List.of(host.declared()), problems),
                            variable.span(),
                            problems));
        }
    }

    private EnabledGuards read(Play play, DiagnosticCollector problems) {
        for (Task task : play.tasks()) {
            Set<String> names = task.runtimeNames();
            assigned.addAll(names);
            if (names.contains(VARIABLE)) {
                problems.add(EnabledGuards.misplaced(task.span()));
            }
        }
        if (assigned.contains(VARIABLE)) {
            return EnabledGuards.NONE;
        }
        Optional<Inventory> inventory = play.names().inventory();
        if (inventory.isEmpty()) {
            checkWithoutHosts(play, problems);
            return EnabledGuards.NONE;
        }
        Map<String, List<EnabledGuards.Entry>> own = new HashMap<>();
        List<Host> hosts = play.hosts().stream()
                .flatMap(name -> inventory.get().host(name).stream())
                .toList();
        Set<String> optedOut = new HashSet<>();
        hosts.forEach(host -> own.put(host.name(), evaluate(play, host, true, optedOut, problems)));
        Map<String, List<EnabledGuards.Entry>> byHost = new HashMap<>(own);
        if (play.tasks().stream().anyMatch(task -> task.delegateTo().isPresent())
                && (own.values().stream().anyMatch(list -> !list.isEmpty())
                        || !optedOut.isEmpty()
                        || inventory.get().defines(VARIABLE))) {
            delegates(play, hosts, own, inventory.get()).forEach((delegate, inherited) -> {
                Stream<EnabledGuards.Entry> delegatesOwn = own.containsKey(delegate.name())
                        ? own.get(delegate.name()).stream()
                        : evaluate(play, delegate, false, optedOut, problems).stream();
                byHost.put(delegate.name(), GuardEntryReader.distinct(Stream.concat(delegatesOwn, inherited.stream())));
            });
        }
        byHost.values().removeIf(List::isEmpty);
        entries.requireDistinctServices(
                GuardEntryReader.distinct(byHost.values().stream().flatMap(List::stream)), play.span(), problems);
        return new EnabledGuards(byHost, optedOut);
    }

    private void checkWithoutHosts(Play play, DiagnosticCollector problems) {
        play.names()
                .common()
                .find(VARIABLE)
                .map(VariableLayers.Definition::variable)
                .filter(variable -> TemplatedVariables.isPlain(variable.value()))
                .ifPresent(variable -> entries.requireDistinctServices(
                        entries.read(variable.value(), variable.span(), List.of(play.span()), problems),
                        variable.span(),
                        problems));
    }

    /** @param optedOut receives the host if its list is empty */
    private List<EnabledGuards.Entry> evaluate(
            Play play, Host host, boolean inPlay, Set<String> optedOut, DiagnosticCollector problems) {
        NameBindings names =
                (inPlay ? play.names() : play.names().with(host)).playScope().bindings(host, beforeRun);
        NameBindings.Bound bound = names.find(VARIABLE);
        if (bound instanceof NameBindings.Absent) {
            return List.of();
        }
        SourceSpan span = play.names()
                .definition(VARIABLE, host)
                .map(InventoryVariable::span)
                .orElse(play.span());
        if (bound instanceof NameBindings.Known(Value value)) {
            if (GuardEntryReader.optsOut(value)) {
                optedOut.add(host.name());
            }
            return entries.read(value, span, List.of(play.span(), host.declared()), problems);
        }
        problems.add(names.error(VARIABLE)
                .orElseGet(() -> Diagnostic.error(
                                GuardErrorCode.ENABLED_TOO_LATE, "`" + VARIABLE + "` is not known before the run", span)
                        .note("it depends on a fact, or on a variable that a task sets or loads")
                        .help("set it for the hosts or groups that need it, in the inventory")));
        return List.of();
    }

    /** Returns the hosts that tasks may be delegated to, each with the entries of the hosts that delegate to it. */
    private Map<Host, Set<EnabledGuards.Entry>> delegates(
            Play play, List<Host> hosts, Map<String, List<EnabledGuards.Entry>> own, Inventory inventory) {
        Map<Host, Set<EnabledGuards.Entry>> delegates = new HashMap<>();
        Set<EnabledGuards.Entry> anywhere = new LinkedHashSet<>();
        boolean open = false;
        for (Task task : play.tasks()) {
            for (Host host : task.delegateTo().isPresent() ? hosts : List.<Host>of()) {
                Optional<Host> delegate = delegate(task, host).flatMap(inventory::host);
                open |= delegate.isEmpty();
                delegate.map(known -> delegates.computeIfAbsent(known, _ -> new LinkedHashSet<>()))
                        .orElse(anywhere)
                        .addAll(own.getOrDefault(host.name(), List.of()));
            }
        }
        if (open) {
            List<Host> all = new ArrayList<>(inventory.hosts());
            all.addAll(inventory.sharedHosts());
            Inventory.LOCALHOST_NAMES.forEach(name -> inventory.host(name).ifPresent(all::add));
            all.forEach(host ->
                    delegates.computeIfAbsent(host, _ -> new LinkedHashSet<>()).addAll(anywhere));
        }
        return delegates;
    }

    /** Returns empty if the delegate is known only during the run, or may differ between the items of a loop. */
    private Optional<String> delegate(Task task, Host host) {
        TemplatedValue target = task.delegateTo().orElseThrow();
        return (task.loop().isEmpty() || target instanceof TemplatedValue.Known)
                        && TemplatedValueEvaluator.evaluate(target, task.scope().bindings(host, beforeRun))
                                instanceof EvaluationResult.Known(Value.Scalar name)
                ? Optional.of(name.written())
                : Optional.empty();
    }
}
