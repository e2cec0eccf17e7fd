package dev.rappel.modules.etcd.job.tuning;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;

/** Arguments of {@code etcd.traffic}. */
public record PeerTrafficPriorityArguments(
        @Doc("`present` prioritizes peer traffic; `absent` removes the prioritization and its unit.")
        @DefaultFromVariable("etcd_traffic")
        @DefaultValue("present")
        State state,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {
    /** Whether peer traffic is prioritized. */
    public enum State {
        PRESENT,
        ABSENT
    }
}
