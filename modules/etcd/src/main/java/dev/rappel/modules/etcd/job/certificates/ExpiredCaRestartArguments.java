package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code etcd.expired_ca_restart}. */
public record ExpiredCaRestartArguments(
        @Doc("The systemd unit of the member.")
        @DefaultFromVariable(MemberAccess.UNIT_VARIABLE)
        @DefaultValue("etcd")
        @ExampleValue("etcd-main")
        String unit,

        @Doc("The timeout for stopping the member, and for starting it.")
        @DefaultFromVariable("etcd_start_deadline")
        @ExampleValue("10m")
        Optional<Duration> deadline,

        @Doc(
                "Which running members to restart. `expired`: those that have loaded an expired CA; `changed`: also those whose CA file has changed; `none`: only start stopped members, which causes no outage.")
        @DefaultValue("expired")
        @ExampleValue("changed")
        String restart) {
    public ExpiredCaRestartArguments {
        if (!restart.matches("expired|changed|none")) {
            throw new IllegalArgumentException("`restart` must be expired, changed or none");
        }
    }
}
