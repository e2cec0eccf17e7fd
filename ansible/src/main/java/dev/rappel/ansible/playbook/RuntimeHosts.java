package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.GroupChange;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.Membership;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.playbook.model.HostSelection;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The hosts of a play whose pattern, or the limit, names a group that earlier plays may change. */
final class RuntimeHosts implements HostSelection {
    /** Completes "known after" in a plan. */
    private static final String PENDING = "group_by or add_host, if selected";

    private final HostPattern pattern;
    private final Optional<HostLimit> limit;
    private final Inventory inventory;
    private final List<GroupChange> changes;
    private final UnaryOperator<List<Host>> order;

    /** The inventory with every membership that may matter. */
    private final Inventory widest;

    /** The selected hosts, by the memberships that tasks have added. Every task of the play asks for them. */
    private final Map<List<Membership>, List<String>> selected = new ConcurrentHashMap<>();

    private RuntimeHosts(
            HostPattern pattern,
            Optional<HostLimit> limit,
            Inventory inventory,
            List<GroupChange> changes,
            UnaryOperator<List<Host>> order) {
        this.pattern = pattern;
        this.limit = limit;
        this.inventory = inventory;
        this.changes = changes;
        this.order = order;
        List<String> names = Stream.concat(
                        inventory.groupNames().stream(),
                        parts().filter(RuntimeHosts::isExact).map(HostPattern.Part::text))
                .toList();
        this.widest = Membership.apply(
                changes.stream().flatMap(change -> change.possible(names)).toList(), inventory);
    }

    /** Returns empty if the earlier tasks cannot affect the play's hosts. */
    static Optional<RuntimeHosts> of(
            HostPattern pattern, Inventory inventory, PlaybookState playbook, UnaryOperator<List<Host>> order) {
        List<GroupChange> changes = playbook.variables().groups().changes();
        Optional<HostLimit> limit = playbook.context().limit();
        List<GroupChange> relevant = changes.stream()
                .filter(change -> new RuntimeHosts(pattern, limit, inventory, List.of(change), order).mayChange())
                .toList();
        return relevant.isEmpty()
                ? Optional.empty()
                : Optional.of(new RuntimeHosts(pattern, limit, inventory, relevant, order));
    }

    private Stream<HostPattern.Part> parts() {
        return Stream.concat(pattern.parts().stream(), limit.stream().flatMap(one -> one.pattern().parts().stream()));
    }

    private static boolean isExact(HostPattern.Part part) {
        return part.names() instanceof HostPattern.Names.Exactly;
    }

    private boolean mayChange() {
        return parts().anyMatch(this::mayChange);
    }

    private boolean mayChange(HostPattern.Part part) {
        return !matches(part, Optional.empty(), inventory).equals(matches(part, Optional.empty(), widest))
                || !unnamedHosts(part).isEmpty();
    }

    /** Returns the hosts that a glob or a regular expression may match through a group whose name is not known. */
    private List<String> unnamedHosts(HostPattern.Part part) {
        return isExact(part)
                ? List.of()
                : changes.stream()
                        .flatMap(change -> change.unnamedHosts().stream())
                        .toList();
    }

    private static List<String> matches(
            HostPattern.Part part, Optional<HostPattern.Positions> positions, Inventory in) {
        HostPattern.Part added =
                new HostPattern.Part(HostPattern.Sign.ADD, part.text(), part.names(), positions, part.span());
        return names(new HostPattern(part.text(), List.of(added)).matching(in, Optional.empty()));
    }

    private static List<String> names(List<Host> hosts) {
        return hosts.stream().map(Host::name).toList();
    }

    /** Returns every host that the play may select. */
    List<Host> candidates() {
        Set<String> names = candidates(pattern);
        limit.ifPresent(one -> names.retainAll(candidates(one.pattern())));
        return order.apply(
                names.stream().flatMap(name -> inventory.host(name).stream()).toList());
    }

    private Set<String> candidates(HostPattern of) {
        Set<String> names = new LinkedHashSet<>();
        if (of.parts().stream().noneMatch(part -> part.sign() == HostPattern.Sign.ADD)) {
            names.addAll(names(HostPattern.all().matching(inventory, Optional.empty())));
        }
        for (HostPattern.Part part : of.parts().stream()
                .sorted(Comparator.comparing(HostPattern.Part::sign))
                .toList()) {
            boolean isFixed = !mayChange(part);
            Set<String> possible =
                    new LinkedHashSet<>(matches(part, part.positions().filter(_ -> isFixed), inventory));
            if (!isFixed) {
                possible.addAll(matches(part, Optional.empty(), widest));
                possible.addAll(unnamedHosts(part));
            }
            switch (part.sign()) {
                case ADD -> names.addAll(possible);
                case ALSO_IN -> names.retainAll(possible);
                case NOT_IN -> names.removeIf(name -> isFixed && possible.contains(name));
            }
        }
        return names;
    }

    @Override
    public Optional<List<String>> hosts(NameBindings learned) {
        return GroupChange.stored(changes, learned)
                .map(added -> selected.computeIfAbsent(
                        added, _ -> names(order.apply(pattern.matching(Membership.apply(added, inventory), limit)))));
    }

    /** Returns the names of the selected hosts. */
    Evaluable toEvaluable() {
        return scope -> hosts(scope.learnedValues())
                .<Binding>map(names -> new Binding.Known(MagicVariables.texts(names)))
                .orElseGet(() -> new Binding.Unknown("group_by or add_host"));
    }

    /** Returns the condition that a host is selected, which keeps a plan from predicting a play that may skip it. */
    ConditionalInclude isSelected(String id, TaskScope playScope, SourceSpan span) {
        Evaluable selected = toEvaluable()
                .then((names, scope) -> new Binding.Known(new Value.Bool(StaticValues.flatten(names)
                        .anyMatch(scope.host().orElseThrow().name()::equals))));
        return new ConditionalInclude(
                id,
                List.of(new JinjaExpression(
                        selected, "the host is in " + pattern, span, new TreeSet<>(Set.of(PENDING)), _ -> false)),
                playScope);
    }
}
