package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.time.Duration;

/** Arguments of {@code etcd.health}. */
public record HealthArguments(
        @Doc("How long to wait for the cluster to become healthy. With `0s`, any problem fails the run and blocks"
                + " the plan, except that an election gets 10 seconds to finish. With a timeout, and without"
                + " `quorum`, each voter must also accept and open new peer connections.")
        @DefaultValue("0s")
        @ExampleValue("60s")
        Duration timeout,

        @Doc(
                "Require only a healthy quorum and ignore unresponsive members. Intended for playbooks that recover such members.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean quorum,

        @Doc("Ignore alarms, so that members can be restarted with the change that fixes them, such as a larger"
                + " quota. A CORRUPT alarm still blocks, because no restart fixes it.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean allowAlarms,

        @Doc(
                "Ignore a CORRUPT alarm and members whose revisions differ. Intended for playbooks that replace such members.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean allowDivergence,

        @Doc("Ignore hosts without a member of the cluster, such as hosts about to join or just removed.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean spareHosts,

        @Doc("Also query members that have no host in the play, such as those that `-l` excludes, at their client"
                + " URLs. The play must include a voter.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean remoteMembers,

        @Doc("`false`: do not count the keys, which needs a login where authentication is enabled; `keys` is then -1.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean countKeys,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {}
