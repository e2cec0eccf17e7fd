package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;

/** The argument of the modules that hash the members' data. */
public record HashTimeout(
        @Doc("How long the comparison of the data may take.")
        @DefaultFromVariable("etcd_hash_timeout")
        @DefaultValue("10m")
        @ExampleValue("30m")
        Duration hashTimeout) {}
