package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The planned outcome of one task on one host. */
public sealed interface PlannedOutcome {
    /**
     * Among what is unknown of acts that may change more than they say. Sorted behind the names of
     * a result's fields.
     */
    String REST = "what later tasks find there";

    /**
     * Already as wanted.
     *
     * @param message of the playbook's author, as far as it is known before a run
     */
    record Same(Optional<String> message) implements PlannedOutcome {
        public Same() {
            this(Optional.empty());
        }
    }

    /**
     * Something will be done.
     *
     * @param acts in order
     * @param cannotUndo why it cannot be rolled back; empty where it can
     * @param unknown what of its outcome is known only when it is done
     */
    record Acts(List<Act> acts, Optional<String> cannotUndo, SortedSet<String> unknown)
            implements PlannedOutcome {
        public Acts {
            acts = List.copyOf(acts);
            unknown = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(unknown));
        }
    }

    /**
     * Cannot be told before earlier tasks have run.
     *
     * @param because what it waits for: names without a value, or what an earlier task changes
     */
    record Later(String because) implements PlannedOutcome {}

    /** Its conditions are false, or it is done on another host only. */
    record Skipped(String because) implements PlannedOutcome {}

    /** Blocks the whole run. */
    record Blocked(String what, String why, String help) implements PlannedOutcome {}

    /** Whether a run would change something here, as far as can be told. */
    default boolean changes() {
        return this instanceof Acts(var acts, var _, var _)
                && acts.stream().anyMatch(a -> a.kind().changes());
    }

    /** Whether more may be changed here than a plan can say. */
    default boolean unforeseen() {
        return this instanceof Later
                || (this instanceof Acts(var _, var _, var unknown) && unknown.contains(REST));
    }

    /** Whether a run changes something here, or may turn out to. */
    default boolean mayChange() {
        return changes() || this instanceof Later;
    }

    /** The planned acts that modify the host. */
    default List<Act> changingActs() {
        return this instanceof Acts planned
                ? planned.acts().stream().filter(act -> act.kind().changes()).toList()
                : List.of();
    }
}
