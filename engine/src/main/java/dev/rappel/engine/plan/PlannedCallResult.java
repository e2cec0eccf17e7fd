package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * The result of planning one module call, that is, one task iteration on a host.
 *
 * @param outcome the predicted outcome
 * @param result the value for {@code register}; empty if not known yet
 * @param facts the facts that the call sets; empty if their values are unknown until it has run
 * @param printsMessage whether the call prints a message from the playbook's author
 */
record PlannedCallResult(
        PlannedOutcome outcome,
        Optional<Value.MapValue> result,
        Optional<Map<String, Value>> facts,
        boolean printsMessage) {
    private static final String EARLIER = "earlier tasks";

    /** A call whose outcome cannot be known yet. */
    static PlannedCallResult later(String because) {
        return new PlannedCallResult(new PlannedOutcome.Later(because), Optional.empty(), Optional.empty(), false);
    }

    static PlannedCallResult of(PlannedOutcome outcome) {
        return new PlannedCallResult(outcome, Optional.empty(), Optional.of(Map.of()), false);
    }

    /** A call that is skipped because of a condition. */
    static PlannedCallResult skipped(String condition) {
        return new PlannedCallResult(
                new PlannedOutcome.Skipped(condition),
                Optional.of(RegisteredResultBuilder.skipped()),
                Optional.of(Map.of()),
                false);
    }

    /**
     * The planned work that precedes an iteration.
     *
     * @param preceding the acts on the iteration's host, oldest first
     * @param changes whether anything changes on any host
     * @param unpredictable whether there may be changes beyond the declared acts
     * @param usesEarlierResults whether the task uses values set by earlier tasks
     */
    record Before(
            List<PrecedingAct> preceding, boolean changes, boolean unpredictable, BooleanSupplier usesEarlierResults) {
        private boolean lifts(Change.Lifted lifted) {
            return switch (lifted) {
                case NEVER -> false;
                case BY_PROGRAMS -> changes && unpredictable;
                case BY_RESULTS -> changes && usesEarlierResults.getAsBoolean();
                case BY_ACTS -> changes;
            };
        }
    }

    /**
     * Observes the host and computes the required acts.
     *
     * @param elsewhere whether the call may observe other hosts than its own
     */
    static <A extends Record, S> PlannedCallResult plan(
            CallResolution.Ready<A, S> ready,
            TaskEvaluation task,
            HostObserver.Host host,
            Before before,
            boolean elsewhere)
            throws Failure, InterruptedException {
        Module<A, S> module = ready.module();
        List<Act> here = before.preceding().stream().map(PrecedingAct::act).toList();
        boolean changed = (elsewhere && before.changes()) || changes(here);
        S state;
        Change<S> change;
        try {
            Optional<CallResolution.Ready.Recalled<A, S>> recalled = ready.recall(
                    before.preceding(),
                    call -> module.predict(HostObserver.at(host, module.observe(call)), call, here));
            if (recalled.isPresent() && !(changed && module.seesAnything(ready.call()))) {
                return same(module, recalled.get().state(), recalled.get().ready(), task, before.changes());
            }
            ObservationMethod<S> observation = module.observe(ready.call());
            state = module.predict(HostObserver.at(host, observation), ready.call(), here);
            change = module.diff(state, ready.call());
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
            return before.changes() ? later(EARLIER) : of(blocked(failure));
        }
        return switch (change) {
            case Change.None<S>() ->
                changed && module.seesAnything(ready.call())
                        ? later(EARLIER)
                        : same(module, state, ready, task, before.changes());
            case Change.Some<S> some -> acts(module, state, ready, some);
            case Change.Blocked<S>(String why, String help, Change.Lifted lifted) ->
                before.lifts(lifted) ? later(EARLIER) : of(new PlannedOutcome.Blocked(ready.title(), why, help));
        };
    }

    private static boolean changes(List<Act> acts) {
        return acts.stream().anyMatch(act -> act.kind().changes());
    }

    private static <A extends Record, S> PlannedCallResult same(
            Module<A, S> module, S state, CallResolution.Ready<A, S> ready, TaskEvaluation task, boolean afterChanges) {
        Value.MapValue result = RegisteredResultBuilder.of(module.result(state, ready.call()), ready.changedEarlier());
        Map<String, Value> facts = learnedValues(module, state, ready);
        Optional<TaskEvaluation.UnmetCondition> unmet = task.unmetUntil(result, facts);
        if (unmet.isPresent()) {
            return later(
                    afterChanges
                            ? EARLIER
                            : "retries until " + unmet.get().condition().text());
        }
        Optional<Module.Message> message = module.message(state, ready.call());
        return new PlannedCallResult(
                new PlannedOutcome.Same(message.filter(m -> m.verbosity() == 0)
                        .flatMap(m -> m.value() instanceof Value.Scalar text
                                ? Optional.of(text.written())
                                : Optional.empty())),
                Optional.of(result),
                Optional.of(facts),
                message.isPresent());
    }

    private static <A extends Record, S> PlannedCallResult acts(
            Module<A, S> module, S state, CallResolution.Ready<A, S> ready, Change.Some<S> some) {
        Optional<String> cannotUndo = module.undo(state, ready.call(), some) instanceof Undo.Impossible(String why)
                ? Optional.of(why)
                : Optional.empty();
        TreeSet<String> unknown = new TreeSet<>(some.unknown());
        if (ready.changesAnything(some.acts())) {
            unknown.add(PlannedOutcome.SIDE_EFFECTS);
        }
        PlannedOutcome outcome = new PlannedOutcome.Acts(some.acts(), cannotUndo, unknown);
        if (!some.unknown().isEmpty()) {
            return new PlannedCallResult(outcome, Optional.empty(), Optional.empty(), false);
        }
        return new PlannedCallResult(
                outcome,
                Optional.of(RegisteredResultBuilder.of(
                        module.result(some.promised(), ready.call()), outcome.changes() || ready.changedEarlier())),
                Optional.of(learnedValues(module, some.promised(), ready)),
                false);
    }

    /** Returns the facts and variables that the task sets. */
    private static <A extends Record, S> Map<String, Value> learnedValues(
            Module<A, S> module, S state, CallResolution.Ready<A, S> ready) {
        Map<String, Value> learned = new HashMap<>(module.facts(state).fields());
        learned.putAll(module.variables(state, ready.call()).fields());
        return learned;
    }

    private static PlannedOutcome blocked(Failure failure) {
        String why = failure.evidence().isEmpty()
                ? failure.why()
                : failure.why() + "\n" + String.join("\n", failure.evidence());
        return new PlannedOutcome.Blocked(failure.what(), why, failure.help());
    }
}
