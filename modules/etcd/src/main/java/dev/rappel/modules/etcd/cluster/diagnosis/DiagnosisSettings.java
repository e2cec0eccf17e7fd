package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.CommaSeparated;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How a diagnosis decides that data is gone. */
public record DiagnosisSettings(
        @Doc(
                "The hosts whose data is lost for good, separated by commas. Without that, the diagnosis advises no restore while a host is unreachable or may still have its data.")
        @DefaultFromVariable(LOST_HOSTS)
        @ExampleValue("etcd2,etcd3")
        Optional<String> lostHosts,

        @Doc(
                "How long to search a host for a member's missing data. After an unfinished search, the data does not count as lost.")
        @DefaultFromVariable("etcd_search_timeout")
        @DefaultValue("10s")
        @ExampleValue("2m")
        Duration searchTimeout) {
    static final String LOST_HOSTS = "etcd_lost_hosts";

    List<String> lost() {
        return CommaSeparated.split(lostHosts.stream().toList());
    }
}
