package dev.rappel.engine.settings;

import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;

/** @param enabled whether acts with an {@link UndeclaredDisruption} take turns */
public record CommandTurnSettings(
        @DefaultFromVariable(VARIABLE) @DefaultValue("true") boolean enabled) {
    public static final String VARIABLE = "rappel_command_turns";
}
