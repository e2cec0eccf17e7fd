package dev.rappel.engine.fleet;

import dev.rappel.engine.Session;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the members of guarded services on the hosts of some plays. */
public record HostMembersProbe(Session session, List<Play> plays) {
    public HostMembersProbe {
        plays = List.copyOf(plays);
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
     * Returns the IDs of the members' clusters, each prefixed with its service and a space. A cluster of one member is
     * left out: it cannot be divided, and its ID often follows from default settings.
     */
    public Set<String> clusterIds() throws Failure, InterruptedException {
        Set<String> ids = new TreeSet<>();
        Set<String> seen = new HashSet<>();
        for (List<Found> members : new Parallel(session.forks()).map(hosts(), this::on)) {
            for (Found found : members) {
                ServiceMember member = found.affected().member();
                String id = found.affected().lockName();
                if (member.clusterId().isPresent()
                        && seen.add(id)
                        && unlessUnreachable(
                                () -> member.cluster(found.access())
                                        .map(cluster -> cluster.size() > 1)
                                        .orElse(true),
                                true)) {
                    ids.add(id);
                }
            }
        }
        return ids;
    }

    List<Found> on(String name) throws Failure, InterruptedException {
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
        return unlessUnreachable(
                () -> new MemberFinder(session.calls(), play, new LearnedValues())
                        .allOn(access, privileges, _ -> true).stream()
                                .map(member -> new Found(member, access))
                                .toList(),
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
