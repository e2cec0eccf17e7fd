package dev.rappel.cli.session;

import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.cli.terminal.WaitLine;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.DiagnosisProbe;
import dev.rappel.engine.report.FailureText;
import dev.rappel.engine.report.NextCommandText;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What repairs the clusters of a plan that is blocked or has failed, as commands with the operator's own options. */
public final class RepairAdvice {
    private final Plan plan;
    private final NextCommands commands;
    private final List<DiagnosisProbe.Found> found;

    private RepairAdvice(Plan plan, NextCommands commands, List<DiagnosisProbe.Found> found) {
        this.plan = plan;
        this.commands = commands;
        this.found = found;
    }

    public static RepairAdvice of(PlanCreation.Result.Created made, Failure.Reason reason, CommandOutput output)
            throws InterruptedException {
        try (WaitLine _ = WaitLine.show(output, () -> "diagnosing the cluster")) {
            return of(made, reason);
        }
    }

    /** Diagnoses without showing progress. */
    public static RepairAdvice of(PlanCreation.Result.Created made, Failure.Reason reason) throws InterruptedException {
        PlaybookSession session = made.session();
        return new RepairAdvice(
                made.plan(),
                new NextCommands(made.plan(), session.secrets()),
                new DiagnosisProbe(session.calls(), session.connections(), made.learnedValues(), made.unreachable())
                        .of(session.plays(), made.plan().plays(), reason));
    }

    /** Adds the advice to a failure's help, in place of the short form that a task may have printed. */
    public Failure addTo(Failure failure) {
        List<String> lines = lines();
        Set<String> repeated =
                remedies().flatMap(remedy -> remedy.lines().stream()).collect(Collectors.toSet());
        return lines.isEmpty() ? failure : NextCommandText.replaceHelp(failure, repeated, lines);
    }

    /** Prints the advice to standard error, also in JSON mode. */
    public void print(CommandOutput output) {
        Failure advice = addTo(Failure.of(Failure.Kind.FAILED, "The cluster needs attention first"));
        if (!advice.help().isEmpty()) {
            new FailureText(OutputCapabilities.err(output.secrets()))
                    .lines("", advice)
                    .forEach(output.err()::println);
            output.err().flush();
        }
    }

    private Stream<Remedy> remedies() {
        return found.stream().flatMap(cluster -> cluster.remedies().stream());
    }

    private List<String> lines() {
        List<String> lines = found.stream()
                .filter(cluster -> cluster.remedies().stream().limit(1).noneMatch(this::isThisCommand))
                .flatMap(cluster -> cluster.remedies().stream()
                        .filter(remedy -> remedy.kind() != Remedy.Kind.FALLBACK || !isThisCommand(remedy))
                        .flatMap(remedy ->
                                remedy
                                        .lines(run -> lines(commands.remedy(
                                                run.recipe(), run.limit().or(cluster::limit))))
                                        .stream()))
                .toList();
        return lines.isEmpty()
                ? lines
                : unfinishedRun().map(run -> deferTo(run, lines)).orElse(lines);
    }

    private static List<String> lines(NextCommand command) {
        return Remedy.withInputs(command.line(), command.inputs());
    }

    /** Whether the operator is already following the remedy, so that only the blocker has something new to say. */
    private boolean isThisCommand(Remedy remedy) {
        PlanRequest request = plan.request();
        return remedy.actions().stream()
                .flatMap(action -> action instanceof Remedy.RunsPlaybook run ? Stream.of(run) : Stream.empty())
                .filter(this::namesThisPlaybook)
                .findFirst()
                .filter(run -> run.limit().isEmpty() || run.limit().equals(request.limit()))
                .filter(run -> !run.recipe().inputs().isEmpty()
                        || request.extra().containsAll(run.recipe().variables()))
                .isPresent();
    }

    /**
     * Finds a run that was killed in the middle of a change, or is still making it: only its journal shows why a member
     * is down. If the resumed plan is blocked, it gets the remedies.
     */
    private Optional<RecordedRun> unfinishedRun() {
        if (plan.resumed().isResumed() || !plan.blocked()) {
            return Optional.empty();
        }
        try {
            return RunHistory.ofThisUser()
                    .unfinishedOnHostsOf(plan)
                    .map(RunHistory.Entry::run)
                    .filter(this::mayHaveCaused);
        } catch (Failure unreadable) {
            return Optional.empty();
        }
    }

    /** A check is worth repeating with more variables. A change may have been only planned, or resumed. */
    private boolean namesThisPlaybook(Remedy.RunsPlaybook run) {
        return run.recipe()
                .playbook()
                .map(name -> plan.request().playbooks().stream()
                        .anyMatch(own -> Path.of(own).endsWith(name)))
                .orElse(!plan.isReadOnly());
    }

    private boolean mayHaveCaused(RecordedRun run) {
        Set<String> hosts =
                remedies().flatMap(remedy -> remedy.hosts().stream()).collect(Collectors.toSet());
        List<String> reached =
                plan.plays().stream().flatMap(play -> play.hosts().stream()).toList();
        return !(run.state() instanceof RecordedRun.State.Ended)
                && run.entries().stream()
                        .anyMatch(change -> hosts.contains(change.on()) && reached.contains(change.on()));
    }

    /**
     * Whether the remedies only start members that the run was restarting. A resumed run may need them to serve.
     * One that the run has stopped, or left to a command, may be half changed.
     */
    private boolean onlyCompletesRestarts(RecordedRun run) {
        return remedies()
                .flatMap(remedy -> remedy.actions().stream())
                .allMatch(action -> action instanceof Remedy.OnHost command && wasRestarting(run, command.host()));
    }

    private static boolean wasRestarting(RecordedRun run, String host) {
        return run.entries().reversed().stream()
                .filter(entry -> entry.on().equals(host))
                .limit(1)
                .filter(entry -> !entry.ranProgram())
                .flatMap(entry -> entry.acts().stream())
                .flatMap(act -> act.effects(Disruption.class))
                .anyMatch(disruption -> disruption.extent() == Disruption.Extent.TEMPORARY);
    }

    private List<String> deferTo(RecordedRun run, List<String> repairs) {
        if (run.state() instanceof RecordedRun.State.Running) {
            return List.of("run " + run.name() + " is changing these hosts: wait until it has ended");
        }
        // Starting members in the middle of a restore could leave two clusters.
        boolean outage = run.plan().plays().stream().anyMatch(PlayPlan::involvesOutage);
        boolean startsFirst = !outage && onlyCompletesRestarts(run);
        List<String> lines = new ArrayList<>(startsFirst ? repairs : List.of());
        lines.add(
                startsFirst
                        ? "then continue run " + run.name() + ", which was interrupted during that restart:"
                        : "run " + run.name() + " was interrupted while it changed these hosts:");
        run.next().stream().limit(1).flatMap(next -> lines(next).stream()).forEach(line -> lines.add("  " + line));
        if (!outage && !startsFirst) {
            lines.add("only if that run is not to be continued:");
            repairs.forEach(line -> lines.add("  " + line));
        }
        return Collections.unmodifiableList(lines);
    }
}
