package dev.rappel.modules.etcd.member.start;

import static dev.rappel.engine.module.HazardKind.Harm.DATA_LOSS;
import static dev.rappel.engine.module.HazardKind.Harm.LEAK;
import static dev.rappel.engine.module.HazardKind.Harm.OUTAGE;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import java.util.List;
import java.util.stream.Stream;

/** The hazard of each {@link StartCheck}. Its name is {@code etcd-start-} and the check's, except for
 * {@code release}, which shares its hazard with the preflight of a version change.
 */
public final class StartHazards implements HazardSource {
    private enum Declaration {
        FORCE_NEW_CLUSTER(
                DATA_LOSS,
                "A member with peers would start with `force-new-cluster`, which removes them",
                "remove the option"),
        DATA_DIR(
                DATA_LOSS,
                "A member would start on an empty data directory, or on an old copy",
                "correct `data-dir`, or move the data there"),
        WAL_DIR(DATA_LOSS, "A member would start without its WAL", "correct `wal-dir`, or move the WAL there"),
        DATA_MOUNT(
                DATA_LOSS,
                "A file system would hide a member's data, or a reboot would lose it",
                "correct the mount, or vouch for it with `etcd_assume_mounted`"),
        BINARY(OUTAGE, "A member's binary or image is missing, or does not run", "install it"),
        VERSION(
                DATA_LOSS,
                "A member's binary cannot start on the version of its data",
                "use the playbook of that version change"),
        V2_DATA(DATA_LOSS, "A member has v2 keys or requests, on which 3.6 exits", "migrate and delete the v2 keys"),
        WAL_ENTRIES(OUTAGE, "3.7.0 to 3.7.3 would crash on WAL entries of 3.5", "install 3.7.4 or later"),
        ACCESS_CONTROL(
                LEAK,
                "A 3.4 member would accept empty passwords, or any certificate of its CA",
                "use the playbook of that version change; `etcd_keep_authentication` accepts authentication that stays on"),
        MANIFEST(OUTAGE, "The kubelet cannot use a member's manifest", "correct the manifest"),
        IMAGE(
                OUTAGE,
                "A member's new image is not on its host, and cannot be pulled",
                "correct its name, or import it"),
        OPTIONS(OUTAGE, "etcd rejects a member's options", "correct the options"),
        UNIT(OUTAGE, "A member's unit would not start, or would stop another member", "correct the unit"),
        DISK_SPACE(OUTAGE, "A member's data disk is full", "free some space"),
        LISTEN_URLS(OUTAGE, "A member cannot listen at one of its URLs", "correct the URL, or free the port"),
        PEER_URL(OUTAGE, "A member would not listen where its peers connect", "correct `listen-peer-urls`"),
        POD_PROBE(
                OUTAGE,
                "The kubelet would keep killing a member because its probe fails",
                "correct the probe, or disarm the alarm"),
        FILES(OUTAGE, "A member cannot open or use one of its files", "correct the file or its permissions"),
        CRL(OUTAGE, "etcd cannot parse a CRL, and would reject connections", "convert or remove the CRL"),
        PEER_TLS(OUTAGE, "A member's peers would reject its certificate", "renew the certificate");

        @SuppressWarnings("ImmutableEnumChecker") // a record of immutable values
        private final HazardKind kind;

        Declaration(HazardKind.Harm harm, String reason, String remedy) {
            String id = StartCheck.valueOf(name()).id();
            kind = new HazardKind("etcd-start-" + id, harm, reason, remedy).withWaiver(Waivers.VARIABLE);
        }
    }

    public static HazardKind of(StartCheck check) {
        return check == StartCheck.RELEASE ? ChangeHazards.OLD_PATCH : Declaration.valueOf(check.name()).kind;
    }

    @Override
    public List<HazardKind> hazards() {
        return Stream.of(Declaration.values()).map(declared -> declared.kind).toList();
    }
}
