package dev.rappel.modules.etcd.diagnosis;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.CommaSeparated;
import java.util.List;
import java.util.Optional;

/** The operator's evidence that data is gone, where Rappel cannot observe that. */
public record LostHosts(
        @Doc(
                "The hosts whose data is lost for good, separated by commas. Without that, the diagnosis advises no restore while a host is unreachable or may still have its data.")
        @DefaultFromVariable(VARIABLE)
        @ExampleValue("etcd2,etcd3")
        Optional<String> lostHosts) {
    static final String VARIABLE = "etcd_lost_hosts";

    List<String> names() {
        return CommaSeparated.split(lostHosts.stream().toList());
    }
}
