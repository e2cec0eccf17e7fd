package dev.rappel.cli.fleet;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.OfflineChecks;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.fleet.FleetRequest;
import dev.rappel.engine.fleet.Shard;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads and checks the playbooks as each cluster sees them, without connecting. */
public final class FleetCheck {
    private FleetCheck() {}

    /** Returns what the first cluster with errors has read, or else the last one; empty if the inventory has errors, which are printed. */
    public static Optional<LoadedPlaybooks> run(
            FleetInput input, ConnectingCommandOptions options, CommandOutput output)
            throws Failure, InterruptedException {
        Optional<FleetInventory> inventory = FleetInventory.read(input, output);
        Optional<LoadedPlaybooks> last = Optional.empty();
        for (String cluster : inventory.map(FleetInventory::names).orElse(List.of())) {
            LoadedPlaybooks loaded = OfflineChecks.check(
                    input.playbooks(),
                    inventory.orElseThrow().options(cluster),
                    input.become(),
                    options,
                    output.secrets());
            last = Optional.of(loaded);
            if (loaded.problems().hasErrors()) {
                break;
            }
            inventory.orElseThrow().requireLabels(loaded.plays());
        }
        return last;
    }

    /**
     * Returns a summary of each cluster's playbooks, by cluster; empty if there are errors. Prints the problems of the
     * first cluster with errors, or else of the last one.
     *
     * @param saved the request of a saved plan, which fixes the clusters
     */
    public static <T> Optional<Map<String, T>> read(
            FleetInput input,
            Optional<FleetRequest> saved,
            Shard shard,
            ConnectingCommandOptions options,
            CommandOutput output,
            Function<LoadedPlaybooks, T> summary)
            throws Failure, InterruptedException {
        Optional<FleetInventory> read = FleetInventory.read(input, output);
        if (read.isEmpty()) {
            return Optional.empty();
        }
        FleetInventory inventory = read.get();
        Map<String, T> summaries = new LinkedHashMap<>();
        DiagnosticCollector problems = new DiagnosticCollector();
        for (String cluster :
                inventory.share(saved.isPresent() ? saved.get() : input.toRequest(inventory.names(), options), shard)) {
            LoadedPlaybooks loaded = OfflineChecks.read(
                    input.playbooks(), inventory.options(cluster), input.become(), options, output.secrets());
            problems = loaded.problems();
            if (problems.hasErrors()) {
                break;
            } else if (saved.isEmpty()) {
                inventory.requireLabels(loaded.plays());
            }
            summaries.put(cluster, summary.apply(loaded));
        }
        output.problems(problems);
        return problems.hasErrors() ? Optional.empty() : Optional.of(summaries);
    }
}
