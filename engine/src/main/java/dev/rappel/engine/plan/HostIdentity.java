package dev.rappel.engine.plan;

import dev.rappel.engine.module.ServiceIdentity;

/** The service instance, such as a specific cluster, that a host belonged to at plan time. */
public record HostIdentity(String host, ServiceIdentity identity) {
    /** Whether the host now belongs to another instance of the same service. */
    public boolean isReplacedBy(HostIdentity now) {
        return host.equals(now.host)
                && identity.service().equals(now.identity.service())
                && !identity.id().equals(now.identity.id());
    }

    /** Describes the replacement in one line. */
    public String describeReplacement(HostIdentity now) {
        return "%s: the plan is for %s cluster %s, but the host is now in cluster %s"
                .formatted(host, identity.service(), identity.id(), now.identity.id());
    }
}
