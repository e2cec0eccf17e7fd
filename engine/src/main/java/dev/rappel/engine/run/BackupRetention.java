package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.BackupIndex;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.settings.RetentionPolicy;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the {@link RetentionPolicy} at the end of a run. It runs the {@code tidy} steps of the closed changes, which
 * delete their backups or add them to the {@link BackupIndex}, and then prunes the index, in one round trip for each
 * machine and user. A failure is reported but does not fail the run.
 *
 * @param plays the plays whose variables set the policy
 */
record BackupRetention(
        RunLog log, RunControl control, TaskInputs inputs, Hosts connections, HostAliases machines, List<Play> plays) {

    /**
     * A change that no rollback of this run, or of a resumed one, will revert.
     *
     * @param on the host that it changed
     */
    record ClosedChange(Place place, String on, RunAs user, Undo undo) {}

    /** Rejects invalid settings before anything is changed. */
    void validate(Plan plan) throws Failure {
        for (int play = 0; play < plays.size(); play++) {
            for (String host : plan.plays().get(play).hosts()) {
                try {
                    var _ = policy(play, host);
                } catch (Failure invalid) {
                    throw Failure.of(Failure.Kind.REFUSED, "invalid retention settings for " + host)
                            .why(invalid.why())
                            .help(invalid.help());
                }
            }
        }
    }

    private RetentionPolicy policy(int play, String host) throws Failure {
        return new MemberFinder(inputs.calls(), plays.get(play), inputs.values())
                .settings()
                .fromVariables(RetentionPolicy.class, host);
    }

    /** @param changes oldest first */
    void apply(List<ClosedChange> changes) throws InterruptedException {
        Map<String, Map<RunAs, List<ClosedChange>>> byMachine = new LinkedHashMap<>();
        for (ClosedChange change : changes) {
            byMachine
                    .computeIfAbsent(machines.of(change.on()), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(change.user(), _ -> new ArrayList<>())
                    .add(change);
        }
        var _ = control.parallel().each(List.copyOf(byMachine.keySet()), machine -> {
            applyOnMachine(byMachine.getOrDefault(machine, Map.of()).values());
            return machine;
        });
    }

    /** Prunes only after all users' steps, because the login user and the user to become may share an index. */
    private void applyOnMachine(Collection<List<ClosedChange>> byUser) throws InterruptedException {
        for (List<ClosedChange> changes : byUser) {
            for (ClosedChange change : changes) {
                tidy(change);
            }
        }
        for (List<ClosedChange> changes : byUser) {
            prune(changes.getLast());
        }
    }

    private void tidy(ClosedChange change) throws InterruptedException {
        if (change.undo() instanceof Undo.Steps(var _, var _, List<Step> tidy)) {
            for (Step step : tidy) {
                var _ = run(change, step);
            }
        }
    }

    private void prune(ClosedChange last) throws InterruptedException {
        RetentionPolicy policy;
        try {
            policy = policy(Math.min(last.place().play(), plays.size() - 1), last.on());
        } catch (Failure invalid) {
            report(last, "the backups for `rappel undo` were not pruned: " + invalid.why());
            return;
        }
        Step prune = new Step.Run(BackupIndex.prune(log.ledger().origin(), policy));
        if (run(last, prune).filter(BackupIndex::hasDroppedRun).isPresent()) {
            report(
                    last,
                    "the backups of this run were deleted, so `rappel undo` cannot revert it: they exceed"
                            + " rappel_undo_size (%s) or the free disk space"
                                    .formatted(policy.size().written()));
        }
    }

    /** Runs a step; returns empty after reporting its failure. */
    private Optional<ScriptResult> run(ClosedChange change, Step step) throws InterruptedException {
        String why;
        try {
            ScriptResult reply = StepRunner.run(connections.to(change.on(), change.user()), step);
            if (reply.ok()) {
                return Optional.of(reply);
            }
            why = StepRunner.failure("cleanup failed", reply).why();
        } catch (Failure failure) {
            why = failure.getMessage();
        }
        report(change, "could not remove the rollback backups: " + why);
        return Optional.empty();
    }

    private void report(ClosedChange change, String text) {
        log.emit(new Event.Message(log.now(), change.place(), log.secrets().mask(text), 0));
    }
}
