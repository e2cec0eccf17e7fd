package dev.rappel.lab;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterStatus;
import dev.rappel.lab.load.LoadSpec;

/** A cluster that something other than the lab has installed on its hosts, as a rehearsal does. */
public interface CopiedCluster {
    String description();

    /** Returns the unit of the first member. */
    String firstUnit();

    LoadSpec loadSpec();

    ClusterStatus status() throws Failure, InterruptedException;

    LocalCommand.Result etcdctl(String... args) throws Failure, InterruptedException;
}
