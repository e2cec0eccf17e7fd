package dev.rappel.modules.etcd.member.passwords;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.member.discovery.HostProblem;

/** The operator's choice to change between 3.4 and 3.5 with authentication on. */
public record KeptAuthentication(
        @Doc("Whether authentication may stay on between 3.4 and 3.5, which etcd does not support.")
        @DefaultFromVariable(KeptAuthentication.VARIABLE)
        @DefaultValue("false")
        @ExampleValue("true")
        boolean keepAuthentication) {
    public static final String VARIABLE = "etcd_keep_authentication";

    /** What the operator accepts with it. */
    public static final HostProblem RISK = new HostProblem(
            "authentication stays on, which etcd does not support between 3.4 and 3.5; nobody may add a user or set a"
                    + " password until all members run one version",
            "");

    public static final KeptAuthentication NO = new KeptAuthentication(false);

    /** The two ways through that step. */
    public static final String CHOICES =
            "close the client port to strangers, run etcdctl auth disable, and enable it again afterwards;"
                    + " or keep it on with -e etcd_keep_authentication=true, and set no password meanwhile";

    public static final String RELEASES = EtcdVersions.MATCHING_PERMISSION_CHECKS.describe();
}
