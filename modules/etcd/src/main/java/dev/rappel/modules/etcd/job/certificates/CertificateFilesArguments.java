package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.nio.file.Path;

/** Arguments of {@code etcd.certificate_files}. */
public record CertificateFilesArguments(
        @Doc("The directory with the new files, laid out as for `etcd.renewal_preflight`.")
        @ExampleValue("certificates/prod")
        Path folder,

        @Doc("`trust`: trust the new CA in addition to the old one; `certificates`: install the new certificates"
                + " and keys; `drop`: trust only the new CA; `replace`: replace an expired CA and the certificates"
                + " together; `none`: do nothing.")
        @DefaultValue("certificates")
        @ExampleValue("\"{{renewal.step}}\"")
        String step,

        @Doc(
                "Whether to verify that the member presents its new certificates and can reach its peers. This check fails while the peers' certificates are expired.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean verify,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {
    public CertificateFilesArguments {
        if (!step.matches("replace|trust|certificates|drop|none")) {
            throw new IllegalArgumentException("`step` must be replace, trust, certificates, drop or none");
        }
    }
}
