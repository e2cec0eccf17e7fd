package dev.rappel.engine.module;

/**
 * Marks an act that a rollback leaves in place, and that a playbook can take back. A run offers that playbook until a
 * later act has the same subject.
 *
 * @param playbook see {@link RollbackRecipe#playbook}
 */
public record RevertedByPlaybook(String playbook) implements Effect {}
