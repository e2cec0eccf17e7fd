package dev.rappel.cli.rehearse;

import dev.rappel.cli.progress.CommandProgress;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.GuardSecrets;
import dev.rappel.cli.session.HostScope;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.report.BlockedPlanText;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** The cluster to copy, as the command line describes it. */
record Production(
        MemberHosts members,
        PortableInventory inventory,
        ConnectingCommandOptions connectionOptions,
        CommandOutput output) {
    /** Reads and checks the input files, without connecting. */
    static Production load(
            String pattern, PlaybookInputs inputs, ConnectingCommandOptions connectionOptions, CommandOutput output)
            throws Failure, InterruptedException, ReportedFailure {
        MemberHosts members = MemberHosts.load(pattern, inputs.directory(), inputs.options());
        if (!inputs.options().hasInventory()) {
            throw Failure.of(Failure.Kind.USAGE, "no inventory was given, so there is no cluster to copy")
                    .help("pass one with -i INVENTORY, or a bundle with --from FILE");
        }
        ReportedFailure.throwIfErrors(members.loaded().problems(), output);
        if (members.names().isEmpty()) {
            throw Failure.of(Failure.Kind.INVALID, "`" + pattern + "` selects no hosts")
                    .help("name the hosts of the cluster with --members PATTERN");
        }
        Inventory inventory = members.loaded().request().inventory().orElseThrow();
        Set<String> secrets = new HashSet<>(inputs.check());
        secrets.addAll(GuardSecrets.names(members.loaded()));
        return new Production(members, new PortableInventory(inventory, secrets), connectionOptions, output);
    }

    /**
     * Plans the playbooks on the members, which only reads them. The tasks that the twin skips are skipped here too.
     *
     * @param outputDirectory stands in for the directories that tasks write to on this machine
     */
    ProductionPlan plan(PlaybookInputs inputs, Path outputDirectory) throws InterruptedException {
        HostScope scope = new HostScope(members.names(), outputDirectory);
        try (CommandProgress progress = CommandProgress.open(output.err());
                ProgressListener.Step step = progress.progress().start("planning the playbook on production");
                PlanCreation planning = PlanCreation.within(scope, output.silent(), connectionOptions)) {
            PlanCreation.Result result = planning.plan(inputs.playbooks(), inputs.options());
            step.done();
            return switch (result) {
                case PlanCreation.Result.Created made ->
                    made.plan().blocked()
                            ? unplannable(new BlockedPlanText(made.plan()).refusalWithCauses())
                            : new ProductionPlan.Planned(made.plan());
                case PlanCreation.Result.Failed failed ->
                    unplannable(failed.unreachable().values().stream()
                            .findFirst()
                            .orElseGet(() -> Failure.of(Failure.Kind.INVALID, "`rappel plan` reports errors in it")));
            };
        } catch (Failure failure) {
            return unplannable(failure);
        }
    }

    private ProductionPlan unplannable(Failure cause) {
        return new ProductionPlan.Unplannable(output.secrets().mask(cause));
    }

    /** Writes the bundle, and closes the connections before it returns. */
    void capture(Path file) throws Failure, InterruptedException, ReportedFailure {
        try (PlanCreation planning = new PlanCreation(output, connectionOptions, true)) {
            switch (planning.planReachable(members.loaded(), members.request())) {
                case PlanCreation.Result.Failed failed -> throw new ReportedFailure(failed.code());
                case PlanCreation.Result.Created made -> {
                    if (!made.coversAllHosts()) {
                        throw new ReportedFailure(ExitCode.UNREACHABLE);
                    }
                    BundleCapture capture = BundleCapture.open(members, made.session(), inventory);
                    try (CommandProgress progress = CommandProgress.open(output.err())) {
                        capture.write(file, progress.progress());
                    }
                }
            }
        }
    }
}
