package dev.rappel.modules.etcd.member.start;

import static dev.rappel.modules.etcd.member.start.StartInput.CLUSTER;
import static dev.rappel.modules.etcd.member.start.StartInput.DATA;
import static dev.rappel.modules.etcd.member.start.StartInput.MOUNTS;
import static dev.rappel.modules.etcd.member.start.StartInput.NETWORK;
import static dev.rappel.modules.etcd.member.start.StartInput.SPACE;

import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.Locale;
import java.util.Set;

/** The list of start checks. Their names are the values of {@code etcd_waive_checks}. */
public enum StartCheck {
    FORCE_NEW_CLUSTER(new NewClusterRule(), Protects.DATA, StartInput.OPTIONS),
    DATA_DIR(new DataDirectoryRule(), Protects.DATA, StartInput.OPTIONS, DATA),
    WAL_DIR(new WalDirectoryRule(), Protects.DATA, StartInput.OPTIONS, DATA),
    DATA_MOUNT(new DataMountRule(), Protects.DATA, MOUNTS),
    BINARY(new BinaryRule(), Protects.AVAILABILITY, StartInput.BINARY),
    VERSION(new VersionRule(), Protects.DATA, StartInput.BINARY, DATA),
    V2_DATA(MinorStepRules::v2Data, Protects.DATA, StartInput.BINARY, DATA, CLUSTER),
    WAL_ENTRIES(MinorStepRules::walEntries, Protects.DATA, StartInput.BINARY, DATA, CLUSTER),
    ACCESS_CONTROL(MinorStepRules::accessControl, Protects.DATA, StartInput.BINARY, DATA),
    MANIFEST(new ManifestRule(), Protects.AVAILABILITY, StartInput.OPTIONS),
    IMAGE(new ImageRule(), Protects.AVAILABILITY, StartInput.OPTIONS),
    OPTIONS(new OptionsRule(), Protects.AVAILABILITY, StartInput.OPTIONS),
    UNIT(new UnitRule(), Protects.AVAILABILITY, StartInput.OPTIONS, StartInput.FILES),
    DISK_SPACE(HostRules::diskSpace, Protects.AVAILABILITY, StartInput.OPTIONS, DATA, SPACE),
    LISTEN_URLS(new ListenUrlsRule(), Protects.AVAILABILITY, StartInput.OPTIONS, NETWORK),
    PEER_URL(HostRules::peerUrl, Protects.AVAILABILITY, StartInput.OPTIONS, CLUSTER),
    POD_PROBE(HostRules::podProbe, Protects.AVAILABILITY, StartInput.OPTIONS, CLUSTER),
    FILES(new FilesRule(), Protects.AVAILABILITY, StartInput.OPTIONS, StartInput.FILES),
    CRL(new RevocationListRule(), Protects.AVAILABILITY, StartInput.OPTIONS, StartInput.FILES, StartInput.BINARY),
    PEER_TLS(new PeerTlsRule(), Protects.AVAILABILITY, StartInput.OPTIONS, StartInput.FILES),
    RELEASE(new ReleaseRule(), Protects.AVAILABILITY, StartInput.BINARY, DATA);

    enum Protects {
        /** Data, membership or access control. If such a check cannot be made, the start is blocked. */
        DATA,
        /** A member that fails to start is rolled back, so a check that cannot be made is a note. */
        AVAILABILITY
    }

    @SuppressWarnings("ImmutableEnumChecker") // rules have no state
    private final StartRule rule;

    private final Protects protects;

    @SuppressWarnings("ImmutableEnumChecker") // unmodifiable
    private final Set<StartInput> inputs;

    StartCheck(StartRule rule, Protects protects, StartInput... inputs) {
        this.rule = rule;
        this.protects = protects;
        this.inputs = Set.of(inputs);
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean appliesTo(Occasion occasion) {
        boolean keepsData = switch (occasion) {
            case START, REBOOT, ROLLBACK, OUTAGE, HEALTH, PREFLIGHT -> true;
            case RESTORE, NEW_MEMBER -> false;
        };
        return switch (this) {
            case FORCE_NEW_CLUSTER, OPTIONS, UNIT, LISTEN_URLS, FILES, CRL, PEER_TLS -> true;
            case BINARY -> occasion != Occasion.PREFLIGHT;
            case MANIFEST -> occasion != Occasion.NEW_MEMBER;
            case IMAGE -> occasion == Occasion.START || occasion == Occasion.REBOOT;
            case DATA_DIR, WAL_DIR, DATA_MOUNT, V2_DATA, DISK_SPACE -> keepsData;
            case VERSION, WAL_ENTRIES, ACCESS_CONTROL -> keepsData && occasion != Occasion.PREFLIGHT;
            // These two query the cluster, which accepts no connection once its CA has expired.
            case PEER_URL, POD_PROBE -> keepsData && occasion != Occasion.OUTAGE;
            case RELEASE -> occasion == Occasion.START || occasion == Occasion.REBOOT || occasion == Occasion.ROLLBACK;
        };
    }

    /** Whether the check can find anything on a member that is deployed like this one. */
    boolean concerns(Member member) {
        return switch (this) {
            case MANIFEST, POD_PROBE -> member.deployment() instanceof Deployment.Pod;
            case IMAGE -> member.isContained();
            default -> true;
        };
    }

    StartRule rule() {
        return rule;
    }

    boolean protectsData() {
        return protects == Protects.DATA;
    }

    Set<StartInput> inputs() {
        return inputs;
    }
}
