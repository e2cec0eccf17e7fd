package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.AddressSettings;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.util.IPAddress;

/** Arguments of {@code etcd.issue_certificates}. */
public record IssueArguments(
        @Doc("The directory to write, on the machine that runs rappel.")
        @DefaultFromVariable("etcd_certificates")
        @DefaultValue("certificates")
        @ExampleValue("certificates/prod")
        Path folder,

        @Doc("The certificate of an existing CA. By default, a CA is created in the directory `FOLDER-ca`.")
        @DefaultFromVariable("etcd_ca_cert")
        @ExampleValue("/srv/pki/ca.pem")
        Optional<Path> caCert,

        @Doc("The key of `ca_cert`, without a passphrase. It must be outside `folder`.")
        @DefaultFromVariable("etcd_ca_key")
        @ExampleValue("/srv/pki/ca-key.pem")
        Optional<Path> caKey,

        @Doc(
                "Issue certificates although the members do not trust this CA yet, and replace the CA in `FOLDER-ca` if it has expired.")
        @DefaultFromVariable("etcd_rotate_ca")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean rotate,

        @Doc("How long a new certificate is valid.")
        @DefaultFromVariable("etcd_certificate_validity")
        @DefaultValue("730d")
        @ExampleValue("90d")
        Duration validity,

        @Doc("How long before its expiry a certificate is issued again.")
        @DefaultFromVariable("etcd_certificate_warning")
        @DefaultValue("30d")
        @ExampleValue("60d")
        Duration renewBefore,

        @Doc("Further DNS names and IP addresses for a member's certificates, such as a load balancer's.")
        @DefaultFromVariable("etcd_certificate_names")
        @ExampleValue("[etcd.example.com]")
        Optional<List<String>> names,

        @Doc(
                "The options of a cluster that is yet to be created. Its certificates suit `cipher-suites` and `peer-cert-allowed-cn`.")
        @DefaultFromVariable("etcd_options")
        @ExampleValue("{cipher-suites: TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256}")
        Optional<Map<String, String>> options,

        @FlattenedRecord AddressSettings addresses,

        @Doc("The systemd unit of the member.")
        @DefaultFromVariable(MemberAccess.UNIT_VARIABLE)
        @DefaultValue("etcd")
        @ExampleValue("etcd-main")
        String unit) {
    static final String DNS_NAME = "(\\*\\.)?[A-Za-z0-9][A-Za-z0-9._-]*";

    public IssueArguments {
        if (caCert.isPresent() != caKey.isPresent()) {
            throw new IllegalArgumentException("`ca_cert` and `ca_key` must be given together");
        }
        if (validity.compareTo(renewBefore) <= 0) {
            throw new IllegalArgumentException(
                    "a certificate would be due again at once: raise `validity` (etcd_certificate_validity), or lower `renew_before` (etcd_certificate_warning)");
        }
        for (String name : names.orElse(List.of())) {
            if (!name.matches(DNS_NAME) && !IPAddress.isValid(name)) {
                throw new IllegalArgumentException("`" + name + "` in `names` is not a DNS name or an IP address");
            }
        }
    }

    /** Returns where a CA is created unless one is given. */
    Path caDirectory() {
        Path absolute = folder.toAbsolutePath().normalize();
        return absolute.resolveSibling(absolute.getFileName() + "-ca");
    }

    Path caCertFile() {
        return caCert.orElseGet(() -> caDirectory().resolve(MemberCertificate.CA));
    }

    Path caKeyFile() {
        return caKey.orElseGet(() -> caDirectory().resolve("ca-key.pem"));
    }
}
