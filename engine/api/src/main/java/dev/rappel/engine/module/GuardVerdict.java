package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/** A guard's decision about a disruption, with the values that it observed. */
public sealed interface GuardVerdict {
    /** Allows a disruption whatever happens on other hosts. */
    Allowed UNCONDITIONAL = new Allowed(ModuleCall.nothing(), false, Notices.NONE);

    /** Returns the observed values by name. They are recorded in the journal for diagnosis only. */
    Value.MapValue seen();

    /**
     * Allows the disruption now. The verdict expires quickly, after which the guard must be checked
     * again.
     *
     * @param exclusive whether the verdict holds only while no peer is interrupted
     * @param notices what the operator should know about the disruption, or must accept. A rollback ignores them
     */
    record Allowed(Value.MapValue seen, boolean exclusive, Notices notices) implements GuardVerdict {
        /** Creates a verdict with notes that have no declared kind. */
        public Allowed(Value.MapValue seen, boolean exclusive, List<String> warnings) {
            this(seen, exclusive, Notices.ofPlugIn(warnings));
        }

        /** Creates a verdict that is valid only while the host's peers stay up. */
        public Allowed(Value.MapValue seen) {
            this(seen, true, Notices.NONE);
        }

        /** Returns the text of each notice. */
        public List<String> warnings() {
            return notices.all().stream().map(Notice::line).toList();
        }
    }

    /**
     * Denies the disruption.
     *
     * @param remedy an act that removes the cause, after which the guard is checked again; it is
     *     non-disruptive and never rolled back
     */
    record Denied(Reason reason, String why, String help, Value.MapValue seen, Optional<Act> remedy)
            implements GuardVerdict {
        public Denied(Reason reason, String why, String help, Value.MapValue seen) {
            this(reason, why, help, seen, Optional.empty());
        }

        /** Creates a denial caused by an unmet precondition of the module or the play. */
        public Denied(String why, String help, Value.MapValue seen) {
            this(Reason.PRECONDITION, why, help, seen);
        }
    }

    /** Why a disruption is denied. */
    enum Reason {
        /** Other members are unhealthy; they may recover. */
        PEERS_UNHEALTHY,
        /** The cluster is too small to tolerate losing a member, either now or after the planned stops. */
        TOO_FEW_MEMBERS,
        /** The member leads the cluster. */
        LEADER,
        /** The guard cannot query the cluster. */
        UNKNOWN_STATE,
        /** The binary that a rollback would start cannot read the member's data. */
        DATA_UNREADABLE,
        /** A rollback would start the member on a directory that lacks its latest data. */
        DATA_MOVED,
        /** Another condition of the module or the play does not hold. */
        PRECONDITION
    }
}
