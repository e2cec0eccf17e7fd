package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;

/** The argument of the modules that hash the members' data. */
public record HashTimeout(
        @Doc(
                "How long each member may take to hash its data, or to send a copy if hashing would stall it for longer than"
                        + " `etcd_max_stall`.")
        @DefaultFromVariable("etcd_hash_timeout")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration hashTimeout) {}
