package dev.rappel.cli.fleet;

import dev.rappel.cli.session.Misspellings;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.PlaybookSession;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.fleet.FleetRequest;
import dev.rappel.engine.fleet.Revision;
import dev.rappel.engine.fleet.Shard;
import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.cluster.Fleet;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.check.LocalInputs;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The clusters that a command selects. The inventory is read once, however many there are. Immutable. */
final class FleetInventory {
    private final FleetInput input;
    private final Inventory whole;
    private final Fleet fleet;
    private final Optional<Set<Host>> limit;
    private final Map<String, String> neighborhoods;
    private final List<Diagnostic> warnings;

    private FleetInventory(FleetInput input, Inventory whole, Optional<Set<Host>> limit, List<Diagnostic> warnings)
            throws Failure {
        this.input = input;
        this.warnings = List.copyOf(warnings);
        this.whole = whole;
        this.fleet = Fleet.of(whole, input.each());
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
        Misspellings.requireNoneInLimit(input.request(), whole);
        FleetInventory selected = new FleetInventory(input, whole, limit, problems.sorted());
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

    /** Returns the warnings about the inventory and the limit, which have been printed. */
    List<Diagnostic> warnings() {
        return warnings;
    }

    private boolean isSelected(Host host) {
        return limit.map(hosts -> hosts.contains(host)).orElse(true);
    }

    /** Refuses plays whose pattern selects hosts that no cluster's run would reach. */
    void requireLabels(List<Play> plays) throws Failure {
        Set<String> shared = Set.copyOf(fleet.sharedHosts());
        for (Play play : plays) {
            // Loading the playbooks has reported the problems of the pattern.
            DiagnosticCollector ignored = new DiagnosticCollector();
            List<Host> selected = HostPattern.parse(play.pattern(), ignored)
                    .map(pattern -> pattern.select(whole, ignored))
                    .orElse(List.of());
            List<String> unlabelled = selected.stream()
                    .filter(this::isSelected)
                    .map(Host::name)
                    .filter(host -> shared.contains(host) && !play.hosts().contains(host))
                    .toList();
            if (!unlabelled.isEmpty() && selected.stream().anyMatch(host -> !shared.contains(host.name()))) {
                throw Failure.of(
                                Failure.Kind.INVALID,
                                "`hosts: " + play.pattern() + "` selects hosts that are in no cluster: "
                                        + String.join(", ", unlabelled))
                        .why("--each " + input.each() + " would leave them out ("
                                + play.span().at() + "); nothing was touched")
                        .help("assign them to a cluster, or exclude them: " + excluding(unlabelled));
            }
        }
    }

    /** Returns the {@code -l} option that selects what is selected now, except these hosts. */
    private String excluding(List<String> hosts) {
        String pattern = Stream.concat(
                        input.request().limit().stream(), hosts.stream().map("!"::concat))
                .collect(Collectors.joining(","));
        return ShellWords.join(List.of("-l", pattern));
    }

    /** Returns the {@code -l} option that selects what is selected now, except a cluster. */
    String excludingCluster(String cluster) {
        return excluding(fleet.hosts(cluster).stream().map(Host::name).toList());
    }

    /** Identifies the inputs that all clusters have in common, as the session of one of them has read them. */
    Revision revision(PlaybookSession session) {
        List<Plan.FileHash> files = session.inputFiles(whole);
        // Passwords for the connection may be given again or differently, and change nothing on the hosts.
        List<InventoryVariable> variables = session.loaded().request().extra().stream()
                .filter(variable -> !ConnectionVariables.NAMES.contains(variable.name()))
                .toList();
        List<Object> identity = List.of(
                files.stream()
                        .map(file -> Path.of(file.path()).getFileName() + " " + file.sha256())
                        .sorted()
                        .toList(),
                LocalInputs.digest(variables, session.secrets().key()),
                // An inventory script has no file that shows a new host.
                names().stream()
                        .map(name -> name
                                + fleet.hosts(name).stream().map(Host::name).toList())
                        .toList());
        return new Revision(Sha256.of(identity.toString().getBytes(StandardCharsets.UTF_8)), files);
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
