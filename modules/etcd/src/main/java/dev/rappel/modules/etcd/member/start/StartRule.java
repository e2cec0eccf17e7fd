package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import java.util.List;

/** The implementation of one {@link StartCheck}. */
@FunctionalInterface
interface StartRule {
    /** @throws Failure if the check cannot be made */
    List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException;

    /** Returns the queries that it usually makes. Those of all rules share one round trip. */
    default List<SafetyQuery> queries(MemberStart start) {
        return List.of();
    }

    /** Returns the files that it usually reads, likewise. */
    default List<String> files(MemberStart start) {
        return List.of();
    }
}
