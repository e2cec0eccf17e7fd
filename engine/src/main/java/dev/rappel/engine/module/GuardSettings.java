package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.util.Optional;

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
}
