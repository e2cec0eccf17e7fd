package dev.rappel.cli.fleet;

import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.fleet.FleetRequest;
import dev.rappel.engine.fleet.Shard;
import dev.rappel.engine.inventory.Fleet;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostLimit;
import dev.rappel.engine.inventory.HostPattern;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The clusters that a command selects. The inventory is read once, however many there are. Immutable. */
final class FleetInventory {
    private final FleetInput input;
    private final Fleet fleet;
    private final Optional<Set<Host>> limit;
    private final Map<String, String> neighborhoods;

    private FleetInventory(FleetInput input, Fleet fleet, Optional<Set<Host>> limit) throws Failure {
        this.input = input;
        this.fleet = fleet;
        this.limit = limit;
        this.neighborhoods = fleet.neighborhoods();
    }

    /** Returns empty if the inventory or the limit has errors, which are printed. */
    static Optional<FleetInventory> read(FleetInput input, CommandOutput output) throws Failure, InterruptedException {
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<Inventory> inventory = input.options().readInventory(problems);
        Optional<Set<Host>> limit = inventory.flatMap(whole -> input.request()
                .limit()
                .flatMap(text -> HostLimit.parse(text, problems))
                .map(parsed -> Set.copyOf(HostPattern.all().select(whole, parsed, problems))));
        output.problems(problems);
        if (problems.hasErrors()) {
            return Optional.empty();
        }
        Inventory whole = inventory.orElseThrow(
                () -> Failure.of(Failure.Kind.USAGE, "no inventory was given, so there are no clusters")
                        .help("pass one with -i INVENTORY"));
        FleetInventory selected = new FleetInventory(input, Fleet.of(whole, input.each()), limit);
        if (selected.names().isEmpty()) {
            throw Failure.of(Failure.Kind.USAGE, "the limit excludes all clusters")
                    .help("`rappel inventory -i INVENTORY --graph` shows the hosts of each group");
        }
        return Optional.of(selected);
    }

    FleetInput input() {
        return input;
    }

    /** Returns the clusters that have a host within the limit. */
    List<String> names() {
        return fleet.names().stream()
                .filter(cluster -> fleet.hosts(cluster).stream().anyMatch(this::isSelected))
                .toList();
    }

    private boolean isSelected(Host host) {
        return limit.map(hosts -> hosts.contains(host)).orElse(true);
    }

    List<String> sharedHosts() {
        return fleet.sharedHosts();
    }

    /** Returns a name that the cluster has in common with those that share machines with it. */
    String neighborhood(String cluster) {
        return neighborhoods.getOrDefault(cluster, cluster);
    }

    /** Returns the clusters of a request that fall to a shard. Those that share machines fall to the same one. */
    List<String> share(FleetRequest request, Shard shard) {
        return request.clusters().stream()
                .filter(cluster -> shard.takes(neighborhood(cluster)))
                .toList();
    }

    /** Returns the hosts among the given ones that are not the cluster's own. */
    List<String> foreign(String cluster, List<String> hosts) {
        Set<String> own = fleet.hosts(cluster).stream().map(Host::name).collect(Collectors.toSet());
        return hosts.stream().filter(host -> !own.contains(host)).toList();
    }

    /** Returns the options of one cluster. Its limit lists hosts, because a pattern may name those of other clusters. */
    PlaybookOptions options(String cluster) throws Failure {
        Inventory own = fleet.inventory(cluster);
        List<Host> all = limit.isEmpty()
                ? List.of()
                : Stream.concat(own.hosts().stream(), own.sharedHosts().stream())
                        .toList();
        List<String> selected =
                all.stream().filter(this::isSelected).map(Host::name).toList();
        if (selected.isEmpty() && !all.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "the limit now excludes all hosts of " + cluster);
        }
        Optional<String> ownLimit =
                selected.size() == all.size() ? Optional.empty() : Optional.of(String.join(",", selected));
        return input.options().forCluster(new ClusterSelection(input.each(), cluster), own, ownLimit);
    }
}
