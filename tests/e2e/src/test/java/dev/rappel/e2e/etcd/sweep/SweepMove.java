package dev.rappel.e2e.etcd.sweep;

import java.util.List;
import java.util.Locale;

/** What the operator does in one trial of the sweep. */
enum SweepMove {

    /** Rappel is killed at a point, and the operator runs the next command of this purpose. */
    RESUME,
    RUN_AGAIN,
    ROLLBACK,

    /** Rappel is killed at a point, and in the resumed run the new version fails to start. */
    RESUME_AND_FAIL,
    /** The playbook is run with {@code -l} and one host. */
    ONE_HOST,
    /** The inventory also has the host of another cluster. */
    TWO_CLUSTERS,
    /** A saved plan is run, and then run a second time. */
    PLAN_TWICE,
    /** Another member goes down at a point, and is started again once the run has ended. */
    MEMBER_DIES;

    static final List<SweepMove> AFTER_KILL = List.of(RESUME, RUN_AGAIN, ROLLBACK, RESUME_AND_FAIL);
    static final List<SweepMove> SLIPS = List.of(ONE_HOST, TWO_CLUSTERS, PLAN_TWICE, MEMBER_DIES);

    /** The name in {@code -Dsweep.continuation}, and the purpose in Rappel's JSON. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the playbook has run to its end after this slip. */
    boolean completesPlaybook() {
        return this == PLAN_TWICE || this == MEMBER_DIES;
    }
}
