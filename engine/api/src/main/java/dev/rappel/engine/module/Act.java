package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One action that a change performs on a host. It is pure data, so that a plan can show and save it
 * and the journal can record it before it starts.
 *
 * @param kind the kind of action, which selects the symbol in the plan
 * @param subject what it acts on, such as a path or a unit
 * @param place the subject with symlinks resolved if it is a path; otherwise the subject
 * @param description a brief description such as {@code 0644 → 0600}, one line per aspect
 * @param difference the content before and after, if a diff should be shown
 * @param disrupts whether clients of the host can notice it, in which case guards are checked
 *     immediately before. {@link Disruption} effects declare what it interrupts
 * @param steps the steps, in order. If the act disrupts, the first is the disrupting script, which
 *     {@link Module#act} must run unmodified
 * @param effects what the steps do, used to predict the state for later tasks
 */
public record Act(
        Kind kind,
        String subject,
        String place,
        String description,
        Optional<Difference> difference,
        boolean disrupts,
        List<Step> steps,
        List<Effect> effects) {

    public Act {
        steps = List.copyOf(steps);
        effects = List.copyOf(effects);
    }

    /** Creates an act without effects whose subject needs no symlink resolution. */
    public Act(
            Kind kind,
            String subject,
            String description,
            Optional<Difference> difference,
            boolean disrupts,
            List<Step> steps) {
        this(kind, subject, subject, description, difference, disrupts, steps, List.of());
    }

    /** Creates a non-disruptive act without a diff. */
    public static Act quiet(Kind kind, String subject, String description, Step... steps) {
        return new Act(kind, subject, description, Optional.empty(), false, List.of(steps));
    }

    /** Returns a one-line description. */
    public String line() {
        return (subject + "  " + description.replace('\n', ' ')).strip();
    }

    /** Returns a copy with the given resolved path. */
    public Act at(String resolved) {
        return new Act(kind, subject, resolved, description, difference, disrupts, steps, effects);
    }

    /** Returns a copy whose description has one more line. */
    public Act withNote(String note) {
        return new Act(kind, subject, place, (description + "\n" + note).strip(), difference, disrupts, steps, effects);
    }

    /** Returns a copy with its effects replaced. */
    public Act withEffects(List<? extends Effect> known) {
        return new Act(kind, subject, place, description, difference, disrupts, steps, List.copyOf(known));
    }

    /** Returns this act with more effects; it {@link #disrupts} if one is a {@link Disruption}. */
    public Act withAddedEffects(List<? extends Effect> additional) {
        return new Act(
                kind,
                subject,
                place,
                description,
                difference,
                disrupts || additional.stream().anyMatch(Disruption.class::isInstance),
                steps,
                Stream.<Effect>concat(effects.stream(), additional.stream()).toList());
    }

    /** Returns a copy with the given {@link Effect#details}. */
    public Act withDetails(Map<String, String> details) {
        return withAddedEffects(List.of(new ActDetails(details)));
    }

    /** Returns the merged {@link Effect#details} of this act's effects. */
    public SortedMap<String, String> details() {
        SortedMap<String, String> details = new TreeMap<>();
        effects.forEach(effect -> details.putAll(effect.details()));
        return details;
    }

    /** Whether this act targets whichever host holds a role, such as leader. See {@link Approval#FOLLOWS_ROLE}. */
    public boolean followsRole() {
        return effects.contains(Approval.FOLLOWS_ROLE);
    }

    /** See {@link Approval#PRECAUTION}. */
    public boolean isPrecaution() {
        return effects.contains(Approval.PRECAUTION);
    }

    /** Whether this act deliberately takes a whole service down. See {@link Disruption.Extent#OUTAGE}. */
    public boolean causesOutage() {
        return effects(Disruption.class).anyMatch(disruption -> disruption.extent() == Disruption.Extent.OUTAGE);
    }

    /** Whether this act declares a {@link ServiceReplacement}. */
    public boolean replacesService() {
        return effects.contains(new ServiceReplacement());
    }

    /** Whether this act declares a {@link ServiceStart}. */
    public boolean startsService() {
        return effects(ServiceStart.class).findAny().isPresent();
    }

    public boolean reloadsService() {
        return effects.contains(new Disruption.Reload());
    }

    /** Whether it reboots the host, or is a command that may. */
    public boolean reboots() {
        return effects.contains(new Disruption.MayReboot())
                || effects.contains(new Disruption(new Disruption.WholeHost(), Disruption.Extent.TEMPORARY));
    }

    /** Returns this act's effects of the given type, in order. */
    public <E extends Effect> Stream<E> effects(Class<E> type) {
        return effects.stream().filter(type::isInstance).map(type::cast);
    }

    /** The effect on the subject. */
    public enum Kind {
        CREATE,
        CHANGE,
        REMOVE,
        /** Interrupts a service. */
        INTERRUPT,
        /** Verifies or waits for something without changing anything. */
        CHECK,
        /** Prompts the operator without changing anything. */
        ASK;

        /** Whether this kind of act modifies the host. */
        public boolean changes() {
            return this != CHECK && this != ASK;
        }
    }

    /** The content before and after; each is a string or a secret string. */
    public record Difference(Value before, Value after) {}
}
