package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.text.Diagnostic;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The planned outcome of one task on one host. */
public sealed interface PlannedOutcome {
    /**
     * The entry in {@link Acts#unknown} for acts with undeclared side effects. It is stored in
     * saved plans, and sorts after the names of result fields.
     */
    String SIDE_EFFECTS = "what later tasks find there";

    /** The entry in {@link Acts#unknown} for acts that rest on a result which earlier changes may alter. */
    String PROVISIONAL = "whether the results that it uses still hold";

    /** Why a task that the installed ansible-core executes cannot be rolled back. */
    String EXECUTED_BY_ANSIBLE = "Ansible keeps no record of the previous state";

    /**
     * The host is already in the desired state.
     *
     * @param message the playbook author's message, if it is known before the run
     */
    record Same(Optional<String> message) implements PlannedOutcome {
        public Same() {
            this(Optional.empty());
        }
    }

    /**
     * The task has work to do.
     *
     * @param acts the acts, in order
     * @param cannotUndo why they cannot be rolled back; empty if they can
     * @param unknown the parts of the result that are known only after the run
     */
    record Acts(List<Act> acts, Optional<String> cannotUndo, SortedSet<String> unknown) implements PlannedOutcome {
        public Acts {
            acts = List.copyOf(acts);
            unknown = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(unknown));
        }
    }

    /**
     * The outcome is unknown until earlier tasks have run.
     *
     * @param because what it depends on: variables without a value, or an earlier task's changes
     */
    record Later(String because) implements PlannedOutcome {}

    /** The task's conditions are false, or it runs only on another host. */
    record Skipped(String because) implements PlannedOutcome {}

    /** The task cannot proceed, which prevents the whole plan from running. */
    record Blocked(String what, String why, String help) implements PlannedOutcome {
        public static Blocked by(String what, Diagnostic error) {
            String at = error.span().map(span -> " (" + span.at() + ")").orElse("");
            return new Blocked(what, error.title() + at, String.join("; ", error.helps()));
        }
    }

    /** Whether this outcome is known to change the host. */
    default boolean changes() {
        return this instanceof Acts(var acts, var _, var _)
                && acts.stream().anyMatch(a -> a.kind().changes());
    }

    /** Whether the run decides what the task does. */
    default boolean isKnownLater() {
        return this instanceof Later
                || (this instanceof Acts(var _, var _, var unknown) && unknown.contains(PROVISIONAL));
    }

    /** Whether the task may make changes that the plan cannot predict. */
    default boolean isUnpredictable() {
        return isKnownLater() || (this instanceof Acts(var _, var _, var unknown) && unknown.contains(SIDE_EFFECTS));
    }

    /** Whether the task changes the host or its outcome is unknown until run time. */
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
