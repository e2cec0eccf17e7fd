package dev.rappel.modules.patroni;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.patroni.cluster.PatroniSettings;
import dev.rappel.modules.patroni.guard.RestartsInPlace;
import java.util.Optional;

/** Arguments of {@code patroni.restart}. */
public record PostgresRestartArguments(
        @Doc("Restart even if nothing is pending.") @DefaultValue("false") @ExampleValue("true")
        boolean always,

        @Doc("Restart only the replicas that wait for a lowered limit, such as `max_connections`. Their primary must"
                + " have restarted first, so this belongs in a second play.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean lowered,

        @Doc("The cluster to restart, on hosts that run several; all by default.")
        @DefaultFromVariable("patroni_only_scope")
        @ExampleValue("orders")
        Optional<String> scope,

        @FlattenedRecord PatroniSettings settings)
        implements RestartsInPlace {
    public PostgresRestartArguments {
        if (always && lowered) {
            throw new IllegalArgumentException("`always` and `lowered` cannot be combined");
        }
    }
}
