package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The etcd servers on a host.
 *
 * @param machine tells the inventory names of one machine from those of others
 * @param pid that of the host's own member; 0 if it has none
 * @param others read only beside a member that is down
 * @param enabled whether the host's own member starts with it
 */
public record Neighbours(String machine, long pid, List<Neighbour> others, boolean enabled) {
    static final Neighbours NONE = new Neighbours("", 0, List.of(), true);

    /**
     * @param members the IDs in its database's member list; empty if that cannot be read
     * @param collides whether the member's start would stop it, or would use its data directory
     */
    record Neighbour(OtherEtcdInstances.Server server, Set<Long> members, boolean collides) {}

    static Neighbours read(HostAccess host, Member member, Optional<String> dataDirectory)
            throws Failure, InterruptedException {
        List<Neighbour> others = new ArrayList<>();
        for (OtherEtcdInstances.Server server : member.host().otherInstances().servers()) {
            // A member in a crash loop may have started again since its unit was queried.
            if (member.process().isEmpty() && !server.unit().equals(Optional.of(member.unit()))) {
                boolean collides = server.isStoppedByStartOf(member.serviceSettings())
                        || dataDirectory.filter(server::usesData).isPresent();
                others.add(new Neighbour(server, members(host, server), collides));
            }
        }
        return new Neighbours(
                member.host().identity(),
                member.process().map(EtcdProcess::pid).orElse(0L),
                others,
                member.startsWithHost());
    }

    private static Set<Long> members(HostAccess host, OtherEtcdInstances.Server server)
            throws Failure, InterruptedException {
        if (server.dataOnHost().isEmpty()) {
            return Set.of();
        }
        return HostDatabase.read(host, server.dataOnHost().get() + "/member/snap/db", BackendSummary::read).stream()
                .flatMap(database -> database.members().stream())
                .map(ListedMember::id)
                .collect(Collectors.toSet());
    }
}
