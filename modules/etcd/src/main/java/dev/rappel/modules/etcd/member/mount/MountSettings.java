package dev.rappel.modules.etcd.member.mount;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import java.time.Duration;

/**
 * The variables of the check {@code data-mount}.
 *
 * @param assumeMounted whether the operator vouches for the mounts, whatever {@code /etc/fstab} says
 * @param searchTimeout for the search beneath a file system
 */
public record MountSettings(
        @DefaultFromVariable(MountSettings.ASSUME_MOUNTED) @DefaultValue("false")
        boolean assumeMounted,

        @DefaultFromVariable("etcd_search_timeout") @DefaultValue("10s")
        Duration searchTimeout) {
    public static final String ASSUME_MOUNTED = "etcd_assume_mounted";

    public static MountSettings of(ModuleCall<?> call) throws Failure {
        return call.variables().read(MountSettings.class);
    }
}
