package dev.rappel.engine.plan.resume;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Probe;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.plan.resolve.CallHistory;
import dev.rappel.engine.plan.resolve.CallHistory.Fact;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resume.ResumeDecision.Reason;
import dev.rappel.engine.value.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides what a resumed run does with a call. The rules are pure, and the plan and the run follow the same ones.
 *
 * <p>A finished call is observed again, so that a resumed run repairs drift. But if it only seems to need work because
 * later tasks have changed the host, its recorded outcome stands.
 */
public final class ResumeRules {
    private ResumeRules() {}

    /**
     * What a host shows of a call that has ended.
     *
     * @param state as observed with what the call's acts returned
     * @param remaining the difference from that state
     * @param fromScratch the changing acts that the call would need had it never run; see {@link #needsFreshDiff}
     */
    public record Observation<S>(S state, Change<S> remaining, List<Act> fromScratch) {}

    /**
     * @param preceding the acts of this run on the call's machine so far
     * @param observation must be present if {@link #needsObservation}
     */
    public static <S> ResumeDecision<S> decide(
            CallResolution.Ready<?, S> call, List<PrecedingAct> preceding, Optional<Observation<S>> observation) {
        return fromLedger(call, preceding).orElseGet(() -> fromHost(call, observation.orElseThrow()));
    }

    public static boolean needsObservation(CallResolution.Ready<?, ?> call, List<PrecedingAct> preceding) {
        return fromLedger(call, preceding).isEmpty();
    }

    /** Whether the decision depends on {@link Observation#fromScratch}. */
    public static boolean needsFreshDiff(CallHistory history, Change<?> remaining) {
        return lacksDigest(history)
                || (remaining instanceof Change.Blocked && !history.later().isEmpty());
    }

    private static <S> Optional<ResumeDecision<S>> fromLedger(
            CallResolution.Ready<?, S> call, List<PrecedingAct> preceding) {
        CallHistory history = call.history();
        if (history.declaredDone().isPresent()) {
            // The result of a command that has failed would fail its task again.
            return history.finished().filter(Entry::hasSucceeded).isPresent()
                    ? Optional.empty()
                    : Optional.of(withoutResult(history.declaredDone().get()));
        } else if (history.has(Fact.DONE_BY_OTHER_RUN) && history.hasEnded()) {
            return Optional.of(
                    isTriggeredAgain(history, preceding)
                            ? run(call, Reason.FOLLOWS_NEW_CHANGE)
                            : replay(call, Reason.IN_PLACE));
        } else if (history.outcome().flatMap(TaskOutcome::failed).isPresent()) {
            return Optional.of(replay(call, Reason.FAILED));
        } else if (history.has(Fact.RESULT_LOST)) {
            return Optional.of(replay(call, Reason.RESULT_LOST));
        } else if (!history.hasEnded()) {
            return Optional.of(unfinished(call, preceding));
        } else if (followsNewChange(call, preceding)) {
            return Optional.of(run(call, Reason.FOLLOWS_NEW_CHANGE));
        } else if (!call.mayChangeHost()) {
            // A read-only call normally runs again. After later changes, though, its answer could differ from the one
            // that the playbook has acted on: a `stat` would find the file that a later task has created, and the tasks
            // that depend on its result would take the other branch. The recorded answer is replayed then.
            boolean superseded = !history.later().isEmpty()
                    || history.has(Fact.PLAY_SUPERSEDED)
                    || (history.has(Fact.TURN_FINISHED) && onlyWaits(call));
            return Optional.of(
                    superseded && isReplayable(call)
                            ? replay(call, Reason.SUPERSEDED)
                            : run(call, Reason.NOTHING_CHANGED));
        } else if (history.finished().isPresent()) {
            return Optional.empty();
        } else if (!history.attempts().isEmpty() && history.attempts().getLast().has(Entry.Mark.TOLERATED)) {
            return Optional.of(replay(call, Reason.TOLERATED));
        }
        // The call has ended without a change. If later tasks have changed the host, running it again could revert
        // their work: `state: absent` found no file, and a later task has created one. The host is observed then, to
        // find out whether those tasks explain the difference.
        return history.later().isEmpty() ? Optional.of(run(call, Reason.NOTHING_CHANGED)) : Optional.empty();
    }

    private static boolean isTriggeredAgain(CallHistory history, List<PrecedingAct> preceding) {
        return preceding.stream()
                .anyMatch(act -> act.act().kind().changes()
                        && history.follows().contains(act.place().taskIndex()));
    }

    /**
     * Continues an unfinished call from its resume point, or else runs it from the beginning. The resume point is not
     * used if this run has edited the host before the call: a restart that completed before the edit has not loaded it.
     */
    private static <S> ResumeDecision<S> unfinished(CallResolution.Ready<?, S> call, List<PrecedingAct> preceding) {
        return call.history()
                .resumable()
                .filter(entry -> call.identity().hasSameArguments(entry.invocation(), call.on()))
                .filter(entry -> preceding.stream()
                        .filter(act -> act.place().host().equals(entry.place().host()))
                        .noneMatch(act -> Entry.requiresRestart(act.act())))
                .flatMap(CallHistory::pointOf)
                .<ResumeDecision<S>>map(point -> new ResumeDecision.Continue<>(Reason.END_NOT_RECORDED, point))
                .orElseGet(() -> run(call, Reason.NOT_FINISHED));
    }

    private static <S> ResumeDecision<S> fromHost(CallResolution.Ready<?, S> call, Observation<S> seen) {
        CallHistory history = call.history();
        if (history.declaredDone().isPresent()) {
            return new ResumeDecision.Confirm<>(Reason.DECLARED_DONE, seen.state(), Optional.empty());
        }
        // Without a digest of the arguments, the subjects are the only evidence that this is the same call.
        if (lacksDigest(history)
                && !seen.fromScratch().isEmpty()
                && seen.fromScratch().stream()
                        .noneMatch(act -> touches(history.finished().orElseThrow(), act))) {
            return run(call, Reason.ARGUMENTS_CHANGED);
        }
        if (seen.remaining() instanceof Change.None) {
            return new ResumeDecision.Confirm<>(Reason.IN_PLACE, seen.state(), Optional.empty());
        }
        // A module may reject its own finished work, as a command does whose `creates` path was removed.
        List<Act> needed = seen.remaining() instanceof Change.Some<S> some ? some.acts() : seen.fromScratch();
        Optional<Entry> cause = supersededBy(needed, history);
        if (cause.isEmpty()) {
            return run(call, Reason.DRIFTED);
        }
        return history.outcome().isPresent()
                ? new ResumeDecision.Replay<>(
                        Reason.SUPERSEDED, history.outcome().get(), cause)
                : new ResumeDecision.Confirm<>(Reason.SUPERSEDED, seen.state(), cause);
    }

    /**
     * Decides about a task with a lookup whose result the journal does not hold, before evaluating the task would
     * repeat the lookup. The recorded outcome is replayed, unless it lacks a secret that was not stored or this run has
     * changed the machine since.
     *
     * @param item identifies the loop item
     * @param changes those of this run so far
     */
    public static Optional<ResumeDecision.Replay<?>> beforeEvaluation(
            Ledger ledger, Place place, String item, List<Entry> changes) {
        if (ledger.entries().stream()
                .filter(entry -> entry.place().isSameIteration(place))
                .anyMatch(entry -> entry.has(Entry.Mark.OUTDATED) || !entry.isInEffect())) {
            return Optional.empty();
        }
        return ledger.outcomes().stream()
                .filter(outcome -> outcome.place().isSameIteration(place)
                        && outcome.failed().isEmpty())
                .filter(outcome ->
                        outcome.isComplete() && outcome.invocation().item().equals(Optional.of(item)))
                .filter(outcome ->
                        changes.stream().noneMatch(change -> change.invocation().sharesMachine(outcome.invocation())))
                .findFirst()
                .map(outcome -> new ResumeDecision.Replay<>(Reason.LOOKUP_LOST, outcome, Optional.empty()));
    }

    private static <S> ResumeDecision<S> replay(CallResolution.Ready<?, S> call, Reason reason) {
        return call.history()
                .outcome()
                .<ResumeDecision<S>>map(outcome -> new ResumeDecision.Replay<>(reason, outcome, Optional.empty()))
                .orElseGet(() -> run(call, Reason.NOT_FINISHED));
    }

    /** Decides to execute a call, for this reason unless its last attempt shows a better one. */
    public static <S> ResumeDecision<S> run(CallResolution.Ready<?, S> call, Reason reason) {
        CallHistory history = call.history();
        if (history.attempts().isEmpty()) {
            return new ResumeDecision.Run<>(reason);
        }
        Entry last = history.attempts().getLast();
        if (!call.identity().hasSameArguments(last.invocation(), call.on())) {
            return new ResumeDecision.Repeat<>(whyUnfinished(last).orElse(Reason.ARGUMENTS_CHANGED));
        }
        return new ResumeDecision.Repeat<>(
                whyUnfinished(last).orElse(history.has(Fact.RESULT_NEEDED) ? Reason.RESULT_NEEDED : reason));
    }

    /** Nothing was seen of the command's output, so a task that reads it fails. */
    private static <S> ResumeDecision<S> withoutResult(Entry command) {
        Value.MapValue result = RegisteredResultBuilder.of(ModuleCall.nothing(), true);
        return new ResumeDecision.Replay<>(
                Reason.DECLARED_DONE,
                new TaskOutcome(command.place(), command.invocation(), result, ModuleCall.nothing(), Optional.empty()),
                Optional.empty());
    }

    static Optional<Reason> whyUnfinished(Entry change) {
        return switch (change.state()) {
            case STARTED -> Optional.of(Reason.END_NOT_RECORDED);
            case FAILED -> Optional.of(Reason.FAILED);
            default -> Optional.of(Reason.OUTDATED).filter(_ -> change.has(Entry.Mark.OUTDATED));
        };
    }

    private static boolean lacksDigest(CallHistory history) {
        return history.finished()
                .filter(entry -> entry.invocation().arguments().isEmpty())
                .isPresent();
    }

    /** Calls that know a service, or publish the facts that order the hosts, always report the live state. */
    private static <A extends Record, S> boolean isReplayable(CallResolution.Ready<A, S> ready) {
        return ready.module().spec().facts().isEmpty()
                && !ready.module().choosesPhase()
                && !ServiceClient.isIn(ready.call().args().getClass())
                && !isPure(ready);
    }

    /** Whether the call asks the operator or lets time pass, which says nothing new about a host that has finished. */
    private static <A extends Record, S> boolean onlyWaits(CallResolution.Ready<A, S> ready) {
        return !(ready.call().args() instanceof Probe probe && probe.checksService())
                && ready.module().observe(ready.call()) instanceof ObservationMethod.Known<S>(S state)
                && ready.module().diff(state, ready.call()) instanceof Change.Some<S> some
                && some.acts().stream().allMatch(act -> act.steps().isEmpty());
    }

    /** Whether the call neither observes nor checks the host, so that its result follows from its arguments. */
    private static <A extends Record, S> boolean isPure(CallResolution.Ready<A, S> ready) {
        return ready.module().observe(ready.call()) instanceof ObservationMethod.Known<S>(S state)
                && !(ready.module().diff(state, ready.call()) instanceof Change.Some<S>);
    }

    /**
     * Whether this run modifies the host before a call that has already ended, so that the call must run again. For
     * example, a restart in the killed run has not loaded a file that this run repairs.
     *
     * <p>A command, such as a migration, may not be safe to repeat, so it runs again only after a change by a task that
     * triggers it. Acts that another host delegates to this one do not count if that host had not started the play,
     * because they would have come after the call without a kill too.
     */
    private static boolean followsNewChange(CallResolution.Ready<?, ?> call, List<PrecedingAct> preceding) {
        CallHistory history = call.history();
        Place place = history.finished()
                .map(Entry::place)
                .orElseGet(() -> history.outcome().orElseThrow().place());
        boolean ranCommand = history.finished()
                .filter(entry -> call.changesAnything(entry.acts()) && !entry.controlsService())
                .isPresent();
        return preceding.stream()
                .filter(act -> Entry.requiresRestart(act.act()))
                .map(PrecedingAct::place)
                .filter(other -> !ranCommand
                        || (other.host().equals(place.host())
                                && history.follows().contains(other.taskIndex())))
                .anyMatch(other -> other.host().equals(place.host())
                        || other.play() < place.play()
                        || history.batches().stream()
                                .anyMatch(batch -> batch.play() == place.play()
                                        && batch.hosts().contains(other.host())));
    }

    /** Returns the last of the later changes that explain the needed acts; empty unless all of them are explained. */
    private static Optional<Entry> supersededBy(List<Act> needed, CallHistory history) {
        List<Optional<Entry>> causes = needed.stream()
                .filter(act -> act.kind().changes())
                .map(act -> causeOf(act, history))
                .toList();
        return causes.contains(Optional.empty())
                ? Optional.empty()
                : causes.stream()
                        .flatMap(Optional::stream)
                        .max(Comparator.comparing(Entry::place, Place.PLAYBOOK_ORDER));
    }

    /** Returns the later change that has made the act necessary again. */
    private static Optional<Entry> causeOf(Act act, CallHistory history) {
        List<Entry> later = history.later();
        if (Entry.loadsService(act)) {
            return causeOfLoad(act, later);
        }
        Optional<Entry> sameSubject = later.stream()
                .filter(entry -> touches(entry, act) || (Entry.stopsService(act) && hasStartedMember(entry)))
                .findFirst();
        // A program does not declare what it changes, so any later one may be the cause: a cleanup command may have
        // deleted what this task had unpacked. That guess is too risky while the remaining tasks may rely on the act. A
        // service that runs again is stopped again, and an unfinished play creates a missing file again.
        boolean neededLater =
                act.kind() == Act.Kind.INTERRUPT || (act.kind() == Act.Kind.CREATE && !history.has(Fact.PLAY_FINISHED));
        return sameSubject.or(() -> neededLater || act.followsRole()
                ? Optional.empty()
                : later.reversed().stream()
                        .filter(entry -> entry.ranProgram() && !entry.onlyRead())
                        .findFirst());
    }

    /**
     * Returns the later change that has stopped a service, or has modified the files that it runs with. If there is none
     * since the service was last started, it has crashed or somebody has edited them.
     */
    private static Optional<Entry> causeOfLoad(Act act, List<Entry> later) {
        List<Entry> sinceLoad = later.reversed().stream()
                .takeWhile(entry -> !(touches(entry, act) && entry.loadsService() && entry.hasSucceeded()))
                .toList()
                .reversed();
        return sinceLoad.stream()
                .filter(entry -> act.startsService()
                        ? (touches(entry, act) && entry.controlsService()) || entry.hasUndeclaredInterruption()
                        : entry.acts().stream().anyMatch(Entry::requiresRestart))
                .findFirst();
    }

    /** Whether a member came back with a program, which does not declare what it starts. */
    private static boolean hasStartedMember(Entry entry) {
        return entry.ranProgram() && entry.has(Entry.Mark.MEMBER_RETURNED);
    }

    private static boolean touches(Entry entry, Act act) {
        return entry.acts().stream().anyMatch(own -> own.subject().equals(act.subject()));
    }
}
