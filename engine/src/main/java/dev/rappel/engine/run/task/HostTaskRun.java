package dev.rappel.engine.run.task;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.FailedResult;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Probe;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.ValueJson;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.FollowUps;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.ResumeDecision;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.plan.resolve.TaskLookups;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.registry.Plugin;
import dev.rappel.engine.run.approval.ApprovalCheck;
import dev.rappel.engine.run.approval.Approvals;
import dev.rappel.engine.run.approval.HostPrecheck;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.BatchInterruptions;
import dev.rappel.engine.run.guard.PlayGuards;
import dev.rappel.engine.run.guard.RunGuards;
import dev.rappel.engine.run.guard.TaskGuards;
import dev.rappel.engine.run.state.AttemptResult;
import dev.rappel.engine.run.state.AttemptResult.Recourse;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.HostResult;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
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
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Runs one task on one host: each loop iteration in order, with retries. */
public final class HostTaskRun {
    public interface Factory {
        HostTaskRun create(PlayGuards guards, BatchInterruptions interruptions, Task task, int number, String host);
    }

    private final PlayGuards guards;
    private final BatchInterruptions interruptions;
    private final RunLog log;
    private final RunControl control;
    private final TaskInputs inputs;
    private final RunGuards runGuards;
    private final Approvals approvals;
    private final Play play;
    private final PlayPlan plan;
    private final Task task;
    private final int number;
    private final Host host;
    private final TaskLookups lookups;
    private final TaskEvaluation started;
    private final List<Value.MapValue> results = new ArrayList<>();
    private final SequencedMap<String, Value> facts = new LinkedHashMap<>();

    /** The failure of the current iteration's latest attempt. */
    private Optional<Failure> lastFailure = Optional.empty();

    /** The remaining iterations; empty before the first {@link #run}. */
    private final Deque<CallResolver.Iteration> pendingIterations = new ArrayDeque<>();

    private int nextIteration;

    private boolean rescuable;

    /** Whether the current iteration was deferred. */
    private boolean queued;

    public HostTaskRun(
            RunLog log,
            RunControl control,
            TaskInputs inputs,
            RunGuards runGuards,
            Approvals approvals,
            PlayGuards guards,
            BatchInterruptions interruptions,
            Task task,
            int number,
            String host) {
        this.guards = guards;
        this.interruptions = interruptions;
        this.log = log;
        this.control = control;
        this.inputs = inputs;
        this.runGuards = runGuards;
        this.approvals = approvals;
        this.play = guards.play();
        this.plan = guards.plan();
        this.task = task;
        this.number = number;
        this.host = inputs.host(host);
        this.lookups = new TaskLookups(
                host,
                log.state().plan().resumed().lookups(host, plan.number(), number),
                this::mayRunLookups,
                result -> log.emit(new Event.LookupRan(
                        log.now(), place(nextIteration, task.module().name()), result)),
                log.secrets());
        this.started = evaluation().withFixedItems();
    }

    /** A plan without pending work runs without approval, and a loop is evaluated even if its task is skipped. */
    private boolean mayRunLookups() {
        Plan approved = log.state().plan();
        return !control.settings().unapproved()
                && (approved.hasPendingWork() || approved.mayChangeOnFailure())
                && !new TaskEvaluation(play, task, host, variables()).isSkippedEntirely();
    }

    /** Returns the values for later tasks: facts, variables and the registered result. */
    public SequencedMap<String, Value> learnedValues() {
        SequencedMap<String, Value> all = new LinkedHashMap<>(facts);
        task.register()
                .filter(_ -> !evaluation().keepsRegistered())
                .ifPresent(name -> started.registered(results).ifPresent(v -> all.put(name, v)));
        return all;
    }

    /** Whether the task has failed in a way that a {@code rescue} may handle. */
    public boolean isRescuable() {
        return rescuable;
    }

    /** Returns the variables that describe the task's failure to a {@code rescue}. */
    public Map<String, Value> failureVariables() {
        return started.failureVariables(results);
    }

    /**
     * Runs all iterations. After {@link HostResult.Deferred}, the next call continues with the
     * deferred one.
     */
    public HostResult run() throws InterruptedException {
        if (pendingIterations.isEmpty()) {
            pendingIterations.addAll(inputs.calls().iterations(play, task, host, seen()));
        }
        for (; !pendingIterations.isEmpty(); pendingIterations.remove(), nextIteration++) {
            control.stop().check();
            HostResult result = runIteration(nextIteration, pendingIterations.element());
            queued = result instanceof HostResult.Deferred;
            if (!(result instanceof HostResult.Succeeded)) {
                return result;
            }
        }
        return awaitResumedMembers().orElseGet(this::notifyHandlers);
    }

    /** Waits for the members that a killed run has interrupted, since this task may have had nothing left to do. */
    private Optional<HostResult> awaitResumedMembers() throws InterruptedException {
        List<Entry> open =
                log.state().plan().resumed().isResumed() ? log.ledger().open(host.name()) : List.of();
        if (open.isEmpty()
                || log.ledger().isOwn(open.getLast())
                || !open.getLast().place().isInTask(plan.number(), number)) {
            return Optional.empty();
        }
        Place place = open.getLast().place();
        TimeSource.Stopwatch watch = control.time().stopwatch();
        try {
            TaskGuards services = new TaskGuards(log, runGuards, guards, interruptions, task, place);
            services.awaitMembers();
            for (Entry change : log.ledger().awaited(host.name())) {
                if (change.id() == open.getLast().id()) {
                    new RestartedMemberCheck(services).verify(change);
                }
            }
            return Optional.empty();
        } catch (Failure failure) {
            return Optional.of(failed(place, failure, watch));
        }
    }

    private HostResult notifyHandlers() {
        if (!inputs.calls().isChangedEarlier(task, host.name()) && !ResultJudge.notifies(results)) {
            return new HostResult.Succeeded();
        }
        return FollowUps.notifyHandlers(evaluation(), true, inputs.values())
                .map(error -> {
                    Place place = place(
                            Math.max(0, nextIteration - 1),
                            CallResolver.title(task, evaluation().names()));
                    return failed(
                            place, invalidTask(place, error), control.time().stopwatch());
                })
                .orElseGet(HostResult.Succeeded::new);
    }

    private Place place(int iteration, String title) {
        return new Place(
                plan.number(), number, iteration, host.name(), log.secrets().mask(title));
    }

    /** Returns the variables visible on the host, including those set by earlier loop iterations. */
    private NameBindings seen() {
        return variables().withLookups(lookups);
    }

    private NameBindings variables() {
        NameBindings before = inputs.values().bindings(host.name());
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

    private HostPrecheck precheck() {
        return approvals.precheck(play, plan, guards.partitions(), host);
    }

    private TaskEvaluation evaluation() {
        return new TaskEvaluation(play, task, host, seen());
    }

    /**
     * Returns the outcome of an iteration that the run being resumed has finished, if evaluating it again would repeat a
     * lookup. It is not used if it lacks a secret for later tasks, or if this run has changed the host since.
     */
    private Optional<TaskOutcome> finishedWithLostLookup(int index, String item) {
        if (!lookups.hasLostResult()) {
            return Optional.empty();
        }
        List<Entry> changes =
                log.ledger().all().stream().filter(log.ledger()::isOwn).toList();
        return inputs.calls().beforeEvaluation(place(index, ""), item, changes).map(ResumeDecision.Replay::outcome);
    }

    private HostResult runIteration(int index, CallResolver.Iteration iteration) throws InterruptedException {
        Optional<TaskOutcome> finished = finishedWithLostLookup(index, iteration.item());
        if (finished.isPresent()) {
            Place place = place(index, finished.get().place().title());
            log.emit(new Event.TaskStarted(
                    log.now(), place, Optional.of(finished.get().invocation())));
            return replay(
                    place,
                    finished.get().invocation().on(),
                    finished.get(),
                    control.time().stopwatch());
        }
        CallResolution resolution = iteration.prepare(seenByIteration());
        String title = resolution instanceof CallResolution.Ready<?, ?> ready
                ? ready.title()
                : CallResolver.title(task, evaluation().names());
        Place place = place(index, title);
        TimeSource.Stopwatch watch = control.time().stopwatch();
        log.emit(new Event.TaskStarted(
                log.now(),
                place,
                resolution instanceof CallResolution.Ready<?, ?> ready
                        ? Optional.of(invocation(ready))
                        : Optional.empty()));
        control.background().phase(host.name(), place.title(), task.module().name(), plan.rolls());
        try {
            if (!log.ledger().isHandlingFailure(host.name())) {
                precheck().before(place, queued);
            }
        } catch (Failure drifted) {
            return failed(place, drifted, watch);
        }
        return switch (resolution) {
            case CallResolution.Skipped(String condition) -> {
                results.add(RegisteredResultBuilder.skipped(task, condition));
                end(place, Event.TaskEnd.SKIPPED, condition, watch);
                yield new HostResult.Succeeded();
            }
            case CallResolution.Later(var names)
            when lookups.hasRefused() ->
                failed(
                        place,
                        Failure.of(Failure.Kind.REFUSED, place.title())
                                .why(String.join(", ", names) + " runs only after approval")
                                .help("approve it in advance with --yes"),
                        watch);
            case CallResolution.Later(var names) ->
                failedRescuably(
                        place,
                        Failure.of(Failure.Kind.REFUSED, place.title())
                                .why("undefined on this host: " + String.join(", ", names))
                                .help("the task that sets the variable did not run on " + host.name()),
                        Optional.empty(),
                        watch);
            case CallResolution.Invalid(Diagnostic diagnostic) -> endInvalid(place, iteration, diagnostic, watch);
            case CallResolution.Ready<?, ?> ready -> {
                try {
                    pauseBetweenIterations(place, iteration, ready);
                } catch (Failure invalid) {
                    yield failed(place, invalid, watch);
                }
                yield runAttempts(place, iteration, ready, watch);
            }
        };
    }

    /** A deferred iteration has paused before, and one that an earlier run has finished does nothing now. */
    private void pauseBetweenIterations(Place place, CallResolver.Iteration iteration, CallResolution.Ready<?, ?> ready)
            throws Failure, InterruptedException {
        if (task.loopPause().isEmpty()
                || place.iteration() == 0
                || queued
                || ready.history().finished().isPresent()) {
            return;
        }
        TaskEvaluation evaluation = new TaskEvaluation(play, task, host, iteration.bind(seenByIteration()));
        Duration pause = AttemptJudge.evaluate(
                        task.loopPause().get(), "`loop_control.pause`", Value.Time.class, evaluation)
                .duration();
        log.progress(place, "pausing for " + DurationText.print(pause) + " (`loop_control.pause`)");
        pause(pause);
    }

    private void pause(Duration duration) throws InterruptedException {
        boolean _ = control.stop().interruptibly(() -> {
            control.time().pause(duration);
            return true;
        });
    }

    private HostResult endInvalid(
            Place place, CallResolver.Iteration iteration, Diagnostic error, TimeSource.Stopwatch watch) {
        ResultJudge judge = new ResultJudge(new TaskEvaluation(play, task, host, iteration.bind(seenByIteration())));
        Optional<Value.MapValue> ignored = judge.ignored(error);
        if (ignored.isEmpty()) {
            return error.code().isRescuable()
                    ? failedRescuably(place, invalidTask(place, error), Optional.empty(), watch)
                    : failed(place, invalidTask(place, error), watch);
        }
        reportIgnored(place, ignored.get(), judge.describe(error), watch);
        return new HostResult.Succeeded();
    }

    private Invocation invocation(CallResolution.Ready<?, ?> ready) {
        Set<Invocation.Trait> traits = EnumSet.noneOf(Invocation.Trait.class);
        Record arguments = ready.call().args();
        if (!ready.mayChangeHost()) {
            traits.add(Invocation.Trait.READ_ONLY);
        }
        if (arguments instanceof Probe probe
                ? probe.checksService()
                : task.retry().isPresent() || (!ready.mayChangeHost() && ServiceClient.isIn(arguments.getClass()))) {
            traits.add(Invocation.Trait.PROBE);
        }
        if (task.register().isPresent()) {
            traits.add(Invocation.Trait.REGISTERS);
        }
        if (task.results().format().selectsHosts()) {
            traits.add(Invocation.Trait.SELECTS_HOSTS);
        }
        if (ready.module().choosesPhase()) {
            traits.add(Invocation.Trait.CHOOSES_PHASE);
        }
        return new Invocation(
                Optional.of(ready.identity().item()),
                Optional.of(ready.identity().digest().get()),
                ready.on(),
                runGuards.machines().of(ready.on()),
                ready.privileges(),
                traits);
    }

    private static Failure invalidTask(Place place, Diagnostic diagnostic) {
        return Failure.of(Failure.Kind.REFUSED, place.title())
                .why(diagnostic.title()
                        + diagnostic.span().map(s -> " (" + s.at() + ")").orElse(""))
                .help(String.join("; ", diagnostic.helps()));
    }

    private HostResult runAttempts(
            Place place, CallResolver.Iteration iteration, CallResolution.Ready<?, ?> ready, TimeSource.Stopwatch watch)
            throws InterruptedException {
        lastFailure = Optional.empty();
        try {
            return repeat(place, iteration, ready, watch);
        } catch (InterruptedException stopped) {
            // Stopped between retries: if an attempt started a change and failed, the task has
            // failed. A task that
            // was only polling has not.
            boolean started = log.ledger().open(host.name()).stream()
                    .anyMatch(entry -> entry.place().equals(place));
            if (lastFailure.isEmpty() || !started) {
                throw stopped;
            }
            return failed(place, lastFailure.get(), watch);
        }
    }

    private HostResult repeat(
            Place place, CallResolver.Iteration iteration, CallResolution.Ready<?, ?> first, TimeSource.Stopwatch watch)
            throws InterruptedException {
        CallResolution.Ready<?, ?> ready = first;
        for (int n = 1; ; n++) {
            AttemptJudge judge;
            try {
                NameBindings names = iteration.bind(seenByIteration()).withLookups(lookups.forAttempt());
                judge = AttemptJudge.of(new TaskEvaluation(play, task, host, names), ready, log.secrets());
            } catch (Failure invalid) {
                return failed(place, invalid, watch);
            }
            int maxAttempts = judge.maxAttempts();
            AttemptResult done = attempt(place, ready, judge.judge());
            if (done instanceof AttemptResult.Failed lost
                    && ignoreLoss(place, ready, judge.judge(), lost.failure(), watch)) {
                return new HostResult.Succeeded();
            }
            AttemptJudge.Outcome outcome = judge.judge(done, n);
            if (done instanceof AttemptResult.Succeeded success
                    && (outcome.ignored().isPresent() || outcome.attempt() instanceof AttemptResult.Failed)) {
                success.begun().ifPresent(log::markFailed);
            }
            lastFailure = (done instanceof AttemptResult.Failed
                                    || outcome.failedResult().isPresent())
                            && outcome.attempt() instanceof AttemptResult.Failed failed
                    ? Optional.of(failed.failure())
                    : Optional.empty();
            switch (outcome.attempt()) {
                case AttemptResult.Succeeded success -> {
                    outcome.ignored()
                            .ifPresent(failure -> message(
                                    place, new Module.Message(new Value.Text("ignored: " + failure.getMessage()), 0)));
                    reportSuccess(place, ready.on(), success, watch);
                    return new HostResult.Succeeded();
                }
                case AttemptResult.Replayed(TaskOutcome recorded) -> {
                    return replay(place, ready.on(), recorded, watch);
                }
                case AttemptResult.Deferred _ -> {
                    log.progress(
                            place,
                            interruptions.isHeldBack(host.name())
                                    ? "queued: the leader hands over before its first change, once the other members are done"
                                    : "queued: the members of a cluster are interrupted one at a time");
                    precheck().beforeWait(place);
                    return new HostResult.Deferred();
                }
                case AttemptResult.Failed(Failure failure, Recourse recourse) -> {
                    outcome.failedResult().ifPresent(result -> reportResult(place, result, ModuleCall.nothing()));
                    if (!recourse.mayRetry() || n >= maxAttempts) {
                        return recourse.mayTolerate()
                                ? failedRescuably(place, failure, outcome.failedResult(), watch)
                                : failed(place, failure, watch);
                    }
                    log.progress(place, "attempt " + n + " of " + maxAttempts + ": " + failure.getMessage());
                }
            }
            pause(judge.delay());
            if (iteration.prepare(seenByIteration()) instanceof CallResolution.Ready<?, ?> retry) {
                ready = retry.forRetry();
            }
        }
    }

    /** Ends the iteration if its host is unreachable and the task may ignore that, and returns whether it has. */
    private boolean ignoreLoss(
            Place place,
            CallResolution.Ready<?, ?> ready,
            ResultJudge judge,
            Failure failure,
            TimeSource.Stopwatch watch) {
        Optional<Value.MapValue> result =
                judge.ignoredUnreachable(failure).filter(_ -> new LostHostRule(log, plan).mayContinue(place, ready));
        result.ifPresent(ignored -> reportIgnored(place, ignored, failure.what(), watch));
        return result.isPresent();
    }

    private void reportIgnored(Place place, Value.MapValue result, String why, TimeSource.Stopwatch watch) {
        Module.Message message = new Module.Message(new Value.Text("ignored: " + why), 0);
        reportSuccess(
                place,
                host.name(),
                new AttemptResult.Succeeded(
                        result, false, ModuleCall.nothing(), Optional.of(message), Optional.empty()),
                watch);
    }

    private <A extends Record, S> AttemptResult attempt(
            Place place, CallResolution.Ready<A, S> ready, ResultJudge judge) throws InterruptedException {
        if (!task.results().ignoreUnreachable().isEmpty()
                && ready.mayChangeHost()
                && !ready.history().hasEnded()) {
            try {
                // A command has no observation, so its act would be compared with the plan before any connection.
                var _ = guards.host(place, ready.on(), ready.privileges());
            } catch (Failure failure) {
                if (failure.kind() == Failure.Kind.UNREACHABLE) {
                    return new AttemptResult.Failed(failure, Recourse.NONE);
                }
            }
        }
        PlayGuardTasks playGuard = new PlayGuardTasks(inputs, guards, place);
        TaskGuards services = new TaskGuards(log, runGuards, guards, interruptions, task, place);
        ApprovalCheck approval = new ApprovalCheck(log, approvals, plan, number, place.iteration(), host.name(), ready);
        try (HostAliases.Hold _ = runGuards.machines().take(ready)) {
            return new ModuleCallRun<>(
                            log,
                            control,
                            inputs,
                            runGuards,
                            place,
                            ready,
                            approval,
                            judge.hidesResult()
                                    || task.register()
                                            .filter(play.names().secrets()::contains)
                                            .isPresent(),
                            task.register(),
                            playGuard,
                            services,
                            new EarlyHandover(log, control, services, ready, judge, precheck(), playGuard))
                    .attempt();
        } catch (RuntimeException | LinkageError bug) {
            // A bug in a module must not prevent the rollback of its changes.
            return new AttemptResult.Failed(
                    Failure.of(
                                    Failure.Kind.FAILED,
                                    "internal error in "
                                            + Plugin.blame(bug)
                                                    .orElse("module "
                                                            + task.module().name()))
                            .why(String.valueOf(bug))
                            .help("please report this bug and attach the log of this run")
                            .cause(bug),
                    Recourse.NONE);
        }
    }

    private HostResult replay(Place place, String on, TaskOutcome recorded, TimeSource.Stopwatch watch) {
        if (recorded.failed().isEmpty()) {
            reportSuccess(
                    place,
                    on,
                    new AttemptResult.Succeeded(
                            recorded.result(), false, recorded.facts(), Optional.empty(), Optional.empty()),
                    watch);
            return new HostResult.Succeeded();
        }
        TaskOutcome.Failed failed = recorded.failed().get();
        Optional<Value.MapValue> result =
                Optional.of(recorded.result()).filter(known -> !known.fields().isEmpty());
        result.ifPresent(known -> reportResult(place, known, ModuleCall.nothing()));
        return failed.rescuable()
                ? failedRescuably(place, failed.failure(), result, watch)
                : failed(place, failed.failure(), result, watch);
    }

    private void reportSuccess(Place place, String on, AttemptResult.Succeeded success, TimeSource.Stopwatch watch) {
        reportResult(place, success.result(), success.facts());
        results.add(success.result());

        if (task.results().delegateFacts()) {
            success.facts().fields().forEach((name, value) -> inputs.values().put(on, name, value));
        } else {
            facts.putAll(success.facts().fields());
        }
        success.message().ifPresent(m -> message(place, m));
        end(
                place,
                success.changed() ? Event.TaskEnd.CHANGED : Event.TaskEnd.SAME,
                log.outcomes().take(place).orElse(""),
                watch);
    }

    private void reportResult(Place place, Value.MapValue result, Value.MapValue assigned) {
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

    private void message(Place place, Module.Message message) {
        String text = switch (message.value()) {
            case Value.Scalar scalar -> log.secrets().mask(scalar.written());
            case Value.Secret _ -> Value.Secret.MASK;
            default -> new ValueJson(log.secrets()).display(message.value());
        };
        log.emit(new Event.Message(log.now(), place, text, message.verbosity()));
    }

    private void end(Place place, Event.TaskEnd end, String note, TimeSource.Stopwatch watch) {
        log.emit(new Event.TaskEnded(log.now(), place, end, note, watch.elapsed()));
    }

    /** Ends with a failure of the task itself, as opposed to a guard's refusal, an unapproved act or a lost host. */
    private HostResult failedRescuably(
            Place place, Failure failure, Optional<Value.MapValue> result, TimeSource.Stopwatch watch) {
        rescuable = true;
        return failed(place, failure, result, watch);
    }

    private HostResult failed(Place place, Failure failure, TimeSource.Stopwatch watch) {
        return failed(place, failure, Optional.empty(), watch);
    }

    /** @param result the result, if it has been reported */
    private HostResult failed(
            Place place, Failure failure, Optional<Value.MapValue> result, TimeSource.Stopwatch watch) {
        results.add(result.orElseGet(
                () -> RegisteredResultBuilder.failed(AttemptJudge.message(failure), FailedResult.of(failure))));
        if (result.isEmpty() && !task.sections().isEmpty()) {
            // A run that resumes in the block's `rescue` or `always` reads it from the journal.
            reportResult(place, results.getLast(), ModuleCall.nothing());
        }
        Failure masked = log.secrets().mask(failure);
        approvals.recordFailure(place, failure);
        log.emit(new Event.TaskFailed(log.now(), place, masked, isRescuable()));
        end(place, Event.TaskEnd.FAILED, masked.what(), watch);
        return new HostResult.Failed(host.name(), masked);
    }
}
