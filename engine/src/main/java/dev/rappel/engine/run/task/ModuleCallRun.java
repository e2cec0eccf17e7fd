package dev.rappel.engine.run.task;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.ChangeId;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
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
import dev.rappel.engine.plan.resolve.ResumeDecision;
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
import dev.rappel.engine.run.state.AttemptResult.Recourse;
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
 * Makes one attempt at a module call on a host. {@link #apply} lists the steps. A step that fails throws an {@link
 * AttemptFailure}, which says what the task's keywords may still do.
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

    /** Held from the second observation on, if tasks of other hosts may change the same subject. */
    private Optional<Lock> subjectLock = Optional.empty();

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
        this.secretResult = secretResult;
        this.register = register;
        this.guardCheck = new GuardCheck(log, control, runGuards, services, ready);
        this.turn = new CommandTurn(log, control, inputs, runGuards, services, ready);
        this.call = ready.call();
        this.restartedUnits = new RestartedUnitCheck<>(log, control, services, ready);
        this.changeId = ChangeId.create(control.settings().run());
    }

    AttemptResult attempt() throws InterruptedException {
        try {
            return apply();
        } catch (AttemptFailure failure) {
            return failure.result();
        } finally {
            subjectLock.ifPresent(Lock::unlock);
        }
    }

    private AttemptResult apply() throws AttemptFailure, InterruptedException {
        if (handover.beforeObservation() == EarlyHandover.Next.WAIT) {
            return new AttemptResult.Deferred();
        }
        log.outcomes().discard(place);
        Optional<AttemptResult> recalled = reading(this::recall);
        if (recalled.isPresent()) {
            return recalled.get();
        }

        S before = reading(this::observeInterruptibly);
        Change<S> difference = reading(() -> diff(before));
        if (!(difference instanceof Change.Some<S> needed)) {
            return withoutActs(before, difference);
        }
        EarlyHandover.Next next = handover.beforeActs(needed.acts());
        if (next == EarlyHandover.Next.WAIT) {
            return new AttemptResult.Deferred();
        }
        if (next == EarlyHandover.Next.OBSERVE_AGAIN || lockSubject(needed.acts())) {
            return apply();
        }

        try (turn;
                guardCheck) {
            allow(needed.acts());
            Optional<List<Act>> acts = journalUndoOrQueue(before, needed);
            if (acts.isEmpty()) {
                return new AttemptResult.Deferred();
            }
            for (int number = 0; number < acts.get().size(); number++) {
                control.stop().check();
                TimeSource.Stopwatch watch = control.time().stopwatch();
                guardJournalAndAct(number, acts.get().get(number));
                journalEndAndAwaitMembers(number, acts.get(), watch);
            }
            return verify();
        }
    }

    /** A step that only reads the host. */
    @FunctionalInterface
    private interface Reading<T> {
        T get() throws Failure, AttemptFailure, InterruptedException;
    }

    private static <T> T reading(Reading<T> step) throws AttemptFailure, InterruptedException {
        try {
            return step.get();
        } catch (Failure failure) {
            throw new AttemptFailure(
                    failure,
                    switch (failure.kind()) {
                        case FAILED -> Recourse.RETRY_OR_TOLERATE;
                        case UNREACHABLE -> Recourse.NONE;
                        default -> Recourse.RETRY;
                    });
        }
    }

    private Change<S> diff(S state) throws Failure, InterruptedException {
        return ImpliedDisruptions.addTo(
                ready.withHiddenContent(module.diff(state, call)),
                services.play().finder().guardsOn(ready.on()),
                this::host);
    }

    private AttemptResult withoutActs(S state, Change<S> difference) throws AttemptFailure, InterruptedException {
        if (difference instanceof Change.Blocked<S>(String why, String help, Change.Lifted lifted)) {
            throw new AttemptFailure(
                    Failure.of(Failure.Kind.REFUSED, ready.title())
                            .why(why)
                            .help(runGuards
                                    .reservations()
                                    .helpFor(services.play().play(), ready.on(), help))
                            .cause(new FailedResult(module.blockedResult(state, call))),
                    lifted == Change.Lifted.NEVER ? Recourse.TOLERATE : Recourse.RETRY_OR_TOLERATE);
        }
        return finished(ready.history().attempts().reversed().stream().findFirst(), state);
    }

    /** Returns the result if the run being resumed has already completed the call. */
    private Optional<AttemptResult> recall() throws Failure, AttemptFailure, InterruptedException {
        if (!ready.history().hasEnded()) {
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
        ResumeDecision<S> decision = HostObserver.resume(
                ready,
                preceding,
                done -> retryOnce(
                        () -> control.stop().interruptibly(() -> HostObserver.at(this::host, module.observe(done)))));
        return switch (decision) {
            case ResumeDecision.Run<S> _, ResumeDecision.Repeat<S> _ -> Optional.empty();
            case ResumeDecision.Replay<S> replay -> Optional.of(new AttemptResult.Replayed(replay.outcome()));
            case ResumeDecision.Confirm<S> confirm -> {
                call = ready.withRecordedResult().call();
                yield Optional.of(finished(ready.history().finished(), confirm.state()));
            }
        };
    }

    /**
     * Locks the subject if tasks of other hosts may be changing it too. Arbitrary commands can run for a long time, so
     * they are serialized only if they create, remove or interrupt something.
     *
     * @return whether it has taken the lock now, so that the observation is out of date
     */
    private boolean lockSubject(List<Act> acts) throws InterruptedException {
        if (subjectLock.isPresent() || !services.isShared() || !mayConflict(acts)) {
            return false;
        }
        Lock lock = runGuards.delegateLocks().of(ready.on(), acts.getFirst());
        lock.lockInterruptibly();
        subjectLock = Optional.of(lock);
        return true;
    }

    private boolean mayConflict(List<Act> acts) {
        return switch (acts.getFirst().kind()) {
            case CREATE, REMOVE, INTERRUPT -> true;
            case CHANGE -> !ready.changesAnything(acts);
            case CHECK, ASK -> false;
        };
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

    /**
     * Returns the result of a call that has nothing left to do, unless a unit that it has started did not stay up.
     *
     * @param change what this attempt or a killed run has done for the call; its process is watched from now on
     */
    private AttemptResult finished(Optional<Entry> change, S state) throws AttemptFailure, InterruptedException {
        change.ifPresent(entry -> runGuards
                .handles()
                .expect(entry, module.process(state, call).map(name -> new StartedProcess(name, this::running))));
        // A killed run may have made the change without checking it.
        if (change.isPresent() && (changed || ready.history().outcome().isEmpty())) {
            try {
                restartedUnits.verify(change.get(), call, state);
            } catch (Failure failure) {
                if (failure.kind() != Failure.Kind.FAILED) {
                    throw new AttemptFailure(failure, Recourse.NONE);
                }
                if (!changed) {
                    log.markFailed(change.get());
                }
                throw afterOwnFailure(failure);
            }
        }
        return succeeded(change, state);
    }

    private AttemptResult succeeded(Optional<Entry> change, S state) {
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

    private void allow(List<Act> acts) throws AttemptFailure {
        List<Act> unapproved = approval.unapproved(acts);
        if (!unapproved.isEmpty()) {
            throw new AttemptFailure(approval.refusal(unapproved), Recourse.NONE);
        }
    }

    /** Returns the acts as they are to be performed; empty if the host must first wait for another member. */
    private Optional<List<Act>> journalUndoOrQueue(S before, Change.Some<S> needed)
            throws AttemptFailure, InterruptedException {
        Undo undo = changeId.bind(ImpliedDisruptions.withWaits(module.undo(before, call, needed), needed.acts()));
        try {
            List<Act> acts = turn.prepare(needed.acts());
            if (!guardCheck.requestTurn(acts) || !turn.take(guardedMembers(acts))) {
                return Optional.empty();
            }
            Optional<Value.MapValue> checkpoint = services.checkpoint(ready, undo);
            List<Act> journalled = restartedUnits.withProcesses(
                    acts, before, act -> !guardCheck.membersOf(act).isEmpty());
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
            return Optional.of(acts);
        } catch (Failure failure) {
            throw intolerable(failure);
        }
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
                        started().stream(), ready.history().attempts().stream().filter(Entry::leavesMemberDown))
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

    private void guardJournalAndAct(int number, Act act) throws AttemptFailure, InterruptedException {
        try {
            // Connect before the guard check: a verdict would be stale after waiting for a reconnect.
            TaskHostAccess host = host().applying(changeId);
            if (!act.disrupts()) {
                begin(number, act);
                done(
                        act.kind().changes()
                                ? module.act(host.interrupting(turn.members()), call, act)
                                : retryOnce(() -> runCheck(act)));
                return;
            }
            guardCheck.pass(
                    number,
                    act,
                    host,
                    () -> retryOnce(() -> guardVerdict(act)),
                    remedy -> module.act(host(), call, remedy),
                    allowed -> {
                        begin(number, act);
                        done(module.act(allowed, call, act));
                    });
            for (Step wait : ImpliedDisruptions.waits(act)) {
                StepRunner.run(host(), "cannot tell whether " + act.subject() + " has taken effect", List.of(wait));
            }
        } catch (Failure failure) {
            recover(number, act, failure);
        }
    }

    /** Returns only if the connection was lost during the act, and the act turns out to have completed. */
    private void recover(int number, Act act, Failure failure) throws AttemptFailure, InterruptedException {
        if (failure.kind() == Failure.Kind.FAILED) {
            started().ifPresent(log::markFailed);
            if (guardCheck.membersOf(act).isEmpty() && !hasInterruptedMember()) {
                throw tolerable(failure);
            }
        }
        boolean begun = act.kind().changes()
                && started()
                        .filter(entry -> entry.progress().started() > number)
                        .isPresent();
        if (!begun || failure.kind() != Failure.Kind.UNREACHABLE) {
            throw intolerable(failure);
        }
        Optional<Failure> lost = afterLoss(failure);
        if (lost.isPresent()) {
            throw new AttemptFailure(lost.get(), Recourse.NONE);
        }
    }

    private void journalEndAndAwaitMembers(int number, List<Act> acts, TimeSource.Stopwatch watch)
            throws AttemptFailure, InterruptedException {
        Act act = acts.get(number);
        boolean changes = act.kind().changes();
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
            return;
        }
        try {
            log.emitDurably(ended);
            guardCheck.awaitMembers();
        } catch (Failure failure) {
            throw new AttemptFailure(failure, Recourse.NONE);
        }
    }

    /** Returns an act's failure that the task may retry or rescue, unless a member that it took down does not recover. */
    private AttemptFailure tolerable(Failure failure) throws InterruptedException {
        try {
            if (!turn.members().isEmpty()) {
                services.awaitMembers();
            }
            return new AttemptFailure(failure, Recourse.RETRY_OR_TOLERATE);
        } catch (Failure notBack) {
            return new AttemptFailure(failure.why(failure.why() + "; " + notBack.getMessage()), Recourse.NONE);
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

    private GuardVerdict guardVerdict(Act act) throws Failure, InterruptedException {
        return control.stop().interruptibly(() -> guard.verdict(() -> module.guard(host(), call, act)));
    }

    private Value.MapValue runCheck(Act act) throws Failure, InterruptedException {
        return control.stop().interruptibly(() -> module.act(host(), call, act));
    }

    private static AttemptFailure intolerable(Failure failure) {
        boolean mayRetry = failure.kind() == Failure.Kind.FAILED
                || (failure.kind() == Failure.Kind.REFUSED && !GuardCheck.isRefusal(failure));
        return new AttemptFailure(failure, mayRetry ? Recourse.RETRY : Recourse.NONE);
    }

    private AttemptFailure afterOwnFailure(Failure failure) {
        return new AttemptFailure(failure, hasInterruptedMember() ? Recourse.RETRY : Recourse.RETRY_OR_TOLERATE);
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

    /** Checks that nothing is left to do, and that the members which the change has restarted are back. */
    private AttemptResult verify() throws AttemptFailure, InterruptedException {
        AttemptResult result;
        try {
            S after = observeConverged();
            result = finished(started(), after);
        } catch (AttemptFailure failure) {
            if (failure.result().failure().kind() == Failure.Kind.FAILED) {
                started().ifPresent(log::markFailed);
            }
            throw failure;
        }
        try {
            if (started().isPresent()) {
                new RestartedMemberCheck(services).verify(started().get());
            }
            return result;
        } catch (Failure notBack) {
            throw new AttemptFailure(notBack, Recourse.NONE);
        }
    }

    private S observeConverged() throws AttemptFailure, InterruptedException {
        S after;
        try {
            // Not interruptible by a stop request, so that a completed change is recorded as complete.
            after = retryOnce(this::observe);
        } catch (Failure failure) {
            throw new AttemptFailure(failure, failure.kind() == Failure.Kind.FAILED ? Recourse.RETRY : Recourse.NONE);
        }
        return switch (module.diff(after, call)) {
            case Change.None<S>() -> after;
            case Change.Some<S> some ->
                throw notConverged(
                        "the change did not persist; still pending: " + lines(some.acts()),
                        "check whether another tool (configuration management, a timer) reverts it");
            case Change.Blocked<S>(String why, String help, var _) -> throw notConverged(why, help);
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

    private AttemptFailure notConverged(String why, String help) {
        return afterOwnFailure(
                Failure.of(Failure.Kind.FAILED, ready.title() + " ran, but the host is not in the desired state")
                        .why(why)
                        .help(help));
    }
}
