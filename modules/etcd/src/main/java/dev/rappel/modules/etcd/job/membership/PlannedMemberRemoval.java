package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.Map;

/** The permanent removal of a member from its cluster. */
record PlannedMemberRemoval(long member) implements Effect {
    static PlannedMemberRemoval of(Act act) {
        return act.effects(PlannedMemberRemoval.class).findFirst().orElseThrow();
    }

    @Override
    public Map<String, String> details() {
        return Map.of("member", MemberStatus.hex(member));
    }
}
