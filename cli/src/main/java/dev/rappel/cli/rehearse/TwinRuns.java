package dev.rappel.cli.rehearse;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.RunExecution;
import dev.rappel.cli.session.Sandbox;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.cli.terminal.SignalHandling;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.report.BlockedPlanText;
import dev.rappel.engine.report.PlanText;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans and runs playbooks in the twin's sandbox. No approval is asked for, because only the twin can change. */
record TwinRuns(
        Sandbox sandbox,
        Workspace workspace,
        ConnectingCommandOptions connectionOptions,
        SignalHandling signals,
        CommandOutput output) {
    /** @param name the name of the run's journal directory */
    RunOutcome run(String name, List<Path> playbooks, PlaybookOptions options) throws Failure, InterruptedException {
        try (PlanCreation planning = PlanCreation.in(sandbox, output, connectionOptions)) {
            return run(name, RunOutcome.title(playbooks), planning.plan(playbooks, options), output);
        }
    }

    /**
     * Takes a snapshot of the twin without printing anything. Like every snapshot, it is taken only if all members hold
     * the same data.
     */
    Path snapshot(MemberHosts members) throws Failure, InterruptedException {
        CommandOutput silent = output.silent();
        try (PlanCreation planning = PlanCreation.in(sandbox, silent, connectionOptions)) {
            RunOutcome outcome =
                    run("comparison", "snapshot", planning.planReachable(members.loaded(), members.request()), silent);
            if (outcome.failure().isPresent()) {
                throw outcome.failure().get();
            }
            return outcome.events().stream()
                    .flatMap(event -> event instanceof Event.ResultKnown known
                                    && known.result().fields().get("path") instanceof Value.Text(String path)
                            ? Stream.of(Path.of(path))
                            : Stream.empty())
                    .findFirst()
                    .orElseThrow();
        }
    }

    private RunOutcome run(String name, String title, PlanCreation.Result planned, CommandOutput to)
            throws Failure, InterruptedException {
        if (!(planned instanceof PlanCreation.Result.Created made)) {
            return notRun(title, Failure.of(Failure.Kind.FAILED, "it could not be planned on the twin"));
        }
        Plan plan = made.plan();
        if (plan.blocked()) {
            if (!to.json()) {
                to.text(new PlanText(
                                OutputCapabilities.out(to.secrets()),
                                connectionOptions.verbose(),
                                ZoneId.systemDefault())
                        .lines(plan, made.took()));
            }
            return notRun(title, new BlockedPlanText(plan).refusalWithCauses());
        } else if (plan.outcomes().allMatch(PlannedOutcome.Skipped.class::isInstance)) {
            return outcome(title, Optional.empty(), Optional.empty());
        }
        Path directory = workspace.newRun(name);
        Event.RunEnded ended = new RunExecution(to, connectionOptions.verbose(), signals, RunSettings.RECONNECT, true)
                .run(made, directory);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return outcome(title, RecordedRun.read(directory.resolve("journal.jsonl")), ended.failure());
    }

    /** Restores the paths and names of a run in which a secret happens to occur. */
    RecordedRun unsealed(RecordedRun run) {
        return run.unsealed(output.secrets());
    }

    private RunOutcome notRun(String title, Failure failure) {
        return outcome(title, Optional.empty(), Optional.of(output.secrets().mask(failure)));
    }

    private RunOutcome outcome(String title, Optional<RecordedRun> run, Optional<Failure> failure) {
        return new RunOutcome(title, run, failure, sandbox.scope().takeSkipped());
    }
}
