package dev.rappel.engine.ledger;

import java.util.List;
import java.util.Optional;

/**
 * The addresses of a playbook's plays and tasks, which identify them by name and content instead of by position.
 *
 * @param key the fingerprint of the key of the digests
 */
public record Outline(String key, List<PlayAddress> plays) {
    public static final Outline NONE = new Outline("", List.of());

    public Outline {
        plays = List.copyOf(plays);
    }

    /** @param name the digest of the play's name, or of its host pattern */
    public record PlayAddress(String name, List<TaskAddress> tasks) {
        public PlayAddress {
            tasks = List.copyOf(tasks);
        }
    }

    /**
     * @param name the digest of the task's unrendered name; empty if it has none
     * @param content the digest of its arguments, loop and delegate as written; unknown for older journals
     */
    public record TaskAddress(String module, Optional<String> name, Optional<String> content) {}
}
