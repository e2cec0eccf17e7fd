package dev.rappel.cli.terminal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.text.Failure;

/** The exit codes of {@code rappel}. Their meanings are stable across releases. */
public enum ExitCode {
    DONE(0),
    INTERNAL_ERROR(1),
    /** With {@code plan --detailed-exitcode}: the plan contains changes. */
    CHANGES_PRESENT(2),
    FAILED(3),
    REFUSED(4),
    STALE_PLAN(5),
    LOCKED(6),
    UNREACHABLE(7),
    PUT_BACK(8),
    NEEDS_A_PERSON(9),
    /** Nothing has failed, but a run, an {@code undo} or a rehearsal has done less than it was asked to. */
    INCOMPLETE(10),
    /** A roll has paused between two members, as it was asked to. */
    PAUSED(11),
    USAGE(64),
    INVALID(65),
    INTERRUPTED(130);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    public static ExitCode of(Event.RunEnded ended) {
        if (ended.failure().isEmpty()) {
            return ended.isIncomplete() ? INCOMPLETE : DONE;
        }
        Failure.Kind kind = ended.failure().get().kind();
        return kind == Failure.Kind.INTERRUPTED && ended.needsAttention() ? NEEDS_A_PERSON : of(kind);
    }

    public static ExitCode of(Failure.Kind kind) {
        return switch (kind) {
            case USAGE -> USAGE;
            case INVALID -> INVALID;
            case REFUSED -> REFUSED;
            case UNREACHABLE -> UNREACHABLE;
            case LOCKED -> LOCKED;
            case STALE -> STALE_PLAN;
            case FAILED -> FAILED;
            case PUT_BACK -> PUT_BACK;
            case INTERRUPTED -> INTERRUPTED;
            case PAUSED -> PAUSED;
            case STUCK -> NEEDS_A_PERSON;
        };
    }
}
