package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.FileSearch;
import dev.rappel.ansible.vars.Trace.Masking;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.value.NameBindings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes what a scope, and those derived from it, read into the {@link Trace} of the evaluation that is in progress. */
final class Tracer {
    private record Search(List<Layer> layers, Trace trace) {}

    private final NameBindings learned;
    private final SecretSink mask;
    private final Map<Object, Search> searches = new HashMap<>();
    private final Set<Inputs> confirmed = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Runnable> afterSearch = new ArrayList<>();
    private @Nullable Trace current;

    Tracer(NameBindings learned, SecretSink mask) {
        this.learned = learned;
        this.mask = mask;
    }

    /** Returns the values of tasks. */
    NameBindings learned() {
        return name -> {
            NameBindings.Bound bound = learned.find(name);
            note(trace -> trace.read(name, bound));
            return bound;
        };
    }

    SecretSink mask() {
        return new SecretSink() {
            @Override
            public void add(String secret) {
                register(new Masking(Masking.Kind.MARKED, "", secret));
            }

            @Override
            public void addHidden(String text) {
                register(new Masking(Masking.Kind.HIDDEN, "", text));
            }

            @Override
            public void addInferred(String name, String value) {
                register(new Masking(Masking.Kind.INFERRED, name, value));
            }
        };
    }

    private void register(Masking masking) {
        masking.applyTo(mask);
        note(trace -> trace.add(masking));
    }

    /** Whether a text contains a secret that has been registered. */
    boolean isMasked(String text) {
        markImpure();
        return mask instanceof KnownSecrets known && !known.mask(text).equals(text);
    }

    /** Notes that the evaluation depends on more than variables, or has an effect that cannot be repeated. */
    void markImpure() {
        note(Trace::markImpure);
    }

    void note(Consumer<Trace> entry) {
        if (current != null) {
            entry.accept(current);
        }
    }

    /** Whether the evaluation in progress is that of a variable's definition itself. */
    boolean isInLookup() {
        return current != null && current.isLookup();
    }

    <T> T within(Trace trace, Supplier<T> evaluation) {
        Trace outer = current;
        current = trace;
        try {
            T result = evaluation.get();
            trace.finish();
            return result;
        } finally {
            current = outer;
        }
    }

    /** Returns whether the inputs of a kept value are the same, and if so registers its secrets again. */
    boolean replay(Inputs inputs) {
        if (!holds(inputs)) {
            return false;
        }
        inputs.maskings().forEach(masking -> masking.applyTo(mask));
        return true;
    }

    /**
     * Whether these values of tasks are still the same. It stops at the first that is not, and so asks for nothing that a
     * new evaluation would not ask for. The planner watches what a task asks for, to tell whether it relies on a prediction.
     */
    private boolean holds(Inputs inputs) {
        if (confirmed.contains(inputs)) {
            return true;
        }
        for (Read read : inputs.reads()) {
            boolean isSame = switch (read) {
                case Trace.Learned one -> Inputs.isSame(one.bound(), learned.find(one.name()));
                case Inputs part -> holds(part);
            };
            if (!isSame) {
                return false;
            }
        }
        confirmed.add(inputs);
        return true;
    }

    /** Defers a part of a search for files, which counts as a part of the evaluation in progress. */
    @SuppressWarnings("ReferenceEquality")
    void defer(FileSearch search, Object part, List<Layer> layers, Supplier<?> evaluation) {
        Search first = searches.computeIfAbsent(part, _ -> new Search(layers, new Trace(null)));
        note(trace -> trace.add(first.trace()));
        if (first.layers() != layers) {
            // A part is searched once, and that was with other variables.
            markImpure();
        }
        search.defer(part, () -> {
            var _ = within(first.trace(), evaluation);
        });
    }

    void afterSearch(Runnable step) {
        afterSearch.add(step);
    }

    /** Runs the deferred parts of a search, which complete the traces that were made during it. */
    void finish(FileSearch search) {
        search.finish();
        afterSearch.forEach(Runnable::run);
        afterSearch.clear();
    }
}
