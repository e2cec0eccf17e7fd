package dev.rappel.modules.guards;

import dev.rappel.engine.text.Failure;
import java.util.Optional;

/** The outcome of querying one server. */
sealed interface Sighting {

    /** No process of the service is running. */
    record Absent() implements Sighting {}

    /** The server is not clustered. */
    record Standalone() implements Sighting {}

    /** The server runs, but cannot be queried. */
    record Unknown(Failure failure) implements Sighting {}

    /** The server is a member of a cluster. */
    record Clustered(ClusterView view) implements Sighting {}

    default Optional<ClusterView> cluster() {
        return this instanceof Clustered(ClusterView view) ? Optional.of(view) : Optional.empty();
    }
}
