package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.peer.PeerUrlCheck;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The options with which a member takes part in its cluster. A rollback restores files, but not the member list, so the
 * restored options must still fit that list.
 *
 * @param hasCa whether it can verify a peer that uses TLS
 */
record PeerSetup(String name, String listenUrls, String advertisedUrls, boolean hasCa) {
    static Optional<PeerSetup> of(Member member) {
        return member.supportedMinor()
                .map(member::config)
                .filter(config -> config.parseError().isEmpty())
                .map(config -> new PeerSetup(
                        config.value("name").orElse("default"),
                        PeerUrlCheck.listenUrls(config),
                        config.value("initial-advertise-peer-urls").orElse(""),
                        config.value("peer-trusted-ca-file")
                                .filter(path -> !path.isEmpty())
                                .isPresent()));
    }

    /**
     * Returns why the member must not return from its present options to these. Performs no I/O.
     *
     * @param self its ID, if it answers
     * @param serving whether it works with its present options. If not, losing the CA cannot cut it off
     */
    Optional<GuardVerdict.Denied> whyNotFrom(
            PeerSetup now, List<ListedMember> listed, Optional<Long> self, boolean serving) {
        for (ListedMember entry : listed) {
            boolean own = self.map(id -> id == entry.id()).orElse(entry.name().equals(now.name));
            String urls = String.join(",", entry.peerUrls());
            if (own && now.fitsBetterThan(this, entry.peerUrls())) {
                return denied(
                        "the member list has %s for this member, which its previous options do not serve"
                                .formatted(urls),
                        urls.contains("https://") && !listenUrls.contains("https://")
                                ? "peer TLS stays on; finish with etcd-enable-tls.yml"
                                : "to move it back, run etcd-change-address.yml with its previous address as etcd_address");
            } else if (!own && serving && now.hasCa && !hasCa && urls.contains("https://")) {
                return denied(
                        "%s is listed at %s, which this member could not dial without its peer CA"
                                .formatted(entry.name(), urls),
                        "peer TLS stays on; finish with etcd-enable-tls.yml");
            }
        }
        return Optional.empty();
    }

    private boolean fitsBetterThan(PeerSetup other, List<String> peerUrls) {
        return (PeerUrlCheck.serves(listenUrls, peerUrls) && !PeerUrlCheck.serves(other.listenUrls, peerUrls))
                || (advertises(peerUrls) && !other.advertises(peerUrls) && !other.advertisedUrls.isEmpty());
    }

    private boolean advertises(List<String> peerUrls) {
        return Set.copyOf(CommaSeparated.split(List.of(advertisedUrls))).equals(Set.copyOf(peerUrls));
    }

    private static Optional<GuardVerdict.Denied> denied(String why, String help) {
        return Optional.of(new GuardVerdict.Denied(why, help, ModuleCall.nothing()));
    }

    Value toValue() {
        return new ResultBuilder()
                .put("name", name)
                .put("listen", listenUrls)
                .put("advertise", advertisedUrls)
                .put("has_ca", hasCa)
                .fields();
    }

    static PeerSetup of(Value.MapValue value) {
        return new PeerSetup(
                MemberCheckpoint.text(value, "name"),
                MemberCheckpoint.text(value, "listen"),
                MemberCheckpoint.text(value, "advertise"),
                value.fields().get("has_ca") instanceof Value.Bool(boolean truth, var _) && truth);
    }
}
