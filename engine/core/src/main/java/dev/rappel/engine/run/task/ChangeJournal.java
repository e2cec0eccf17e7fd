package dev.rappel.engine.run.task;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.ImpliedDisruptions;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.guard.Request;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Writes a change to the journal: its undo before its first act, and each act before it starts. */
public record ChangeJournal(
        RunLog log, RunHosts hosts, Guards guards, RestartedUnitCheck units, StateRecorder recorder) {

    <A extends Record, S> void changeStarted(
            Attempt<A, S> attempt, S before, Change.Some<S> needed, List<Request.ForAct> acts)
            throws AttemptFailure, InterruptedException {
        Place place = attempt.place();
        CallResolution.Ready<A, S> ready = attempt.ready();
        Undo undo = attempt.changeId()
                .bind(ImpliedDisruptions.withWaits(
                        attempt.module().undo(before, attempt.call(), needed), needed.acts()));
        // Also before an act with nothing to revert, and before a command that claims to change nothing.
        if (!attempt.module().writesOnlyLocally()
                && needed.acts().stream()
                        .anyMatch(act -> act.disrupts() || act.kind().changes())) {
            recorder.beforeChange(attempt, needed.acts(), undo);
        }
        try {
            Optional<Value.MapValue> checkpoint = undo instanceof Undo.Steps
                            && RollbackScope.needsCheckpoint(
                                    log.ledger().open(place.host()), log.machineOf(ready.on()), ready.privileges())
                    ? Optional.of(RunHosts.retryOnce(() -> guards.checkpoint(attempt)))
                    : Optional.empty();
            List<Act> journalled = new ArrayList<>();
            for (Request.ForAct act : acts) {
                Optional<ResumePoint> point = HostObserver.at(
                        () -> hosts.open(attempt), attempt.module().resumePoint(attempt.call(), act.act()));
                journalled.add(units.withProcesses(attempt, act, before)
                        .withAddedEffects(point.stream().toList()));
            }
            boolean sideEffects =
                    ready.changesAnything(acts.stream().map(Request.ForAct::act).toList());
            log.emit(new Event.ChangeStarted(
                    log.now(),
                    place,
                    ready.on(),
                    attempt.module().spec().name(),
                    ready.privileges().user(),
                    journalled,
                    undo,
                    sideEffects,
                    checkpoint));
        } catch (Failure failure) {
            throw AttemptFailure.intolerable(failure);
        }
    }

    /**
     * @param exclusive whether the module's guard has allowed the act on the condition that other hosts stay up
     * @param inTurn the members that it may take down without declaring it
     */
    void actStarted(Request.ForAct request, boolean exclusive, List<AffectedMember> inTurn) throws Failure {
        Place place = request.place();
        boolean temporary = MemberFinder.guardedDisruptions(request.act()).stream()
                .allMatch(disruption -> disruption.extent() == Disruption.Extent.TEMPORARY);
        List<AffectedMember> members =
                Stream.concat(request.members().stream(), inTurn.stream()).toList();
        List<Interruption> interruptions = new ArrayList<>();
        for (AffectedMember member : members) {
            boolean declared = interruptions.size() < request.members().size();
            interruptions.add(new Interruption(
                    member.identity(),
                    member.privileges(),
                    temporary && declared,
                    ranBefore(request.attempt(), member),
                    true,
                    !declared));
        }
        if (request.act().disrupts() || !interruptions.isEmpty()) {
            log.beforeInterruption(request.attempt().on());
        }
        Event started = new Event.ActStarted(
                log.now(), place, request.number(), request.act(), false, exclusive, interruptions);
        if (request.act().kind().changes()) {
            log.clearOutcomeText(place);
            log.emitDurably(started);
            guards.remember(
                    log.ledger().current(place).orElseThrow(), request.attempt().ready(), members);
        } else {
            log.emit(started);
        }
    }

    /** Whether no change of the play may have started a member. A package does so without declaring it. */
    private boolean ranBefore(Attempt<?, ?> attempt, AffectedMember member) {
        boolean ranWhenPlanned = attempt.plan().clusters().stream()
                .anyMatch(cluster -> cluster.service().equals(member.service())
                        && cluster.hosts().contains(member.host()));
        return log.ledger().open(attempt.place().host()).stream()
                .filter(change -> change.on().equals(member.host()))
                .noneMatch(change -> member.isStartedBy(change) || (change.hasSideEffects() && !ranWhenPlanned));
    }

    /** @param all the acts of the change */
    void actEnded(Request.ForAct request, List<Request.ForAct> all, Duration took) throws Failure {
        Place place = request.place();
        if (!request.act().kind().changes()) {
            log.emit(new Event.ActEnded(log.now(), place, request.number(), request.act(), false, took));
            return;
        }
        boolean last = all.stream()
                .skip(request.number() + 1L)
                .noneMatch(later -> later.act().kind().changes());
        Optional<Event.Receipt> receipt = last ? Optional.of(receipt(request.attempt())) : Optional.empty();
        log.emitDurably(new Event.ActEnded(
                log.now(),
                place,
                request.number(),
                request.act(),
                false,
                took,
                receipt,
                log.consumeOutcomeText(place)));
    }

    /** If the task registers a secret, the result is withheld, because it has not been registered for masking yet. */
    private Event.Receipt receipt(Attempt<?, ?> attempt) {
        Value.MapValue done = attempt.call().done().orElseGet(ModuleCall::nothing);
        NamedSecrets.registerResult(attempt.task().register(), done, log.secrets());
        SequencedMap<String, Value> fields = new LinkedHashMap<>(done.fields());
        if (attempt.hasSecretResult()) {
            fields.replaceAll((_, value) -> new Value.Secret(value));
        }
        return new Event.Receipt(Optional.of(attempt.ready().identity().digest().get()), new Value.MapValue(fields));
    }
}
