package dev.rappel.modules.patroni.cluster;

import dev.rappel.modules.patroni.host.Postmaster;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The standbys that commits wait for because of a {@code synchronous_standby_names} that Patroni does not manage.
 * Patroni replaces none of them, so commits block once too few are left.
 *
 * @param listed the streaming standbys that the setting matches, which need not be members
 * @param required how many of them must confirm each commit; 0 if commits wait for none
 */
public record ManualSynchronousStandbys(Set<String> listed, long required) {
    /** Derives them from the {@code sync_state} that the primary reports for each standby. */
    public static ManualSynchronousStandbys of(ClusterView view) {
        Map<String, String> states = view.leader()
                .filter(_ -> view.synchronousCount() == 0)
                .flatMap(ClusterMember::status)
                .map(PatroniStatus::standbys)
                .orElse(Map.of());
        Set<String> listed = states.keySet().stream()
                .filter(name -> !"async".equals(states.get(name)))
                .collect(Collectors.toSet());
        return new ManualSynchronousStandbys(
                listed,
                states.containsValue("quorum")
                        ? quorumSize(view).orElse(listed.size())
                        : states.values().stream().filter("sync"::equals).count());
    }

    /** PostgreSQL does not report the size of a quorum. If the primary's setting is unknown, a replica's stands in. */
    private static Optional<Integer> quorumSize(ClusterView view) {
        return Stream.concat(view.leader().stream(), Stream.of(view.own()))
                .flatMap(member -> member.server().stream())
                .findFirst()
                .flatMap(Postmaster::quorumSize);
    }

    /** Returns how many of the listed standbys are left without these. */
    public long remainingWithout(Collection<String> unavailable) {
        return listed.stream().filter(name -> !unavailable.contains(name)).count();
    }
}
