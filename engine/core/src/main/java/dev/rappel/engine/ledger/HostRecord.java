package dev.rappel.engine.ledger;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.WaitCondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The states of subjects on one machine at one moment of a run.
 *
 * @param host the host that the machine is changed for
 * @param on the inventory name of the machine
 * @param nextEntry the entries with lower IDs had started by then
 * @param checks those of the playbook that held; only {@link Moment#BEFORE}
 * @param soak that of the play; only {@link Moment#BEFORE}
 */
public record HostRecord(
        String host, String on, Moment moment, long nextEntry, List<State> states, List<Check> checks, Duration soak) {
    public HostRecord {
        states = List.copyOf(states);
        checks = List.copyOf(checks);
    }

    /** Creates a record without checks. The ledger sets its position. */
    public HostRecord(String host, String on, Moment moment, List<State> states) {
        this(host, on, moment, 0, states, List.of(), Duration.ZERO);
    }

    /** When a record was taken. */
    public enum Moment {
        /** Before the first change of a play. */
        BEFORE,
        /** Before an edit that no {@link #BEFORE} record precedes, or a start has come in between. */
        EDIT,
        /** When the host had finished the play, or its failure had been handled. */
        AFTER,
        /** When an {@code undo} began. */
        UNDO,
        /** When a rollback or an {@code undo} was about to start, restart or reload these units. */
        LOADED,
        /** When the backups of these subjects were deleted, because they hold secrets. */
        PRUNED,
        /** When all backups of the run were deleted, because they exceed the retention limits. */
        DROPPED,
        /** When an {@code undo} had to leave these subjects as they are, although nobody had asked for that. */
        KEPT
    }

    /** @param attributes by name; none if the state is unknown */
    public record State(String subject, Map<String, String> attributes) {
        public State {
            attributes = Map.copyOf(attributes);
        }

        public String get(String attribute) {
            return attributes.getOrDefault(attribute, "");
        }

        public boolean isKnown() {
            return !attributes.isEmpty();
        }
    }

    /** A {@code wait_for} condition, with the host and the user that probe it. */
    public record Check(String on, RunAs user, WaitCondition condition) {}

    public HostRecord at(long position) {
        return new HostRecord(host, on, moment, position, states, checks, soak);
    }
}
