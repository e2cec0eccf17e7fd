package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.time.Duration;
import java.util.List;

/**
 * Detects an enabled downgrade on a 3.5 cluster, whose members do not report it. Such members exit
 * once the cluster version is lowered, and one that was stopped in the meantime fails to start even
 * after the downgrade is cancelled.
 */
public final class PendingDowngradeProbe {
    /** The maximum number of attempts to get a definite answer. */
    public static final int MAX_ATTEMPTS = 5;

    /** Instructions for cancelling a pending downgrade. They require etcdctl 3.6, because 3.5 lacks the command. */
    public static final String CANCEL_HELP =
            "cancel it with etcdctl 3.6 or later: etcdctl downgrade cancel; the command reports a timeout but succeeds";

    /** The delay between attempts. Members do not respond during an election, which takes a second or two. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private PendingDowngradeProbe() {}

    /**
     * Checks for an enabled downgrade that no member reports, retrying on the next member until the
     * answer is definite.
     */
    public static DowngradeStatus pending(Etcd etcd, ClusterState state) throws InterruptedException {
        if (!hidesDowngrade(state)) {
            return DowngradeStatus.OFF;
        }
        List<HostAccess> voters = state.voters(etcd.host().partitionHosts()).stream()
                .filter(h -> state.on(h.name()).filter(m -> compare(m) == 0).isPresent())
                .toList();
        for (int i = 0; i < MAX_ATTEMPTS && !voters.isEmpty(); i++) {
            if (i > 0) {
                etcd.host().pause(RETRY_DELAY);
            }
            HostAccess voter = voters.get(i % voters.size());
            try (EtcdClient rpc = etcd.on(voter).client()) {
                DowngradeStatus answer = rpc.pendingDowngrade(previousMinor(rpc.clusterVersion()));
                if (answer != DowngradeStatus.UNKNOWN) {
                    return answer;
                }
            } catch (Failure ignored) {
                // Try the next member.
            }
        }
        return DowngradeStatus.UNKNOWN;
    }

    /**
     * Returns the previous minor version, the only downgrade target that passes etcd's first
     * validation.
     */
    private static String previousMinor(String clusterVersion) {
        MinorVersion now = MinorVersion.parse(clusterVersion).orElse(EtcdVersions.HIDDEN_DOWNGRADE.lastMinor());
        return new MinorVersion(now.major(), now.minor() - 1).toString();
    }

    /**
     * Whether an enabled downgrade would be missing from every member's status. This is the case if some members run
     * 3.5 and none runs a later version.
     */
    private static boolean hidesDowngrade(ClusterState state) {
        return state.answered().stream().anyMatch(m -> compare(m) == 0)
                && state.answered().stream().noneMatch(m -> compare(m) > 0);
    }

    private static int compare(MemberReport.Answered member) {
        return MinorVersion.parse(member.status().version())
                .map(m -> m.compareTo(EtcdVersions.HIDDEN_DOWNGRADE.lastMinor()))
                .orElse(-1);
    }
}
