package dev.rappel.cli.rehearse;

import dev.rappel.cli.progress.CommandProgress;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.Sandbox;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.SignalHandling;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.report.HtmlReport;
import dev.rappel.engine.report.RehearsalSummary;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.load.EtcdLogin;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.rehearsal.Bundle;
import dev.rappel.rehearsal.Manifest;
import dev.rappel.rehearsal.Twin;
import dev.rappel.rehearsal.TwinBuilder;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the twin from a bundle, rehearses on it, reports the result and removes the twin.
 *
 * @param labName the name of the twin's lab
 * @param keep whether the twin stays once the rehearsal has ended, whatever its verdict
 */
record TwinRehearsal(
        TwinBuilder builder,
        String labName,
        boolean keep,
        LoadOptions loadOptions,
        Workspace workspace,
        ConnectingCommandOptions connectionOptions,
        SignalHandling signals,
        CommandOutput output) {
    /** Those of the playbook and of its rollback, and the two that are compared. */
    private static final int SNAPSHOTS = 4;

    /** Checks what needs no bundle, so that production is not read in vain. */
    void checkMachine() throws Failure, InterruptedException {
        try (CommandProgress progress = CommandProgress.open(output.err())) {
            builder.checkMachine(labName, progress.progress());
        }
    }

    /** @param secrets the secret variables of production's inventory, by host */
    ExitCode run(
            Bundle bundle,
            PlaybookInputs given,
            Map<String, List<InventoryVariable>> secrets,
            ProductionPlan production)
            throws Failure, InterruptedException, ReportedFailure {
        TwinInventory inventory = TwinInventory.write(bundle.manifest(), secrets, workspace);
        PlaybookInputs unbuilt = given.with(inventory.applyTo(given.options(), Optional.empty()));
        var _ = unbuilt.check();
        unbuilt.checkLocalFiles();
        Optional<EtcdLogin> login = login(bundle.manifest(), unbuilt);
        workspace.requireSpace(SNAPSHOTS * bundle.manifest().snapshot().size());
        Twin twin;
        try (CommandProgress progress = CommandProgress.open(output.err())) {
            twin = builder.build(labName, bundle, login, progress.progress());
        }
        boolean kept = false;
        try {
            RehearsalView view = new RehearsalView(output);
            Sandbox sandbox = new Sandbox(TwinInventory.targets(twin), workspace.output());
            RehearsalResult result = new Rehearsal(
                            bundle,
                            production,
                            twin,
                            given.with(inventory.applyTo(given.options(), twin.playbookClientFiles())),
                            new TwinRuns(sandbox, workspace, connectionOptions, signals, output),
                            view,
                            keep,
                            loadOptions)
                    .run();
            view.ended(result, writeReports(result), Optional.of(twin).filter(_ -> keep));
            kept = keep;
            return result.verdict().exitCode();
        } finally {
            if (!kept) {
                // A pending interrupt would abort the removal.
                var _ = Thread.interrupted();
                var _ = LabLifecycle.ofThisUser().down(labName, ProgressListener.NO_OP);
            }
        }
    }

    /** The twin has production's users, so it takes the same password. */
    private Optional<EtcdLogin> login(Manifest manifest, PlaybookInputs inputs)
            throws Failure, InterruptedException, ReportedFailure {
        String host = manifest.members().getFirst().host().inventoryName();
        MemberHosts member = MemberHosts.load(host, inputs.directory(), inputs.options());
        ReportedFailure.throwIfErrors(member.loaded().problems(), output);
        MemberAccess access = member.access(host, output.secrets());
        if (!manifest.authEnabled() || access.user().isEmpty()) {
            return Optional.empty();
        }
        if (access.password().map(Value.Secret::reveal).orElse(null) instanceof Value.Scalar password) {
            return Optional.of(new EtcdLogin(access.user().get(), password.written()));
        }
        throw Failure.of(
                        Failure.Kind.USAGE,
                        "the password of the etcd user " + access.user().get() + " is missing")
                .why("the cluster has authentication enabled, and a bundle carries no secret variables")
                .help("pass etcd_auth_password with -e @FILE");
    }

    private List<Path> writeReports(RehearsalResult result) throws Failure, InterruptedException {
        RehearsalSummary summary = new RehearsalText(result).summary();
        List<Path> reports = new ArrayList<>();
        for (Map.Entry<Stage, RunOutcome> stage : result.runs().entrySet()) {
            Optional<RecordedRun> run = stage.getValue().run();
            if (run.isPresent() && stage.getKey() != Stage.REPEAT) {
                reports.add(workspace.write(
                        workspace.directory().resolve(stage.getKey().id() + ".html"),
                        output.secrets().mask(HtmlReport.ofRehearsal(run.get(), ZoneId.systemDefault(), summary))));
            }
        }
        return reports;
    }
}
