package dev.rappel.engine.inventory;

import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;

/**
 * Layers of variables in ascending order of precedence. As in Ansible, a higher layer replaces a
 * value entirely; mappings are never merged. Immutable, and layers are shared between hosts.
 */
public final class VariableLayers {
    private static final VariableLayers EMPTY = new VariableLayers(List.of());

    /**
     * The variables from one origin, in definition order.
     *
     * @param undecrypted the origin's files that were skipped for lack of a vault password
     */
    public record Layer(
            VariableOrigin origin, SequencedMap<String, InventoryVariable> variables, List<String> undecrypted) {
        public Layer {
            variables = Collections.unmodifiableSequencedMap(variables);
            undecrypted = List.copyOf(undecrypted);
        }

        public Layer(VariableOrigin origin, SequencedMap<String, InventoryVariable> variables) {
            this(origin, variables, List.of());
        }

        /** Creates a layer. If a name repeats, the last definition wins. */
        public static Layer of(VariableOrigin origin, List<InventoryVariable> variables) {
            SequencedMap<String, InventoryVariable> byName = new LinkedHashMap<>();
            variables.forEach(variable -> byName.put(variable.name(), variable));
            return new Layer(origin, byName);
        }
    }

    public record Definition(VariableOrigin origin, InventoryVariable variable) {}

    private final List<Layer> layers;

    private VariableLayers(List<Layer> layers) {
        this.layers = layers;
    }

    public static VariableLayers empty() {
        return EMPTY;
    }

    static VariableLayers of(List<Layer> layers) {
        return new VariableLayers(List.copyOf(layers));
    }

    /** Returns a copy with the given layer at the highest precedence. */
    public VariableLayers with(Layer stronger) {
        if (stronger.variables().isEmpty()) {
            return this;
        }
        List<Layer> extended = new ArrayList<>(layers);
        extended.add(stronger);
        return of(extended);
    }

    /** Returns a copy with the given layer at the lowest precedence. */
    public VariableLayers over(Layer weaker) {
        if (weaker.variables().isEmpty()) {
            return this;
        }
        List<Layer> extended = new ArrayList<>(layers);
        extended.addFirst(weaker);
        return of(extended);
    }

    /** Keeps the layers without variables too, which may stand for files that were not decrypted. */
    public VariableLayers map(UnaryOperator<Layer> change) {
        return of(layers.stream().map(change).toList());
    }

    public List<Layer> layers() {
        return layers;
    }

    /** Returns the effective definition of a variable. */
    public Optional<Definition> find(String name) {
        for (Layer layer : layers.reversed()) {
            InventoryVariable variable = layer.variables().get(name);
            if (variable != null) {
                return Optional.of(new Definition(layer.origin(), variable));
            }
        }
        return Optional.empty();
    }

    public List<String> undecryptedFiles() {
        return layers.stream().flatMap(layer -> layer.undecrypted().stream()).toList();
    }

    /** Returns the files that were not decrypted, and that would take precedence if they defined this variable. */
    public List<String> undecryptedFilesAbove(String name) {
        List<String> files = new ArrayList<>();
        for (Layer layer : layers.reversed()) {
            files.addAll(layer.undecrypted());
            if (layer.variables().containsKey(name)) {
                break;
            }
        }
        return files;
    }

    public Optional<Value> value(String name) {
        return find(name).map(definition -> definition.variable().value());
    }

    /** Returns the effective definition of every variable. */
    public SequencedMap<String, Definition> all() {
        SequencedMap<String, Definition> merged = new LinkedHashMap<>();
        for (Layer layer : layers) {
            layer.variables().values().forEach(v -> merged.put(v.name(), new Definition(layer.origin(), v)));
        }
        return merged;
    }

    /** Returns the effective value of every variable. */
    public SequencedMap<String, Value> values() {
        SequencedMap<String, Value> merged = new LinkedHashMap<>();
        for (Layer layer : layers) {
            layer.variables().values().forEach(v -> merged.put(v.name(), v.value()));
        }
        return merged;
    }
}
