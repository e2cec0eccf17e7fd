package dev.rappel.cli.fleet;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.OfflineChecks;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/** {@code rappel check --each}: checks the playbooks as each cluster sees them. */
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
                    input.playbooks(), inventory.orElseThrow().options(cluster), options, output.secrets());
            last = Optional.of(loaded);
            if (loaded.problems().hasErrors()) {
                break;
            }
            inventory.orElseThrow().requireLabels(loaded.plays());
        }
        return last;
    }
}
