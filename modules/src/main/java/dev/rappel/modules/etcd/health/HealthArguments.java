package dev.rappel.modules.etcd.health;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import java.time.Duration;

/** Arguments of {@code etcd.health}. */
public record HealthArguments(
        @Doc(
                        "How long to wait until nothing is wrong any more; without a time, what is wrong"
                                + " stops the run, and a plan is blocked by it. Only an election"
                                + " gets 10 seconds to end. With a time, and without `quorum`, each voter must also accept and open new peer connections.")
                @DefaultValue("0s")
                @ExampleValue("60s")
                Duration timeout,
        @Doc(
                        "`true`: a quorum that is well is enough, and members that do not answer are"
                                + " left out; to bring those back.")
                @DefaultValue("false")
                @ExampleValue("true")
                boolean quorum,
        @Doc(
                        "`true`: an alarm hinders nothing; to restart members with the very change that"
                                + " cures it, such as a larger quota. Damaged data (CORRUPT) always"
                                + " does: no restart cures it.")
                @DefaultValue("false")
                @ExampleValue("true")
                boolean allowAlarms,
        @Doc(
                        "`true`: hosts without a member of the cluster hinder nothing; to make members of"
                                + " them, or where one was just removed.")
                @DefaultValue("false")
                @ExampleValue("true")
                boolean spareHosts,
        @FlattenedRecord MemberAccess access) {}
