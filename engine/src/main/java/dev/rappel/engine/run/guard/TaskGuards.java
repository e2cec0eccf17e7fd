package dev.rappel.engine.run.guard;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The service guards for one task iteration on one host. */
public record TaskGuards(
        RunLog log, RunGuards runGuards, PlayGuards play, BatchInterruptions batch, Task task, Place place) {

    /** Whether several hosts delegate this task and may therefore change the same resource. */
    public boolean isShared() {
        return task.delegateTo().isPresent()
                && play.plan().tasks().get(place.task()).hostPlans().size() > 1;
    }

    public UnloadedEdits unloadedEdits() {
        return new UnloadedEdits(log, runGuards, play);
    }

    /** Returns the members that an act would take down now. */
    List<AffectedMember> affectedBy(Act act, CallResolution.Ready<?, ?> ready) throws Failure, InterruptedException {
        return MemberFinder.guardedTargets(act).isEmpty()
                ? List.of()
                : play.finder().affectedBy(act, play.host(place, ready.on(), ready.privileges()), task, ready);
    }

    /**
     * Describes how an act takes members down, for the ledger.
     *
     * @param undeclared the members whose turn it is
     */
    public List<Interruption> interruptions(Act act, List<AffectedMember> declared, List<AffectedMember> undeclared) {
        boolean temporary = MemberFinder.guardedDisruptions(act).stream()
                .allMatch(disruption -> disruption.extent() == Disruption.Extent.TEMPORARY);
        return Stream.concat(interruptions(declared, temporary, false), interruptions(undeclared, false, true))
                .toList();
    }

    private Stream<Interruption> interruptions(List<AffectedMember> members, boolean temporary, boolean undeclared) {
        return members.stream()
                .map(member -> new Interruption(
                        member.identity(),
                        member.privileges(),
                        temporary,
                        log.ledger().open(place.host()).stream().noneMatch(earlier -> mayHaveStarted(earlier, member)),
                        true,
                        undeclared));
    }

    /** Whether a change may have started a member that was not running. A package does so without declaring it. */
    private boolean mayHaveStarted(Entry change, AffectedMember member) {
        boolean declared = change.acts().stream()
                .flatMap(act -> act.effects(ServiceStart.class))
                .anyMatch(start -> member.member().isStartedBy(start.target()));
        boolean ranWhenPlanned = play.plan().clusters().stream()
                .anyMatch(cluster -> cluster.service().equals(member.service())
                        && cluster.hosts().contains(member.host()));
        return change.on().equals(member.host()) && (declared || (change.changesAnything() && !ranWhenPlanned));
    }

    /** Returns what the guards need to judge a rollback of the next change; empty if an earlier record still holds. */
    public Optional<Value.MapValue> checkpoint(CallResolution.Ready<?, ?> ready, Undo undo)
            throws Failure, InterruptedException {
        if (!(undo instanceof Undo.Steps)
                || !RollbackScope.needsCheckpoint(
                        log.ledger().open(place.host()), runGuards.machines().of(ready.on()), ready.privileges())) {
            return Optional.empty();
        }
        return Optional.of(play.finder()
                .checkpoint(
                        play.host(place, ready.on(), ready.privileges()),
                        play.finder().settings(task, ready)));
    }

    /** Waits for interrupted members to become healthy if they have been started again, which any act may have done. */
    public void awaitMembers() throws Failure, InterruptedException {
        List<Interruption.Member> asked = new ArrayList<>();
        for (Entry change : log.ledger().awaited(place.host()).reversed()) {
            for (Interruption interruption : change.interruptions()) {
                // A killed run's interruption is not awaited before the resumed run has reached it.
                if (interruption.down()
                        && !place.isBefore(change.place())
                        && asked.stream().noneMatch(interruption.member()::isSame)) {
                    asked.add(interruption.member());
                    if (runGuards.change(change).awaitBack(place, interruption)) {
                        log.emit(new Event.MemberReturned(log.now(), place, interruption.member()));
                    }
                }
            }
        }
    }
}
