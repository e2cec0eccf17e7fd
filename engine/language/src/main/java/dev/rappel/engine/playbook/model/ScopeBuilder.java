package dev.rappel.engine.playbook.model;

import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.TypeNames;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Merges the variables of a play's hosts into one scope. A variable with values of several types
 * gets their common supertype.
 */
public final class ScopeBuilder {
    private final Set<String> secrets;

    /** The variables that have a secret value in at least one definition, even if that definition is overridden. */
    private final Set<String> hidden = new HashSet<>();

    private final Map<String, ValueType> types = new LinkedHashMap<>();
    private final Map<String, SourceSpan> places = new LinkedHashMap<>();
    private final Set<VariableLayers.Layer> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    public ScopeBuilder(Set<String> secrets) {
        this.secrets = secrets;
    }

    /** Adds a host's variables. Layers shared between hosts are processed once. */
    public void inventory(VariableLayers vars) {
        vars.layers().forEach(layer -> {
            if (seen.add(layer)) {
                layer.variables().values().forEach(this::add);
            }
        });
    }

    /** Like {@link #inventory(VariableLayers)}, with strings converted to the types of the play's defaults. */
    public void inventory(VariableLayers vars, VariableLayers.Layer defaults) {
        vars.layers().stream()
                .filter(seen::add)
                .forEach(layer -> DefaultTypes.convert(layer, defaults)
                        .variables()
                        .values()
                        .forEach(this::add));
    }

    private void add(InventoryVariable variable) {
        types.merge(variable.name(), type(variable), TypeInference::join);
        places.putIfAbsent(variable.name(), variable.span());
        if (secrets.contains(variable.name())) {
            hideValue(variable.span());
        }
    }

    /** Adds a layer that overrides earlier definitions on every host. */
    public void layer(VariableLayers.Layer layer) {
        layer.variables().values().forEach(v -> {
            types.put(v.name(), type(v));
            places.put(v.name(), v.span());
        });
    }

    private ValueType type(InventoryVariable variable) {
        if (variable.value() instanceof Value.Secret) {
            hidden.add(variable.name());
        }
        ValueType type = TypeInference.of(variable.value());
        return secrets.contains(variable.name()) ? new ValueType.Secret(TypeInference.open(type)) : type;
    }

    /**
     * Adds the {@code -e} variables with the highest precedence. Command-line values are strings, so a value is
     * converted if another definition makes the variable a number or a boolean. A value that overrides a secret is
     * also treated as secret.
     */
    public VariableLayers.Layer extra(VariableLayers.Layer given, DiagnosticCollector problems) {
        List<InventoryVariable> variables = new ArrayList<>();
        for (InventoryVariable variable : given.variables().values()) {
            InventoryVariable fit = fit(variable, problems);
            variables.add(
                    secrets.contains(fit.name()) || hidden.contains(fit.name())
                            ? new InventoryVariable(fit.name(), new Value.Secret(fit.value()), fit.span())
                            : fit);
        }
        VariableLayers.Layer layer = VariableLayers.Layer.of(given.origin(), variables);
        layer(layer);
        return layer;
    }

    private InventoryVariable fit(InventoryVariable variable, DiagnosticCollector problems) {
        ValueType known = TypeInference.open(types.getOrDefault(variable.name(), ValueType.Simple.ANY));
        Optional<InventoryVariable> converted = DefaultTypes.convert(variable, known);
        if (converted.isEmpty() && DefaultTypes.applyTo(known, variable)) {
            Diagnostic wrong = Diagnostic.error(
                            PlaybookErrorCode.EXTRA_VARIABLE,
                            "`-e` sets `" + variable.name() + "` to a value that is not " + TypeNames.name(known),
                            variable.span())
                    .note("the variable is defined as " + TypeNames.name(known));
            SourceSpan place = places.get(variable.name());
            problems.add(place == null ? wrong : wrong.related(place, "defined here"));
        }
        return converted.orElse(variable);
    }

    public NameScope scope() {
        List<NameScope.Declared> declared = new ArrayList<>();
        types.forEach((name, type) ->
                declared.add(new NameScope.Declared(name, type, Optional.ofNullable(places.get(name)))));
        return NameScope.empty().with(declared);
    }

    /**
     * Masks a variable's value in source excerpts, from the variable's name to the end of the line and in the
     * indented lines below.
     */
    public static void hideValue(SourceSpan name) {
        int _ = name.source().hideIndentedValue(name.line(), name.end());
    }
}
