package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.cluster.clients.ClientFinder;
import dev.rappel.modules.etcd.cluster.clients.ClientSettings;
import dev.rappel.modules.etcd.cluster.clients.ClusterChange;
import dev.rappel.modules.etcd.cluster.clients.DependentClient;
import dev.rappel.modules.etcd.cluster.clients.MemberListeners;
import dev.rappel.modules.etcd.cluster.clients.MemberService;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that the Patronis on the members' hosts can still connect after a renewal step. */
final class PatroniAccessCheck {
    private PatroniAccessCheck() {}

    /** @param members those on the hosts, in the same order */
    static List<ClusterProblem> problems(List<HostAccess> hosts, List<RenewedMember> members, RenewalStep step)
            throws Failure, InterruptedException {
        // Trusting another CA costs no client anything, and replacing one at once is an announced outage.
        if (step != RenewalStep.CERTIFICATES && step != RenewalStep.DROP) {
            return List.of();
        }
        List<ClusterChange.MemberChange> changes = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            changes.add(change(hosts.get(i), members.get(i), step));
        }
        ClusterChange renewal = new ClusterChange(changes);
        return Parallel.all(hosts, host -> {
                    List<ClusterProblem> problems = new ArrayList<>();
                    for (DependentClient client : ClientFinder.on(host, ClientSettings.DEFAULTS)) {
                        // The renewal also replaces the API server's files, so KubernetesAccessCheck judges those.
                        if (client.kind() != DependentClient.Kind.API_SERVER) {
                            problems.addAll(renewal.check(client, host).problems());
                        }
                    }
                    return problems;
                })
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private static ClusterChange.MemberChange change(HostAccess host, RenewedMember member, RenewalStep step)
            throws Failure {
        MemberTlsFiles current = member.current();
        MemberService before = MemberService.of(Optional.empty(), current::option, current.withFiles(Map.of()));
        MemberService after = step == RenewalStep.DROP
                ? before.withCertificates(before.chain(), member.certificates(TlsSide.CLIENT.caOption()))
                : before.withCertificates(
                        member.certificates(TlsRole.SERVES_CLIENTS.certificateOption()), before.cas());
        return new ClusterChange.MemberChange(MemberListeners.of(host, current::option), before, after);
    }
}
