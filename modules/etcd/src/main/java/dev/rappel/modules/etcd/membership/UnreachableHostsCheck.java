package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.util.List;

/**
 * Refuses to continue if a host that should join is unreachable. The host of a lost member is
 * expected to be unreachable; skipping any other would leave fewer voters than the inventory has
 * hosts.
 */
final class UnreachableHostsCheck {
    private UnreachableHostsCheck() {}

    static void check(List<String> unreachable, MembersToRemove leaving) throws Failure {
        ClusterState cluster = leaving.cluster();
        List<String> unexplained = unreachable.stream()
                .filter(host -> !leaving.names().contains(host))
                .filter(host -> cluster.listed().stream().noneMatch(member -> isOn(member, host)))
                .toList();
        if (unexplained.isEmpty()) {
            return;
        }
        // A lost member need not be named after its host. That explanation is accepted only if it
        // leaves an odd number of voters: otherwise the host is more likely the replacement.
        List<String> reachable =
                cluster.reports().stream().map(MemberReport::host).toList();
        long lostElsewhere = leaving.names().stream()
                .filter(name -> !reachable.contains(name) && !unreachable.contains(name))
                .filter(name -> leaving.listed().stream()
                        .filter(member -> member.name().equals(name)
                                || MemberStatus.hex(member.id()).equals(name))
                        .allMatch(member -> cluster.byId(member.id()).isEmpty()))
                .count();

        if (unexplained.size() > lostElsewhere || leaving.stayingHosts() % 2 == 0) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "%s cannot be reached and cannot join, so the cluster would have fewer voters than intended"
                                    .formatted(String.join(", ", unexplained)))
                    .help("restore SSH access, or leave it out on purpose: -l 'all:!%s'"
                            .formatted(String.join(":!", unexplained)));
        }
    }

    private static boolean isOn(ListedMember member, String host) {
        return member.name().equals(host)
                || (!member.name().isEmpty()
                        && member.peerUrls().stream().anyMatch(url -> url.contains("//" + host + ":")));
    }
}
