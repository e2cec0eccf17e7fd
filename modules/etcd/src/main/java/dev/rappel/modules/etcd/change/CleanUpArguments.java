package dev.rappel.modules.etcd.change;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.etcd.access.survey.MemberAccess;

/** Arguments of {@code etcd.clean_up}. */
public record CleanUpArguments(
        @Doc("The systemd unit of etcd, used to locate the binaries and the configuration.")
        @DefaultFromVariable(MemberAccess.UNIT_VARIABLE)
        @DefaultValue("etcd")
        @ExampleValue("etcd-main")
        String unit,

        @Doc("Also delete the data that a restore, a member's removal or a failed creation has moved aside.")
        @DefaultFromVariable(CleanUpArguments.OLD_DATA_VARIABLE)
        @DefaultValue("false")
        @ExampleValue("true")
        boolean oldData) {
    static final String OLD_DATA_VARIABLE = "etcd_delete_old_data";
}
