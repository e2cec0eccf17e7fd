package dev.rappel.modules.etcd.consistency;

import dev.rappel.modules.etcd.cluster.ClusterHealthCheck;
import dev.rappel.modules.etcd.cluster.ClusterState;
import java.util.List;
import java.util.stream.Collectors;

/** The remedy for diverged data. A member is to be replaced only if a majority contradicts it, and data is kept. */
final class DivergenceAdvice {
    private DivergenceAdvice() {}

    static String of(DataComparison comparison) {
        return comparison.majority().isPresent() ? replace(comparison) : restore(comparison);
    }

    private static String replace(DataComparison comparison) {
        ClusterState cluster = comparison.cluster();
        String remove = String.join(",", comparison.membersToReplace());
        // These hosts would join before a serving member leaves.
        String spare = ClusterHealthCheck.nonMemberHosts(cluster).stream()
                .map(host -> ":!" + host.who())
                .collect(Collectors.joining());
        return "run etcd-replace-member.yml -e etcd_remove=" + remove
                + (spare.isEmpty() ? "" : " -l 'all" + spare + "'")
                + ", then that playbook without options. It removes a voter only if the majority agrees by hash, and"
                + " keeps a copy of its data on the host";
    }

    private static String restore(DataComparison comparison) {
        List<String> uncompared = comparison.uncomparedVoters();
        return "no majority of the voters agrees, so keep the data of every member. "
                + (uncompared.isEmpty()
                        ? "Determine"
                        : "If the data of %s still exists, start etcd there and compare again. Otherwise determine"
                                .formatted(String.join(", ", uncompared)))
                + " which member has the correct data, save it with `etcdctl snapshot save FILE` on its host, copy the"
                + " file here and run etcd-restore.yml -e etcd_snapshot=FILE -e etcd_restore_while_serving=true, which"
                + " keeps a copy of each member's data";
    }
}
