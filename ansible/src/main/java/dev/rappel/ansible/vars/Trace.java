package dev.rappel.ansible.vars;

import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.value.NameBindings.Bound;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one evaluation reads. The evaluations of the variables that it uses are its parts. Not thread-safe. */
final class Trace implements Step {

    /** A call of a {@link SecretSink}, which is repeated when a kept value is used. */
    record Masking(Kind kind, String name, String text) implements Step {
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

    /** A value of a task that was asked for. */
    record Learned(String name, Bound bound) implements Step, Read {}

    private final @Nullable String variable;
    private final List<Step> steps = new ArrayList<>();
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
        trace.hasTemplate = inputs.hasTemplate();
        return trace;
    }

    boolean isLookup() {
        return variable != null;
    }

    void read(String name, Bound bound) {
        steps.add(new Learned(name, bound));
    }

    void add(Masking masking) {
        steps.add(masking);
    }

    void add(Trace part) {
        steps.add(part);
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
        Collector all = new Collector();
        if (!isPure || !all.add(this)) {
            return Optional.empty();
        }
        summary = new Inputs(all.names, all.reads, List.copyOf(all.maskings), hasTemplate);
        return Optional.of(summary);
    }

    private static final class Collector {
        final Set<String> names = new HashSet<>();
        final List<Read> reads = new ArrayList<>();
        final Set<Masking> maskings = new LinkedHashSet<>();
        private final Map<String, Learned> learned = new HashMap<>();
        private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

        /** Returns false if the step's result does not follow from the inputs. */
        boolean add(Step step) {
            return switch (step) {
                case Masking masking -> {
                    maskings.add(masking);
                    yield true;
                }
                case Learned read -> {
                    // A task may have ended on another host between two reads.
                    Learned earlier = learned.putIfAbsent(read.name(), read);
                    if (earlier == null) {
                        reads.add(read);
                    }
                    yield earlier == null || Inputs.isSame(earlier.bound(), read.bound());
                }
                case Trace part -> !seen.add(part) || addPart(part);
            };
        }

        private boolean addPart(Trace part) {
            if (part.summary != null) {
                if (seen.add(part.summary)) {
                    names.addAll(part.summary.names());
                    maskings.addAll(part.summary.maskings());
                    reads.add(part.summary);
                }
                return true;
            }
            Optional.ofNullable(part.variable).ifPresent(names::add);
            return part.isPure && part.isFinished && addAll(part.steps);
        }

        private boolean addAll(List<Step> all) {
            for (Step step : all) {
                if (!add(step)) {
                    return false;
                }
            }
            return true;
        }
    }
}
