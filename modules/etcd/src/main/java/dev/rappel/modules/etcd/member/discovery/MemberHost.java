package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;

/**
 * The host on which a member was discovered.
 *
 * @param node the hostname
 * @param arch the output of {@code uname -m}
 * @param machine the machine ID
 * @param clock the host's time in seconds since the epoch
 * @param isRoot whether discovery ran as root; other users get incomplete results
 * @param otherInstances every etcd server on it but the member
 */
public record MemberHost(
        String node, String arch, String machine, double clock, boolean isRoot, OtherEtcdInstances otherInstances) {
    /** Tells machines apart. Cloned machines may share an ID, and unrelated ones a name. */
    public String identity() {
        return node + " " + machine;
    }

    public boolean isSameMachine(MemberHost other) {
        return identity().equals(other.identity());
    }
}
