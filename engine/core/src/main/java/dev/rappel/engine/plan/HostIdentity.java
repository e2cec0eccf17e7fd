package dev.rappel.engine.plan;

import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.ServiceIdentity;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The service instance, such as a specific cluster, that a host belonged to at plan time.
 *
 * @param machine distinguishes instances that have the same ID; empty if unknown, as in the plans of older versions
 */
public record HostIdentity(String host, ServiceIdentity identity, Optional<MachineIdentity> machine) {
    /** Whether the host now belongs to another instance of the same service. */
    public boolean isReplacedBy(HostIdentity now) {
        return isSameHostAndService(now) && !identity.id().equals(now.identity.id());
    }

    /** Whether the host's name now leads to another machine, whose instance has the same ID. */
    public boolean isOnOtherMachine(HostIdentity now) {
        return isSameHostAndService(now) && hasSameId(now) && !matches(now, MachineIdentity::isSameAs);
    }

    /** Whether both may be the same member, whatever the host's name. */
    public boolean mayBe(HostIdentity other) {
        return hasSameId(other) && matches(other, MachineIdentity::mayBe);
    }

    /** Whether both are known to be on the same machine, in instances with the same ID. */
    boolean isOnSameMachine(HostIdentity other) {
        return hasSameId(other)
                && machine.isPresent()
                && other.machine.isPresent()
                && matches(other, MachineIdentity::isSameAs);
    }

    private boolean isSameHostAndService(HostIdentity now) {
        return host.equals(now.host) && identity.service().equals(now.identity.service());
    }

    private boolean hasSameId(HostIdentity other) {
        return identity.id().equals(other.identity.id());
    }

    /** An unknown machine matches any. */
    private boolean matches(HostIdentity other, BiPredicate<MachineIdentity, MachineIdentity> test) {
        return machine.isEmpty() || other.machine.isEmpty() || test.test(machine.get(), other.machine.get());
    }

    /** Describes the replacement in one line. */
    public String describeReplacement(HostIdentity now) {
        return "%s: the plan is for %s cluster %s, but the host is now in cluster %s"
                .formatted(host, identity.service(), identity.id(), now.identity.id());
    }

    /** Describes in one line how the host is {@linkplain #isOnOtherMachine another machine}. */
    public String describeOtherMachine(HostIdentity now) {
        return "%s: the plan is for %s cluster %s on another machine: the %s"
                .formatted(
                        host,
                        identity.service(),
                        identity.id(),
                        machine.map(MachineIdentity::id).equals(now.machine.map(MachineIdentity::id))
                                ? "addresses differ"
                                : "machine ID differs");
    }
}
