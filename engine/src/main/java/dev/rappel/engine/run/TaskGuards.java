package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.plan.AffectedMember;
import dev.rappel.engine.plan.CallResolution;
import dev.rappel.engine.plan.MemberFinder;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import java.util.List;

/** The service guards for one task iteration on one host. */
record TaskGuards(PlayGuards play, BatchInterruptions batch, Task task, Event.TaskPlace place) {

    /** Whether several hosts delegate this task and may therefore change the same resource. */
    boolean isShared() {
        return task.delegateTo().isPresent()
                && play.plan().tasks().get(place.task()).hostPlans().size() > 1;
    }

    /** Returns the members that interrupting these targets would take down now. */
    List<AffectedMember> affectedBy(List<Disruption.Target> targets, CallResolution.Ready<?, ?> ready)
            throws Failure, InterruptedException {
        return targets.isEmpty()
                ? List.of()
                : play.finder().affectedBy(targets, play.host(place, ready.on(), ready.privileges()), task, ready);
    }

    /** Records that an act has taken members down. */
    void interrupted(Act act, List<AffectedMember> members) {
        boolean mustReturn = MemberFinder.guardedDisruptions(act).stream()
                .allMatch(disruption -> disruption.extent() == Disruption.Extent.TEMPORARY);
        members.forEach(member -> batch.open(place.host(), new BatchInterruptions.Open(member, mustReturn)));
    }

    /**
     * Waits for interrupted members to become healthy if they have been started again, which any act may have done.
     *
     * @return whether any member has recovered
     */
    boolean awaitMembers() throws Failure, InterruptedException {
        boolean returned = false;
        for (BatchInterruptions.Open open : batch.openOn(place.host())) {
            if (play.awaitBack(place, open.member())) {
                batch.close(place.host(), open);
                returned = true;
            }
        }
        return returned;
    }
}
