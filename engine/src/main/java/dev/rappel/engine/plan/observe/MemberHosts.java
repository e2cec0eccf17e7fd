package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the inventory hosts that run the members of a cluster, also those outside the run. A host counts only if the
 * cluster's guard finds a member on it. The likeliest hosts are queried first, and no more once a majority is found.
 * Thread-safe.
 */
public final class MemberHosts {
    /** A larger group says too little about which hosts belong together to justify logging in to them. */
    private static final int MAX_GROUP_SIZE = 16;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private final Inventory inventory;
    private final Hosts hosts;
    private @Nullable Map<String, List<String>> namesByAddress;

    /** A host, and the number of the cluster's members that run on it. */
    public record Found(String host, int members) {
        /** Whether these hosts run a majority of the members. */
        public static boolean isMajority(Collection<Found> found, ServiceCluster cluster) {
            return found.stream().mapToInt(Found::members).sum() >= cluster.majority();
        }
    }

    private record Reply(String machine, Found found) {}

    public MemberHosts(Inventory inventory, Hosts hosts) {
        this.inventory = inventory;
        this.hosts = hosts;
    }

    /** Returns one name for each machine, beginning with the member's own host. */
    public List<Found> find(MemberFinder finder, AffectedMember member, ServiceCluster cluster)
            throws InterruptedException {
        SequencedMap<String, Found> byMachine = new LinkedHashMap<>();
        Set<String> queried = new HashSet<>();
        for (List<String> stage : candidates(finder.play(), member.host(), cluster)) {
            List<String> next = stage.stream()
                    .filter(finder.calls()::mayRunOn)
                    .filter(queried::add)
                    .toList();
            for (Optional<Reply> reply : new Parallel(MAX_GROUP_SIZE).each(next, host -> query(finder, member, host))) {
                reply.ifPresent(one -> byMachine.putIfAbsent(one.machine(), one.found()));
            }
            if (Found.isMajority(byMachine.values(), cluster)) {
                break;
            }
        }
        return List.copyOf(byMachine.values());
    }

    /** Returns the hosts that the service names, and then the groups of the member's host, smallest first. */
    private List<List<String>> candidates(Play play, String host, ServiceCluster cluster) {
        List<List<String>> groups = Stream.concat(
                        inventory.host(host).stream()
                                .flatMap(own -> Stream.concat(own.groups().stream(), Stream.of(HostGroup.ALL)))
                                .flatMap(name -> inventory.group(name).stream())
                                .filter(group ->
                                        group.hosts().size() + group.children().size() <= MAX_GROUP_SIZE)
                                .map(group -> inventory.hostsOf(group).stream()
                                        .map(Host::name)
                                        .toList()),
                        Stream.of(play.hosts()))
                .filter(group -> group.size() <= MAX_GROUP_SIZE)
                .sorted(Comparator.comparingInt(List::size))
                .toList();
        List<String> named = Stream.concat(
                        Stream.of(host), cluster.hostNames().stream().sorted().flatMap(this::hostsCalled))
                .toList();
        return Stream.concat(Stream.of(named), groups.stream()).toList();
    }

    private synchronized Stream<String> hostsCalled(String nameOrAddress) {
        if (namesByAddress == null) {
            namesByAddress = new HashMap<>();
            for (Host host : inventory.hosts()) {
                if (inventory.vars(host).value("ansible_host").orElse(null) instanceof Value.Text(String address)) {
                    namesByAddress
                            .computeIfAbsent(address, _ -> new ArrayList<>())
                            .add(host.name());
                }
            }
        }
        return Stream.concat(
                        Stream.of(nameOrAddress).filter(inventory::lists),
                        namesByAddress.getOrDefault(nameOrAddress, List.of()).stream())
                .limit(MAX_GROUP_SIZE);
    }

    private Optional<Reply> query(MemberFinder finder, AffectedMember member, String name) throws InterruptedException {
        try {
            HostAccess host = hosts.to(name, member.privileges(), CONNECT_TIMEOUT);
            long running = finder.allOn(host, member.privileges(), member.service()::equals).stream()
                    .filter(other -> other.cluster().equals(member.cluster()))
                    .count();
            int members = Math.max((int) running, name.equals(member.host()) ? 1 : 0);
            return members == 0
                    ? Optional.empty()
                    : Optional.of(new Reply(hosts.machineId(name), new Found(name, members)));
        } catch (Failure unknown) {
            return Optional.empty();
        }
    }
}
