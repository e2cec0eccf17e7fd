package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One thing that a change does to a host: pure data, so that a plan can show and save it, and a
 * journal can keep it before it is begun.
 *
 * @param kind what it does to the user's things, for the plan's symbol
 * @param subject the thing, such as a path or a unit
 * @param place where a path is without the links on the way to it; all else is its own place
 * @param description in few words, such as {@code 0644 → 0600}; several things in a line each
 * @param difference the text before and after, where a user wants to see it line by line
 * @param disrupts whether clients of the host can notice; guards are asked right before. What it
 *     interrupts is declared by {@link Disruption} effects
 * @param steps what is done, in this order; where it disrupts, the first one is the script that
 *     interrupts, and {@link Module#act} runs it as it stands here
 * @param effects what the steps do, for the predictions of later tasks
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

    /** One whose subject is not known to be behind a link. */
    public Act(
            Kind kind,
            String subject,
            String description,
            Optional<Difference> difference,
            boolean disrupts,
            List<Step> steps) {
        this(kind, subject, subject, description, difference, disrupts, steps, List.of());
    }

    /** An act that no client of the host notices, without a text to compare. */
    public static Act quiet(Kind kind, String subject, String description, Step... steps) {
        return new Act(kind, subject, description, Optional.empty(), false, List.of(steps));
    }

    /** The act in one line. */
    public String line() {
        return (subject + "  " + description.replace('\n', ' ')).strip();
    }

    /** The same, with its subject found at a place. */
    public Act at(String found) {
        return new Act(kind, subject, found, description, difference, disrupts, steps, effects);
    }

    /** The same, with these effects. */
    public Act having(List<? extends Effect> known) {
        return new Act(
                kind, subject, place, description, difference, disrupts, steps, List.copyOf(known));
    }

    /** Returns this act with more effects; it {@link #disrupts} if one is a {@link Disruption}. */
    public Act declaring(List<? extends Effect> more) {
        return new Act(
                kind,
                subject,
                place,
                description,
                difference,
                disrupts || more.stream().anyMatch(Disruption.class::isInstance),
                steps,
                Stream.<Effect>concat(effects.stream(), more.stream()).toList());
    }

    /** Returns this act with {@link Effect#details}. */
    public Act detailing(Map<String, String> details) {
        return declaring(List.of(new ActDetails(details)));
    }

    /** The {@link Effect#details} of all its effects. */
    public SortedMap<String, String> details() {
        SortedMap<String, String> details = new TreeMap<>();
        effects.forEach(effect -> details.putAll(effect.details()));
        return details;
    }

    /** Whether it is needed wherever a role is; see {@link Approval#FOLLOWS_ROLE}. */
    public boolean followsRole() {
        return effects.contains(Approval.FOLLOWS_ROLE);
    }

    /** Whether it declares a {@link ServiceStart}. */
    public boolean startsService() {
        return effects(ServiceStart.class).findAny().isPresent();
    }

    /** Its effects of one type, in their order. */
    public <E extends Effect> Stream<E> effects(Class<E> type) {
        return effects.stream().filter(type::isInstance).map(type::cast);
    }

    /** The effect on the subject. */
    public enum Kind {
        CREATE,
        CHANGE,
        REMOVE,
        /** Service is interrupted. */
        INTERRUPT,
        /** Nothing is changed: something is proved, or waited for. */
        CHECK,
        /** Nothing is changed, and a person must answer before it goes on. */
        ASK;

        /** Whether anything is another one afterwards. */
        public boolean changes() {
            return this != CHECK && this != ASK;
        }
    }

    /** A text before and after, each a text or a secret that holds one. */
    public record Difference(Value before, Value after) {}
}
