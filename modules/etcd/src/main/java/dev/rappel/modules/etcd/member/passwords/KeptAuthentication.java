package dev.rappel.modules.etcd.member.passwords;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.etcd.format.version.EtcdVersions;

/** The operator's choice to change between 3.4 and 3.5 with authentication on. */
public record KeptAuthentication(
        @Doc("Whether authentication may stay on between 3.4 and 3.5, which etcd does not support.")
        @DefaultFromVariable("etcd_keep_authentication")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean keepAuthentication) {
    public static final KeptAuthentication NO = new KeptAuthentication(false);

    /** The two ways through that step. */
    public static final String CHOICES =
            "close the client port to strangers, run etcdctl auth disable, and enable it again afterwards;"
                    + " or keep it on with -e etcd_keep_authentication=true, and set no password meanwhile";

    public static final String RELEASES = EtcdVersions.MATCHING_PERMISSION_CHECKS.describe();
}
