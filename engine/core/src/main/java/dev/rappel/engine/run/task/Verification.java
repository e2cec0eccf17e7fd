package dev.rappel.engine.run.task;

import dev.rappel.engine.host.Liveness;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.journal.LedgerFold;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Emptying;
import dev.rappel.engine.module.FailedResult;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resume.ResumeDecision;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.TaskResult.Recourse;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** Decides whether a call has reached its state: nothing is left to do, and what it has restarted is running. */
public record Verification(
        RunLog log,
        RunPlaybook playbook,
        RunHosts hosts,
        Guards guards,
        RestartedUnitCheck units,
        StartedServicesCheck services) {

    <A extends Record, S> TaskResult afterActs(Attempt<A, S> attempt, S before, Change.Some<S> done)
            throws Failure, AttemptFailure, InterruptedException {
        Optional<Entry> change = log.ledger().current(attempt.place());
        TaskResult result;
        try {
            S after = onlyInformed(attempt, before, done) ? before : observeConverged(attempt);
            if (change.isPresent()) {
                verifyUnits(attempt, change.get(), after);
                services.watch(attempt, change.get(), after);
            }
            log.notices()
                    .show(attempt.place(), Notices.of(attempt.notices(after).notes()));
            result = succeeded(attempt, change, after, change.isPresent());
        } catch (AttemptFailure failure) {
            if (failure.result().failure().kind() == Failure.Kind.FAILED) {
                change.ifPresent(log::markFailed);
            }
            throw failure;
        }
        if (change.isPresent()) {
            verifyMembers(log.ledger().current(attempt.place()).orElseThrow()); // as the checks above have left it
        }
        return result;
    }

    /** Follows a {@link ResumeDecision.Confirm}. */
    <A extends Record, S> TaskResult confirm(Attempt<A, S> attempt, S state)
            throws Failure, AttemptFailure, InterruptedException {
        attempt.ready().withRecordedResult().call().done().ifPresent(attempt::addResult);
        return unchanged(attempt, attempt.ready().history().finished(), state);
    }

    /** Ends a call that is blocked, or has nothing to do. */
    <A extends Record, S> TaskResult withoutActs(Attempt<A, S> attempt, S state, Change<S> difference)
            throws Failure, AttemptFailure, InterruptedException {
        if (difference instanceof Change.Blocked<S>(String why, String help, Change.Lifted lifted)) {
            throw new AttemptFailure(
                    Failure.of(Failure.Kind.REFUSED, attempt.ready().title())
                            .why(why)
                            .help(guards.helpIfBlocked(attempt, help))
                            .cause(new FailedResult(attempt.module().blockedResult(state, attempt.call()))),
                    lifted == Change.Lifted.NEVER ? Recourse.TOLERATE : Recourse.RETRY_OR_TOLERATE);
        }
        // A task that only checks may raise a hazard for the tasks after it.
        log.notices().admit(attempt.place(), attempt.notices(state));
        return unchanged(
                attempt,
                attempt.ready().history().attempts().reversed().stream().findFirst(),
                state);
    }

    /** @param change what the ledger has for the call. If its task has not ended, nothing has verified it yet */
    private <A extends Record, S> TaskResult unchanged(Attempt<A, S> attempt, Optional<Entry> change, S state)
            throws Failure, AttemptFailure, InterruptedException {
        if (change.isPresent() && attempt.ready().history().outcome().isEmpty()) {
            try {
                verifyUnits(attempt, change.get(), state);
            } catch (AttemptFailure failure) {
                log.markFailed(change.get());
                throw failure;
            }
        }
        if (change.isPresent()) {
            services.watch(attempt, change.get(), state);
        }
        return succeeded(attempt, change, state, false);
    }

    /** Waits for the members of a change that was {@linkplain LedgerFold#cutOffAt cut off}, whatever its task has done now. */
    void afterTask(Entry cutOff) throws Failure, InterruptedException {
        guards.awaitMembers(cutOff.place());
        for (Entry change : log.ledger().awaited(cutOff.place().host())) {
            if (change.id() == cutOff.id()) {
                verifyMembers(change);
            }
        }
    }

    /** Whether the acts were notices: they have touched nothing, and were not meant to find out anything either. */
    private static <A extends Record, S> boolean onlyInformed(Attempt<A, S> attempt, S before, Change.Some<S> done) {
        return done.acts().stream()
                        .allMatch(act -> !act.kind().changes()
                                && !act.disrupts()
                                && act.steps().isEmpty())
                && done.unknown().isEmpty()
                && done.promised().equals(before)
                && attempt.module().diff(before, attempt.call()) instanceof Change.None<S>;
    }

    private <A extends Record, S> S observeConverged(Attempt<A, S> attempt)
            throws AttemptFailure, InterruptedException {
        S after;
        try {
            // Not interruptible by a stop request, so that a completed change is recorded as complete.
            after = hosts.observe(attempt, attempt.call());
        } catch (Failure failure) {
            throw new AttemptFailure(failure, failure.kind() == Failure.Kind.FAILED ? Recourse.RETRY : Recourse.NONE);
        }
        Failure failure = Failure.of(
                Failure.Kind.FAILED, attempt.ready().title() + " ran, but the host is not in the desired state");
        return switch (attempt.module().diff(after, attempt.call())) {
            case Change.None<S>() -> after;
            case Change.Some<S> some when some.acts().stream().allMatch(Emptying::isIn) -> after; // written to since
            case Change.Some<S> some ->
                throw ownFailure(
                        attempt,
                        failure.why("the change did not persist; still pending: "
                                        + some.acts().stream().map(Act::line).collect(Collectors.joining("; ")))
                                .help("check whether another tool (configuration management, a timer) reverts it"));
            case Change.Blocked<S>(String why, String help, var _) ->
                throw ownFailure(attempt, failure.why(why).help(help));
        };
    }

    private <A extends Record, S> void verifyUnits(Attempt<A, S> attempt, Entry change, S state)
            throws Failure, AttemptFailure, InterruptedException {
        try {
            units.verify(attempt, change, state);
            guards.verifyStart(attempt, change.acts());
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.FAILED) {
                throw failure;
            }
            throw ownFailure(attempt, failure);
        }
    }

    private AttemptFailure ownFailure(Attempt<?, ?> attempt, Failure failure) {
        return new AttemptFailure(
                failure, attempt.hasInterruptedMember(log.ledger()) ? Recourse.RETRY : Recourse.RETRY_OR_TOLERATE);
    }

    private static <A extends Record, S> TaskResult succeeded(
            Attempt<A, S> attempt, Optional<Entry> change, S state, boolean changed) {
        Module<A, S> module = attempt.module();
        SequencedMap<String, Value> names =
                new LinkedHashMap<>(module.facts(state).fields());
        names.putAll(module.variables(state, attempt.call()).fields());
        return new TaskResult.Succeeded(
                RegisteredResultBuilder.of(
                        module.result(state, attempt.call()),
                        changed || attempt.ready().changedEarlier()),
                changed,
                new Value.MapValue(names),
                module.message(state, attempt.call()),
                change,
                Optional.empty());
    }

    /**
     * Fails a restart or a reboot after which the guards have found a member stopped. A member that only went down with
     * its host or with another unit, and whose own unit has not failed, is left to a later task if one may start it.
     */
    private void verifyMembers(Entry change) throws Failure, InterruptedException {
        boolean reboots = change.acts().stream().anyMatch(Act::reboots);
        for (Interruption interruption : change.interruptions()) {
            if (!interruption.down() || interruption.undeclared() || !(interruption.temporary() || reboots)) {
                continue;
            }
            Interruption.Member member = interruption.member();
            Disruption.Unit unit = new Disruption.Unit(member.unit());
            UnitStatus status =
                    UnitStatus.query(hosts.open(change.place(), member.host(), interruption.user()), member.unit());
            Failure notBack = RestartedUnitCheck.notBack(member, status, reboots ? "reboot" : "restart");
            if (unit.equals(Disruption.NESTED_SYSTEMS)) {
                notBack = notBack.why("it ran in a container with its own systemd")
                        .help("start that container");
            }
            boolean named = change.acts().stream()
                    .flatMap(act -> act.effects(Disruption.class))
                    .anyMatch(disruption -> disruption.target().equals(unit));
            if (Liveness.of(Optional.empty(), status) == Liveness.FAILED
                    || named
                    || !mayBeStartedLater(change.place())) {
                throw notBack;
            }
            log.report(change.place(), notBack.what() + "; a later task must start it");
        }
    }

    private boolean mayBeStartedLater(Place place) {
        return playbook.plan(place.play()).tasks().stream()
                .limit(playbook.play(place.play()).body().size())
                .skip(place.task() + 1L)
                .filter(later -> !later.readOnly() && !later.onFailure())
                .map(later -> playbook.play(place.play()).tasks().get(later.number()))
                .anyMatch(task -> playbook.module(task) instanceof UnitController<?, ?>
                        || playbook.module(task).mayDisrupt(task.argumentSources())
                        || playbook.module(task).mayDisruptAnything(task.argumentSources()));
    }
}
