package dev.rappel.engine.ledger;

import dev.rappel.engine.host.RunAs;
import java.util.Optional;
import java.util.Set;

/**
 * What a task iteration was asked to do. Content is present only as keyed digests, which masking never alters.
 *
 * @param item identifies the loop item regardless of its index; absent if the call is {@link #unidentified}
 * @param arguments the digest of the evaluated arguments; absent if it is unknown
 * @param on the inventory name that the call ran on, which is the delegate for a delegated task
 * @param machine the canonical name of that machine
 */
public record Invocation(
        Optional<String> item, Optional<String> arguments, String on, String machine, RunAs user, Set<Trait> traits) {

    /** A property of the call that the ledger needs. */
    public enum Trait {
        /** It cannot modify a host. */
        READ_ONLY,
        /** If it passes without a change, it has seen the host's services work. */
        PROBE,
        /** Its task has {@code changed_when: false}. */
        NEVER_REPORTS_CHANGE,
        /** It is a command whose arguments say that it may run again. */
        REPEATABLE,
        /** It is a command that does nothing but control services or reboot. */
        ONLY_CONTROLS_SERVICES,
        /** Later tasks can read its result. */
        REGISTERS,
        /** Its result selects the phase of a procedure. */
        CHOOSES_PHASE,
        /** The variables that it sets decide the hosts of later plays. */
        SELECTS_HOSTS,
        /** Its task belongs to a hook. */
        HOOK,
        /** The journal does not say what its acts interrupt or start. */
        UNKNOWN_EFFECTS,
        /**
         * Its undo steps check nothing: not whether a new file has become the only copy of some data, nor whether the
         * data will be readable. Its backups end with its run.
         */
        UNCHECKED_UNDO
    }

    public Invocation {
        traits = Set.copyOf(traits);
    }

    /** Returns a call of which the journal has at most the digest. */
    public static Invocation unidentified(Optional<String> arguments, String on, RunAs user) {
        return new Invocation(
                Optional.empty(), arguments, on, on, user, Set.of(Trait.UNKNOWN_EFFECTS, Trait.UNCHECKED_UNDO));
    }

    public Invocation withArguments(Optional<String> digest) {
        return new Invocation(item, digest, on, machine, user, traits);
    }

    public Invocation as(RunAs other) {
        return new Invocation(item, arguments, on, machine, other, traits);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public boolean sharesMachine(Invocation other) {
        return on.equals(other.on) || machine.equals(other.machine);
    }
}
