package dev.rappel.engine.plan.observe;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Guesses which inventory hosts run the other members of a host's cluster. */
final class LikelyPeers {
    /** A larger group says too little about which hosts belong together to justify logging in to them. */
    static final int MAX_GROUP_SIZE = 16;

    private LikelyPeers() {}

    /**
     * Returns the host itself with those that the service names, and then the host's groups, smallest first. No host
     * occurs twice.
     *
     * @param names the names and addresses that the service gives for its members
     */
    static List<List<String>> of(MemberFinder finder, String host, Set<String> names) {
        Inventory inventory = finder.play().names().inventory().orElseThrow();
        Stream<List<String>> groups = Stream.concat(
                        inventory.host(host).stream()
                                .flatMap(own -> Stream.concat(own.groups().stream(), Stream.of(HostGroup.ALL)))
                                .flatMap(name -> inventory.group(name).stream())
                                .filter(group ->
                                        group.hosts().size() + group.children().size() <= MAX_GROUP_SIZE)
                                .map(group -> inventory.hostsOf(group).stream()
                                        .map(Host::name)
                                        .toList()),
                        Stream.of(finder.play().hosts()))
                .filter(group -> group.size() <= MAX_GROUP_SIZE)
                .sorted(Comparator.comparingInt(List::size));
        List<String> named = Stream.concat(
                        Stream.of(host),
                        names.stream()
                                .sorted()
                                .flatMap(name ->
                                        inventory.hostsCalled(name).stream().limit(MAX_GROUP_SIZE)))
                .toList();
        Set<String> seen = new HashSet<>();
        return Stream.concat(Stream.of(named), groups)
                .map(stage -> stage.stream()
                        .filter(finder::mayRunOn)
                        .filter(seen::add)
                        .toList())
                .filter(stage -> !stage.isEmpty())
                .toList();
    }
}
