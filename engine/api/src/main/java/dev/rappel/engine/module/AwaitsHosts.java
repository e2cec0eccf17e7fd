package dev.rappel.engine.module;

import java.util.List;

/** Marks an act that can succeed only once the services on these hosts have been changed, as a check of a cluster's new version. */
public record AwaitsHosts(List<String> hosts) implements Effect {
    public AwaitsHosts {
        hosts = List.copyOf(hosts);
    }
}
