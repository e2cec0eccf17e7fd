package dev.rappel.modules.etcd.host.options;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Arguments of {@code etcd.options}. */
public record OptionsArguments(
        @Doc("The option values, keyed by etcd flag name without the leading dashes.")
        @ExampleValue("{snapshot-count: 10000}")
        Map<String, String> options,

        @Doc("The reason, shown in the plan beside each change.")
        @DefaultValue("as wanted")
        @ExampleValue("round trips take 230 ms")
        String why,

        @FlattenedRecord MemberAccess access) {
    public OptionsArguments {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }
}
