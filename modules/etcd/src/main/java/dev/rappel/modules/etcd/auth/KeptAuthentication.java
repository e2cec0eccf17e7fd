package dev.rappel.modules.etcd.auth;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.VersionNumber;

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

    public static final String RELEASES = "3.4.44 to 3.4.45 and 3.5.32 to 3.5.37";

    /**
     * Whether a release has the auth store and the permission checks of 3.4.45 or 3.5.33 (auth/ and etcdserver/apply_auth.go).
     * Members that decide a permission differently would apply different writes.
     */
    public static boolean allows(VersionNumber release) {
        return release.minor() == 4
                ? release.patch() >= 44 && release.patch() <= 45
                : release.patch() >= 32 && release.patch() <= 37;
    }
}
