package dev.rappel.engine.plan.planner;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FailedResult;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.ImpliedDisruptions;
import dev.rappel.engine.plan.resolve.CallHistory;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resume.PrecedingAct;
import dev.rappel.engine.plan.resume.RepeatWarning;
import dev.rappel.engine.plan.resume.ResumeDecision;
import dev.rappel.engine.plan.resume.ResumeRules;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The result of planning one module call, that is, one task iteration on a host.
 *
 * @param outcome the predicted outcome
 * @param result the value for {@code register}; empty if not known yet
 * @param facts the facts that the call sets; empty if their values are unknown until it has run
 * @param changed whether the call reports a change; empty if not known yet
 * @param printsMessage whether the call prints a message from the playbook's author
 */
record PlannedCallResult(
        PlannedOutcome outcome,
        Optional<Value.MapValue> result,
        Optional<Map<String, Value>> facts,
        Optional<Boolean> changed,
        boolean printsMessage) {
    static final String EARLIER = "earlier tasks";

    /** A call whose outcome cannot be known yet. */
    static PlannedCallResult later(String because) {
        return new PlannedCallResult(
                new PlannedOutcome.Later(because), Optional.empty(), Optional.empty(), Optional.empty(), false);
    }

    /** A call that fails now, in a block whose rescue handles that. The run attempts it all the same. */
    static PlannedCallResult rescued(PlannedOutcome.Blocked failure) {
        return later("known to fail, which the block rescues: "
                + failure.why().lines().findFirst().orElse(failure.what()));
    }

    /** A call that cannot be evaluated; empty unless its task ignores that error. */
    static Optional<PlannedCallResult> ignored(ResultJudge judge, Diagnostic error) {
        return judge.ignored(error)
                .map(result -> known(
                        new PlannedOutcome.Same(Optional.of("ignored: " + judge.describe(error))), result, Map.of()));
    }

    /**
     * A call whose host is unreachable.
     *
     * @throws Failure unless its task ignores that
     */
    static PlannedCallResult unreachable(ResultJudge judge, Failure failure, boolean afterChanges) throws Failure {
        Value.MapValue result = judge.ignoredUnreachable(failure).orElseThrow(() -> failure);
        return afterChanges
                ? later(EARLIER)
                : known(new PlannedOutcome.Same(Optional.of("ignored: " + failure.what())), result, Map.of());
    }

    /** Returns this call, which is known later, with what it does if its provisional inputs hold. Only predictable acts are shown. */
    PlannedCallResult assuming(PlannedCallResult predicted) {
        PlannedOutcome shown = outcome;
        if (predicted.outcome instanceof PlannedOutcome.Acts acts
                && acts.changes()
                && !acts.isUnpredictable()
                && acts.acts().stream().noneMatch(act -> act.disrupts() || act.kind() == Act.Kind.REMOVE)) {
            SortedSet<String> unknown = new TreeSet<>(acts.unknown());
            unknown.add(PlannedOutcome.PROVISIONAL);
            shown = new PlannedOutcome.Acts(acts.acts(), acts.cannotUndo(), unknown);
        }
        return new PlannedCallResult(shown, predicted.result, predicted.facts, Optional.empty(), false);
    }

    /** Drops the values of a call that is known later, which are only provisional. */
    PlannedCallResult certain() {
        return outcome.isKnownLater()
                ? new PlannedCallResult(outcome, Optional.empty(), Optional.empty(), changed, printsMessage)
                : this;
    }

    PlannedCallResult withUnknownResult() {
        return new PlannedCallResult(outcome, Optional.empty(), facts, changed, printsMessage);
    }

    PlannedCallResult with(PlannedOutcome other) {
        return new PlannedCallResult(other, result, facts, changed, printsMessage);
    }

    private PlannedCallResult noting(ResumeDecision<?> decision) {
        return decision.reason() == ResumeDecision.Reason.DECLARED_DONE && outcome instanceof PlannedOutcome.Same
                ? with(new PlannedOutcome.Same(Optional.of("does not run again, because of --done")))
                : this;
    }

    static PlannedCallResult of(PlannedOutcome outcome) {
        return new PlannedCallResult(outcome, Optional.empty(), Optional.of(Map.of()), Optional.of(false), false);
    }

    /** A call that is skipped because of a condition. */
    static PlannedCallResult skipped(Task task, String condition) {
        return new PlannedCallResult(
                new PlannedOutcome.Skipped(condition),
                Optional.of(RegisteredResultBuilder.skipped(task, condition)),
                Optional.of(Map.of()),
                Optional.of(false),
                false);
    }

    /**
     * The planned work that precedes an iteration.
     *
     * @param preceding the acts on the iteration's host, oldest first
     * @param changes whether anything changes on any host or on the control machine
     * @param changesHosts whether anything changes on a host
     * @param unpredictable whether there may be changes beyond the declared acts
     * @param usesEarlierResults whether the task uses values set by earlier tasks
     */
    record Before(
            List<PrecedingAct> preceding,
            boolean changes,
            boolean changesHosts,
            boolean unpredictable,
            BooleanSupplier usesEarlierResults) {
        private boolean lifts(Change.Lifted lifted) {
            return switch (lifted) {
                case NEVER -> false;
                case BY_PROGRAMS -> changes && unpredictable;
                case BY_RESULTS -> changes && usesEarlierResults.getAsBoolean();
                case BY_ACTS -> changes;
                case BY_HOST_ACTS -> changesHosts || (changes && unpredictable);
            };
        }
    }

    /**
     * Observes the host and computes the required acts.
     *
     * @param superseded is told up to which change a resumed run skips the call
     * @param raised receives the module's notices, unless earlier tasks may still change what they rest on
     */
    static <A extends Record, S> PlannedCallResult plan(
            CallResolution.Ready<A, S> ready,
            ResultJudge judge,
            HostObserver.Host host,
            List<ServiceGuard> guards,
            Before planned,
            Consumer<Entry> superseded,
            Consumer<Notices> raised)
            throws Failure, InterruptedException {
        Module<A, S> module = ready.module();
        // What an open transaction has done could not be predicted by the first plan either, so a failure must be
        // reached, and rolled back, by the run.
        Before before = ready.history().has(CallHistory.Fact.FOLLOWS_KILL)
                ? new Before(planned.preceding(), true, true, true, planned.usesEarlierResults())
                : planned;
        List<Act> here = before.preceding().stream().map(PrecedingAct::act).toList();
        boolean elsewhere = judge.iteration().task().runOnce()
                || !ready.on().equals(judge.iteration().host().name());
        boolean changed = (elsewhere && before.changes()) || changes(here);
        S state;
        Change<S> change;
        ResumeDecision<S> decision;
        try {
            decision = HostObserver.resume(
                    ready,
                    before.preceding(),
                    call -> module.predict(HostObserver.at(host, module.observe(call)), call, here));
            decision.supersededBy().ifPresent(superseded);
            if (decision instanceof ResumeDecision.Replay<S> replay) {
                return replayed(replay, ready).noting(decision);
            } else if (decision instanceof ResumeDecision.Confirm<S> confirm) {
                if (!(changed && module.seesAnything(ready.call()))) {
                    return same(module, confirm.state(), ready.withRecordedResult(), judge, before)
                            .noting(decision);
                }
                decision = ResumeRules.run(ready, ResumeDecision.Reason.FOLLOWS_NEW_CHANGE);
            }
            ModuleCall<A> call = decision instanceof ResumeDecision.Continue<S> cutOff
                    ? ready.call().resuming(cutOff.point().toValue())
                    : ready.call();
            ObservationMethod<S> observation = module.observe(call);
            state = module.predict(HostObserver.at(host, observation), call, here);
            change = ImpliedDisruptions.addTo(ready.withHiddenContent(module.diff(state, call)), here, guards, host);
            if (observation instanceof ObservationMethod.Known
                    && change instanceof Change.Some<S> some
                    && changes(some.acts())) {
                // The observation did not connect, so check that the user can access the host at
                // all.
                HostAccess _ = host.get();
            }
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return before.changes() ? later(EARLIER) : failed(blocked(failure), FailedResult.of(failure), judge);
        }
        PlannedCallResult call = switch (change) {
            case Change.None<S>() ->
                changed && module.seesAnything(ready.call())
                        ? afterChanges(same(module, state, ready, judge, before))
                        : same(module, state, ready, judge, before);
            case Change.Some<S> some -> acts(state, ready, some, judge, decision, host);
            case Change.Blocked<S>(String why, String help, Change.Lifted lifted) ->
                before.lifts(lifted)
                        ? later(EARLIER)
                        : failed(
                                new PlannedOutcome.Blocked(ready.title(), why, help),
                                module.blockedResult(state, ready.call()),
                                judge);
        };
        if (!(call.outcome instanceof PlannedOutcome.Later)) {
            raised.accept(HostObserver.notices(ready, judge.iteration().task(), state));
        }
        return call;
    }

    /** The result of a command that has succeeded before the planned changes is provisional. */
    private static PlannedCallResult afterChanges(PlannedCallResult now) {
        boolean succeeded = now.result.map(result -> result.fields().get("rc")).orElse(null) instanceof Value.Int status
                && status.number() == 0;
        return succeeded ? later(EARLIER).assuming(now) : later(EARLIER);
    }

    private static PlannedCallResult replayed(ResumeDecision.Replay<?> replay, CallResolution.Ready<?, ?> ready) {
        TaskOutcome outcome = replay.outcome();
        if (replay.reason() == ResumeDecision.Reason.FAILED) {
            return later("its recorded failure, which is not retried");
        }
        return replay.reason() == ResumeDecision.Reason.RESULT_LOST
                ? new PlannedCallResult(
                        new PlannedOutcome.Same(),
                        Optional.empty(),
                        Optional.of(Map.of()),
                        Optional.of(ready.changedEarlier()),
                        false)
                : known(
                        new PlannedOutcome.Same(),
                        outcome.result(),
                        outcome.facts().fields());
    }

    private static boolean changes(List<Act> acts) {
        return acts.stream().anyMatch(act -> act.kind().changes());
    }

    /** Plans a call whose module fails, which the task may tolerate. */
    private static PlannedCallResult failed(PlannedOutcome.Blocked error, Value.MapValue known, ResultJudge judge) {
        Task task = judge.iteration().task();
        if (task.results().toleratesFailure()) {
            return withoutActs(
                    error.what(), RegisteredResultBuilder.failed(error.why(), known), Map.of(), judge, () -> false);
        }
        return of(judge.hidesResult() ? new PlannedOutcome.Blocked(error.what(), ResultJudge.HIDDEN, "") : error);
    }

    private static <A extends Record, S> PlannedCallResult same(
            Module<A, S> module, S state, CallResolution.Ready<A, S> ready, ResultJudge judge, Before before) {
        // Without an observation, only the values of earlier tasks can differ in the run.
        BooleanSupplier mayDiffer = () -> before.lifts(
                module.observe(ready.call()) instanceof ObservationMethod.Known
                        ? Change.Lifted.BY_RESULTS
                        : Change.Lifted.BY_ACTS);
        Value.MapValue result = RegisteredResultBuilder.of(module.result(state, ready.call()), ready.changedEarlier());
        PlannedCallResult call =
                withoutActs(ready.title(), result, learnedValues(module, state, ready, judge), judge, mayDiffer);
        Optional<Module.Message> message = module.message(state, ready.call()).filter(_ -> !judge.hidesResult());
        if (message.isEmpty() || !(call.outcome instanceof PlannedOutcome.Same)) {
            return call;
        }
        Optional<String> text = message.filter(m -> m.verbosity() == 0)
                .map(m -> m.value() instanceof Value.Scalar scalar ? scalar.written() : null);
        return new PlannedCallResult(new PlannedOutcome.Same(text), call.result, call.facts, call.changed, true);
    }

    private static PlannedCallResult withoutActs(
            String title,
            Value.MapValue result,
            Map<String, Value> facts,
            ResultJudge judge,
            BooleanSupplier mayDiffer) {
        ResultJudge.Verdict verdict = judge.judge(judge.ofAttempt(result, 1), facts);
        if (!(verdict instanceof ResultJudge.Judged judged)) {
            return verdict instanceof ResultJudge.Undecided(CallResolution.Invalid(var error))
                            && !mayDiffer.getAsBoolean()
                    ? of(PlannedOutcome.Blocked.by(title, error))
                    : later(EARLIER);
        }
        Optional<ResultJudge.UnmetCondition> unmet = judge.unmetUntil(judged.result(), facts);
        Optional<Diagnostic> flaw = unmet.flatMap(ResultJudge.UnmetCondition::flaw);
        if (flaw.isPresent() && !mayDiffer.getAsBoolean()) {
            return of(PlannedOutcome.Blocked.by(title, flaw.get()));
        }
        if (unmet.isPresent()) {
            return later(
                    mayDiffer.getAsBoolean()
                            ? EARLIER
                            : "retries until " + unmet.get().condition().text());
        }
        if (!judged.hasFailed()) {
            return known(new PlannedOutcome.Same(), judged.result(), facts);
        }
        if (mayDiffer.getAsBoolean() || judge.iteration().task().retry().isPresent()) {
            return later(mayDiffer.getAsBoolean() ? EARLIER : "retries");
        }
        Failure failure = judge.failure(title, judged.result());
        return judge.ignoresErrors()
                ? known(
                        new PlannedOutcome.Same(Optional.of("ignored: " + failure.getMessage())),
                        judged.result(),
                        Map.of())
                : of(blocked(failure));
    }

    private static PlannedCallResult known(PlannedOutcome outcome, Value.MapValue result, Map<String, Value> facts) {
        return new PlannedCallResult(
                outcome,
                Optional.of(result),
                Optional.of(facts),
                Optional.of(ResultJudge.notifies(List.of(result))),
                false);
    }

    private static <A extends Record, S> PlannedCallResult acts(
            S state,
            CallResolution.Ready<A, S> ready,
            Change.Some<S> some,
            ResultJudge judge,
            ResumeDecision<S> decision,
            HostObserver.Host host)
            throws Failure, InterruptedException {
        Module<A, S> module = ready.module();
        Undo undo = module.undo(state, ready.call(), some);
        Optional<String> cannotUndo = undo instanceof Undo.Impossible(String why) ? Optional.of(why) : Optional.empty();
        TreeSet<String> unknown = new TreeSet<>(some.unknown());
        if (ready.changesAnything(some.acts())) {
            unknown.add(PlannedOutcome.SIDE_EFFECTS);
        }
        List<Act> acts = new ArrayList<>(SecretBackups.withNotes(some.acts(), undo, judge.iteration(), host));
        boolean reboots = acts.stream().anyMatch(Act::reboots);
        if (decision instanceof ResumeDecision.Repeat
                ? cannotUndo.isPresent() || reboots
                : decision instanceof ResumeDecision.Continue && reboots) {
            acts.addFirst(acts.removeFirst()
                    .withNote(decision.reason().whyRepeated()
                            + RepeatWarning.wayPast(ready.history().attempts().getLast())));
        }
        PlannedOutcome outcome = new PlannedOutcome.Acts(acts, cannotUndo, unknown);
        boolean changed = outcome.changes() || ready.changedEarlier();
        if (some.unknown().isEmpty()) {
            Value.MapValue result = RegisteredResultBuilder.of(module.result(some.promised(), ready.call()), changed);
            Map<String, Value> facts = learnedValues(module, some.promised(), ready, judge);
            if (judge.judge(judge.ofAttempt(result, 1), facts) instanceof ResultJudge.Judged(var judged)) {
                return known(outcome, judged, facts);
            }
        }
        Optional<Boolean> byModule = Optional.of(changed).filter(_ -> !unknown.contains(ResultJudge.CHANGED));
        return new PlannedCallResult(
                outcome, Optional.empty(), Optional.empty(), judge.changedWithoutResult(byModule), false);
    }

    /** Returns the facts and variables that the task sets. */
    private static <A extends Record, S> Map<String, Value> learnedValues(
            Module<A, S> module, S state, CallResolution.Ready<A, S> ready, ResultJudge judge) {
        Map<String, Value> learned = new HashMap<>(module.facts(state).fields());
        learned.putAll(module.variables(state, ready.call()).fields());
        learned.putAll(judge.facts(module.result(state, ready.call())));
        return learned;
    }

    private static PlannedOutcome.Blocked blocked(Failure failure) {
        String why = failure.evidence().isEmpty()
                ? failure.why()
                : failure.why() + "\n" + String.join("\n", failure.evidence());
        return new PlannedOutcome.Blocked(failure.what(), why, failure.help());
    }
}
