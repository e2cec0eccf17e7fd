package dev.rappel.engine.run;

import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.run.approval.HostPrecheck;
import dev.rappel.engine.run.guard.Gate;
import dev.rappel.engine.run.guard.Request;
import dev.rappel.engine.run.guard.UnloadedEdits;
import dev.rappel.engine.text.Failure;
import java.util.List;

/**
 * The step of a schedule that moves the leadership away from a {@link RewritingMember} before its host is changed,
 * because a handover between an edit and its restart would revert the edit. The guards are asked as for an interruption
 * of the leader, which makes it hand over.
 */
record EarlyHandover(Gate gate, HostPrecheck precheck, UnloadedEdits edits) {
    void perform(List<Request.ForAct> handovers) throws Failure, InterruptedException {
        for (Request.ForAct request : handovers) {
            AffectedMember leader = request.members().getFirst();
            List<String> members = request.attempt().plan().rewritingPeers(leader.identity()).stream()
                    .map(RewritingMember::host)
                    .toList();
            precheck.aroundHandover(request.place(), members, () -> {
                try (Gate.Pass pass = gate.open(request.attempt())) {
                    pass.check(request);
                }
                edits.afterHandover(request.place(), leader);
            });
        }
    }
}
