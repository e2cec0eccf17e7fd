package dev.rappel.engine.run.rollback;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.StoredValues;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.UndoInspection.Finding;
import dev.rappel.engine.module.UndoInspection.Status;
import dev.rappel.engine.plan.allowance.ActSignature;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Verifies that a rollback has restored the host's previous state. A change with inspections is inspected right after
 * its undo steps, before those of earlier changes alter its subjects. For any other, its module observes the host at the
 * end, because that may need the services.
 */
final class RollbackVerification {
    private final RunLog log;
    private final RunHosts hosts;
    private final Guards guards;
    private final List<Entry> changes;
    private final Map<Entry, String> differences = new LinkedHashMap<>();
    private final Map<Entry, Set<String>> unrestored = new LinkedHashMap<>();
    private final Map<Entry, Set<String>> kept = new HashMap<>();

    /** The subjects that were kept, and that the undo of an older change has not reverted after all. */
    private final Set<Subject> staying = new LinkedHashSet<>();

    /** @param changes the changes that are being reverted, oldest first */
    RollbackVerification(RunLog log, RunHosts hosts, Guards guards, List<Entry> changes) {
        this.log = log;
        this.hosts = hosts;
        this.guards = guards;
        this.changes = changes;
    }

    /** Runs a step of a change's undo, and returns what it has found. */
    List<Finding> run(Entry change, Step step, TaskHostAccess host) throws Failure, InterruptedException {
        ScriptResult reply = StepRunner.run(host, step);
        if (!reply.ok()) {
            throw Failure.of(
                            Failure.Kind.STUCK,
                            "rolling back \"" + change.place().title() + "\" failed")
                    .why(guards.callOf(change)
                            .map(call -> call.undoFailure(reply))
                            .orElseGet(() -> StepRunner.failure("", reply).why()))
                    .evidence(reply.lastLines());
        }
        return UndoInspection.findings(reply);
    }

    /** Reports what an undo step has preserved instead of destroying it. */
    void note(Entry change, List<Finding> findings) {
        for (Finding finding : findings) {
            if (finding.status() == Status.KEPT) {
                kept.computeIfAbsent(change, _ -> new LinkedHashSet<>()).add(finding.subject());
                staying.add(Subject.parse(finding.subject()).withoutContents());
            } else if (finding.status() == Status.SAVED) {
                log.report(change.place(), "saved the present version as " + finding.subject());
            }
        }
    }

    List<Subject> kept() {
        return List.copyOf(staying);
    }

    /** Returns the changes that were inspected and have kept nothing, although another change has kept their subject. */
    List<Entry> revertedAboveKept() {
        return unrestored.keySet().stream()
                .filter(change -> !kept.containsKey(change))
                .filter(change -> Subjects.of(change).stream().anyMatch(staying::contains))
                .toList();
    }

    void inspect(Entry change) throws Failure, InterruptedException {
        unrestored.put(change, findUnrestored(change));
        if (!kept.containsKey(change) && change.acts().stream().anyMatch(act -> act.kind() != Act.Kind.CHANGE)) {
            Subjects.of(change).forEach(staying::remove);
        }
    }

    /**
     * @param alreadyRestored the changes whose files needed no step. An operator may have restored such a file while its
     *     service still runs with the edit, which a handover then writes back
     * @throws Failure if a file has changed again since its oldest change was undone
     */
    void requireStillRestored(List<Entry> alreadyRestored) throws Failure, InterruptedException {
        Set<String> seen = new HashSet<>();
        for (Entry change :
                Stream.concat(alreadyRestored.stream(), changes.stream()).toList()) {
            List<String> edited = change.acts().stream()
                    .filter(act -> seen.add(act.place()) && Operation.of(act) == Operation.OVERWRITE)
                    .flatMap(act -> Stream.of(act.subject(), act.place()))
                    .toList();
            Set<String> rewritten = edited.isEmpty() ? new HashSet<>() : findUnrestored(change);
            rewritten.retainAll(edited);
            if (!rewritten.isEmpty()) {
                throw Failure.of(
                                Failure.Kind.STUCK, String.join(", ", rewritten) + " changed again during the rollback")
                        .why(
                                "the service rewrites its configuration files when its leader changes; it was not restarted")
                        .help("revert " + change.line() + " on " + change.on()
                                + " with a playbook that also restarts the service");
            }
        }
    }

    private Set<String> findUnrestored(Entry change) throws Failure, InterruptedException {
        Set<String> subjects = new LinkedHashSet<>();
        Set<String> accepted = new HashSet<>(kept.getOrDefault(change, Set.of()));
        for (Step inspection : change.inspections()) {
            for (Finding finding : run(change, inspection, hosts.open(change))) {
                (finding.status() == Status.REVERTED ? accepted : subjects).add(finding.subject());
            }
        }
        subjects.removeAll(accepted);
        return subjects;
    }

    /** Describes the subjects that the restart steps, which delete new users for example, have not restored either. */
    private Optional<String> remaining(Entry change, Set<String> subjects) throws InterruptedException {
        try {
            if (!subjects.isEmpty() && !change.restartSteps().isEmpty()) {
                subjects.retainAll(findUnrestored(change));
            }
        } catch (Failure failure) {
            return Optional.of(failure.getMessage());
        }
        return subjects.isEmpty() ? Optional.empty() : Optional.of("not restored: " + String.join(", ", subjects));
    }

    /** @param servicesRestarted whether the previously running services were restarted */
    List<Failure> finish(boolean servicesRestarted, Set<Entry> unrecorded) throws InterruptedException {
        for (var inspected : unrestored.entrySet()) {
            remaining(inspected.getKey(), inspected.getValue())
                    .ifPresent(why -> differences.put(inspected.getKey(), why));
        }
        List<Entry> earlier = new ArrayList<>();
        for (Entry entry : changes) {
            // A successful restart verifies its own change, packages and units are checked by their states, and a
            // change without steps had nothing to revert.
            if (entry.inspections().isEmpty()
                    && entry.restartSteps().isEmpty()
                    && !entry.undoSteps().isEmpty()
                    && Subjects.packages(entry).isEmpty()
                    && !unrecorded.contains(entry)
                    && !kept.containsKey(entry)) {
                List<Entry> sameHost = earlier.stream()
                        .filter(other -> other.on().equals(entry.on()))
                        .toList();
                observe(entry, sameHost).ifPresent(why -> differences.put(entry, why));
            }
            if (entry.undo() instanceof Undo.Steps) {
                earlier.add(entry);
            }
        }
        boolean restarted = servicesRestarted
                && earlier.stream().anyMatch(entry -> !entry.restartSteps().isEmpty());
        return differences.entrySet().stream()
                .map(difference -> Failure.of(
                                Failure.Kind.STUCK,
                                "\"" + difference.getKey().place().title()
                                        + "\" was rolled back, but the host differs from its previous state")
                        .why("all rollback steps completed"
                                + (restarted ? ", and the services are running again; " : "; ")
                                + difference.getValue()))
                .toList();
    }

    private Optional<String> observe(Entry change, List<Entry> earlier) throws InterruptedException {
        Optional<CallResolution.Ready<?, ?>> call = guards.callOf(change);
        try {
            if (call.isEmpty()) {
                log.report(
                        change.place(),
                        "reverted, but not verified, because the playbook no longer has this task: " + change.line());
            }
            return call.isPresent() ? differs(call.get(), change, earlier) : Optional.empty();
        } catch (Failure failure) {
            return Optional.of(failure.getMessage());
        }
    }

    /** Returns how the host differs from its state before the change; empty if it was restored. */
    private <A extends Record, S> Optional<String> differs(
            CallResolution.Ready<A, S> ready, Entry change, List<Entry> earlier) throws Failure, InterruptedException {
        // Earlier changes are reverted too, but this one was planned with them in place. Their effects can be
        // predicted only in the run that made them.
        boolean predictable = earlier.stream().allMatch(log.ledger()::isSincePlan);
        List<Act> earlierActs =
                earlier.stream().flatMap(entry -> entry.acts().stream()).toList();
        List<Act> planned = change.intent().acts();
        if (!predictable
                && earlierActs.stream()
                        .anyMatch(act ->
                                planned.stream().anyMatch(own -> own.place().equals(act.place())))) {
            return Optional.empty(); // the earlier change verifies that subject
        }
        Module<A, S> module = ready.module();
        S seen = HostObserver.at(() -> hosts.open(change), module.observe(ready.call()));
        return switch (module.diff(module.predict(seen, ready.call(), earlierActs), ready.call())) {
            case Change.None<S>() -> Optional.of("the task's change is still in place");
            // The results of earlier tasks were rolled back with their changes.
            case Change.Blocked<S>(String why, String _, var lifted) ->
                lifted != Change.Lifted.NEVER && !earlier.isEmpty() ? Optional.empty() : Optional.of(why);
            case Change.Some<S>(List<Act> fresh, S _, var _) ->
                !predictable || areSame(planned, fresh)
                        ? Optional.empty()
                        : Optional.of("the task would now make different changes: "
                                + fresh.stream().map(Act::line).collect(Collectors.joining("; ")));
        };
    }

    private boolean areSame(List<Act> planned, List<Act> fresh) {
        return fresh.size() == planned.size()
                && planned.stream().allMatch(one -> fresh.stream().anyMatch(other -> isSame(one, other)));
    }

    /** Steps are ignored, because they may name users and groups that the rollback has removed. */
    private boolean isSame(Act planned, Act fresh) {
        KnownSecrets secrets = log.secrets();
        Optional<Act.Difference> recorded = planned.difference()
                .map(stored -> fresh.difference()
                        .map(now -> new Act.Difference(
                                StoredValues.restoreContent(stored.before(), now.before(), secrets),
                                StoredValues.restoreContent(stored.after(), now.after(), secrets)))
                        .orElse(stored));
        boolean secretLost = recorded.filter(
                        diff -> StoredValues.isIncomplete(diff.before()) || StoredValues.isIncomplete(diff.after()))
                .isPresent();
        return ActSignature.sameTarget(planned, fresh)
                && (secretLost || recorded.equals(fresh.difference()))
                && planned.details().equals(fresh.details());
    }
}
