package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.value.Value;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The variables at one level of Ansible's precedence. */
public interface Layer {

    /** Returns empty if this layer does not define the variable. */
    Optional<Binding> find(String name, HostScope scope);

    /** Returns the names that this layer may define. */
    Collection<String> names(HostScope scope);

    /** Whether this layer may define one of these variables, on any host and at any time. */
    default boolean mayDefineAny(Set<String> variables) {
        return true;
    }

    /** Returns the templates with which this layer defines a variable on all hosts. */
    default Stream<String> templatesOf(String name) {
        return Stream.empty();
    }

    /** Returns this layer as the tasks so far have left it on a host, which tells more exactly what it may define. */
    default Layer current(HostScope scope) {
        return this;
    }

    /** Returns this layer as it is while every task that decides about its variables has yet to run. */
    default Layer allPending() {
        return this;
    }

    /** Returns a layer without variables. */
    static Layer empty() {
        return ofEvaluables(Map.of());
    }

    private static boolean overlap(Set<String> some, Set<String> others) {
        if (some.size() > others.size()) {
            return overlap(others, some);
        }
        for (String name : some) {
            if (others.contains(name)) {
                return true;
            }
        }
        return false;
    }

    static Layer of(List<InventoryVariable> variables) {
        Map<String, InventoryVariable> byName = new LinkedHashMap<>();
        variables.forEach(variable -> byName.put(variable.name(), variable));
        return new Layer() {
            @Override
            public Optional<Binding> find(String name, HostScope scope) {
                return Optional.ofNullable(byName.get(name)).map(scope::evaluate);
            }

            @Override
            public Collection<String> names(HostScope scope) {
                return byName.keySet();
            }

            @Override
            public boolean mayDefineAny(Set<String> names) {
                return overlap(byName.keySet(), names);
            }

            @Override
            public Stream<String> templatesOf(String name) {
                return Stream.ofNullable(byName.get(name)).flatMap(variable -> variable.templates().stream());
            }
        };
    }

    /** Returns a layer of values that are not templated. */
    static Layer ofValues(Map<String, ? extends Value> values) {
        Map<String, Evaluable> constants = new LinkedHashMap<>();
        values.forEach((name, value) -> constants.put(name, Evaluable.of(value)));
        return ofEvaluables(constants);
    }

    static Layer ofEvaluables(Map<String, Evaluable> variables) {
        return new Layer() {
            @Override
            public Optional<Binding> find(String name, HostScope scope) {
                return Optional.ofNullable(variables.get(name)).map(variable -> variable.evaluate(scope));
            }

            @Override
            public Collection<String> names(HostScope scope) {
                return variables.keySet();
            }

            @Override
            public boolean mayDefineAny(Set<String> names) {
                return overlap(variables.keySet(), names);
            }
        };
    }

    /** Returns this layer on top of another. Under {@code hash_behaviour = merge}, their mappings are merged. */
    default Layer over(Layer weaker) {
        Layer stronger = this;
        return new Layer() {
            @Override
            public Optional<Binding> find(String name, HostScope scope) {
                return stronger.find(name, scope)
                        .map(found -> scope.merged(
                                found, () -> weaker.find(name, scope).orElseGet(() -> new Binding.Undefined(name))))
                        .or(() -> weaker.find(name, scope));
            }

            @Override
            public Collection<String> names(HostScope scope) {
                return Stream.concat(weaker.names(scope).stream(), stronger.names(scope).stream())
                        .distinct()
                        .toList();
            }

            @Override
            public boolean mayDefineAny(Set<String> names) {
                return stronger.mayDefineAny(names) || weaker.mayDefineAny(names);
            }

            @Override
            public Stream<String> templatesOf(String name) {
                return Stream.concat(stronger.templatesOf(name), weaker.templatesOf(name));
            }
        };
    }

    /** Returns a layer that applies only where the condition is true. */
    default Layer onlyIf(Evaluable condition) {
        Layer layer = this;
        return new Layer() {
            @Override
            public Optional<Binding> find(String name, HostScope scope) {
                if (!layer.names(scope).contains(name)) {
                    return Optional.empty();
                }
                return switch (condition.evaluate(scope)) {
                    case Binding.Known(Value.Bool holds) -> holds.truth() ? layer.find(name, scope) : Optional.empty();
                    case Binding undecided -> Optional.of(undecided);
                };
            }

            @Override
            public Collection<String> names(HostScope scope) {
                return layer.names(scope);
            }

            @Override
            public boolean mayDefineAny(Set<String> names) {
                return layer.mayDefineAny(names);
            }

            @Override
            public Stream<String> templatesOf(String name) {
                return layer.templatesOf(name);
            }
        };
    }
}
