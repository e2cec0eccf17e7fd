package dev.rappel.modules.etcd.change.options;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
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

        @Doc(
                "The `peer_urls` of the `etcd.start` that follows. The member must listen at those instead of its present ones.")
        @DefaultValue("\"\"")
        @ExampleValue("https://10.0.0.14:2380")
        String peerUrls,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {

    List<String> wantedPeerUrls() {
        return CommaSeparated.split(List.of(peerUrls));
    }

    public OptionsArguments {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }
}
