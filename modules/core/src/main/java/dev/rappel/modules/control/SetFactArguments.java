package dev.rappel.modules.control;

import dev.rappel.engine.module.RemainingArguments;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.Value;
import java.util.Map;

/** Arguments of {@code set_fact}: arbitrary variable names and their values. */
public record SetFactArguments(
        @RemainingArguments @DefaultValue("{}") @Doc("The host variables to set for subsequent tasks.")
        Map<String, Value> facts) {}
