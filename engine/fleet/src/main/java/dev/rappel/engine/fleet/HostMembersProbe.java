package dev.rappel.engine.fleet;

import dev.rappel.engine.Session;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.observe.ProcessScan;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the members of guarded services on the hosts of some plays. */
public record HostMembersProbe(Session session, List<Play> plays) {
    public HostMembersProbe {
        plays = List.copyOf(plays);
    }

    /** How many of a cluster's members are on the hosts. */
    public enum Share {
        MAJORITY,
        /** Also if the size of the cluster is unknown. */
        MINORITY
    }

    /** A member, and the access with which its guard queries it. */
    record Found(AffectedMember affected, HostAccess access) {
        boolean isHealthy() throws Failure, InterruptedException {
            return unlessUnreachable(() -> affected.member().isHealthy(access), false);
        }
    }

    List<String> hosts() {
        return plays.stream().flatMap(play -> play.hosts().stream()).distinct().toList();
    }

    /**
     * Returns the IDs of the members' clusters, each prefixed with its service and a space, and how much of each is on
     * these hosts. A cluster that is all here is left out: it is not divided, and others may have its ID, which often
     * follows from default settings.
     */
    public Map<String, Share> clusterIds() throws Failure, InterruptedException {
        Map<String, List<Found>> clusters = new Parallel(session.forks())
                .map(hosts(), name -> on(name, Members.RUNNING)).stream()
                        .flatMap(List::stream)
                        .filter(found -> found.affected().member().clusterId().isPresent())
                        .collect(Collectors.groupingBy(found -> found.affected().lockName()));
        Map<String, Share> shares = new TreeMap<>();
        for (Map.Entry<String, List<Found>> cluster : clusters.entrySet()) {
            Found first = cluster.getValue().getFirst();
            Optional<ServiceCluster> whole =
                    unlessUnreachable(() -> first.affected().member().cluster(first.access()), Optional.empty());
            int here = countMembers(cluster.getValue());
            if (whole.isEmpty() || here < whole.get().size()) {
                shares.put(
                        cluster.getKey(),
                        whole.isPresent() && here >= whole.get().majority() ? Share.MAJORITY : Share.MINORITY);
            }
        }
        return shares;
    }

    /** A machine may have several names in the inventory, and a server that does not answer may be no member. */
    private int countMembers(List<Found> members) throws Failure, InterruptedException {
        return Set.copyOf(new Parallel(session.forks())
                        .map(
                                members.stream()
                                        .filter(found ->
                                                found.affected().member().isQueryable())
                                        .toList(),
                                found -> List.of(
                                        session.hosts()
                                                .machineId(found.affected().host()),
                                        found.affected().member().unit())))
                .size();
    }

    /** Which members a search finds. */
    enum Members {
        /** Those with a process, which is much cheaper on a host that has none. */
        RUNNING,
        /** Also the stopped ones that a guard knows of. */
        ALL
    }

    List<Found> on(String name, Members wanted) throws Failure, InterruptedException {
        List<Play> own =
                plays.stream().filter(play -> play.hosts().contains(name)).toList();
        Host host = session.inventory().host(name).orElseThrow();
        RunAs root = RunAs.of("root");
        RunAs privileges = own.stream()
                        .anyMatch(play -> session.calls()
                                .privileges(play, host, _ -> true)
                                .contains(root))
                ? root
                : RunAs.LOGIN;
        Play play = own.stream()
                .filter(guarded -> !guarded.allowOutage())
                .findFirst()
                .orElse(own.getFirst())
                .guarded();
        HostAccess access = HostAccessWithPeers.partitionHosts(session.hosts(), play.hosts(), privileges)
                .get(play.hosts().indexOf(name));
        MemberFinder finder = new MemberFinder(session.calls(), play, new LearnedValues());
        return unlessUnreachable(
                () -> {
                    Predicate<String> services = wanted == Members.RUNNING
                            ? ProcessScan.candidates(
                                    access,
                                    finder.guardsOn(name),
                                    session.hosts().observations())::contains
                            : _ -> true;
                    return finder.allOn(access, privileges, services).stream()
                            .map(member -> new Found(member, access))
                            .toList();
                },
                List.of());
    }

    private interface Query<T> {
        T run() throws Failure, InterruptedException;
    }

    /** Returns the fallback if a service cannot be queried on a host that is reachable. */
    private static <T> T unlessUnreachable(Query<T> query, T fallback) throws Failure, InterruptedException {
        try {
            return query.run();
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return fallback;
        }
    }
}
