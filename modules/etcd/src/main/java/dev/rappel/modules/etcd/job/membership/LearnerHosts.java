package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.HostRoute;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the hosts of learners that do not serve, as after an interrupted join. A learner has no
 * name until it has started, so it is identified by its peer URL.
 */
final class LearnerHosts {
    private LearnerHosts() {}

    /**
     * Returns the hosts of the play that have a learner that is not serving, keyed by member ID.
     *
     * @param addresses returns the {@code etcd_address} of a host, which behind NAT is not a local address of that
     *     host
     */
    static Map<Long, String> find(HostAccess host, ClusterState cluster, Function<String, Optional<String>> addresses)
            throws Failure, InterruptedException {
        Map<Long, String> hosts = new HashMap<>();
        for (ListedMember member : cluster.listed()) {
            if (!member.learner() || cluster.byId(member.id()).isPresent()) {
                continue;
            }
            for (HostAccess candidate : host.partitionHosts()) {
                if (cluster.on(candidate.name()).isEmpty()
                        && isAt(member.peerUrls(), candidate, addresses.apply(candidate.name()))) {
                    hosts.putIfAbsent(member.id(), candidate.name());
                }
            }
        }
        return hosts;
    }

    /**
     * Whether one of the URLs points to the host.
     *
     * @param given the host's {@code etcd_address}
     */
    static boolean isAt(List<String> peerUrls, HostAccess host, Optional<String> given)
            throws Failure, InterruptedException {
        for (String url : peerUrls) {
            if (url.startsWith("http") && !Endpoint.isLocalUrl(url)) {
                String address = Endpoint.Url.parse(url).host();
                if (given.equals(Optional.of(address))
                        || HostRoute.to(host, address).stream().anyMatch(HostRoute::local)) {
                    return true;
                }
            }
        }
        return false;
    }
}
