package dev.rappel.engine.run.task;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.CommandTurns;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.run.state.RunLog;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether {@code ignore_unreachable} may apply. It never replaces a rollback or the wait for a member. */
record LostHostRule(RunLog log, PlayPlan plan) {
    boolean mayContinue(Place place, CallResolution.Ready<?, ?> call) {
        List<Entry> open = log.ledger().open(place.host());
        if (open.stream().anyMatch(entry -> !entry.interruptions().isEmpty())) {
            return false;
        } else if (isMember(call.on())) {
            // A cluster member may be passed over only by a read-only task, and only while neither host has an open
            // change. Otherwise the run would go on to other members while this one is half changed, or has missed a
            // change.
            return !call.mayChangeHost()
                    && open.isEmpty()
                    && log.ledger().open(call.on()).isEmpty();
        }
        // A change that was cut off is rolled back if it can be.
        return log.ledger().current(place).map(Entry::isIrreversible).orElse(true);
    }

    private boolean isMember(String host) {
        return Stream.concat(
                        plan.clusters().stream().map(GuardedCluster::hosts),
                        plan.turns().stream().map(CommandTurns::hosts))
                .anyMatch(members -> members.contains(host));
    }
}
