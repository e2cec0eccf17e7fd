package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import java.util.List;
import java.util.Optional;

/** The hazards of creating a cluster. */
public final class CreationHazards implements HazardSource {
    static final HazardKind CLIENT_AS_PEER = new HazardKind(
            "etcd-create-client-as-peer",
            HazardKind.Harm.LEAK,
            "A new cluster would accept any client's certificate as a peer's, which bypasses etcd's users and roles",
            "give the peer certificates a common name of their own: delete each peer.pem, and run etcd-issue-certificates.yml; or set `peer-cert-allowed-cn` in etcd_options");

    static final HazardKind FAULTY_RELEASE = new HazardKind(
            "etcd-create-faulty-release",
            HazardKind.Harm.DATA_LOSS,
            "A new cluster would run a release that can leave a member's data inconsistent after any crash",
            "use the latest patch release");

    private static final NoteKind FAULTY_DEFRAG = new NoteKind("etcd-create-faulty-defrag");

    @Override
    public List<HazardKind> hazards() {
        return List.of(CLIENT_AS_PEER, FAULTY_RELEASE);
    }

    static Optional<Notice> ofRelease(VersionNumber version) {
        return EtcdVersions.inconsistencyWarning(version)
                .map(fault -> EtcdVersions.INCONSISTENT_AFTER_CRASH.includes(version)
                        ? FAULTY_RELEASE.of(fault)
                        : FAULTY_DEFRAG.of(fault + "; use the latest patch release"));
    }

    /** @param peerName the common name that only the peer certificates have */
    static Optional<Hazard> ofPeerName(NewMemberSettings settings, Optional<String> peerName) {
        if (!settings.tls() || peerName.isPresent() || settings.choosesPeerNames()) {
            return Optional.empty();
        }
        return Optional.of(CLIENT_AS_PEER.of("any client's certificate would also be accepted as a peer's, because the"
                + " peer certificates do not share a common name of their own"));
    }
}
