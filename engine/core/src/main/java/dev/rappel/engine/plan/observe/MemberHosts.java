package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The inventory hosts that may run the members of a cluster, also those outside the run. A host counts toward a majority
 * only if the cluster's guard finds a member on it. The others are kept, because their member may only be stopped.
 *
 * @param members the number of running members by host, with one name for each machine
 */
public record MemberHosts(ServiceCluster cluster, SequencedMap<String, Integer> members) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private record Reply(String host, String machine, int members) {}

    /**
     * Queries the likeliest hosts first, and no more once there is one for each member.
     *
     * @param known hosts that need no query, because members of the cluster have been found on them
     */
    public static MemberHosts find(
            Hosts hosts, MemberFinder finder, AffectedMember member, ServiceCluster cluster, List<String> known)
            throws InterruptedException {
        return hosts.observations()
                .silences()
                .insisting(() -> search(hosts, finder, member, cluster, known), found -> found.isMajority(_ -> true));
    }

    /** See {@link ServiceMember#leftoverRemoval}. */
    public void removeLeftovers(Hosts hosts, AffectedMember member) throws InterruptedException {
        Optional<Script> script = member.member().leftoverRemoval();
        if (script.isEmpty()) {
            return;
        }
        // A host without a member may be one that does not answer.
        List<String> answering = members.keySet().stream()
                .filter(host -> members.getOrDefault(host, 0) > 0)
                .toList();
        var _ = new Parallel(answering.size()).each(answering, host -> {
            try {
                return hosts.to(host, member.privileges()).run(script.get()).ok();
            } catch (Failure leftForLaterRun) {
                return false;
            }
        });
    }

    private static MemberHosts search(
            Hosts hosts, MemberFinder finder, AffectedMember member, ServiceCluster cluster, List<String> known)
            throws InterruptedException {
        MemberHosts found = new MemberHosts(cluster, new LinkedHashMap<>());
        if (!cluster.needsReservation()) {
            found.members.put(member.host(), 1);
            return found;
        }
        Parallel parallel = new Parallel(LikelyPeers.MAX_GROUP_SIZE);
        List<String> certain = member.member().clusterId().isPresent() ? known : List.of();
        List<List<String>> stages = new ArrayList<>();
        if (certain.size() >= cluster.size()) {
            stages.add(Stream.concat(Stream.of(member.host()), certain.stream()).toList());
        }
        stages.addAll(LikelyPeers.of(finder, member.host(), cluster.hostNames()));
        Set<String> machines = new HashSet<>();
        List<Reply> replies = new ArrayList<>();
        for (List<String> stage : stages) {
            List<Reply> answers =
                    parallel.each(stage, host -> query(hosts, finder, member, host, certain.contains(host)));
            for (Reply answer : answers) {
                // Several names of one machine may stand for one member or for several, which only the machine can
                // tell.
                boolean shared = certain.contains(answer.host())
                        && answers.stream()
                                .anyMatch(other -> other.machine().equals(answer.machine())
                                        && !other.host().equals(answer.host()));
                replies.add(shared ? query(hosts, finder, member, answer.host(), false) : answer);
            }
            // The groups beyond the last one with a running member are probably unrelated.
            if (replies.stream().anyMatch(reply -> reply.members() > 0)) {
                replies.stream()
                        .filter(reply -> machines.add(reply.machine()))
                        .forEach(reply -> found.members.put(reply.host(), reply.members()));
                replies.clear();
            }
            if (found.isComplete()) {
                found.members.values().removeIf(count -> count == 0);
                break;
            }
            if (found.isMajority(_ -> true) && found.members.size() >= cluster.size()) {
                break;
            }
        }
        return found;
    }

    private static Reply query(Hosts hosts, MemberFinder finder, AffectedMember member, String name, boolean known)
            throws InterruptedException {
        int least = known || name.equals(member.host()) ? 1 : 0;
        try {
            HostAccess host = connect(hosts, name, member.privileges());
            int running = known ? 1 : finder.peersOn(host, member).size();
            return new Reply(name, hosts.machineId(name), Math.max(running, least));
        } catch (Failure unknown) {
            return new Reply(name, name, least);
        }
    }

    /** Describes the cluster of a member that is down, as the first of its peers that is found does. */
    public static Optional<ServiceCluster> clusterOfPeers(Hosts hosts, MemberFinder finder, AffectedMember member)
            throws InterruptedException {
        return hosts.observations().silences().insisting(() -> askPeers(hosts, finder, member), Optional::isPresent);
    }

    private static Optional<ServiceCluster> askPeers(Hosts hosts, MemberFinder finder, AffectedMember member)
            throws InterruptedException {
        for (String name : LikelyPeers.of(finder, member.host(), Set.of()).stream()
                .flatMap(List::stream)
                .toList()) {
            try {
                HostAccess host = connect(hosts, name, member.privileges());
                List<AffectedMember> peers = finder.peersOn(host, member);
                if (!peers.isEmpty()) {
                    return peers.getFirst().member().cluster(host);
                }
            } catch (Failure unknown) {
                // Another peer may answer.
            }
        }
        return Optional.empty();
    }

    static HostAccess connect(Hosts hosts, String name, RunAs privileges) throws Failure, InterruptedException {
        return HostAccessWithPeers.alone(hosts.toPeer(name, privileges, CONNECT_TIMEOUT), hosts, privileges);
    }

    public List<String> names() {
        return List.copyOf(members.keySet());
    }

    private boolean isComplete() {
        return count(_ -> true) >= cluster.size();
    }

    /** Whether the selected hosts run a majority of the members. */
    public boolean isMajority(Predicate<String> selected) {
        return count(selected) >= cluster.majority();
    }

    private int count(Predicate<String> selected) {
        return members.entrySet().stream()
                .filter(host -> selected.test(host.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }
}
