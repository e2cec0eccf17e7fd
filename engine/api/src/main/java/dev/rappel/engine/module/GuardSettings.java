package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Gives a service guard the configuration it needs to query its service, per host. */
public interface GuardSettings {
    /**
     * Decodes a record from a host's variables. Each component names its variable with {@link
     * dev.rappel.engine.value.DefaultFromVariable}.
     *
     * @throws Failure of kind INVALID if a variable has a value that the record does not accept
     */
    <R extends Record> R fromVariables(Class<R> type, String host) throws Failure;

    /** Returns the arguments of the disrupting task on a host; empty outside a task. */
    Optional<Record> taskArguments(String host);

    /** Whether any task of the playbooks has this module. */
    default boolean usesModule(String module) {
        return false;
    }

    /**
     * A task as it is written.
     *
     * @param arguments their source texts, in which templates are not evaluated
     */
    record WrittenTask(String module, List<String> arguments) {}

    /** Returns the tasks that follow the disrupting one and may change a host, whichever their hosts are. */
    default List<WrittenTask> laterTasks() {
        return List.of();
    }

    /**
     * Returns a host's variable by name; empty if it is not set.
     *
     * @param secret whether to mask the value in all output from now on
     * @throws Failure of kind INVALID if the variable cannot be evaluated
     */
    default Optional<Value> variable(String name, String host, boolean secret) throws Failure {
        return Optional.empty();
    }

    /**
     * Returns the inventory hosts that may run the peers of a member, also those outside the run, in stages of
     * decreasing likelihood. Those that are not among {@link HostAccess#partitionHosts} are reached with {@link
     * HostAccess#excludedHost}.
     *
     * @param names the names and addresses that the service gives for its members
     */
    default List<List<String>> likelyPeers(String host, Set<String> names) {
        return List.of();
    }

    /**
     * Whether a systemd service is known not to have been running before the first change to its host. That change may
     * belong to a run that this one resumes or reverts.
     */
    default boolean wasStoppedAtFirst(String host, String unit) {
        return false;
    }
}
