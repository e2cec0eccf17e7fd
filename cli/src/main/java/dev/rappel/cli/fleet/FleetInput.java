package dev.rappel.cli.fleet;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.InstalledModules;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.SavedPlan;
import dev.rappel.engine.fleet.FleetRequest;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.plan.ClientImpact;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanBinding;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The files and options that a fleet command works with.
 *
 * @param each {@code --each}
 * @param become whether tasks run as root by default, even without {@code --become}
 */
public record FleetInput(List<Path> playbooks, PlaybookOptions options, String each, boolean become) {
    public FleetInput {
        playbooks = List.copyOf(playbooks);
    }

    /**
     * Returns the input of a saved plan or of an earlier run.
     *
     * @param given the options on the current command line
     */
    public static FleetInput of(Path file, FleetRequest request, PlaybookOptions given, KnownSecrets secrets)
            throws Failure, InterruptedException {
        SavedPlan saved = new SavedPlan(file, request.plan());
        return new FleetInput(
                saved.playbooks(),
                saved.options(given, secrets),
                request.each(),
                request.plan().request().become());
    }

    PlanRequest request() {
        return options.toRequest(playbooks, become);
    }

    /** Returns the request with absolute paths, since it may be continued from another directory. */
    FleetRequest toRequest(List<String> clusters, ConnectingCommandOptions connection) throws Failure {
        PlanRequest given = connection.withPrompts(request());
        PlanRequest absolute = new PlanRequest(
                given.playbooks().stream().map(LocalPaths::absoluteIfFile).toList(),
                given.inventories().stream().map(LocalPaths::absoluteIfFile).toList(),
                given.limit().map(HostLimit::withAbsolutePaths),
                given.extra(),
                given.tags(),
                given.skipTags(),
                given.become(),
                given.access(),
                given.ansible(),
                given.config(),
                given.task(),
                Optional.empty(),
                given.accepted());
        return new FleetRequest(
                new Plan(
                        PlanCreation.newId(),
                        Instant.now(),
                        absolute,
                        List.of(),
                        List.of(),
                        List.of(),
                        Ledger.EMPTY,
                        Set.of(),
                        InstalledModules.get().pluginGuards(),
                        Optional.empty(),
                        PlanBinding.here(Map.of()),
                        ClientImpact.UNKNOWN),
                each,
                clusters);
    }
}
