package dev.rappel.engine.run.task;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.ChangeId;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.FailedResult;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.FollowUps;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.plan.resolve.TaskLookups;
import dev.rappel.engine.plan.resume.ResumeDecision;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.approval.HostPrecheck;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.BatchQueue;
import dev.rappel.engine.run.guard.Wait;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.TaskResult.Recourse;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** Runs one task on one host: each loop iteration in order, with retries. */
public final class HostTaskRun {
    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final HostPrecheck precheck;
    private final ChangePipeline pipeline;
    private final Play play;
    private final Task task;
    private final TaskLookups lookups;
    private final TaskEvaluation started;
    private final List<Value.MapValue> results = new ArrayList<>();
    private final SequencedMap<String, Value> facts = new LinkedHashMap<>();

    /** The remaining iterations; empty before the first {@link #run}. */
    private final Deque<CallResolver.Iteration> pending = new ArrayDeque<>();

    // The current iteration.
    private Place place;
    private TimeSource.Stopwatch watch;
    private boolean deferred;
    private boolean waited;

    /** @param first the task's first iteration */
    public HostTaskRun(
            RunLog log,
            RunControl control,
            RunPlaybook playbook,
            HostPrecheck precheck,
            ChangePipeline pipeline,
            Place first) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.precheck = precheck;
        this.pipeline = pipeline;
        this.place = first;
        this.watch = control.stopwatch();
        this.play = playbook.play(first.play());
        this.task = playbook.task(first);
        this.lookups = new TaskLookups(
                first.host(), playbook.lookups(first), this::mayRunLookups, this::lookupRan, log.secrets());
        this.started = evaluation(seen()).withFixedItems();
    }

    private void lookupRan(String result) {
        control.expireObservations(); // a lookup may run a user's command
        log.emit(new Event.LookupRan(log.now(), at(results.size(), task.module().name()), result));
    }

    /** A plan without pending work runs without approval, and a loop is evaluated even if its task is skipped. */
    private boolean mayRunLookups() {
        Plan approved = playbook.plan();
        return !control.settings().unapproved()
                && (approved.hasPendingWork() || approved.mayChangeOnFailure())
                && !evaluation(variables()).isSkippedEntirely();
    }

    /** Runs all iterations. After {@link TaskResult.Deferred}, the next call continues with the deferred one. */
    public TaskResult run(BatchQueue queue) throws InterruptedException {
        if (pending.isEmpty()) {
            pending.addAll(playbook.iterations(evaluation(seen())));
        }
        for (; !pending.isEmpty(); pending.remove()) {
            control.checkStop();
            TaskResult result = runIteration(pending.element(), queue);
            deferred = result instanceof TaskResult.Deferred;
            waited = result instanceof TaskResult.Deferred(Wait reason) && reason.isForOtherHosts();
            if (!(result instanceof TaskResult.Succeeded)) {
                return result;
            }
        }
        watch = control.stopwatch();
        try {
            Optional<Entry> cutOff = log.ledger().cutOffAt(place);
            if (cutOff.isPresent()) {
                place = cutOff.get().place();
                pipeline.finish(cutOff.get());
            }
            notifyHandlers();
            return TaskResult.Succeeded.unchanged(ModuleCall.nothing(), ModuleCall.nothing());
        } catch (Failure failure) {
            return fail(failure);
        }
    }

    /** Ends the current iteration with a failure that is not the task's own. */
    public TaskResult fail(Failure failure) {
        return end(place.host(), new TaskResult.Failed(failure, Recourse.NONE));
    }

    private void notifyHandlers() throws Failure {
        Optional<Diagnostic> error = playbook.hasChangedEarlier(task, place.host()) || ResultJudge.notifies(results)
                ? FollowUps.notifyHandlers(evaluation(seen()), true, playbook.values())
                : Optional.empty();
        if (error.isPresent()) {
            place = at(Math.max(0, results.size() - 1), title());
            throw invalidTask(error.get());
        }
    }

    private TaskResult runIteration(CallResolver.Iteration iteration, BatchQueue queue) throws InterruptedException {
        Optional<ResumeDecision.Replay<?>> replay = lookups.hasLostResult()
                ? playbook.beforeEvaluation(
                        at(results.size(), ""), iteration.item(), log.ledger().sincePlan())
                : Optional.empty();
        if (replay.isPresent()) {
            TaskOutcome outcome = replay.get().outcome();
            begin(outcome.place().title(), Optional.of(outcome.invocation()));
            return end(outcome.invocation().on(), new TaskResult.Replayed(outcome));
        }
        CallResolution resolution = iteration.prepare(seenByIteration());
        if (resolution instanceof CallResolution.Ready<?, ?> ready) {
            TaskEvaluation evaluation = evaluation(iteration.bind(seenByIteration()));
            begin(ready.title(), Optional.of(ready.invocation(evaluation, log.machineOf(ready.on()))));
        } else {
            begin(title(), Optional.empty());
        }
        try {
            precheck.before(place, waited);
            return switch (resolution) {
                case CallResolution.Skipped(String condition) -> skip(condition);
                case CallResolution.Later(var names) -> end(place.host(), undefined(String.join(", ", names)));
                case CallResolution.Invalid(Diagnostic error) -> end(place.host(), invalid(iteration, error));
                case CallResolution.Ready<?, ?> ready -> {
                    pauseBetweenIterations(iteration, ready);
                    yield attempts(iteration, ready, queue);
                }
            };
        } catch (Failure failure) {
            return fail(failure);
        }
    }

    private TaskResult attempts(CallResolver.Iteration iteration, CallResolution.Ready<?, ?> first, BatchQueue queue)
            throws Failure, InterruptedException {
        CallResolution.Ready<?, ?> ready = first;
        Optional<Failure> lastFailure = Optional.empty();
        try {
            for (int number = 1; ; number++) {
                TaskEvaluation evaluation =
                        evaluation(iteration.bind(seenByIteration()).withLookups(lookups.forAttempt()));
                AttemptJudge judge = AttemptJudge.of(evaluation, ready, log.secrets());
                TaskResult done = attempt(evaluation, ready, queue);
                TaskResult result = judge(judge, ready, done, number);
                if (result instanceof TaskResult.Deferred(Wait reason)) {
                    return defer(reason);
                }
                if (judge.maxAttempts() > 1) {
                    control.expireObservations(); // a task with `until` is a wait, even if its first attempt passes
                }
                if (!(result instanceof TaskResult.Failed failed)
                        || !failed.recourse().mayRetry()
                        || number >= judge.maxAttempts()) {
                    return end(ready.on(), result);
                }
                // A task that is only polling has not failed.
                lastFailure = Optional.of(failed.failure())
                        .filter(_ -> done instanceof TaskResult.Failed
                                || failed.result().isPresent());
                failed.result().ifPresent(known -> reportResult(known, ModuleCall.nothing()));
                log.progress(
                        place,
                        "attempt " + number + " of " + judge.maxAttempts() + ": "
                                + failed.failure().getMessage());
                control.runInterruptibly(() -> control.pause(judge.delay()));
                if (iteration.prepare(seenByIteration()) instanceof CallResolution.Ready<?, ?> retry) {
                    ready = retry.forRetry();
                }
            }
        } catch (InterruptedException stopped) {
            // A stop request between retries normally ends the run without a rollback. But if an attempt has started a
            // change and failed, the task fails, so that the change is rolled back.
            if (lastFailure.isPresent()
                    && log.ledger().open(place.host()).stream()
                            .anyMatch(entry -> entry.place().equals(place))) {
                throw lastFailure.get();
            }
            throw stopped;
        }
    }

    private <A extends Record, S> TaskResult attempt(
            TaskEvaluation evaluation, CallResolution.Ready<A, S> ready, BatchQueue queue) throws InterruptedException {
        log.clearOutcomeText(place);
        ChangeId id = ChangeId.create(control.settings().run());
        return pipeline.attempt(new Attempt<>(place, playbook.plan(place.play()), evaluation, ready, id), queue);
    }

    private TaskResult judge(AttemptJudge judge, CallResolution.Ready<?, ?> ready, TaskResult done, int number) {
        if (done instanceof TaskResult.Failed(Failure failure, var _, var _)) {
            Optional<Value.MapValue> ignored = judge.judge()
                    .ignoredUnreachable(failure)
                    .filter(_ -> new LostHostRule(log, playbook.plan(place.play())).mayContinue(place, ready));
            if (ignored.isPresent()) {
                return TaskResult.Succeeded.unchanged(ignored.get(), ModuleCall.nothing())
                        .ignoring(failure.what());
            }
        }
        TaskResult result = judge.judge(done, number);
        // The module has succeeded, but the task's keywords say otherwise, as `failed_when` does for a command that
        // exits with 0. The ledger must record the failure, or a resumed run would take the change for finished.
        if (done instanceof TaskResult.Succeeded success
                && !(result instanceof TaskResult.Succeeded judged
                        && judged.ignored().isEmpty())) {
            success.change().ifPresent(log::markFailed);
        }
        return result;
    }

    private TaskResult defer(Wait reason) throws InterruptedException {
        if (reason.isForOtherHosts()) {
            log.progress(
                    place,
                    reason instanceof Wait.HeldBack
                            ? "queued: the leader hands over before its first change, once the other members are done"
                            : "queued: the members of a cluster are interrupted one at a time");
            precheck.beforeWait(place);
        }
        return new TaskResult.Deferred(reason);
    }

    /** A deferred iteration has paused before, and a finished one does nothing now. */
    private void pauseBetweenIterations(CallResolver.Iteration iteration, CallResolution.Ready<?, ?> ready)
            throws Failure, InterruptedException {
        if (task.loopPause().isEmpty()
                || place.iteration() == 0
                || deferred
                || ready.history().finished().isPresent()) {
            return;
        }
        TaskEvaluation evaluation = evaluation(iteration.bind(seenByIteration()));
        Duration pause = AttemptJudge.evaluate(
                        task.loopPause().get(), "`loop_control.pause`", Value.Time.class, evaluation)
                .duration();
        log.progress(place, "pausing for " + DurationText.print(pause) + " (`loop_control.pause`)");
        control.runInterruptibly(() -> control.pause(pause));
    }

    private TaskResult undefined(String names) {
        Failure refusal = Failure.of(Failure.Kind.REFUSED, place.title());
        return lookups.hasRefused()
                ? new TaskResult.Failed(
                        refusal.why(names + " runs only after approval").help("approve it in advance with --yes"),
                        Recourse.NONE)
                : new TaskResult.Failed(
                        refusal.why("undefined on this host: " + names)
                                .help("the task that sets the variable did not run on " + place.host()),
                        Recourse.TOLERATE);
    }

    private TaskResult invalid(CallResolver.Iteration iteration, Diagnostic error) {
        ResultJudge judge = new ResultJudge(evaluation(iteration.bind(seenByIteration())));
        return judge.ignored(error)
                .<TaskResult>map(result -> TaskResult.Succeeded.unchanged(result, ModuleCall.nothing())
                        .ignoring(judge.describe(error)))
                .orElseGet(() -> new TaskResult.Failed(
                        invalidTask(error), error.code().isRescuable() ? Recourse.TOLERATE : Recourse.NONE));
    }

    private Failure invalidTask(Diagnostic error) {
        PlannedOutcome.Blocked blocked = PlannedOutcome.Blocked.by(place.title(), error);
        return Failure.of(Failure.Kind.REFUSED, blocked.what())
                .why(blocked.why())
                .help(blocked.help());
    }

    private void begin(String title, Optional<Invocation> invocation) {
        place = at(results.size(), title);
        watch = control.stopwatch();
        log.emit(new Event.TaskStarted(log.now(), place, invocation));
    }

    private TaskResult skip(String condition) {
        results.add(RegisteredResultBuilder.skipped(task, condition));
        reportEnd(Event.TaskEnd.SKIPPED, condition);
        return TaskResult.Succeeded.unchanged(results.getLast(), ModuleCall.nothing());
    }

    /** Journals how the iteration has ended on the host that it ran on, and keeps its values. */
    private TaskResult end(String on, TaskResult result) {
        return switch (result) {
            case TaskResult.Succeeded success -> succeed(on, success);
            case TaskResult.Failed failed -> fail(failed);
            case TaskResult.Replayed(TaskOutcome outcome) ->
                outcome.failed()
                        .map(failed -> fail(new TaskResult.Failed(
                                failed.failure(),
                                failed.rescuable() ? Recourse.TOLERATE : Recourse.NONE,
                                Optional.of(outcome.result())
                                        .filter(known -> !known.fields().isEmpty()))))
                        .orElseGet(
                                () -> succeed(on, TaskResult.Succeeded.unchanged(outcome.result(), outcome.facts())));
            case TaskResult.Deferred _ -> result;
        };
    }

    private TaskResult succeed(String on, TaskResult.Succeeded success) {
        reportResult(success.result(), success.facts());
        results.add(success.result());
        if (task.results().delegateFacts()) {
            success.facts().fields().forEach((name, value) -> playbook.values().put(on, name, value));
        } else {
            facts.putAll(success.facts().fields());
        }
        success.ignored().ifPresent(failure -> log.report(place, "ignored: " + failure));
        success.message().ifPresent(this::message);
        reportEnd(
                success.changed() ? Event.TaskEnd.CHANGED : Event.TaskEnd.SAME,
                log.consumeOutcomeText(place).orElse(""));
        return success;
    }

    private TaskResult fail(TaskResult.Failed failed) {
        Failure failure = failed.failure();
        results.add(failed.result()
                .orElseGet(
                        () -> RegisteredResultBuilder.failed(AttemptJudge.message(failure), FailedResult.of(failure))));
        // In a block, a run that resumes in the `rescue` or `always` reads the result from the journal.
        if (failed.result().isPresent() || !task.sections().isEmpty()) {
            reportResult(results.getLast(), ModuleCall.nothing());
        }
        Failure masked = log.secrets().mask(failure);
        log.emit(
                new Event.TaskFailed(log.now(), place, masked, failed.recourse().mayTolerate()));
        reportEnd(Event.TaskEnd.FAILED, masked.what());
        return new TaskResult.Failed(masked, failed.recourse());
    }

    private void reportEnd(Event.TaskEnd end, String note) {
        log.emit(new Event.TaskEnded(log.now(), place, end, note, watch.elapsed()));
    }

    private void reportResult(Value.MapValue result, Value.MapValue assigned) {
        maskIfSecret(task.register(), result);
        NamedSecrets.registerResult(task.register(), result, log.secrets());
        assigned.fields().forEach((name, value) -> maskIfSecret(Optional.of(name), value));
        log.emit(new Event.ResultKnown(log.now(), place, result, assigned));
    }

    /**
     * Registers the value for masking if the play declares its name secret. Must run before the
     * value is logged.
     */
    private void maskIfSecret(Optional<String> name, Value value) {
        if (name.filter(play.names().secrets()::contains).isPresent()) {
            SecretTexts.maskAll(value, log.secrets()::add);
        }
    }

    private void message(Module.Message message) {
        String text = switch (message.value()) {
            case Value.Scalar scalar -> log.secrets().mask(scalar.written());
            case Value.Secret _ -> Value.Secret.MASK;
            default -> new ValueJson(log.secrets()).display(message.value());
        };
        log.emit(new Event.Message(log.now(), place, text, message.verbosity()));
    }

    /** Returns the values for later tasks: facts, variables and the registered result. */
    public SequencedMap<String, Value> learnedValues() {
        SequencedMap<String, Value> all = new LinkedHashMap<>(facts);
        task.register()
                .filter(_ -> !evaluation(seen()).keepsRegistered())
                .ifPresent(name -> started.registered(playbook.withInheritedChanges(task, place.host(), results))
                        .ifPresent(v -> all.put(name, v)));
        return all;
    }

    /** Returns the variables that describe the task's failure to a {@code rescue}. */
    public Map<String, Value> failureVariables() {
        return started.failureVariables(results);
    }

    /** Returns the variables visible on the host, including those set by earlier loop iterations. */
    private NameBindings seen() {
        return variables().withLookups(lookups);
    }

    private NameBindings variables() {
        NameBindings before = playbook.values().bindings(place.host());
        return name -> {
            Value fact = facts.get(name);
            return fact == null ? before.find(name) : new NameBindings.Known(fact);
        };
    }

    private NameBindings seenByIteration() {
        return results.isEmpty()
                ? seen()
                : TaskEvaluation.withPreviousResult(task, seen(), Optional.of(results.getLast()));
    }

    private TaskEvaluation evaluation(NameBindings names) {
        return new TaskEvaluation(play, task, playbook.host(place.host()), names);
    }

    private String title() {
        return CallResolver.title(task, evaluation(seen()).names());
    }

    private Place at(int iteration, String title) {
        return new Place(
                place.play(),
                place.task(),
                iteration,
                place.host(),
                log.secrets().mask(title));
    }
}
