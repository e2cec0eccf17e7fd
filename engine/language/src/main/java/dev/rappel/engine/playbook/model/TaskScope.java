package dev.rappel.engine.playbook.model;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.LocalFileSink;
import dev.rappel.engine.value.NameBindings;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The variables that a task sees, under the rules of the language that it is written in. */
@FunctionalInterface
public interface TaskScope {

    /** The scope that contains only the values set by earlier tasks. */
    TaskScope LEARNED = (_, learned, _) -> learned;

    /** The name that an evaluation reports as unknown if it needs ansible-core in a rehearsal. */
    String NEEDS_ANSIBLE = "a plugin of ansible-core";

    /**
     * Returns the bindings to evaluate the task's own expressions with. They must be passed on unwrapped.
     *
     * @param learned the run-time values: facts, results of earlier tasks and loop variables
     * @param mask receives each secret value as it is resolved
     */
    NameBindings bindings(Host host, NameBindings learned, SecretSink mask);

    default NameBindings bindings(Host host, NameBindings learned) {
        return bindings(host, learned, SecretSink.NONE);
    }

    /** Returns the paths of the local files that the task depends on, besides those of its play and inventory. */
    default Collection<String> files() {
        return List.of();
    }

    /** Returns the variable files that were not decrypted, if tasks may add the host to groups that have variables. */
    default List<String> undecryptedFilesAfterJoins(Host host) {
        return List.of();
    }

    /** Returns the variable files that were not decrypted, and that would decide this variable if they defined it. */
    default List<String> undecryptedFilesAbove(Host host, NameBindings learned, String variable) {
        return List.of();
    }

    /** Returns the templates in the playbook's definitions of a variable, whichever of them takes effect. */
    default List<String> templatesOf(String variable) {
        return List.of();
    }

    /** Reports the local files that the task's arguments name, if its language finds them by rules of its own. */
    default void findNamedFiles(NameBindings bindings, LocalFileSink sink) {}

    /** Like {@link #findNamedFiles}, but also reports what the task's templates read, even behind a value that is unknown. */
    default void findAllFiles(NameBindings bindings, LocalFileSink sink) {}

    /**
     * Returns a feature that the task may need and that Rappel does not support. Called for a task that the plan cannot
     * evaluate yet, so that it is refused before the run.
     */
    default Optional<Diagnostic> findUnsupported(NameBindings bindings) {
        return Optional.empty();
    }

    /** Evaluates what the task can evaluate so far, only to pass its secrets to the sink of these bindings. */
    default void registerSecrets(NameBindings bindings) {}

    /** Whether the task's language tolerates this error in a task that no host reaches. */
    default boolean failsOnlyIfReached(Diagnostic error) {
        return false;
    }

    /**
     * One item of an include whose list is known later. The included tasks are repeated for each item that it may have.
     *
     * @param list the run-time name of the list
     */
    record SpareItem(String list, int index) {}

    /** Returns the spare items that enclose the task. */
    default List<SpareItem> spareItems() {
        return List.of();
    }

    /** Whether a check without hosts would find in the task what it has found in an earlier one. */
    default boolean isCopy() {
        return spareItems().stream().anyMatch(item -> item.index() > 0);
    }
}
