package dev.rappel.engine.settings;

import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;

/**
 * How long a host keeps the backups of finished runs. Zero for any of the limits turns retention off.
 *
 * @param runs the number of runs
 * @param days the maximum age
 * @param size the maximum total size
 * @param secrets whether backups that hold secrets are kept too
 */
public record RetentionPolicy(
        @DefaultFromVariable("rappel_undo_runs") @DefaultValue("3")
        int runs,

        @DefaultFromVariable("rappel_undo_days") @DefaultValue("7")
        int days,

        @DefaultFromVariable("rappel_undo_size") @DefaultValue("1GiB")
        DataSize size,

        @DefaultFromVariable(RetentionPolicy.SECRETS) @DefaultValue("false")
        boolean secrets) {
    public static final String SECRETS = "rappel_undo_secrets";

    public RetentionPolicy {
        if (runs < 0 || days < 0) {
            throw new IllegalArgumentException("rappel_undo_runs and rappel_undo_days must not be negative");
        }
    }

    public boolean isOff() {
        return runs == 0 || days == 0 || size.bytes() == 0;
    }
}
