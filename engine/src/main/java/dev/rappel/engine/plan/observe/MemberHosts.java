package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Finds the inventory hosts that run the members of a cluster, also those outside the run. A host counts only if the
 * cluster's guard finds a member on it. The likeliest hosts are queried first, and no more once a majority is found.
 * Thread-safe.
 */
public final class MemberHosts {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private final Hosts hosts;

    /** A host, and the number of the cluster's members that run on it. */
    public record Found(String host, int members) {
        /** Whether these hosts run a majority of the members. */
        public static boolean isMajority(Collection<Found> found, ServiceCluster cluster) {
            return found.stream().mapToInt(Found::members).sum() >= cluster.majority();
        }
    }

    private record Reply(String machine, Found found) {}

    public MemberHosts(Hosts hosts) {
        this.hosts = hosts;
    }

    /** Returns one name for each machine, beginning with the member's own host. */
    public List<Found> find(MemberFinder finder, AffectedMember member, ServiceCluster cluster)
            throws InterruptedException {
        SequencedMap<String, Found> byMachine = new LinkedHashMap<>();
        for (List<String> stage : LikelyPeers.of(finder, member.host(), Set.copyOf(cluster.hostNames()))) {
            for (Optional<Reply> reply :
                    new Parallel(LikelyPeers.MAX_GROUP_SIZE).each(stage, host -> query(finder, member, host))) {
                reply.ifPresent(one -> byMachine.putIfAbsent(one.machine(), one.found()));
            }
            if (Found.isMajority(byMachine.values(), cluster)) {
                break;
            }
        }
        return List.copyOf(byMachine.values());
    }

    private Optional<Reply> query(MemberFinder finder, AffectedMember member, String name) throws InterruptedException {
        try {
            HostAccess host = HostAccessWithPeers.alone(
                    hosts.to(name, member.privileges(), CONNECT_TIMEOUT), hosts, member.privileges());
            int running = finder.peersOn(host, member).size();
            int members = Math.max(running, name.equals(member.host()) ? 1 : 0);
            return members == 0
                    ? Optional.empty()
                    : Optional.of(new Reply(hosts.machineId(name), new Found(name, members)));
        } catch (Failure unknown) {
            return Optional.empty();
        }
    }
}
