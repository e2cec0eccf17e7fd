package dev.rappel.engine.inventory.cluster;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.JinjaRenderer;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Which hosts form the clusters of a fleet.
 *
 * @param hosts the hosts of each cluster, in the inventory's order
 * @param groups the groups that stand for each cluster, and so are hidden from the others
 */
record ClusterDefinitions(SequencedMap<String, List<Host>> hosts, Map<String, Set<String>> groups) {
    /** @param each a host variable whose values name the clusters, or a group whose children are the clusters */
    static ClusterDefinitions of(Inventory inventory, String each) throws Failure {
        Optional<HostGroup> parent =
                inventory.group(each).filter(group -> !group.children().isEmpty());
        boolean isVariable = inventory.hosts().stream()
                .anyMatch(host -> inventory.vars(host).find(each).isPresent());
        if (parent.isPresent() && isVariable) {
            throw Failure.of(Failure.Kind.USAGE, "--each " + each + " is ambiguous")
                    .why("it is both a host variable and a group of groups")
                    .help("rename one of them, or put the clusters' groups under a new group");
        }
        ClusterDefinitions found =
                parent.isPresent() ? ofChildren(inventory, parent.get()) : ofVariable(inventory, each);
        if (found.hosts.isEmpty()) {
            throw noClusters(inventory, each);
        }
        return found;
    }

    private static ClusterDefinitions ofChildren(Inventory inventory, HostGroup parent) {
        ClusterDefinitions found = new ClusterDefinitions(new LinkedHashMap<>(), new HashMap<>());
        for (String name : parent.children()) {
            List<Host> hosts = inventory.hostsOf(inventory.group(name).orElseThrow());
            if (!hosts.isEmpty()) {
                found.hosts.put(name, hosts);
                found.groups.put(name, Set.of(name));
            }
        }
        return found;
    }

    private static ClusterDefinitions ofVariable(Inventory inventory, String variable) throws Failure {
        ClusterDefinitions found = new ClusterDefinitions(new LinkedHashMap<>(), new HashMap<>());
        Map<Host, String> clusters = new HashMap<>();
        for (Host host : inventory.hosts()) {
            clusterName(inventory, host, variable).ifPresent(name -> {
                clusters.put(host, name);
                found.hosts.computeIfAbsent(name, _ -> new ArrayList<>()).add(host);
            });
        }
        for (HostGroup group : inventory.groups()) {
            List<Host> hosts = inventory.hostsOf(group);
            String cluster = hosts.isEmpty() ? null : clusters.get(hosts.getFirst());
            if (cluster != null
                    && !Set.of(HostGroup.ALL, HostGroup.UNGROUPED).contains(group.name())
                    && hosts.size()
                            == found.hosts.getOrDefault(cluster, List.of()).size()
                    && hosts.stream().allMatch(host -> cluster.equals(clusters.get(host)))) {
                found.groups.computeIfAbsent(cluster, _ -> new HashSet<>()).add(group.name());
            }
        }
        return found;
    }

    private static Optional<String> clusterName(Inventory inventory, Host host, String variable) throws Failure {
        VariableLayers vars = inventory.vars(host);
        Optional<InventoryVariable> definition = vars.find(variable).map(VariableLayers.Definition::variable);
        if (definition.isEmpty()) {
            return Optional.empty();
        }
        Value value =
                new JinjaRenderer(inventory, host, vars).apply(definition.get().value());
        if (value instanceof Value.Scalar scalar
                && !scalar.written().isBlank()
                && !scalar.written().contains("{{")) {
            return Optional.of(scalar.written());
        }
        throw Failure.of(Failure.Kind.INVALID, "`" + variable + "` of " + host + " is not the name of a cluster")
                .why("it is empty, a list, a mapping, a secret or a template that cannot be rendered ("
                        + definition.get().span().at() + ")")
                .help("set it to a plain string; for hosts in several clusters, pass a group of groups to --each");
    }

    private static Failure noClusters(Inventory inventory, String each) {
        Set<String> known = new LinkedHashSet<>();
        inventory.groups().stream()
                .filter(group -> !group.children().isEmpty())
                .forEach(group -> known.add(group.name()));
        inventory
                .hosts()
                .forEach(host -> known.addAll(inventory.vars(host).all().keySet()));
        known.remove(each);
        return Failure.of(Failure.Kind.USAGE, "--each " + each + " selects no clusters")
                .why("no host has a variable of that name, and no group of that name has child groups with hosts")
                .help(
                        DidYouMean.question(each, known)
                                .orElse(
                                        "`rappel inventory -i INVENTORY --graph` shows the groups, and `--list` the variables"));
    }
}
