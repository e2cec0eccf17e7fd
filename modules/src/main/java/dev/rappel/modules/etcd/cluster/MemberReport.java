package dev.rappel.modules.etcd.cluster;

import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.util.List;
import java.util.Optional;

/** One host of a cluster and what its member answered. */
public sealed interface MemberReport {
    /** The host's name in the inventory. */
    String host();

    /**
     * A member that answered.
     *
     * @param clusterVersion such as {@code 3.6.0}
     * @param members the cluster's members as this one knows them; empty when it could not tell
     * @param readTrouble why a read through it failed, a linearizable one where it is no learner;
     *     empty when it was answered
     */
    record Answered(
            String host,
            MemberStatus status,
            String clusterVersion,
            List<ListedMember> members,
            List<MemberAlarm> alarms,
            Optional<ReadFailure> readTrouble)
            implements MemberReport {
        public Answered {
            members = List.copyOf(members);
            alarms = List.copyOf(alarms);
        }

        /** The same with another word of itself. */
        public Answered with(MemberStatus other) {
            return new Answered(host, other, clusterVersion, members, alarms, readTrouble);
        }

        /** Whether it does all that a member is for. */
        public boolean well() {
            return readTrouble.isEmpty() && status.leader() != 0;
        }
    }

    /** A member that did not answer. */
    record Silent(String host, MemberReason reason, String why, String help)
            implements MemberReport {}

    /** A read that failed through a member that did report its status. */
    record ReadFailure(MemberReason reason, String why) {}
}
