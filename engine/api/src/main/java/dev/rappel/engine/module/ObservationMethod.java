package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;

/**
 * How a module reads the state of a host. An observation must not modify the host.
 *
 * @param <S> the module's state
 */
public sealed interface ObservationMethod<S> {
    /**
     * A script and a parser for its result. Preferred, because the engine can batch the scripts of
     * several tasks into one round trip.
     */
    record Scripted<S>(Script script, Reader<S> reader) implements ObservationMethod<S> {
        public S at(HostAccess host) throws Failure, InterruptedException {
            return reader.read(host.run(script), host);
        }
    }

    /**
     * An observation that needs more than one script, such as a query to a port through the host.
     */
    record Direct<S>(Observer<S> observer) implements ObservationMethod<S> {}

    /** A state that follows from the arguments, without querying the host. */
    record Known<S>(S state) implements ObservationMethod<S> {}

    /** Parses a script's result into a state, without side effects. */
    @FunctionalInterface
    interface Reader<S> {
        /** Throws if the result is unexpected, such as "permission denied". */
        S read(ScriptResult reply) throws Failure;

        /** What the engine calls. Override it to query the host again if the result shows a transient state. */
        default S read(ScriptResult reply, HostAccess host) throws Failure, InterruptedException {
            return read(reply);
        }
    }

    /** Observes a host using any number of round trips. */
    @FunctionalInterface
    interface Observer<S> {
        S at(HostAccess host) throws Failure, InterruptedException;
    }
}
