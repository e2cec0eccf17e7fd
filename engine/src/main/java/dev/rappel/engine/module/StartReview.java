package dev.rappel.engine.module;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A guard's answer about an {@link UpcomingStart}.
 *
 * @param denials why the members must not be started
 * @param warnings advice, faults that an earlier task may still fix, and the checks that could not be made
 * @param notes lines for the start's act in the plan, such as the versions before and after
 */
public record StartReview(List<GuardVerdict.Denied> denials, List<String> warnings, List<String> notes) {
    public static final StartReview NONE = new StartReview(List.of(), List.of(), List.of());

    public StartReview {
        denials = List.copyOf(denials);
        warnings = List.copyOf(warnings);
        notes = List.copyOf(notes);
    }

    public StartReview and(StartReview other) {
        return new StartReview(
                Stream.concat(denials.stream(), other.denials.stream()).toList(),
                Stream.concat(warnings.stream(), other.warnings.stream()).toList(),
                Stream.concat(notes.stream(), other.notes.stream()).toList());
    }

    public Optional<GuardVerdict.Denied> denial() {
        return denials.stream().findFirst();
    }
}
