package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.consistency.HashTimeout;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Arguments of the modules that remove members. */
public record RemovalArguments(
        @Doc("The members to remove, separated by commas: names or ids from `etcdctl member list`, or host names."
                + " If omitted, no member is removed.")
        @DefaultFromVariable(VARIABLE)
        @ExampleValue("etcd2")
        Optional<String> member,

        @Doc("How long to wait for the peers of a dead member to drop their connections to it. A member that is"
                + " still connected after this timeout is not considered lost.")
        @DefaultFromVariable("etcd_lost_timeout")
        @DefaultValue("15s")
        @ExampleValue("1m")
        Duration timeout,

        @Doc("The host's address as for `etcd.join`. Behind NAT, it identifies a learner that has not started.")
        @DefaultFromVariable("etcd_address")
        @ExampleValue("10.0.0.14")
        Optional<String> address,

        @FlattenedRecord HashTimeout hash,
        @FlattenedRecord Waivers waivers,
        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {
    static final String VARIABLE = "etcd_remove";

    /** The member names, split at commas. */
    List<String> names() {
        return names(member);
    }

    static List<String> names(Optional<String> member) {
        return CommaSeparated.split(member.stream().toList());
    }
}
