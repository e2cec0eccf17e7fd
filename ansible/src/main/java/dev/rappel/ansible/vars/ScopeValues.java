package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.text.Diagnostic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates each variable of a scope at most once, and not at all if an earlier scope has left a value that still holds.
 *
 * <p>A value holds if the results of tasks that it has read are the same, and if none of the layers in which the two scopes
 * differ may define a variable that it has read. So a default that a hundred tasks use is evaluated once, unless one of them
 * has {@code vars} that it depends on.
 */
final class ScopeValues {
    private record Evaluated(Binding value, Trace trace) {}

    private record Resolved(LayerGroup layers, Trace trace) {}

    private final HostScope scope;
    private final List<Layer> layers;
    private final Tracer tracer;
    private final Optional<KeptValues.Values> kept;
    private final Map<Object, Evaluated> variables = new HashMap<>();
    private final IdentityHashMap<Evaluable, Evaluated> elements = new IdentityHashMap<>();
    private final IdentityHashMap<LayerGroup, Resolved> groups = new IdentityHashMap<>(2);
    private final IdentityHashMap<List<Layer>, List<Layer>> differences = new IdentityHashMap<>();

    /** @param kept the values of earlier scopes, if this one may share them */
    ScopeValues(HostScope scope, List<Layer> layers, Tracer tracer, Optional<KeptValues.Values> kept) {
        this.scope = scope;
        this.layers = layers;
        this.tracer = tracer;
        this.kept = kept;
    }

    /** Returns the value of a variable. */
    Binding ofVariable(String name, Supplier<Binding> evaluation) {
        return once(variables, name, () -> recall(name).orElseGet(() -> evaluateAndKeep(name, name, evaluation)));
    }

    /** Returns the result of another evaluation that belongs to a variable, and that this key identifies. */
    Binding of(Object key, Supplier<Binding> evaluation) {
        return once(variables, key, () -> recall(key).orElseGet(() -> evaluateAndKeep(key, null, evaluation)));
    }

    /** Returns the value of an element of a container. It is not kept, as the arguments of every task are such. */
    Binding ofElement(Evaluable element) {
        return once(elements, element, () -> evaluate(null, () -> element.evaluate(scope)));
    }

    /** Returns a group as the tasks so far have left it. Nearly every lookup passes it, so that is kept like a value. */
    LayerGroup current(LayerGroup group) {
        if (!group.dependsOnTasks()) {
            return group;
        }
        Resolved resolved = groups.computeIfAbsent(group, this::resolve);
        tracer.note(trace -> trace.add(resolved.trace()));
        return resolved.layers();
    }

    private Resolved resolve(LayerGroup group) {
        KeptValues.Current last = kept.map(values -> values.current().get()).orElse(null);
        if (last != null && last.source().equals(group) && tracer.replay(last.inputs())) {
            return new Resolved(last.layers(), Trace.of(last.inputs()));
        }
        Trace trace = new Trace(null);
        LayerGroup layers = tracer.within(trace, () -> group.current(scope));
        kept.ifPresent(values -> trace.inputs()
                .ifPresent(inputs -> values.current().set(new KeptValues.Current(group, layers, inputs))));
        return new Resolved(layers, trace);
    }

    private <K> Binding once(Map<K, Evaluated> evaluated, K key, Supplier<Evaluated> evaluation) {
        // Not computeIfAbsent, because the evaluation adds to the same map.
        Evaluated result = Optional.ofNullable(evaluated.get(key)).orElseGet(evaluation);
        evaluated.put(key, result);
        tracer.note(trace -> trace.add(result.trace()));
        return result.value();
    }

    private Evaluated evaluate(@Nullable String variable, Supplier<Binding> evaluation) {
        Trace trace = new Trace(variable);
        Binding value = tracer.within(trace, evaluation);
        if (value instanceof Binding.Failed(Diagnostic error)
                && (error.code() == PlaybookErrorCode.VARIABLE_CYCLE || error.code() == JinjaErrorCode.LIMIT)) {
            // These depend on the evaluations that enclose this one.
            trace.markImpure();
        }
        return new Evaluated(value, trace);
    }

    private Evaluated evaluateAndKeep(Object key, @Nullable String variable, Supplier<Binding> evaluation) {
        Evaluated result = evaluate(variable, evaluation);
        // The elements of a lazy container would be evaluated in this scope.
        if (kept.isPresent()
                && !(result.value() instanceof Binding.Mapping || result.value() instanceof Binding.Sequence)) {
            if (scope.files().search().isPresent()) {
                tracer.afterSearch(() -> keep(key, result));
            } else {
                keep(key, result);
            }
        }
        return result;
    }

    private void keep(Object key, Evaluated result) {
        if (result.trace().hasTemplate()) {
            result.trace()
                    .inputs()
                    .ifPresent(inputs -> kept.orElseThrow()
                            .entries()
                            .put(
                                    key,
                                    new KeptValues.Entry(
                                            result.value(), inputs, layers, scope.marksOf(result.value()))));
        }
    }

    private Optional<Evaluated> recall(Object key) {
        KeptValues.Entry entry = kept.map(values -> values.entries().get(key)).orElse(null);
        if (entry == null
                || differences.computeIfAbsent(entry.layers(), this::differenceTo).stream()
                        .anyMatch(layer -> layer.mayDefineAny(entry.inputs().names()))
                || !tracer.replay(entry.inputs())) {
            return Optional.empty();
        }
        entry.marks().accept(scope);
        return Optional.of(new Evaluated(entry.value(), Trace.of(entry.inputs())));
    }

    /** Returns layers of either list without which both would be the same. */
    @SuppressWarnings("ReferenceEquality")
    private List<Layer> differenceTo(List<Layer> others) {
        List<Layer> differing = new ArrayList<>();
        int next = 0;
        for (Layer layer : layers) {
            int found = next;
            while (found < others.size() && others.get(found) != layer) {
                found++;
            }
            if (found == others.size()) {
                differing.add(layer);
            } else {
                differing.addAll(others.subList(next, found));
                next = found + 1;
            }
        }
        differing.addAll(others.subList(next, others.size()));
        return differing;
    }
}
