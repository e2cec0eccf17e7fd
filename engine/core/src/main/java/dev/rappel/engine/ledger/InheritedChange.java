package dev.rappel.engine.ledger;

/**
 * A change of an unfinished run that matters to a new run of the same playbook. The new run takes it into account, but
 * never reverts it.
 *
 * @param origin the {@link Ledger#origin} of the run that has made the change
 */
public record InheritedChange(String origin, Role role, Entry entry) {
    /** Why the change matters. */
    public enum Role {
        /** A task that follows it, such as a handler, has not run. The change's own task reports a change again. */
        TRIGGER,
        /** It has followed a trigger already, which therefore does not make it run again. */
        FINISHED_FOLLOW_UP,
        /** It is a command whose outcome is unknown. */
        CUT_OFF,
        /** It has started a service, whose crash is a reason not to go on to other hosts. */
        CANARY
    }

    public String host() {
        return entry.place().host();
    }

    /** Whether it matters to a run that leaves its host out. */
    public boolean concernsOtherHosts() {
        return role == Role.CANARY;
    }

    public InheritedChange with(Entry other) {
        return new InheritedChange(origin, role, other);
    }

    /** Whether both are the same change in the same role, in whichever playbook they are placed. */
    public boolean isSame(InheritedChange other) {
        return origin.equals(other.origin) && role == other.role && entry.id() == other.entry.id();
    }
}
