package dev.rappel.modules.query;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import java.time.Duration;

/** Arguments of {@code service_facts}. */
public record ServiceFactsArguments(
        @Doc("The timeout of the query.") @DefaultValue("1m")
        Duration deadline) {}
