package dev.rappel.cli.rehearse;

import dev.rappel.cli.command.PlaybookFinder;
import dev.rappel.cli.progress.CommandProgress;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.ShippedFiles;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.journal.RunState;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.resolve.Confinement;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.modules.etcd.job.snapshot.SnapshotComparison;
import dev.rappel.rehearsal.Bundle;
import dev.rappel.rehearsal.Twin;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Runs the playbook and its rollback on a twin while a load client writes and reads, then compares the twin's data
 * with the bundle's snapshot.
 *
 * @param inputs the playbooks, with the twin's inventory
 * @param keep whether the twin will stay. It is then left as the playbook leaves it: the playbook runs again after the
 *     rollback, and a failed run is not rolled back.
 */
record Rehearsal(
        Bundle bundle,
        ProductionPlan production,
        Twin twin,
        PlaybookInputs inputs,
        TwinRuns runs,
        RehearsalView view,
        boolean keep,
        LoadOptions loadOptions) {
    RehearsalResult run() throws Failure, InterruptedException {
        SequencedMap<Stage, RunOutcome> outcomes = new LinkedHashMap<>();
        LoadReport clients;
        try (LoadClient load = LoadClient.start(loadOptions.applyTo(twin.loadSpec()))) {
            if (!load.warmUp()) {
                throw Failure.of(
                                Failure.Kind.REFUSED,
                                "the rehearsal's own load client cannot read from every member of the twin")
                        .why("the playbook has not run, and nothing is known about it")
                        .help(
                                "if the cluster has authentication, pass etcd_auth_user and etcd_auth_password with -e @FILE; otherwise check this machine's firewall and load");
            }
            RunOutcome playbook = run(Stage.PLAYBOOK, new Request(inputs.playbooks(), inputs.options()), load);
            outcomes.put(Stage.PLAYBOOK, playbook);
            Optional<Request> rollback =
                    playbook.changedHosts() && (playbook.isDone() || !keep) ? rollback(playbook) : Optional.empty();
            if (rollback.isPresent()) {
                RunOutcome back = run(Stage.ROLLBACK, rollback.get(), load);
                outcomes.put(Stage.ROLLBACK, back);
                if (keep && back.isDone()) {
                    outcomes.put(
                            Stage.REPEAT, run(Stage.REPEAT, new Request(inputs.playbooks(), inputs.options()), load));
                }
            }
            clients = load.stop();
        }
        List<String> notes = Stream.concat(bundle.manifest().notes().stream(), twin.differences().stream())
                .toList();
        return new RehearsalResult(
                bundle.manifest(),
                outcomes,
                clients,
                coverage(outcomes.firstEntry().getValue(), needingAnsible(outcomes.values())),
                compareData(),
                notes);
    }

    private static List<String> needingAnsible(Collection<RunOutcome> outcomes) {
        return outcomes.stream()
                .flatMap(outcome -> outcome.skipped().stream())
                .filter(task -> task.reason() == Confinement.Reason.ANSIBLE)
                .map(Confinement.SkippedTask::title)
                .distinct()
                .toList();
    }

    /** A run that failed is not compared with a plan: it is bound to lack changes. */
    private Observations.Coverage coverage(RunOutcome playbook, List<String> needingAnsible)
            throws Failure, InterruptedException {
        Optional<Failure> unplannable =
                production instanceof ProductionPlan.Unplannable(Failure cause) ? Optional.of(cause) : Optional.empty();
        if (!playbook.isDone()) {
            return new Observations.Coverage(unplannable, List.of(), List.of(), needingAnsible);
        }
        Optional<RecordedRun> run = playbook.run().map(runs::unsealed);
        Optional<Plan> expected = production instanceof ProductionPlan.Planned(Plan plan)
                ? Optional.of(plan)
                : run.map(RecordedRun::plan);
        return new Observations.Coverage(
                unplannable,
                expected.map(plan -> MissingChanges.of(plan, run)).orElse(List.of()),
                run.isPresent() ? notRestarted(run.get()) : List.of(),
                needingAnsible);
    }

    private List<String> notRestarted(RecordedRun run) throws Failure, InterruptedException {
        PendingRestarts restarts = new PendingRestarts(inputs.tasks(), run);
        return bundle.manifest().members().stream()
                .filter(member -> member.service().pendingRestart()
                        && restarts.isLeftOut(
                                member.host().inventoryName(),
                                member.service().unit().orElseThrow()))
                .map(member -> member.host().inventoryName())
                .toList();
    }

    private record Request(List<Path> playbooks, PlaybookOptions options) {}

    private RunOutcome run(Stage stage, Request request, LoadClient load) throws Failure, InterruptedException {
        view.stage(stage, RunOutcome.title(request.playbooks()));
        load.mark(stage.id());
        var _ = load.takeDowntime();
        var _ = load.takeQuorumLoss();
        RunOutcome outcome = runs.run(stage.id(), request.playbooks(), request.options());
        Map<URI, Duration> measured = load.takeDowntime();
        Duration quorumLoss = load.takeQuorumLoss();
        SequencedMap<String, Duration> downtime = new LinkedHashMap<>();
        twin.clientUrlsByHost().forEach((host, url) -> downtime.put(host, measured.getOrDefault(url, Duration.ZERO)));
        return (outcome.isDone() ? outcome : outcome.explainedBy(crashes())).withAvailability(downtime, quorumLoss);
    }

    /** Returns why members have exited, which a run cannot always see: a killed process logs nothing. */
    private List<String> crashes() throws Failure, InterruptedException {
        List<String> lines = new ArrayList<>();
        for (String host : twin.inventoryNames()) {
            twin.exitReason(host).stream().distinct().forEach(line -> lines.add(host + ": " + line));
        }
        return lines;
    }

    /** Returns the rollback that {@code --rollback} names, or else the one that the run's journal advises. */
    private Optional<Request> rollback(RunOutcome playbook) throws Failure, InterruptedException {
        if (inputs.rollback().isPresent()) {
            return Optional.of(new Request(List.of(inputs.rollback().get()), inputs.options()));
        }
        // A recipe for unfinished hosts does not revert a completed change.
        Optional<RollbackRecipe> recipe = RunState.after(playbook.events())
                .rollback()
                .filter(found -> found.hostsVariable().isEmpty());
        if (recipe.isEmpty()) {
            return Optional.empty();
        }
        List<String> variables = new ArrayList<>(recipe.get().variables());
        for (RollbackRecipe.Input input : recipe.get().inputs()) {
            Optional<String> value = new CapturedRelease(bundle, runs.workspace()).valueOf(input.placeholder());
            if (value.isEmpty()) {
                return Optional.empty();
            }
            variables.replaceAll(variable -> fill(variable, input.placeholder(), value.get()));
        }
        // Not the journal's copy of the request, whose secrets are masked.
        PlanRequest forward = inputs.options()
                .toRequest(inputs.playbooks(), runs.connectionOptions().become());
        PlanRequest request =
                new NextCommands(forward, List.of(), new KnownSecrets()).rollbackRequest(recipe.get(), variables);
        PlaybookFinder finder = new PlaybookFinder(ShippedFiles.installed());
        return Optional.of(new Request(
                request.playbooks().stream().map(finder::convert).toList(),
                // Both runs belong to the one command, and change only the twin.
                inputs.options().forRequest(request.accepting(forward.accepted()))));
    }

    /** Replaces {@code NAME=PLACEHOLDER} by a JSON mapping, in which the value needs no further quoting. */
    private static String fill(String variable, String placeholder, String value) {
        String[] parts = variable.split("=", 2);
        return parts.length == 2 && parts[1].equals(placeholder)
                ? JsonNodeFactory.instance.objectNode().put(parts[0], value).toString()
                : variable;
    }

    private Observations.Data compareData() throws InterruptedException {
        try (CommandProgress progress = CommandProgress.open(inputs.output().err());
                ProgressListener.Step step = progress.progress().start("comparing the twin's data with the snapshot")) {
            Path after = runs.snapshot(MemberHosts.loadSnapshotPlay(
                    String.join(",", twin.inventoryNames()), inputs.directory(), inputs.options()));
            Path before = runs.workspace()
                    .write(
                            runs.workspace().scratch().resolve("production.db"),
                            out -> bundle.copy(bundle.manifest().snapshot(), out));
            SnapshotComparison comparison = SnapshotComparison.of(before, after);
            step.done(QuantityText.count(comparison.compared(), "key"));
            return new Observations.Data.Compared(comparison);
        } catch (Failure failure) {
            return new Observations.Data.Unknown(failure);
        }
    }
}
