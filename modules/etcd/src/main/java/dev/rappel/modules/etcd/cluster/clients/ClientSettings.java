package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;

/** What the operator knows about the clients on the members' hosts. */
public record ClientSettings(
        @Doc(
                "`true`: each Patroni runs with the etcd settings in its files, even if those have changed since its start.")
        @DefaultFromVariable("etcd_trust_client_files")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean trustClientFiles,

        @Doc("`true`: each Patroni can log in to etcd whatever its version, because it has the fix backported.")
        @DefaultFromVariable("patroni_assume_compatible")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean assumeCompatible) {
    public static final ClientSettings DEFAULTS = new ClientSettings(false, false);
}
