package dev.rappel.modules.etcd.certificates;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.cluster.MemberAccess;
import java.nio.file.Path;

/** Arguments of {@code etcd.certificate_files}. */
public record CertificateFilesArguments(
        @Doc("The new files, as `etcd.renewal_preflight` has them.")
                @ExampleValue("certificates/prod")
                Path folder,
        @Doc(
                        "`trust`: the new authority is trusted beside the old one; `certificates`: the"
                                + " new certificates and keys; `drop`: only the new authority is"
                                + " trusted; `replace`: an expired CA and the certificates together; `none`: nothing.")
                @DefaultValue("certificates")
                @ExampleValue("\"{{renewal.step}}\"")
                String step,
        @Doc(
                        "Whether the member must serve with its new certificates at once, and reach the"
                                + " others; it cannot as long as theirs have run out.")
                @DefaultValue("true")
                @ExampleValue("false")
                boolean verify,
        @FlattenedRecord MemberAccess access) {
    public CertificateFilesArguments {
        if (!step.matches("replace|trust|certificates|drop|none")) {
            throw new IllegalArgumentException(
                    "`step` is replace, trust, certificates, drop or none");
        }
    }
}
