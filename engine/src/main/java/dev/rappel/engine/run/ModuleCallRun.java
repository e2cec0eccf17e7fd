package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ChangeId;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.ActSignature;
import dev.rappel.engine.plan.CallResolution;
import dev.rappel.engine.plan.HostObserver;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.plan.PrecedingAct;
import dev.rappel.engine.plan.RegisteredResultBuilder;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.locks.Lock;

/**
 * Runs one module call on a host. Observes the host and compares the required acts with the plan. For each act,
 * checks the guard, writes the journal and performs the act. Finally, observes the host again to verify the result.
 */
final class ModuleCallRun<A extends Record, S> {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** How long to retry observing a host after it has reconnected. */
    private static final Duration OBSERVE_TIMEOUT = Duration.ofSeconds(30);

    private final RunContext context;
    private final HostPartitions partitions;
    private final Event.TaskPlace place;
    private final CallResolution.Ready<A, S> ready;
    private final Module<A, S> module;
    private final ApprovalCheck approval;
    private final boolean shared;
    private final boolean secretResult;
    private final GuardCheck guardCheck;
    private final PlayGuardTasks guard;
    private final TaskGuards services;
    private final ChangeId changeId;
    private ModuleCall<A> call;
    private boolean changed;
    private boolean exclusive;
    private Optional<StartedChange> startedChange = Optional.empty();

    ModuleCallRun(
            RunContext context,
            HostPartitions partitions,
            Event.TaskPlace place,
            CallResolution.Ready<A, S> ready,
            ApprovalCheck approval,
            boolean secretResult,
            PlayGuardTasks guard,
            TaskGuards services) {
        this.guard = guard;
        this.services = services;
        this.context = context;
        this.partitions = partitions;
        this.place = place;
        this.ready = ready;
        this.module = ready.module();
        this.approval = approval;
        this.shared = services.isShared();
        this.secretResult = secretResult;
        this.exclusive = !shared;
        this.guardCheck = new GuardCheck(services, ready);
        this.call = ready.call();
        this.changeId = ChangeId.create(context.settings().run());
    }

    AttemptResult attempt() throws InterruptedException {
        context.outcomes().discard(place);
        S state;
        try {
            Optional<CallResolution.Ready.Recalled<A, S>> recalled =
                    ready.finished().isEmpty()
                            ? Optional.empty()
                            : ready.recall(
                                    context.changes().done(ready.on()).stream()
                                            .flatMap(change -> change.acts().stream()
                                                    .map(act -> new PrecedingAct(
                                                            change.place().host(),
                                                            change.place().play(),
                                                            act)))
                                            .toList(),
                                    done -> retryOnce(() -> context.stop()
                                            .interruptibly(() -> HostObserver.at(this::host, module.observe(done)))));
            if (recalled.isPresent()) {
                call = recalled.get().ready().call();
                return succeeded(recalled.get().state());
            }
            state = observeInterruptibly();
        } catch (Failure failure) {
            return new AttemptResult.Failed(
                    failure, failure.kind() != Failure.Kind.UNREACHABLE, failure.kind() == Failure.Kind.FAILED);
        }
        return switch (module.diff(state, call)) {
            case Change.None<S>() -> {
                if ((shared || context.machines().hasSeveralNames(ready.on())) && startedChange.isEmpty()) {
                    context.changes().found(place.host(), ready);
                }
                yield succeeded(state);
            }
            case Change.Blocked<S>(String why, String help, Change.Lifted lifted) ->
                new AttemptResult.Failed(
                        Failure.of(Failure.Kind.REFUSED, ready.title()).why(why).help(help),
                        lifted != Change.Lifted.NEVER,
                        true);
            case Change.Some<S> some
            when mayConflict(some.acts()) -> attemptUnderLock(some.acts().getFirst());
            case Change.Some<S> some -> {
                try (guardCheck) {
                    yield change(state, some);
                }
            }
        };
    }

    /**
     * Whether tasks of other hosts may be changing the same resource. Arbitrary commands can run
     * for a long time, so they are serialized only if they create, remove or interrupt something.
     */
    private boolean mayConflict(List<Act> acts) {
        return !exclusive
                && switch (acts.getFirst().kind()) {
                    case CREATE, REMOVE, INTERRUPT -> true;
                    case CHANGE -> !ready.changesAnything(acts);
                    case CHECK, ASK -> false;
                };
    }

    /** Takes the resource's lock, then observes again to see what is left to do. */
    private AttemptResult attemptUnderLock(Act act) throws InterruptedException {
        Lock lock = context.targetLocks().of(ready.on(), act);
        lock.lockInterruptibly();
        try {
            exclusive = true;
            return attempt();
        } finally {
            lock.unlock();
        }
    }

    private TaskHostAccess host() throws Failure, InterruptedException {
        return TaskHostAccess.hosts(context, partitions, place, ready.on(), ready.privileges())
                .hidingOutput(secretResult || !call.secret().isEmpty());
    }

    private S observeInterruptibly() throws Failure, InterruptedException {
        return retryOnce(() -> context.stop().interruptibly(this::observe));
    }

    private S observe() throws Failure, InterruptedException {
        return HostObserver.at(this::host, module.observe(call));
    }

    /**
     * Retries an observation once if the host is unreachable, as the connection may have just
     * broken.
     */
    private static <S> S retryOnce(StopRequest.Wait<S, Failure> observation) throws Failure, InterruptedException {
        try {
            return observation.end();
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return observation.end();
        }
    }

    private AttemptResult succeeded(S state) {
        SequencedMap<String, Value> names =
                new LinkedHashMap<>(module.facts(state).fields());
        names.putAll(module.variables(state, call).fields());
        return new AttemptResult.Succeeded(
                RegisteredResultBuilder.of(module.result(state, call), changed || ready.changedEarlier()),
                changed,
                new Value.MapValue(names),
                module.message(state, call),
                startedChange);
    }

    private AttemptResult change(S before, Change.Some<S> some) throws InterruptedException {
        List<Act> unapproved = approval.unapproved(some.acts());
        if (!unapproved.isEmpty()) {
            return new AttemptResult.Failed(approval.refusal(unapproved), false);
        }
        try {
            if (!guardCheck.requestTurn(some.acts())) {
                return new AttemptResult.Deferred();
            }
        } catch (Failure failure) {
            return failed(failure);
        }
        Undo undo = changeId.bind(module.undo(before, call, some));
        StartedChange inProgress = new StartedChange(services, ready, undo, earlier -> differs(some.acts(), earlier));
        startedChange = Optional.of(inProgress);
        context.emit(new Event.ChangeStarted(
                context.now(),
                place,
                ready.on(),
                module.spec().name(),
                ready.privileges().user(),
                some.acts(),
                undo));
        for (int i = 0; i < some.acts().size(); i++) {
            context.stop().check();
            Optional<AttemptResult> failed = act(i, some.acts(), inProgress);
            if (failed.isPresent()) {
                return failed.get();
            }
        }
        AttemptResult verified = verify();
        if (verified instanceof AttemptResult.Failed(Failure failure, boolean _, boolean _)
                && failure.kind() == Failure.Kind.FAILED) {
            inProgress.markFailed();
        }
        return verified;
    }

    /**
     * Returns the journal record that lets a resumed run skip this change. If the task registers a secret, the result
     * is withheld, because it has not been registered for masking yet.
     */
    private Event.Receipt receipt() {
        Value.MapValue done = call.done().orElseGet(ModuleCall::nothing);
        SequencedMap<String, Value> fields = new LinkedHashMap<>(done.fields());
        if (secretResult) {
            fields.replaceAll((_, value) -> new Value.Secret(value));
        }
        return new Event.Receipt(ready.arguments().get(), new Value.MapValue(fields));
    }

    /** Returns how the host differs from its state before these acts; empty if it was restored. */
    private Optional<String> differs(List<Act> planned, List<Act> earlier) throws Failure, InterruptedException {
        S seen = HostObserver.at(this::host, module.observe(ready.call()));
        // Earlier changes are rolled back too, but these acts were planned with them in place.
        S then = module.predict(seen, ready.call(), earlier);
        return switch (module.diff(then, ready.call())) {
            case Change.None<S>() -> Optional.of("the task's change is still in place");
            // The results of earlier tasks were rolled back with their changes.
            case Change.Blocked<S>(String why, String _, var lifted) ->
                lifted != Change.Lifted.NEVER && !earlier.isEmpty() ? Optional.empty() : Optional.of(why);
            case Change.Some<S>(List<Act> fresh, S _, var _) ->
                fresh.size() == planned.size()
                                && planned.stream().allMatch(p -> fresh.stream().anyMatch(f -> isSame(p, f)))
                        ? Optional.empty()
                        : Optional.of("the task would now make different changes: "
                                + String.join(
                                        "; ", fresh.stream().map(Act::line).toList()));
        };
    }

    /**
     * Whether two acts are equivalent. Their steps are ignored, because steps may name users and groups that the
     * rollback has removed.
     */
    private static boolean isSame(Act one, Act other) {
        return ActSignature.sameTarget(one, other)
                && one.difference().equals(other.difference())
                && one.details().equals(other.details());
    }

    /** Performs one act; returns empty on success. */
    private Optional<AttemptResult> act(int number, List<Act> acts, StartedChange inProgress)
            throws InterruptedException {
        Act act = acts.get(number);
        boolean changes = act.kind().changes();
        TimeSource.Stopwatch watch = context.time().stopwatch();
        try {
            // Connect before the guard check: a verdict would be stale after waiting for a
            // reconnect.
            TaskHostAccess host = host().applying(changeId);
            if (act.disrupts()) {
                Optional<AttemptResult> denied =
                        guarded(host.interrupting(guardCheck.membersOf(act)), number, act, inProgress);
                if (denied.isPresent()) {
                    return denied;
                }
            } else {
                begin(number, act, inProgress);
                done(changes ? module.act(host, call, act) : retryOnce(() -> runCheck(act)));
            }
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.FAILED) {
                inProgress.markFailed();
                if (guardCheck.membersOf(act).isEmpty()
                        && inProgress.interruptedMembers().isEmpty()) {
                    return Optional.of(new AttemptResult.Failed(failure, true, true));
                }
            }
            if (!inProgress.acts().contains(act) || failure.kind() != Failure.Kind.UNREACHABLE) {
                return Optional.of(failed(failure));
            }
            Optional<Failure> lost = afterLoss(failure, inProgress);
            if (lost.isPresent()) {
                return Optional.of(new AttemptResult.Failed(lost.get(), false));
            }
        }
        changed |= changes;
        boolean last = changes
                && acts.stream()
                        .skip(number + 1L)
                        .noneMatch(later -> later.kind().changes());
        Event ended = new Event.ActEnded(
                context.now(),
                place,
                number,
                act,
                false,
                watch.elapsed(),
                last ? Optional.of(receipt()) : Optional.empty(),
                changes ? context.outcomes().take(place) : Optional.empty());
        if (!changes) {
            context.emit(ended);
            return Optional.empty();
        }
        try {
            context.emitDurably(ended);
            guardCheck.awaitMembers(act, inProgress);
            return Optional.empty();
        } catch (Failure failure) {
            return Optional.of(new AttemptResult.Failed(failure, false));
        }
    }

    private void begin(int number, Act act, StartedChange inProgress) throws Failure {
        Event started = new Event.ActStarted(context.now(), place, number, act, false);
        if (!act.kind().changes()) {
            context.emit(started);
            return;
        }
        context.outcomes().discard(place);
        context.emitDurably(started);
        if (inProgress.acts().isEmpty()) {
            context.changes().begin(place.host(), inProgress);
        }
        inProgress.add(act);
    }

    /** Performs a disruptive act while the guard's verdict is valid; returns empty on success. */
    private Optional<AttemptResult> guarded(TaskHostAccess host, int number, Act act, StartedChange inProgress)
            throws Failure, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            GuardVerdictExpiry expiry = GuardVerdictExpiry.from(host, attempt, act.steps());
            Optional<AttemptResult> denied = guardCheck.check(
                    number,
                    act,
                    inProgress,
                    () -> retryOnce(() -> guardVerdict(act)),
                    remedy -> module.act(host(), call, remedy));
            if (denied.isPresent()) {
                return denied;
            }
            begin(number, act, inProgress);
            try {
                done(module.act(guardCheck.isExclusive() ? host.allowed(expiry) : host, call, act));
                return Optional.empty();
            } catch (Failure failure) {
                if (!expiry.isExpired()) {
                    throw failure;
                }
                refused(number, act, inProgress);
                if (attempt == GuardVerdictExpiry.MAX_ATTEMPTS) {
                    return Optional.of(new AttemptResult.Failed(expiry.tooSlow(ready.title()), false));
                }
                host.reportProgress(expiry.retryMessage());
            }
        }
    }

    /** Records that the host rejected an act without running any of it. */
    private void refused(int number, Act act, StartedChange inProgress) throws Failure {
        context.emitDurably(new Event.ActRefused(context.now(), place, number));
        inProgress.refused(act);
        if (inProgress.acts().isEmpty()) {
            context.changes().notBegun(place.host(), inProgress);
        }
    }

    private GuardVerdict guardVerdict(Act act) throws Failure, InterruptedException {
        return context.stop().interruptibly(() -> guard.verdict(() -> module.guard(host(), call, act)));
    }

    private Value.MapValue runCheck(Act act) throws Failure, InterruptedException {
        return context.stop().interruptibly(() -> module.act(host(), call, act));
    }

    private static AttemptResult failed(Failure failure) {
        return new AttemptResult.Failed(
                failure, failure.kind() == Failure.Kind.FAILED || failure.kind() == Failure.Kind.REFUSED);
    }

    /**
     * Reconnects after a lost connection and checks whether the act completed.
     *
     * @return the failure, or empty if the act completed
     */
    private Optional<Failure> afterLoss(Failure loss, StartedChange inProgress) throws InterruptedException {
        ConnectionLoss connectionLoss = new ConnectionLoss(ready.title(), ready.on(), loss);
        new Reconnector(context, place, ready.on()).markLost(loss);
        try {
            HostAccess _ = host();
        } catch (Failure error) {
            return Optional.of(connectionLoss.afterFailedReconnect(inProgress, error));
        }
        if (converges()) {
            return Optional.empty();
        }
        return Optional.of(connectionLoss.afterReconnect(inProgress));
    }

    /**
     * Whether the host reaches the desired state within the module's settling time. A booting host
     * may still be starting the service that the act was meant to start.
     */
    private boolean converges() throws InterruptedException {
        TimeSource.Stopwatch watch = context.time().stopwatch();
        Duration given = OBSERVE_TIMEOUT;
        boolean reported = false;
        while (true) {
            try {
                S now = observe();
                if (module.diff(now, call) instanceof Change.None<S>) {
                    return true;
                }
                given = module.settlingTime(now, call);
            } catch (Failure ignored) {
                // A booting host may not be observable yet; if it never is, the act counts as
                // incomplete.
            }
            if (watch.elapsed().compareTo(given) >= 0) {
                return false;
            }
            if (!reported) {
                reported = true;
                context.emit(new Event.Progress(
                        context.now(),
                        place,
                        ready.on()
                                + " is reachable again; waiting up to "
                                + DurationText.print(given)
                                + " for running commands to finish"));
            }
            context.time().pause(POLL_INTERVAL);
        }
    }

    private void done(Value.MapValue given) {
        SequencedMap<String, Value> all = new LinkedHashMap<>();
        call.done().ifPresent(d -> all.putAll(d.fields()));
        all.putAll(given.fields());
        call = call.done(new Value.MapValue(all));
    }

    private AttemptResult verify() throws InterruptedException {
        S after;
        try {
            // Not interruptible by a stop request, so that a completed change is recorded as
            // complete.
            after = retryOnce(this::observe);
        } catch (Failure failure) {
            return new AttemptResult.Failed(failure, failure.kind() == Failure.Kind.FAILED);
        }
        return switch (module.diff(after, call)) {
            case Change.None<S>() -> {
                startedChange.ifPresent(o -> o.started(started(after)));
                yield succeeded(after);
            }
            case Change.Some<S> some ->
                notConverged(
                        "the change did not persist; still pending: " + lines(some.acts()),
                        "check whether another tool (configuration management, a timer) reverts it");
            case Change.Blocked<S>(String why, String help, var _) -> notConverged(why, help);
        };
    }

    private static String lines(List<Act> acts) {
        return String.join("; ", acts.stream().map(Act::line).toList());
    }

    private Optional<StartedChange.Started> started(S after) {
        return module.process(after, call).map(name -> new StartedChange.Started(name, this::running));
    }

    private StartedChange.Running running() throws Failure, InterruptedException {
        S now = retryOnce(this::observe);
        return new StartedChange.Running(
                module.process(now, call),
                module.diff(now, call) instanceof Change.Blocked<S>(String why, String help, var _)
                        ? Optional.of(Failure.of(Failure.Kind.FAILED, place.title())
                                .why(why)
                                .help(help))
                        : Optional.empty());
    }

    private AttemptResult notConverged(String why, String help) {
        return new AttemptResult.Failed(
                Failure.of(Failure.Kind.FAILED, ready.title() + " ran, but the host is not in the desired state")
                        .why(why)
                        .help(help),
                true);
    }
}
