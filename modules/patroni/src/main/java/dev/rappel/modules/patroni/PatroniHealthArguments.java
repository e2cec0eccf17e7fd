package dev.rappel.modules.patroni;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.patroni.cluster.PatroniSettings;
import java.util.Optional;

/** Arguments of {@code patroni.health}. */
public record PatroniHealthArguments(
        @Doc("The cluster to check, on hosts that run several; all by default.")
        @DefaultFromVariable("patroni_only_scope")
        @ExampleValue("orders")
        Optional<String> scope,

        @FlattenedRecord PatroniSettings settings) {}
