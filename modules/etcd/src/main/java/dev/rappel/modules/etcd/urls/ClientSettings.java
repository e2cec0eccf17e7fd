package dev.rappel.modules.etcd.urls;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import java.util.Optional;

/** What the operator knows about the clients on the members' hosts. */
public record ClientSettings(
        @Doc(
                "`true`: each Patroni runs with the etcd settings in its files, even if those have changed since its start.")
        @DefaultFromVariable("etcd_trust_client_files")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean trustClientFiles) {

    /** Returns a problem unless the client is known to run with the settings that were read. */
    public Optional<ClusterProblem> unknownSettings(DependentClient client) {
        return client.newerFile()
                .filter(_ -> !trustClientFiles)
                .map(file -> new ClusterProblem(
                        client.toString(),
                        "may be locked out: " + file
                                + " has changed since its start, so it may still use its old settings",
                        "restart Patroni; if its etcd settings have not changed, set etcd_trust_client_files=true"));
    }
}
