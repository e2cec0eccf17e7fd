package dev.rappel.engine.module;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A guard's answer about an {@link UpcomingStart}.
 *
 * @param denials why the members must not be started
 * @param notices hazards, and notes: faults that an earlier task may still fix, and the checks that could not be made
 * @param notes lines for the start's act in the plan, such as the versions before and after
 * @param safeguards what must be done first, unless it has been
 */
public record StartReview(
        List<GuardVerdict.Denied> denials, Notices notices, List<String> notes, List<Safeguard> safeguards) {
    public static final StartReview NONE = new StartReview(List.of(), Notices.NONE, List.of());

    public StartReview {
        denials = List.copyOf(denials);
        notes = List.copyOf(notes);
        safeguards = List.copyOf(safeguards);
    }

    public StartReview(List<GuardVerdict.Denied> denials, Notices notices, List<String> notes) {
        this(denials, notices, notes, List.of());
    }

    public StartReview withSafeguards(List<Safeguard> others) {
        return new StartReview(denials, notices, notes, others);
    }

    /** Creates an answer with notes that have no declared kind. */
    public StartReview(List<GuardVerdict.Denied> denials, List<String> warnings, List<String> notes) {
        this(denials, Notices.ofPlugIn(warnings), notes);
    }

    /** Returns the text of each notice. */
    public List<String> warnings() {
        return notices.all().stream().map(Notice::line).toList();
    }

    public StartReview and(StartReview other) {
        return new StartReview(
                Stream.concat(denials.stream(), other.denials.stream()).toList(),
                notices.and(other.notices),
                Stream.concat(notes.stream(), other.notes.stream()).toList(),
                Stream.concat(safeguards.stream(), other.safeguards.stream()).toList());
    }

    public Optional<GuardVerdict.Denied> denial() {
        return denials.stream().findFirst();
    }
}
