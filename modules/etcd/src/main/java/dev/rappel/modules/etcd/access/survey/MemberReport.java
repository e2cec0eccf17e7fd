package dev.rappel.modules.etcd.access.survey;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.List;
import java.util.Optional;

/** The result of querying the member on one host. */
public sealed interface MemberReport {
    /** The host's name in the inventory. */
    String host();

    /**
     * A member that responded.
     *
     * @param clusterVersion such as {@code 3.6.0}
     * @param members the member list that it reported; empty if unavailable
     * @param readFailure why a test read failed (linearizable, except on a learner); empty if it
     *     succeeded
     */
    record Answered(
            String host,
            MemberStatus status,
            String clusterVersion,
            List<ListedMember> members,
            List<MemberAlarm> alarms,
            Optional<ReadFailure> readFailure)
            implements MemberReport {
        public Answered {
            members = List.copyOf(members);
            alarms = List.copyOf(alarms);
        }

        /** Returns a copy with a different status. */
        public Answered with(MemberStatus other) {
            return new Answered(host, other, clusterVersion, members, alarms, readFailure);
        }

        /** Whether the member has a leader, but rejected the read for missing credentials or permissions. */
        public boolean requiresLogin() {
            return status.leader() != 0
                    && readFailure
                            .filter(failure -> failure.reason() == MemberReason.LOGIN_NEEDED)
                            .isPresent();
        }

        /** Whether the member has a leader and serves reads. */
        public boolean isHealthy() {
            return readFailure.isEmpty() && status.leader() != 0;
        }
    }

    /**
     * A member that did not answer.
     *
     * @param brief whether it had been silent before, and was given only a brief wait
     * @param crashing whether it keeps crashing, in which case the reason depends on the moment of the query
     */
    record Unresponsive(String host, MemberReason reason, String why, String help, boolean brief, boolean crashing)
            implements MemberReport {
        public Unresponsive(String host, MemberReason reason, String why, String help) {
            this(host, reason, why, help, false);
        }

        public Unresponsive(String host, MemberReason reason, String why, String help, boolean brief) {
            this(host, reason, why, help, brief, false);
        }
    }

    /** A failed read on a member that did report its status. */
    record ReadFailure(MemberReason reason, String why) {}
}
