package dev.rappel.engine.playbook.model;

import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves variables for one host. Templated variables are rendered on first use, and secrets are
 * registered for masking as soon as they are resolved.
 */
final class HostBindings implements NameBindings {
    private final VariableLayers vars;
    private final VariableLayers.Layer extra;
    private final Optional<Value> groups;
    private final NameBindings seen;
    private final TemplatedVariables definitions;
    private final SecretSink mask;
    private final Map<String, Bound> cache = new HashMap<>();
    private final Map<String, Diagnostic> errors = new HashMap<>();
    private final Set<String> resolving = new HashSet<>();

    HostBindings(
            VariableLayers vars,
            VariableLayers.Layer extra,
            Optional<Value> groups,
            NameBindings seen,
            TemplatedVariables definitions,
            SecretSink mask) {
        this.vars = vars;
        this.extra = extra;
        this.groups = groups;
        this.seen = seen;
        this.definitions = definitions;
        this.mask = mask;
    }

    @Override
    public Bound find(String name) {
        Bound known = cache.get(name);
        if (known != null) {
            return known;
        }
        if (!resolving.add(name)) {
            // A reference cycle, already reported at load time.
            return new Unknown();
        }
        Bound answer = resolve(name);
        resolving.remove(name);
        cache.put(name, answer);
        return answer;
    }

    @Override
    public Optional<Diagnostic> error(String name) {
        if (!(find(name) instanceof Unknown)) {
            return Optional.empty();
        }
        return Optional.ofNullable(errors.get(name))
                .or(() -> vars.with(extra).find(name).stream()
                        .flatMap(found -> definitions.compile(found.variable()).problems().sorted().stream())
                        .filter(problem -> problem.severity() == Diagnostic.Severity.ERROR)
                        .findFirst());
    }

    private Bound resolve(String name) {
        InventoryVariable given = extra.variables().get(name);
        if (given != null) {
            return value(given);
        }
        Optional<VariableLayers.Definition> definition = vars.find(name);
        if (definition
                .filter(d -> d.origin().kind() == VariableOrigin.Kind.INCLUDE)
                .isPresent()) {
            return value(definition.get().variable());
        }
        Bound earlier = seen.find(name);
        if (earlier instanceof Known(Value runtimeValue)) {
            Value value = definitions.secrets().contains(name) ? new Value.Secret(runtimeValue) : runtimeValue;
            SecretTexts.maskSecrets(value, mask::add);
            return new Known(value);
        }
        if (earlier instanceof Unknown) {
            return earlier;
        }
        if (definition.isPresent()) {
            return value(definition.get().variable());
        }
        return name.equals(BuiltInNames.GROUPS) && groups.isPresent() ? new Known(groups.get()) : new Absent();
    }

    private Bound value(InventoryVariable variable) {
        return switch (definitions.value(variable, this)) {
            case EvaluationResult.Known(var value) -> {
                definitions.registerSecrets(variable, value, mask);
                yield new Known(value);
            }
            case EvaluationResult.Unknown(var names) -> {
                names.stream()
                        .filter(errors::containsKey)
                        .findFirst()
                        .ifPresent(cause -> errors.put(variable.name(), errors.get(cause)));
                yield new Unknown();
            }
            case EvaluationResult.Failed(Diagnostic error) -> {
                errors.put(variable.name(), error);
                yield new Unknown();
            }
        };
    }
}
