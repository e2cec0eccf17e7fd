package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import java.util.List;

/** The hazards of installing certificates. */
public final class CertificateHazards implements HazardSource {
    static final HazardKind LOSES_NAME = new HazardKind(
            "etcd-certificate-loses-name",
            HazardKind.Harm.OUTAGE,
            "A new server certificate lacks a name or an address of the present one, so clients that use it would reject the member",
            "issue it with those names, as etcd-issue-certificates.yml does");

    static final HazardKind CA_AT_ONCE = new HazardKind(
                    "etcd-ca-replaced-at-once",
                    HazardKind.Harm.OUTAGE,
                    "All members would restart together with a new CA, although the present one is valid. Without its waiver, that is planned only if a certificate has expired",
                    "renew the expired certificates from the present CA first, and then rotate the CA without an outage")
            .withWaiver("etcd_replace_ca_at_once");

    @Override
    public List<HazardKind> hazards() {
        return List.of(LOSES_NAME, CA_AT_ONCE);
    }
}
