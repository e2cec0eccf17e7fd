package dev.rappel.engine.inventory.cluster;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.JinjaRenderer;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An inventory divided into clusters. Immutable.
 *
 * <p>Each cluster has an inventory of its own, whose groups contain only that cluster's hosts. The hosts of no cluster,
 * such as load balancers, are shared: every cluster finds them by name and through the groups that have only such
 * hosts, but they are not in {@code all} or any other group of the cluster.
 */
public final class Fleet {
    private static final int SSH_PORT = 22;

    private final Inventory inventory;
    private final ClusterDefinitions clusters;
    private final Map<String, Host> shared = new LinkedHashMap<>();
    private final Map<String, List<String>> parents = new HashMap<>();
    private final Map<String, List<String>> directGroups = new HashMap<>();

    /** The order of the hosts and children of each group, by group and member. */
    private final Map<List<String>, Integer> positions = new HashMap<>();

    private final Set<String> clusterGroups = new HashSet<>();

    /** The groups that every cluster has, as they are in a cluster that has no host in them. */
    private final SequencedMap<String, HostGroup> commonGroups = new LinkedHashMap<>();

    private Fleet(Inventory inventory, ClusterDefinitions clusters) {
        this.inventory = inventory;
        this.clusters = clusters;
        clusters.groups().values().forEach(clusterGroups::addAll);
        Set<Host> clustered = new HashSet<>();
        clusters.hosts().values().forEach(clustered::addAll);
        inventory.hosts().stream()
                .filter(host -> !clustered.contains(host))
                .forEach(host -> shared.put(host.name(), host));
        for (HostGroup group : inventory.groups()) {
            group.hosts().forEach(host -> index(directGroups, host, group));
            group.children().forEach(child -> index(parents, child, group));
            if (inventory.hostsOf(group).stream().noneMatch(clustered::contains)) {
                commonGroups.put(group.name(), group);
            } else if (!clusterGroups.contains(group.name())) {
                commonGroups.put(group.name(), with(group, List.of(), List.of()));
            }
        }
    }

    /** @param each a host variable whose values name the clusters, or a group whose children are the clusters */
    public static Fleet of(Inventory inventory, String each) throws Failure {
        return new Fleet(inventory, ClusterDefinitions.of(inventory, each));
    }

    private void index(Map<String, List<String>> groupsByMember, String member, HostGroup group) {
        groupsByMember.computeIfAbsent(member, _ -> new ArrayList<>()).add(group.name());
        positions.putIfAbsent(List.of(group.name(), member), positions.size());
    }

    /** Returns the names of the clusters, in the inventory's order. */
    public List<String> names() {
        return List.copyOf(clusters.hosts().keySet());
    }

    /** Returns the hosts of a cluster; none for an unknown name. */
    public List<Host> hosts(String cluster) {
        return clusters.hosts().getOrDefault(cluster, List.of());
    }

    public List<String> sharedHosts() {
        return List.copyOf(shared.keySet());
    }

    /** Returns the inventory of one cluster. Its hosts get no variables through the groups of other clusters. */
    public Inventory inventory(String cluster) throws Failure {
        if (hosts(cluster).isEmpty()) {
            throw Failure.of(Failure.Kind.USAGE, "the inventory has no cluster " + cluster)
                    .help(DidYouMean.question(cluster, names())
                            .orElse("`rappel plan --each` without --cluster lists them"));
        }
        Map<String, List<String>> hostsByGroup = new HashMap<>();
        Map<String, List<String>> childrenByGroup = new HashMap<>();
        SequencedSet<String> groups = new LinkedHashSet<>();
        SequencedMap<String, Host> hosts = new LinkedHashMap<>();
        for (Host host : hosts(cluster)) {
            Set<String> own = groupsOf(host, cluster);
            groups.addAll(own);
            hosts.put(
                    host.name(),
                    new Host(
                            host.name(),
                            host.declared(),
                            host.groups().stream().filter(own::contains).toList()));
            directGroups.getOrDefault(host.name(), List.of()).forEach(group -> add(hostsByGroup, group, host.name()));
        }
        groups.forEach(
                group -> parents.getOrDefault(group, List.of()).forEach(parent -> add(childrenByGroup, parent, group)));
        SequencedMap<String, HostGroup> all = new LinkedHashMap<>(commonGroups);
        for (String name : groups) {
            all.put(
                    name,
                    with(
                            inventory.group(name).orElseThrow(),
                            inOrder(hostsByGroup, name),
                            inOrder(childrenByGroup, name)));
        }
        return inventory.withMembers(new Inventory.Members(all, hosts, shared));
    }

    /** Returns the groups that contain a host without going through the group of another cluster. */
    private Set<String> groupsOf(Host host, String cluster) {
        Set<String> own = clusters.groups().getOrDefault(cluster, Set.of());
        Set<String> found = new LinkedHashSet<>();
        Deque<String> todo = new ArrayDeque<>(directGroups.getOrDefault(host.name(), List.of()));
        while (!todo.isEmpty()) {
            String group = todo.remove();
            if (!belongsToOthers(group, own) && found.add(group)) {
                todo.addAll(parents.getOrDefault(group, List.of()));
            }
        }
        return found;
    }

    /** Whether a group stands for another cluster, or is only contained in such groups. */
    private boolean belongsToOthers(String group, Set<String> own) {
        List<String> above = parents.getOrDefault(group, List.of());
        return !own.contains(group)
                && (clusterGroups.contains(group)
                        || (!above.isEmpty() && above.stream().allMatch(parent -> belongsToOthers(parent, own))));
    }

    private static void add(Map<String, List<String>> membersByGroup, String group, String member) {
        membersByGroup.computeIfAbsent(group, _ -> new ArrayList<>()).add(member);
    }

    private List<String> inOrder(Map<String, List<String>> membersByGroup, String group) {
        return membersByGroup.getOrDefault(group, List.of()).stream()
                .sorted(Comparator.comparing(member -> positions.getOrDefault(List.of(group, member), 0)))
                .toList();
    }

    private static HostGroup with(HostGroup group, List<String> hosts, List<String> children) {
        return new HostGroup(group.name(), group.declared(), hosts, children, group.depth(), group.priority());
    }

    /**
     * Maps each cluster to the smallest name among the clusters that it shares machines with, directly or through
     * others. Two hosts are one machine if they have the same name, or the same address and port.
     */
    public Map<String, String> neighborhoods() throws Failure {
        Map<String, String> links = new HashMap<>();
        Map<List<String>, String> firstUser = new HashMap<>();
        for (String cluster : names()) {
            Inventory own = inventory(cluster);
            for (Host host : own.hosts()) {
                for (List<String> machine : List.of(List.of(host.name()), address(own, host))) {
                    String other = root(links, firstUser.computeIfAbsent(machine, _ -> cluster));
                    String mine = root(links, cluster);
                    if (!other.equals(mine)) {
                        boolean first = other.compareTo(mine) < 0;
                        links.put(first ? mine : other, first ? other : mine);
                    }
                }
            }
        }
        return names().stream().collect(Collectors.toUnmodifiableMap(name -> name, name -> root(links, name)));
    }

    private static String root(Map<String, String> links, String cluster) {
        String root = cluster;
        for (String next = links.get(root); next != null; next = links.get(root)) {
            root = next;
        }
        return root;
    }

    private static List<String> address(Inventory inventory, Host host) {
        VariableLayers vars = inventory.vars(host);
        // Invalid settings are reported when the cluster is planned.
        ConnectionSettings settings =
                ConnectionSettings.of(host, vars, new JinjaRenderer(inventory, host, vars), new DiagnosticCollector());
        return settings.local()
                ? List.of()
                : List.of(
                        settings.address().toLowerCase(Locale.ROOT),
                        String.valueOf(settings.port().orElse(SSH_PORT)));
    }
}
