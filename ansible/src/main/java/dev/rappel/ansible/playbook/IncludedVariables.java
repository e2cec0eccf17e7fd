package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.LayerGroup;
import dev.rappel.engine.value.Value;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The variables of the files that a host has chosen in one {@code include_vars} task or entry of {@code vars_files}. */
final class IncludedVariables implements Layer {
    private final String key;
    private final Optional<String> namespace;
    private final List<String> possible;
    private final YamlFiles files;
    private final Consumer<String> relyOn;
    private final Layer undecided = new Undecided();

    /**
     * @param key the run-time name of the choice
     * @param possible the targets that a host may choose, whose variables are unknown until it has
     * @param relyOn receives the names whose values, or whose absence, the reading of the playbook has used
     */
    IncludedVariables(
            String key, Optional<String> namespace, List<String> possible, YamlFiles files, Consumer<String> relyOn) {
        this.key = key;
        this.namespace = namespace;
        this.possible = possible;
        this.files = files;
        this.relyOn = relyOn;
    }

    @Override
    public Optional<Binding> find(String name, HostScope scope) {
        if (namespace.filter(own -> !own.equals(name)).isPresent()) {
            return Optional.empty();
        }
        Optional<Binding> found = chosen(scope).find(name, scope);
        if (!(found.orElse(null) instanceof Binding.Unknown) && StaticValues.owns(scope)) {
            relyOn.accept(name);
        }
        return found;
    }

    @Override
    public Collection<String> names(HostScope scope) {
        return chosen(scope).names(scope);
    }

    @Override
    public Layer current(HostScope scope) {
        // While the playbook is read, relyOn must also get the names that the files lack.
        return StaticValues.owns(scope) ? this : chosen(scope);
    }

    private Layer chosen(HostScope scope) {
        return switch (scope.learned(key).orElse(null)) {
            case null -> Layer.empty();
            case Binding.Known(Value stored) -> loaded(stored);
            default -> undecided;
        };
    }

    /** Ansible applies {@code hash_behaviour} between the items of a loop, but not between the files of a directory. */
    private Layer loaded(Value stored) {
        return Selection.targets(stored).stream()
                .filter(target -> !target.equals(VariableIncludes.NO_FILE))
                .map(this::ofItem)
                .reduce((earlier, later) -> later.over(earlier))
                .orElseGet(Layer::empty);
    }

    private Layer ofItem(String target) {
        Layer variables = LayerGroup.of(layers(List.of(target)));
        if (namespace.isEmpty()) {
            return variables;
        }
        return Layer.ofEvaluables(Map.of(
                namespace.get(),
                scope -> new Binding.Mapping(
                        entry -> variables.find(entry, scope).orElseGet(() -> new Binding.Undefined(entry)),
                        () -> List.copyOf(variables.names(scope)))));
    }

    private List<Layer> layers(List<String> targets) {
        return targets.stream()
                .flatMap(String::lines)
                .flatMap(version -> layerOf(version).stream())
                .toList();
    }

    private Optional<Layer> layerOf(String version) {
        try {
            return Optional.of(files.variablesOf(version));
        } catch (Refusal unreadable) {
            return Optional.empty(); // The task fails on a host that chooses this file.
        }
    }

    /** The variables on a host whose choice is known later. */
    private final class Undecided implements Layer {
        private volatile @Nullable LayerGroup candidates;

        @Override
        public Optional<Binding> find(String name, HostScope scope) {
            if (!mayDefineAny(Set.of(name))) {
                return Optional.empty();
            } else if (namespace.isEmpty()) {
                scope.searchLater(
                        List.of(key, name),
                        () -> candidates().members().stream()
                                .map(layer -> layer.find(name, scope))
                                .toList());
            }
            return Optional.of(new Binding.Unknown(name));
        }

        @Override
        public Collection<String> names(HostScope scope) {
            return namespace
                    .<Collection<String>>map(List::of)
                    .orElseGet(() -> candidates().names(scope));
        }

        @Override
        public boolean mayDefineAny(Set<String> names) {
            return namespace.map(names::contains).orElseGet(() -> candidates().mayDefineAny(names));
        }

        /** Loads the files on first use, because a plan depends on every file that is loaded. */
        private LayerGroup candidates() {
            LayerGroup known = candidates;
            if (known == null) {
                known = LayerGroup.of(layers(possible));
                candidates = known;
            }
            return known;
        }
    }
}
