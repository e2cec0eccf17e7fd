package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import java.util.List;

/** The members whose removal a comparison of the data must justify. */
record RemovalCandidates(List<ListedMember> members) implements Effect {
    static RemovalCandidates of(Act act) {
        return act.effects(RemovalCandidates.class).findFirst().orElseThrow();
    }
}
