package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Layers that many scopes share, in increasing order of precedence. A large project has thousands, so they are indexed by
 * the names that are looked up. Immutable.
 */
public final class LayerGroup implements Layer {
    private final List<Layer> members;
    private final boolean dependsOnTasks;
    private final Map<String, List<Layer>> byName = new ConcurrentHashMap<>();

    private LayerGroup(List<Layer> members, boolean dependsOnTasks) {
        this.members = List.copyOf(members);
        this.dependsOnTasks = dependsOnTasks;
    }

    public static LayerGroup of(List<Layer> members) {
        return new LayerGroup(members, false);
    }

    /** Returns an empty group for layers that can be indexed only in their {@link #current} form. */
    static LayerGroup dependingOnTasks() {
        return new LayerGroup(List.of(), true);
    }

    public List<Layer> members() {
        return members;
    }

    boolean dependsOnTasks() {
        return dependsOnTasks;
    }

    /** Returns a group with these layers on top. */
    LayerGroup plus(List<Layer> layers) {
        return new LayerGroup(Stream.concat(members.stream(), layers.stream()).toList(), dependsOnTasks);
    }

    /** Returns the members that may define a variable, strongest first. */
    List<Layer> defining(String name) {
        List<Layer> known = byName.get(name);
        if (known == null) {
            Set<String> names = Set.of(name);
            known = members.reversed().stream()
                    .filter(layer -> layer.mayDefineAny(names))
                    .toList();
            byName.put(name, known);
        }
        return known;
    }

    @Override
    public LayerGroup current(HostScope scope) {
        return of(members.stream().map(layer -> layer.current(scope)).toList());
    }

    @Override
    public LayerGroup allPending() {
        return new LayerGroup(members.stream().map(Layer::allPending).toList(), dependsOnTasks);
    }

    @Override
    public Optional<Binding> find(String name, HostScope scope) {
        for (Layer layer : defining(name)) {
            Optional<Binding> found = layer.find(name, scope);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    @Override
    public Stream<String> templatesOf(String name) {
        return dependsOnTasks ? Stream.empty() : defining(name).stream().flatMap(layer -> layer.templatesOf(name));
    }

    @Override
    public Collection<String> names(HostScope scope) {
        return members.stream()
                .flatMap(layer -> layer.names(scope).stream())
                .distinct()
                .toList();
    }

    @Override
    public boolean mayDefineAny(Set<String> names) {
        return members.stream().anyMatch(layer -> layer.mayDefineAny(names));
    }
}
