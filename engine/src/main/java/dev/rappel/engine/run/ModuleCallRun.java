package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.ActSignature;
import dev.rappel.engine.plan.CallResolution;
import dev.rappel.engine.plan.HostObserver;
import dev.rappel.engine.plan.HostPartitions;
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
 * One call of a module on a host, for a task or one element of its loop: observe, compare with the
 * plan, and for each act ask the guard, write the journal, act; then observe once more.
 */
final class ModuleCallRun<A extends Record, S> {
    private static final Duration BREATH = Duration.ofSeconds(1);

    /** The time in which a host that is back must become observable. */
    private static final Duration SIGHT = Duration.ofSeconds(30);

    private final RunContext context;
    private final HostPartitions parts;
    private final Event.TaskPlace place;
    private final CallResolution.Ready<A, S> ready;
    private final Module<A, S> module;
    private final PlannedActs plannedActs;
    private final boolean secretResult;
    private final GuardCheck guarding;
    private final PlayGuardTasks guard;
    private final TaskGuards services;
    private ModuleCall<A> call;
    private boolean changed;
    private boolean alone;
    private Optional<StartedChange> own = Optional.empty();

    ModuleCallRun(
            RunContext context,
            HostPartitions parts,
            Event.TaskPlace place,
            CallResolution.Ready<A, S> ready,
            PlannedActs plannedActs,
            boolean secretResult,
            PlayGuardTasks guard,
            TaskGuards services) {
        this.guard = guard;
        this.services = services;
        this.context = context;
        this.parts = parts;
        this.place = place;
        this.ready = ready;
        this.module = ready.module();
        this.plannedActs = plannedActs;
        this.secretResult = secretResult;
        this.alone = !plannedActs.isShared();
        this.guarding = new GuardCheck(services, ready);
        this.call = ready.call();
    }

    AttemptResult attempt() throws InterruptedException {
        S state;
        try {
            Optional<CallResolution.Ready.Recalled<A, S>> recalled =
                    ready.finished().isEmpty()
                            ? Optional.empty()
                            : ready.recall(
                                    context.changes().done(ready.on()).stream()
                                            .flatMap(change -> change.acts().stream())
                                            .toList(),
                                    done ->
                                            again(() ->
                                                    context.stop()
                                                            .breakable(() ->
                                                                    HostObserver.at(
                                                                            this::host,
                                                                            module.observe(
                                                                                    done)))));
            if (recalled.isPresent()) {
                call = recalled.get().ready().call();
                return well(recalled.get().state());
            }
            state = look();
        } catch (Failure failure) {
            return new AttemptResult.Failed(failure, failure.kind() != Failure.Kind.UNREACHABLE);
        }
        return switch (module.diff(state, call)) {
            case Change.None<S>() -> {
                if ((plannedActs.isShared() || context.machines().hasSeveralNames(ready.on()))
                        && own.isEmpty()) {
                    context.changes().found(place.host(), ready);
                }
                yield well(state);
            }
            case Change.Blocked<S>(String why, String help, Change.Lifted lifted) ->
                    new AttemptResult.Failed(
                            Failure.of(Failure.Kind.REFUSED, ready.title()).why(why).help(help),
                            lifted != Change.Lifted.NEVER);
            case Change.Some<S> some when meetsOthers(some.acts()) ->
                    afterOthers(some.acts().getFirst());
            case Change.Some<S> some -> {
                try (guarding) {
                    yield change(state, some);
                }
            }
        };
    }

    /**
     * Whether other hosts' tasks may be changing the same thing now. A program that may change
     * anything may also take long: it waits for others only where it makes or ends something.
     */
    private boolean meetsOthers(List<Act> acts) {
        return !alone
                && switch (acts.getFirst().kind()) {
                    case CREATE, REMOVE, INTERRUPT -> true;
                    case CHANGE -> !ready.changesAnything(acts);
                    case CHECK, ASK -> false;
                };
    }

    /** Waits for others that work on the same thing, then looks at what is left to do. */
    private AttemptResult afterOthers(Act act) throws InterruptedException {
        Lock thing = context.targetLocks().of(ready.on(), act);
        thing.lockInterruptibly();
        try {
            alone = true;
            return attempt();
        } finally {
            thing.unlock();
        }
    }

    private TaskHostAccess host() throws Failure, InterruptedException {
        return TaskHostAccess.hosts(context, parts, place, ready.on(), ready.rights());
    }

    private S look() throws Failure, InterruptedException {
        return again(() -> context.stop().breakable(this::seen));
    }

    private S seen() throws Failure, InterruptedException {
        return HostObserver.at(this::host, module.observe(call));
    }

    /** Reads twice: the connection may have broken a moment before. */
    private static <S> S again(StopRequest.Wait<S, Failure> look)
            throws Failure, InterruptedException {
        try {
            return look.end();
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return look.end();
        }
    }

    private AttemptResult well(S state) {
        SequencedMap<String, Value> names = new LinkedHashMap<>(module.facts(state).fields());
        names.putAll(module.variables(state, call).fields());
        return new AttemptResult.Well(
                RegisteredResultBuilder.of(
                        module.result(state, call), changed || ready.changedEarlier()),
                changed,
                new Value.Fields(names),
                module.message(state, call),
                own);
    }

    private AttemptResult change(S before, Change.Some<S> some) throws InterruptedException {
        List<Act> unapproved =
                plannedActs.unapproved(some.acts(), ready.on(), context.changes().done(ready.on()));
        if (!unapproved.isEmpty()) {
            return new AttemptResult.Failed(
                    plannedActs.refusal(ready.title(), unapproved, context.state().isChanged()),
                    false);
        }
        try {
            if (!guarding.requestTurn(some.acts())) {
                return new AttemptResult.Deferred();
            }
        } catch (Failure failure) {
            return failed(failure);
        }
        Undo undo = module.undo(before, call, some);
        StartedChange begun =
                new StartedChange(services, ready, undo, earlier -> differs(some.acts(), earlier));
        own = Optional.of(begun);
        context.tell(
                new Event.ChangeStarted(
                        context.now(),
                        place,
                        ready.on(),
                        module.spec().name(),
                        ready.rights().user(),
                        some.acts(),
                        undo));
        for (int i = 0; i < some.acts().size(); i++) {
            context.stop().check();
            Optional<AttemptResult> failed = act(i, some.acts(), begun);
            if (failed.isPresent()) {
                return failed.get();
            }
        }
        AttemptResult proved = prove();
        if (proved instanceof AttemptResult.Failed(Failure failure, boolean _)
                && failure.kind() == Failure.Kind.FAILED) {
            begun.failedItself();
        }
        return proved;
    }

    /** The result of a task that registers a secret is not masked yet, so it is withheld. */
    private Event.Receipt receipt() {
        Value.Fields done = call.done().orElseGet(ModuleCall::nothing);
        SequencedMap<String, Value> fields = new LinkedHashMap<>(done.fields());
        if (secretResult) {
            fields.replaceAll((_, value) -> new Value.Secret(value));
        }
        return new Event.Receipt(ready.arguments().get(), new Value.Fields(fields));
    }

    /** Whether the host is not as it was before these acts. */
    private Optional<String> differs(List<Act> planned, List<Act> earlier)
            throws Failure, InterruptedException {
        S seen = HostObserver.at(this::host, module.observe(ready.call()));
        // Earlier changes are rolled back too, but these acts were planned with them in place.
        S then = module.predict(seen, ready.call(), earlier);
        return switch (module.diff(then, ready.call())) {
            case Change.None<S>() -> Optional.of("it is still as the task wants it");
            // Results of earlier tasks are gone with their changes.
            case Change.Blocked<S>(String why, String _, var lifted) ->
                    lifted != Change.Lifted.NEVER && !earlier.isEmpty()
                            ? Optional.empty()
                            : Optional.of(why);
            case Change.Some<S>(List<Act> fresh, S _, var _) ->
                    fresh.size() == planned.size()
                                    && planned.stream()
                                            .allMatch(
                                                    p -> fresh.stream().anyMatch(f -> isSame(p, f)))
                            ? Optional.empty()
                            : Optional.of(
                                    "the task would now do something else: "
                                            + String.join(
                                                    "; ", fresh.stream().map(Act::line).toList()));
        };
    }

    /** Ignores the steps, which may name users and groups that the rollback has removed. */
    private static boolean isSame(Act one, Act other) {
        return ActSignature.sameTarget(one, other)
                && one.difference().equals(other.difference())
                && one.details().equals(other.details());
    }

    /** Empty when it was done. */
    private Optional<AttemptResult> act(int number, List<Act> acts, StartedChange begun)
            throws InterruptedException {
        Act act = acts.get(number);
        boolean changes = act.kind().changes();
        TimeSource.Stopwatch watch = context.time().stopwatch();
        try {
            // Before the guard is asked: what it says is old once a lost host has come back.
            TaskHostAccess host = host();
            if (act.disrupts()) {
                Optional<AttemptResult> denied =
                        guarded(host.interrupting(guarding.membersOf(act)), number, act, begun);
                if (denied.isPresent()) {
                    return denied;
                }
            } else {
                begin(number, act, begun);
                done(changes ? module.act(host, call, act) : again(() -> checked(act)));
            }
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.FAILED) {
                begun.failedItself();
            }
            if (!begun.acts().contains(act) || failure.kind() != Failure.Kind.UNREACHABLE) {
                return Optional.of(failed(failure));
            }
            Optional<Failure> lost = afterLoss(failure, begun);
            if (lost.isPresent()) {
                return Optional.of(new AttemptResult.Failed(lost.get(), false));
            }
        }
        changed |= changes;
        boolean last =
                changes
                        && acts.stream()
                                .skip(number + 1L)
                                .noneMatch(later -> later.kind().changes());
        Event ended =
                new Event.ActEnded(
                        context.now(),
                        place,
                        number,
                        act,
                        false,
                        watch.elapsed(),
                        last ? Optional.of(receipt()) : Optional.empty());
        if (!changes) {
            context.tell(ended);
            return Optional.empty();
        }
        try {
            context.keep(ended);
            guarding.awaitMembers(act, begun);
            return Optional.empty();
        } catch (Failure failure) {
            return Optional.of(new AttemptResult.Failed(failure, false));
        }
    }

    private void begin(int number, Act act, StartedChange begun) throws Failure {
        Event started = new Event.ActStarted(context.now(), place, number, act, false);
        if (!act.kind().changes()) {
            context.tell(started);
            return;
        }
        context.keep(started);
        if (begun.acts().isEmpty()) {
            context.changes().begin(place.host(), begun);
        }
        begun.add(act);
    }

    /** Interrupts the host while the guard's yes is fresh; empty when it was done. */
    private Optional<AttemptResult> guarded(
            TaskHostAccess host, int number, Act act, StartedChange begun)
            throws Failure, InterruptedException {
        for (int tries = 1; ; tries++) {
            GuardVerdictExpiry answer = GuardVerdictExpiry.from(host, tries, act.steps());
            Optional<AttemptResult> denied =
                    guarding.ask(
                            number,
                            act,
                            begun,
                            () -> again(() -> asked(act)),
                            remedy -> module.act(host(), call, remedy));
            if (denied.isPresent()) {
                return denied;
            }
            begin(number, act, begun);
            try {
                done(module.act(guarding.isExclusive() ? host.allowed(answer) : host, call, act));
                return Optional.empty();
            } catch (Failure failure) {
                if (!answer.isOld()) {
                    throw failure;
                }
                refused(number, act, begun);
                if (tries == GuardVerdictExpiry.TRIES) {
                    return Optional.of(
                            new AttemptResult.Failed(answer.tooSlow(ready.title()), false));
                }
                host.reportProgress(answer.again());
            }
        }
    }

    /** The host did nothing of an act that was to begin. */
    private void refused(int number, Act act, StartedChange begun) throws Failure {
        context.keep(new Event.ActRefused(context.now(), place, number));
        begun.refused(act);
        if (begun.acts().isEmpty()) {
            context.changes().notBegun(place.host(), begun);
        }
    }

    private GuardVerdict asked(Act act) throws Failure, InterruptedException {
        return context.stop().breakable(() -> guard.verdict(() -> module.guard(host(), call, act)));
    }

    private Value.Fields checked(Act act) throws Failure, InterruptedException {
        return context.stop().breakable(() -> module.act(host(), call, act));
    }

    private static AttemptResult failed(Failure failure) {
        return new AttemptResult.Failed(
                failure,
                failure.kind() == Failure.Kind.FAILED || failure.kind() == Failure.Kind.REFUSED);
    }

    /**
     * After a lost connection only looking again can tell.
     *
     * @return empty when it was done
     */
    private Optional<Failure> afterLoss(Failure loss, StartedChange begun)
            throws InterruptedException {
        ConnectionLoss told = new ConnectionLoss(ready.title(), ready.on(), loss);
        new Reconnector(context, place, ready.on()).markLost(loss);
        try {
            HostAccess _ = host();
        } catch (Failure away) {
            return Optional.of(told.away(begun, away));
        }
        if (settles()) {
            return Optional.empty();
        }
        return Optional.of(told.back(begun));
    }

    /**
     * Whether the host is as wanted, now or once what goes on there has ended: one that boots may
     * be starting the very service that the act was to start.
     */
    private boolean settles() throws InterruptedException {
        TimeSource.Stopwatch watch = context.time().stopwatch();
        Duration given = SIGHT;
        boolean told = false;
        while (true) {
            try {
                S now = seen();
                if (module.diff(now, call) instanceof Change.None<S>) {
                    return true;
                }
                given = module.settlingTime(now, call);
            } catch (Failure unseen) {
                // A host that boots may not tell yet; one that never does is told like not done.
            }
            if (watch.elapsed().compareTo(given) >= 0) {
                return false;
            }
            if (!told) {
                told = true;
                context.tell(
                        new Event.Progress(
                                context.now(),
                                place,
                                ready.on()
                                        + " is back; waiting up to "
                                        + DurationText.print(given)
                                        + " for commands that still run there"));
            }
            context.time().pause(BREATH);
        }
    }

    private void done(Value.Fields given) {
        SequencedMap<String, Value> all = new LinkedHashMap<>();
        call.done().ifPresent(d -> all.putAll(d.fields()));
        all.putAll(given.fields());
        call = call.done(new Value.Fields(all));
    }

    private AttemptResult prove() throws InterruptedException {
        S after;
        try {
            // Not broken off by a wish to stop: what has been done is to be known as done.
            after = again(this::seen);
        } catch (Failure failure) {
            return new AttemptResult.Failed(failure, failure.kind() == Failure.Kind.FAILED);
        }
        return switch (module.diff(after, call)) {
            case Change.None<S>() -> {
                own.ifPresent(o -> o.started(started(after)));
                yield well(after);
            }
            case Change.Some<S> some ->
                    notConverged(
                            "the change did not last; still to do: " + lines(some.acts()),
                            "check whether another tool (configuration management, a timer)"
                                    + " changes it back");
            case Change.Blocked<S>(String why, String help, var _) -> notConverged(why, help);
        };
    }

    private static String lines(List<Act> acts) {
        return String.join("; ", acts.stream().map(Act::line).toList());
    }

    private Optional<StartedChange.Started> started(S after) {
        return module.process(after, call)
                .map(name -> new StartedChange.Started(name, this::running));
    }

    private StartedChange.Running running() throws Failure, InterruptedException {
        S now = again(this::seen);
        return new StartedChange.Running(
                module.process(now, call),
                module.diff(now, call) instanceof Change.Blocked<S>(String why, String help, var _)
                        ? Optional.of(
                                Failure.of(Failure.Kind.FAILED, place.title()).why(why).help(help))
                        : Optional.empty());
    }

    private AttemptResult notConverged(String why, String help) {
        return new AttemptResult.Failed(
                Failure.of(
                                Failure.Kind.FAILED,
                                ready.title()
                                        + " was done, but the host is not in the wanted state")
                        .why(why)
                        .help(help),
                true);
    }
}
