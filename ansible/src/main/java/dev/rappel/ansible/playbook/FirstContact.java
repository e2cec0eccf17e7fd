package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Refusal;

/**
 * Finds the first task of a play that connects to its hosts. If it has {@code ignore_unreachable}, the play probes its
 * hosts, and continues without those that are down.
 */
final class FirstContact {
    private final TaskExpander expander;
    private boolean found;
    private boolean ignoresUnreachable;

    FirstContact(TaskExpander expander) {
        this.expander = expander;
    }

    void addFactGathering() {
        found = true;
    }

    void add(Invocation task) {
        if (found
                || task.action().runsOnController()
                || task.action().isLocal()
                || task.place().context().keywords().get("delegate_to").isPresent()) {
            return;
        }
        found = true;
        try {
            ignoresUnreachable = task.conditions().isEmpty()
                    && task.place().context().includes().isEmpty()
                    && expander.isTrue("ignore_unreachable", task.place());
        } catch (Refusal dependsOnHost) {
            ignoresUnreachable = false;
        }
    }

    boolean ignoresUnreachable() {
        return ignoresUnreachable;
    }
}
