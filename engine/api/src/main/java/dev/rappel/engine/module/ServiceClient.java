package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A component of a module's arguments that specifies how to reach a service. A plan with such a task records the
 * service's identity on each host of the play, and is valid only for those service instances.
 */
public interface ServiceClient {
    /** Queries the identity of the service on a host. This operation is read-only. */
    ServiceIdentity identify(HostAccess host) throws Failure, InterruptedException;

    /**
     * Queries the machine on which the service runs, if separate instances can have the same ID. A plan is then valid
     * only for that machine. This operation is read-only.
     */
    default Optional<MachineIdentity> machine(HostAccess host) throws Failure, InterruptedException {
        return Optional.empty();
    }

    /** Whether arguments of this type contain a client. */
    static boolean isIn(Class<? extends Record> arguments) {
        return component(arguments).isPresent();
    }

    /** Returns the client among a task's arguments. */
    static Optional<ServiceClient> in(Record arguments) {
        return component(arguments.getClass()).map(component -> {
            try {
                return (ServiceClient) component.getAccessor().invoke(arguments);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + component, e);
            }
        });
    }

    private static Optional<RecordComponent> component(Class<? extends Record> arguments) {
        return Stream.of(arguments.getRecordComponents())
                .filter(c -> ServiceClient.class.isAssignableFrom(c.getType()))
                .findFirst();
    }
}
