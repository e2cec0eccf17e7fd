package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.BackupIndex;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.settings.RetentionPolicy;
import dev.rappel.engine.text.Failure;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies the {@link RetentionPolicy} at the end of a run. It runs the {@code tidy} steps of the closed changes, which
 * delete their backups or add them to the {@link BackupIndex}, and then prunes the index, in one round trip for each
 * machine and user. A failure is reported but does not fail the run.
 */
record BackupRetention(RunLog log, RunControl control, RunPlaybook playbook, RunHosts hosts) {

    /** Rejects invalid settings before anything is changed. */
    void validate() throws Failure {
        for (PlayPlan play : playbook.plan().plays()) {
            for (String host : play.hosts()) {
                try {
                    var _ = playbook.settings(RetentionPolicy.class, play.number(), host);
                } catch (Failure invalid) {
                    throw Failure.of(Failure.Kind.REFUSED, "invalid retention settings for " + host)
                            .why(invalid.why())
                            .help(invalid.help());
                }
            }
        }
    }

    /**
     * Hosts that need manual repair keep all their backups.
     *
     * @param stopped whether a stop request has ended the run, whose resume goes on watching the services
     */
    void apply(boolean stopped) throws InterruptedException {
        Map<String, Map<RunAs, List<Entry>>> byMachine = playbook.hosts().stream()
                .filter(host -> !log.ledger().needsRepair(host))
                .flatMap(host -> stopped ? unwatched(host) : closed(host))
                .collect(Collectors.groupingBy(
                        change -> log.machineOf(change.on()),
                        LinkedHashMap::new,
                        Collectors.groupingBy(
                                change -> change.invocation().user(), LinkedHashMap::new, Collectors.toList())));
        var _ = control.each(List.copyOf(byMachine.values()), byUser -> {
            applyOnMachine(byUser.values());
            return byUser;
        });
    }

    /**
     * Returns the changes that no rollback will revert. A file that an open change has modified again keeps its earlier
     * backups, so that an undo cannot end halfway.
     */
    private Stream<Entry> closed(String host) {
        Set<String> modifiedAgain = log.ledger().open(host).stream()
                .filter(Entry::isInEffect)
                .flatMap(entry -> entry.acts().stream())
                .map(Act::subject)
                .collect(Collectors.toSet());
        return log.ledger().entries(host).stream()
                .filter(entry -> !entry.isOpen() && !entry.isReverting())
                .filter(entry -> entry.acts().stream().map(Act::subject).noneMatch(modifiedAgain::contains));
    }

    /** Omits the plays that have started a service on the host: if it crashes, the resume rolls them back. */
    private Stream<Entry> unwatched(String host) {
        Set<Integer> watched = log.ledger().entries(host).stream()
                .filter(Entry::loadsService)
                .map(entry -> entry.place().play())
                .collect(Collectors.toSet());
        return closed(host).filter(entry -> !watched.contains(entry.place().play()));
    }

    /** Prunes only after all users' steps, because the login user and the user to become may share an index. */
    private void applyOnMachine(Collection<List<Entry>> byUser) throws InterruptedException {
        for (List<Entry> changes : byUser) {
            for (Entry change : changes) {
                tidy(change);
            }
        }
        for (List<Entry> changes : byUser) {
            prune(changes.getLast());
        }
    }

    private void tidy(Entry change) throws InterruptedException {
        if (change.undo() instanceof Undo.Steps(var _, var _, List<Step> tidy)) {
            for (Step step : tidy) {
                var _ = run(
                        change,
                        keepsSecrets(change) ? UndoInspection.bind(step, RetentionPolicy.SECRETS, "true") : step);
            }
        }
    }

    private boolean keepsSecrets(Entry change) {
        try {
            return playbook.settings(RetentionPolicy.class, change.place().play(), change.on())
                    .secrets();
        } catch (Failure invalid) {
            return false;
        }
    }

    private void prune(Entry last) throws InterruptedException {
        RetentionPolicy policy;
        try {
            policy = playbook.settings(RetentionPolicy.class, last.place().play(), last.on());
        } catch (Failure invalid) {
            log.report(last.place(), "the backups for `rappel undo` were not pruned: " + invalid.why());
            return;
        }
        Step prune = new Step.Run(BackupIndex.prune(log.ledger().origin(), policy));
        Optional<ScriptResult> pruned = run(last, prune);
        if (pruned.filter(BackupIndex::hasDeletedRun).isPresent()) {
            log.emit(new Event.StatesRecorded(
                    log.now(), new HostRecord(last.place().host(), last.on(), HostRecord.Moment.DROPPED, List.of())));
        }
        if (pruned.filter(BackupIndex::hasDroppedRun).isPresent()) {
            log.report(
                    last.place(),
                    "the backups of this run were deleted, so `rappel undo` cannot revert it: they exceed"
                            + " rappel_undo_size (%s) or the free disk space"
                                    .formatted(policy.size().written()));
        }
    }

    /** Runs a step; returns empty after reporting its failure. */
    private Optional<ScriptResult> run(Entry change, Step step) throws InterruptedException {
        String why;
        try {
            ScriptResult reply = StepRunner.run(
                    hosts.connect(change.on(), change.invocation().user()), step);
            List<HostRecord.State> secrets = UndoInspection.findings(reply).stream()
                    .filter(finding -> finding.status() == UndoInspection.Status.SECRET)
                    .map(finding -> new HostRecord.State(finding.subject(), Map.of("backup", "deleted")))
                    .toList();
            if (!secrets.isEmpty()) {
                log.emit(new Event.StatesRecorded(
                        log.now(),
                        new HostRecord(change.place().host(), change.on(), HostRecord.Moment.PRUNED, secrets)));
            }
            if (reply.ok()) {
                return Optional.of(reply);
            }
            why = StepRunner.failure("cleanup failed", reply).why();
        } catch (Failure failure) {
            why = failure.getMessage();
        }
        log.report(change.place(), "could not remove the rollback backups: " + why);
        return Optional.empty();
    }
}
