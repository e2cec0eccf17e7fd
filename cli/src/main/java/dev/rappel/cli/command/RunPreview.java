package dev.rappel.cli.command;

import dev.rappel.cli.fleet.FleetCheck;
import dev.rappel.cli.fleet.FleetInput;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.OfflineChecks;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.fleet.FleetRequest;
import dev.rappel.engine.fleet.Shard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.report.HostNameRanges;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.run.PaceRules;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Does what the {@link PreviewOptions} ask for. Nothing here takes a lock, asks for approval or changes a host. */
record RunPreview(CommandOutput output, ConnectingCommandOptions connectionOptions) {

    ExitCode checkSyntax(List<Path> playbooks, PlaybookOptions options, boolean become)
            throws Failure, InterruptedException {
        return checkSyntax(
                () -> Optional.of(OfflineChecks.check(playbooks, options, become, connectionOptions, output.secrets())),
                false);
    }

    ExitCode checkSyntax(FleetInput fleet) throws Failure, InterruptedException {
        return checkSyntax(() -> FleetCheck.run(fleet, connectionOptions, output), true);
    }

    private ExitCode checkSyntax(CheckReport.Check check, boolean ofFleet) throws Failure, InterruptedException {
        return new CheckReport(output, ofFleet).print(() -> {
            Optional<LoadedPlaybooks> checked = check.run();
            checked.ifPresent(LoadedPlaybooks::requirePlaybooks);
            return checked;
        });
    }

    ExitCode list(List<Path> playbooks, PlaybookOptions options, boolean become, Set<PlayListing.Part> parts)
            throws Failure, InterruptedException {
        LoadedPlaybooks loaded = OfflineChecks.read(playbooks, options, become, connectionOptions, output.secrets());
        output.problems(loaded.problems());
        if (loaded.problems().hasErrors()) {
            return ExitCode.INVALID;
        } else if (parts.contains(PlayListing.Part.HOSTS)) {
            var _ = loaded.requireInventory();
        }
        List<PlayListing> listings = PlayListing.of(loaded.playbooks(), parts);
        if (output.json()) {
            printJson(listings, Optional.empty());
        } else {
            printText(listings);
        }
        return ExitCode.DONE;
    }

    /** @param saved the request of a saved plan, which fixes the clusters */
    ExitCode list(FleetInput fleet, Optional<FleetRequest> saved, Shard shard, Set<PlayListing.Part> parts)
            throws Failure, InterruptedException {
        Optional<Map<String, List<PlayListing>>> clusters = FleetCheck.read(
                fleet, saved, shard, connectionOptions, output, loaded -> PlayListing.of(loaded.playbooks(), parts));
        if (clusters.isEmpty()) {
            return ExitCode.INVALID;
        } else if (output.json()) {
            clusters.get().forEach((cluster, listings) -> printJson(listings, Optional.of(cluster)));
            return ExitCode.DONE;
        }
        Map<List<PlayListing>, List<String>> alike = new LinkedHashMap<>();
        clusters.get()
                .forEach((cluster, listings) ->
                        alike.computeIfAbsent(listings, _ -> new ArrayList<>()).add(cluster));
        OutputSanitizer style = OutputCapabilities.out(output.secrets());
        alike.forEach((listings, names) -> {
            output.text(style.wrap(
                    0,
                    style.paint(TextStyle.BOLD, "== " + QuantityText.count(names.size(), "cluster")) + "   ",
                    style.line(HostNameRanges.brief(names))));
            printText(listings);
        });
        return ExitCode.DONE;
    }

    private void printText(List<PlayListing> listings) {
        OutputSanitizer style = OutputCapabilities.out(output.secrets());
        listings.forEach(play -> output.text(play.lines(style)));
    }

    private void printJson(List<PlayListing> listings, Optional<String> cluster) {
        listings.forEach(play -> output.line(play.json(cluster, output.secrets())));
    }

    /** @param condition what a run would require of the plan */
    ExitCode dryRun(
            List<Path> playbooks,
            PlaybookOptions options,
            boolean become,
            Pace pace,
            PlanAndRun.Condition condition,
            Function<Plan, Notices> review)
            throws Failure, InterruptedException {
        try (PlanCreation planning = new PlanCreation(output, connectionOptions, become)) {
            return switch (planning.plan(playbooks, options)) {
                case PlanCreation.Result.Failed failed -> failed.code();
                case PlanCreation.Result.Created made -> {
                    // As in a run, a blocker takes precedence over staleness.
                    if (!made.plan().blocked()) {
                        condition.check(made.plan());
                        // A dry run asks nothing, so it needs no terminal.
                        new PaceRules(made.plan(), made.session().loaded().plays()).check(pace, true);
                    }
                    yield endDryRun(new PlanReport(output, connectionOptions)
                            .print(made.withAdded(review.apply(made.plan())), Optional.empty(), false));
                }
            };
        }
    }

    ExitCode endDryRun(ExitCode code) {
        if (!output.json() && code != ExitCode.INVALID) {
            output.text(List.of("Dry run: nothing was changed."));
        }
        return code;
    }
}
