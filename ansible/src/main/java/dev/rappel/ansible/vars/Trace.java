package dev.rappel.ansible.vars;

import org.jspecify.annotations.Nullable;
import dev.rappel.engine.text.SecretSink;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.NameBindings.Bound;
import java.util.Optional;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What one evaluation reads. The evaluations of the variables that it uses are its parts. Not thread-safe. */
final class Trace {

    /** A call of a {@link SecretSink}, which is repeated when a kept value is used. */
    record Masking(Kind kind, String name, String text) {
        enum Kind {
            MARKED,
            HIDDEN,
            INFERRED
        }

        void applyTo(SecretSink mask) {
            switch (kind) {
                case MARKED -> mask.add(text);
                case HIDDEN -> mask.addHidden(text);
                case INFERRED -> mask.addInferred(name, text);
            }
        }

        @Override
        public String toString() {
            return Value.Secret.MASK;
        }
    }

    private record Learned(String name, Bound bound) {}

    private final @Nullable String variable;
    private final List<Learned> learned = new ArrayList<>();
    private final List<Masking> maskings = new ArrayList<>();
    private final List<Trace> parts = new ArrayList<>();
    private boolean isPure = true;
    private boolean isFinished;
    private boolean hasTemplate;

    /** Stands for all of the above once it is known. */
    private @Nullable Inputs summary;

    /** @param variable the variable that is looked up, if the evaluation is that */
    Trace(@Nullable String variable) {
        this.variable = variable;
    }

    /** Returns the trace of a kept value. */
    static Trace of(Inputs inputs) {
        Trace trace = new Trace(null);
        trace.summary = inputs;
        trace.hasTemplate = true;
        return trace;
    }

    boolean isLookup() {
        return variable != null;
    }

    void read(String name, Bound bound) {
        learned.add(new Learned(name, bound));
    }

    void add(Masking masking) {
        maskings.add(masking);
    }

    void add(Trace part) {
        parts.add(part);
        isPure &= part.isPure;
        hasTemplate |= part.hasTemplate;
    }

    void markImpure() {
        isPure = false;
    }

    void markTemplate() {
        hasTemplate = true;
    }

    /** Whether a template was evaluated. Anything else is cheaper to repeat than to keep. */
    boolean hasTemplate() {
        return hasTemplate;
    }

    void finish() {
        isFinished = true;
    }

    /** Returns the inputs that determine the result, or empty if there are others, or if a part has yet to run. */
    Optional<Inputs> inputs() {
        Set<String> names = new HashSet<>();
        Map<String, Bound> values = new HashMap<>();
        Set<Masking> allMaskings = new LinkedHashSet<>();
        Set<Trace> seen = new HashSet<>(Set.of(this));
        Deque<Trace> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            Trace next = open.remove();
            Inputs known = next.summary;
            boolean isConsistent;
            if (known != null) {
                names.addAll(known.names());
                allMaskings.addAll(known.maskings());
                isConsistent = known.learned().entrySet().stream()
                        .allMatch(read -> merge(values, read.getKey(), read.getValue()));
            } else {
                Optional.ofNullable(next.variable).ifPresent(names::add);
                allMaskings.addAll(next.maskings);
                next.parts.stream().filter(seen::add).forEach(open::add);
                isConsistent = next.isPure
                        && next.isFinished
                        && next.learned.stream().allMatch(read -> merge(values, read.name(), read.bound()));
            }
            if (!isConsistent) {
                return Optional.empty();
            }
        }
        summary = new Inputs(names, values, List.copyOf(allMaskings));
        return Optional.of(summary);
    }

    /** Returns false if the name was read with another value, as when a task ends on another host in between. */
    private static boolean merge(Map<String, Bound> values, String name, Bound bound) {
        Bound earlier = values.putIfAbsent(name, bound);
        return earlier == null || Inputs.isSame(earlier, bound);
    }
}
