package dev.rappel.engine.run.task;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.ChangeId;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FailedResult;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.ImpliedDisruptions;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.PrecedingAct;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.Resumption;
import dev.rappel.engine.run.access.GuardVerdictExpiry;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.approval.ApprovalCheck;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.StopRequest;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.CommandTurn;
import dev.rappel.engine.run.guard.GuardCheck;
import dev.rappel.engine.run.guard.RunGuards;
import dev.rappel.engine.run.guard.StartedProcess;
import dev.rappel.engine.run.guard.TaskGuards;
import dev.rappel.engine.run.state.AttemptResult;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SecretNames;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;

/**
 * Runs one module call on a host. Observes the host and compares the required acts with the plan. For each act,
 * checks the guard, writes the journal and performs the act. Finally, observes the host again to verify the result.
 */
final class ModuleCallRun<A extends Record, S> {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** How long to retry observing a host after it has reconnected. */
    private static final Duration OBSERVE_TIMEOUT = Duration.ofSeconds(30);

    private final RunLog log;
    private final RunControl control;
    private final RunGuards runGuards;
    private final Place place;
    private final CallResolution.Ready<A, S> ready;
    private final Module<A, S> module;
    private final ApprovalCheck approval;
    private final boolean shared;
    private final boolean secretResult;
    private final Optional<String> register;
    private final GuardCheck guardCheck;
    private final CommandTurn turn;
    private final PlayGuardTasks guard;
    private final TaskGuards services;
    private final RestartedUnitCheck<A, S> restartedUnits;
    private final ChangeId changeId;
    private final EarlyHandover handover;
    private ModuleCall<A> call;
    private boolean changed;
    private boolean exclusive;
    /** The change that this attempt has made, or has found finished by the run being resumed. */
    private Optional<Entry> change = Optional.empty();

    ModuleCallRun(
            RunLog log,
            RunControl control,
            TaskInputs inputs,
            RunGuards runGuards,
            Place place,
            CallResolution.Ready<A, S> ready,
            ApprovalCheck approval,
            boolean secretResult,
            Optional<String> register,
            PlayGuardTasks guard,
            TaskGuards services,
            EarlyHandover handover) {
        this.handover = handover;
        this.guard = guard;
        this.services = services;
        this.log = log;
        this.control = control;
        this.runGuards = runGuards;
        this.place = place;
        this.ready = ready;
        this.module = ready.module();
        this.approval = approval;
        this.shared = services.isShared();
        this.secretResult = secretResult;
        this.register = register;
        this.exclusive = !shared;
        this.guardCheck = new GuardCheck(log, control, runGuards, services, ready);
        this.turn = new CommandTurn(log, control, inputs, runGuards, services, ready);
        this.call = ready.call();
        this.restartedUnits = new RestartedUnitCheck<>(log, control, services, ready);
        this.changeId = ChangeId.create(control.settings().run());
    }

    AttemptResult attempt() throws InterruptedException {
        if (handover.beforeObservation() instanceof EarlyHandover.Return(AttemptResult result)) {
            return result;
        }
        log.outcomes().discard(place);
        S state;
        Change<S> needed;
        try {
            Optional<AttemptResult> recalled = recall();
            if (recalled.isPresent()) {
                return recalled.get();
            }
            state = observeInterruptibly();
            needed = ImpliedDisruptions.addTo(
                    ready.withHiddenContent(module.diff(state, call)),
                    services.play().finder().guardsOn(ready.on()),
                    this::host);
        } catch (Failure failure) {
            return new AttemptResult.Failed(
                    failure, failure.kind() != Failure.Kind.UNREACHABLE, failure.kind() == Failure.Kind.FAILED);
        }
        return switch (needed) {
            case Change.None<S>() -> {
                adopt(ready.resumption().attempts().reversed().stream().findFirst(), state);
                yield finished(state);
            }
            case Change.Blocked<S>(String why, String help, Change.Lifted lifted) ->
                new AttemptResult.Failed(
                        Failure.of(Failure.Kind.REFUSED, ready.title())
                                .why(why)
                                .help(runGuards
                                        .reservations()
                                        .helpFor(services.play().play(), ready.on(), help))
                                .cause(new FailedResult(module.blockedResult(state, call))),
                        lifted != Change.Lifted.NEVER,
                        true);
            case Change.Some<S> some ->
                switch (handover.beforeActs(some.acts())) {
                    case EarlyHandover.Return(AttemptResult result) -> result;
                    case EarlyHandover.ObserveAgain _ -> attempt();
                    case EarlyHandover.Proceed _
                    when mayConflict(some.acts()) ->
                        attemptUnderLock(some.acts().getFirst());
                    case EarlyHandover.Proceed _ -> {
                        try (turn;
                                guardCheck) {
                            yield change(state, some);
                        }
                    }
                };
        };
    }

    /** Returns the result if the run being resumed has already completed the call. */
    private Optional<AttemptResult> recall() throws Failure, InterruptedException {
        if (!ready.resumption().isRecallable()) {
            return Optional.empty();
        }
        List<PrecedingAct> preceding = log.ownChangesOn(ready.on()).stream()
                .flatMap(entry -> entry.acts().stream()
                        .map(act -> new PrecedingAct(
                                entry.place().host(),
                                entry.place().play(),
                                entry.place().task(),
                                act)))
                .toList();
        Optional<Resumption.Recalled<A, S>> recalled = ready.recall(
                preceding,
                done -> retryOnce(
                        () -> control.stop().interruptibly(() -> HostObserver.at(this::host, module.observe(done)))));
        return switch (recalled.orElse(null)) {
            case null -> Optional.empty();
            case Resumption.Replayed<A, S>(TaskOutcome outcome) -> Optional.of(new AttemptResult.Replayed(outcome));
            case Resumption.Confirmed<A, S>(var confirmed, S state) -> {
                call = confirmed.call();
                adopt(ready.resumption().finished(), state);
                yield Optional.of(finished(state));
            }
        };
    }

    /** Takes over a change, so that its process is watched and a failed condition marks it as failed. */
    private void adopt(Optional<Entry> entry, S state) {
        change = entry;
        entry.ifPresent(found -> runGuards
                .handles()
                .expect(found, module.process(state, call).map(name -> new StartedProcess(name, this::running))));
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
        Lock lock = runGuards.delegateLocks().of(ready.on(), act);
        lock.lockInterruptibly();
        try {
            exclusive = true;
            return attempt();
        } finally {
            lock.unlock();
        }
    }

    private TaskHostAccess host() throws Failure, InterruptedException {
        return services.play()
                .host(place, ready.on(), ready.privileges())
                .hidingOutput(secretResult
                        || register.filter(SecretNames::matches).isPresent()
                        || !call.secret().isEmpty());
    }

    private S observeInterruptibly() throws Failure, InterruptedException {
        return retryOnce(() -> control.stop().interruptibly(this::observe));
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

    /** Returns the result of a call that has nothing left to do, unless a unit that it has started did not stay up. */
    private AttemptResult finished(S state) throws InterruptedException {
        // A killed run may have made the change without checking it.
        if (change.isPresent() && (changed || ready.resumption().outcome().isEmpty())) {
            try {
                restartedUnits.verify(change.get(), call, state);
            } catch (Failure failure) {
                boolean exited = failure.kind() == Failure.Kind.FAILED;
                if (exited && !changed) {
                    log.markFailed(change.get());
                }
                return new AttemptResult.Failed(failure, exited, exited && !hasInterruptedMember());
            }
        }
        return succeeded(state);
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
                change);
    }

    private AttemptResult change(S before, Change.Some<S> some) throws InterruptedException {
        List<Act> unapproved = approval.unapproved(some.acts());
        if (!unapproved.isEmpty()) {
            return new AttemptResult.Failed(approval.refusal(unapproved), false);
        }
        Undo undo = changeId.bind(ImpliedDisruptions.withWaits(module.undo(before, call, some), some.acts()));
        List<Act> acts;
        Optional<Value.MapValue> checkpoint;
        List<Act> journalled;
        try {
            acts = turn.prepare(some.acts());
            if (!guardCheck.requestTurn(acts) || !turn.take(guardedMembers(acts))) {
                return new AttemptResult.Deferred();
            }
            checkpoint = services.checkpoint(ready, undo);
            journalled = restartedUnits.withProcesses(
                    acts, before, act -> !guardCheck.membersOf(act).isEmpty());
        } catch (Failure failure) {
            return failed(failure);
        }
        log.emit(new Event.ChangeStarted(
                log.now(),
                place,
                ready.on(),
                module.spec().name(),
                ready.privileges().user(),
                journalled,
                undo,
                ready.changesAnything(acts),
                checkpoint));
        for (int i = 0; i < acts.size(); i++) {
            control.stop().check();
            Optional<AttemptResult> failed = act(i, acts);
            if (failed.isPresent()) {
                return failed.get();
            }
        }
        AttemptResult verified = verify();
        if (verified instanceof AttemptResult.Failed(Failure failure, boolean _, boolean _)
                && failure.kind() == Failure.Kind.FAILED) {
            started().ifPresent(log::markFailed);
        }

        if (verified instanceof AttemptResult.Succeeded && change.isPresent()) {
            try {
                new RestartedMemberCheck(services).verify(change.get());
            } catch (Failure notBack) {
                return new AttemptResult.Failed(notBack, false);
            }
        }
        return verified;
    }

    private List<AffectedMember> guardedMembers(List<Act> acts) {
        return acts.stream().flatMap(act -> guardCheck.membersOf(act).stream()).toList();
    }

    /**
     * Whether this attempt has declared to take down a member, or an unfinished attempt of a killed run has. Its failure
     * can then be neither ignored nor rescued.
     */
    private boolean hasInterruptedMember() {
        return Stream.concat(
                        started().stream(),
                        ready.resumption().attempts().stream().filter(Entry::leavesMemberDown))
                .flatMap(entry -> entry.interruptions().stream())
                .anyMatch(interruption -> !interruption.undeclared());
    }

    /** Returns this attempt's entry in the ledger; empty until a modifying act has started. */
    private Optional<Entry> started() {
        return log.ledger().current(place);
    }

    /**
     * Returns the journal record that lets a resumed run skip this change. If the task registers a secret, the result
     * is withheld, because it has not been registered for masking yet.
     */
    private Event.Receipt receipt() {
        Value.MapValue done = call.done().orElseGet(ModuleCall::nothing);
        NamedSecrets.registerResult(register, done, log.secrets());
        SequencedMap<String, Value> fields = new LinkedHashMap<>(done.fields());
        if (secretResult) {
            fields.replaceAll((_, value) -> new Value.Secret(value));
        }
        return new Event.Receipt(ready.identity().digest().get(), new Value.MapValue(fields));
    }

    /** Performs one act; returns empty on success. */
    private Optional<AttemptResult> act(int number, List<Act> acts) throws InterruptedException {
        Act act = acts.get(number);
        boolean changes = act.kind().changes();
        TimeSource.Stopwatch watch = control.time().stopwatch();
        try {
            // Connect before the guard check: a verdict would be stale after waiting for a
            // reconnect.
            TaskHostAccess host = host().applying(changeId);
            if (act.disrupts()) {
                Optional<AttemptResult> denied = guarded(host.interrupting(guardCheck.membersOf(act)), number, act);
                if (denied.isPresent()) {
                    return denied;
                }
                for (Step wait : ImpliedDisruptions.waits(act)) {
                    StepRunner.run(host(), "cannot tell whether " + act.subject() + " has taken effect", List.of(wait));
                }
            } else {
                begin(number, act);
                done(
                        changes
                                ? module.act(host.interrupting(turn.members()), call, act)
                                : retryOnce(() -> runCheck(act)));
            }
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.FAILED) {
                started().ifPresent(log::markFailed);
                if (guardCheck.membersOf(act).isEmpty() && !hasInterruptedMember()) {
                    return Optional.of(tolerable(failure));
                }
            }
            if (started()
                            .filter(entry -> changes && entry.progress().started() > number)
                            .isEmpty()
                    || failure.kind() != Failure.Kind.UNREACHABLE) {
                return Optional.of(failed(failure));
            }
            Optional<Failure> lost = afterLoss(failure);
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
                log.now(),
                place,
                number,
                act,
                false,
                watch.elapsed(),
                last ? Optional.of(receipt()) : Optional.empty(),
                changes ? log.outcomes().take(place) : Optional.empty());
        if (!changes) {
            log.emit(ended);
            return Optional.empty();
        }
        try {
            log.emitDurably(ended);
            guardCheck.awaitMembers();
            return Optional.empty();
        } catch (Failure failure) {
            return Optional.of(new AttemptResult.Failed(failure, false));
        }
    }

    /** Returns an act's failure that the task may retry or rescue, unless a member that it took down does not recover. */
    private AttemptResult tolerable(Failure failure) throws InterruptedException {
        try {
            if (!turn.members().isEmpty()) {
                services.awaitMembers();
            }
            return new AttemptResult.Failed(failure, true, true);
        } catch (Failure notBack) {
            return new AttemptResult.Failed(failure.why(failure.why() + "; " + notBack.getMessage()), false);
        }
    }

    private void begin(int number, Act act) throws Failure {
        List<AffectedMember> members = guardCheck.membersOf(act);
        Event started = new Event.ActStarted(
                log.now(),
                place,
                number,
                act,
                false,
                act.disrupts() && guardCheck.holdsPartition(),
                services.interruptions(act, members, turn.members()));
        if (!act.kind().changes()) {
            log.emit(started);
            return;
        }
        log.outcomes().discard(place);
        log.emitDurably(started);
        Entry entry = started().orElseThrow();
        runGuards.handles().put(entry, ready);
        Stream.concat(members.stream(), turn.members().stream())
                .forEach(member -> runGuards.handles().put(entry, member));
    }

    /** Performs a disruptive act while the guard's verdict is valid; returns empty on success. */
    private Optional<AttemptResult> guarded(TaskHostAccess host, int number, Act act)
            throws Failure, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            guardCheck.reserve(act);
            GuardVerdictExpiry expiry = GuardVerdictExpiry.from(host, attempt, act.steps());
            Optional<AttemptResult> denied = guardCheck.check(
                    number, act, () -> retryOnce(() -> guardVerdict(act)), remedy -> module.act(host(), call, remedy));
            if (denied.isPresent()) {
                return denied;
            }
            begin(number, act);
            try {
                done(module.act(guardCheck.isExclusive() ? host.allowed(expiry) : host.fenced(), call, act));
                return Optional.empty();
            } catch (Failure failure) {
                if (!expiry.isExpired()) {
                    throw failure;
                }
                log.emitDurably(new Event.ActRefused(log.now(), place, number));
                if (attempt == GuardVerdictExpiry.MAX_ATTEMPTS) {
                    return Optional.of(new AttemptResult.Failed(expiry.tooSlow(ready.title()), false));
                }
                host.reportProgress(expiry.retryMessage());
            }
        }
    }

    private GuardVerdict guardVerdict(Act act) throws Failure, InterruptedException {
        return control.stop().interruptibly(() -> guard.verdict(() -> module.guard(host(), call, act)));
    }

    private Value.MapValue runCheck(Act act) throws Failure, InterruptedException {
        return control.stop().interruptibly(() -> module.act(host(), call, act));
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
    private Optional<Failure> afterLoss(Failure loss) throws InterruptedException {
        Entry entry = started().orElseThrow();
        ConnectionLoss connectionLoss = new ConnectionLoss(ready.title(), ready.on(), loss);
        services.play().markLost(place, ready.on(), loss);
        try {
            HostAccess _ = host();
        } catch (Failure error) {
            log.emit(new Event.ChangeFailed(log.now(), entry.id(), true));
            return Optional.of(connectionLoss.afterFailedReconnect(error));
        }
        if (converges()) {
            return Optional.empty();
        }
        log.markFailed(entry);
        return Optional.of(connectionLoss.afterReconnect(entry));
    }

    /**
     * Whether the host reaches the desired state within the module's settling time. A booting host
     * may still be starting the service that the act was meant to start.
     */
    private boolean converges() throws InterruptedException {
        TimeSource.Stopwatch watch = control.time().stopwatch();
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
                log.progress(
                        place,
                        ready.on()
                                + " is reachable again; waiting up to "
                                + DurationText.print(given)
                                + " for running commands to finish");
            }
            control.time().pause(POLL_INTERVAL);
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
                adopt(started(), after);
                yield finished(after);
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

    private StartedProcess.Running running() throws Failure, InterruptedException {
        S now = retryOnce(this::observe);
        return new StartedProcess.Running(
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
                true,
                !hasInterruptedMember());
    }
}
