package dev.rappel.cli.command;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.cli.session.AcceptOption;
import dev.rappel.cli.session.AccessOptions;
import dev.rappel.cli.session.DirectoryOption;
import dev.rappel.cli.session.History;
import dev.rappel.cli.session.InventoryOptions;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which {@code resume} and {@code undo} depart from the inputs of the original run. */
final class ContinuationOptions {
    @OptionGroup(Heading.INVENTORY)
    @Option(
            names = {"-e", "--extra-vars"},
            paramLabel = "NAME=VALUE|@FILE",
            description = "Variables in addition to those of the original run. Marked secrets must be passed again.")
    private List<String> extra = List.of();

    @OptionGroup(Heading.INVENTORY)
    @Option(
            names = {"-l", "--limit"},
            paramLabel = "PATTERN",
            description = "Only those of the run's hosts that match the pattern; @FILE reads one pattern per line.")
    private @Nullable String limit;

    @OptionGroup(Heading.INVENTORY)
    @Option(
            names = {"-i", "--inventory"},
            paramLabel = "INVENTORY",
            description = "Use this inventory instead of the run's. Repeatable.")
    private List<String> inventories = List.of();

    @Mixin
    private AcceptOption accept = new AcceptOption();

    /** Goes to the directory of a run. The files on this command line remain those of the directory in which it was typed. */
    void enterDirectoryOf(History.Run run, History history, DirectoryOption directory, AccessOptions access)
            throws Failure {
        extra = extra.stream().map(PlaybookOptions::withAbsolutePath).toList();
        limit = limit == null ? null : HostLimit.withAbsolutePaths(limit);
        inventories = inventories.stream().map(LocalPaths::absoluteIfFile).toList();
        access.makePathsAbsolute();
        directory.enterThatOf(
                switch (run) {
                    case History.Single(RunHistory.Entry entry) ->
                        history.chainOf(entry).getLast().run().plan();
                    case History.OfFleet(RecordedFleet fleet) -> fleet.request().plan();
                });
    }

    /** Returns the options to add to those of the original run. */
    PlaybookOptions added(AccessOptions access) {
        return PlaybookOptions.of(new InventoryOptions(List.of(), extra, Optional.empty(), access))
                .accepting(accept.acceptances());
    }

    RemainingHosts remainingHosts() {
        return new RemainingHosts(Optional.ofNullable(limit), inventories, extra);
    }

    boolean selectsHosts() {
        return limit != null || !inventories.isEmpty();
    }
}
