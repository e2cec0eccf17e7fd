package dev.rappel.cli.session;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.MissedFollowUps;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The handlers and other follow-ups that a stopped run has left, and that a new run of its playbooks would skip.
 *
 * @param next the command that runs them
 */
public record OwedFollowUps(String run, MissedFollowUps missed, NextCommand next) {

    /** Returns those of the latest such run that has the plan's playbooks and inventory. */
    public static Optional<OwedFollowUps> before(Plan plan, RunHistory runs) throws Failure {
        List<RunHistory.Entry> candidates = runs.withWorkLeft().stream()
                .filter(entry -> hasSameInputs(entry.run().plan(), plan))
                .toList();
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        for (RunHistory.Entry entry : runs.unfinished()) {
            RecordedRun run = entry.run();
            if (!(run.state() instanceof RecordedRun.State.Running)
                    && hasSameInputs(run.plan(), plan)
                    && !run.missedFollowUps().tasks().isEmpty()) {
                return Optional.of(new OwedFollowUps(
                        run.name(), run.missedFollowUps(), run.next().getFirst()));
            }
        }
        for (RunHistory.Entry entry : candidates) {
            Optional<OwedFollowUps> owed = toLeftOutHosts(entry, runs);
            if (owed.isPresent()) {
                return owed;
            }
        }
        return Optional.empty();
    }

    /** A run that was resumed without a host still owes that host its follow-ups, even if the others are done. */
    private static Optional<OwedFollowUps> toLeftOutHosts(RunHistory.Entry stopped, RunHistory runs) throws Failure {
        RecordedRun run = stopped.run();
        List<RecordedRun> resumes = runs.withSuccessors(stopped).stream()
                .skip(1)
                .map(RunHistory.Entry::run)
                .toList();
        if (resumes.isEmpty() || resumes.getLast().isUndo()) {
            return Optional.empty();
        }
        MissedFollowUps missed = run.missedFollowUps(host -> resumes.stream()
                .allMatch(resume -> resume.plan().resumed().leftOut().contains(host)));
        RecordedRun latest = resumes.getLast();
        if (missed.tasks().isEmpty()
                || runs.since(latest.began()).stream().anyMatch(later -> RunHistory.supersedes(later, run))) {
            return Optional.empty();
        }
        NextCommand resume = new NextCommands(latest.plan(), new KnownSecrets()).resume(latest.name());
        return Optional.of(new OwedFollowUps(run.name(), missed, NextCommands.onAllHosts(resume)));
    }

    /** Compares the playbooks and the inventory, whatever the working directory. */
    private static boolean hasSameInputs(Plan one, Plan other) {
        return Set.copyOf(one.directFiles()).equals(Set.copyOf(other.directFiles()))
                && one.request().cluster().equals(other.request().cluster());
    }
}
