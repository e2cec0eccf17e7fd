package dev.rappel.engine.ledger;

import dev.rappel.engine.host.RunAs;
import java.util.Optional;

/**
 * A member of a guarded service that an act has taken down.
 *
 * @param user the user that the guard runs as on the member's host
 * @param temporary whether the act itself was to bring the member back, as a restart does
 * @param ranBefore whether the member was running before the play, so that a rollback must leave it serving
 * @param down whether no guard has seen it serve since
 * @param undeclared whether the act did not declare it. It is recorded in case the act takes the member down, and
 *     forgotten if the member serves when the task ends
 */
public record Interruption(
        Member member, RunAs user, boolean temporary, boolean ranBefore, boolean down, boolean undeclared) {

    /** Identifies a member across runs. */
    public record Member(String service, String host, String unit, Optional<String> clusterId) {
        public boolean isSame(Member other) {
            return service.equals(other.service) && host.equals(other.host) && unit.equals(other.unit);
        }

        /** Whether this member and the other may belong to the same cluster. */
        public boolean mayShareClusterWith(Member other) {
            return service.equals(other.service)
                    && (clusterId.isEmpty() || other.clusterId.isEmpty() || clusterId.equals(other.clusterId));
        }
    }

    /** Returns this interruption, ended if it is of the given member. */
    public Interruption endedBy(Member returned) {
        return member.isSame(returned) ? new Interruption(member, user, temporary, ranBefore, false, undeclared) : this;
    }
}
