package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What the ledger of an earlier run says about one call, and how a resumed run continues it.
 *
 * <p>A finished call is observed again, so that a resumed run repairs drift. But if it only seems to need work because
 * later tasks have changed the host, its recorded outcome stands.
 *
 * @param attempts its changes that are still in effect, oldest first
 * @param finished the last of them, if it ran to its end with the same arguments and nothing has outdated it
 * @param outcome how it ended with the same arguments
 * @param later the host's changes at later places in the playbook, in the order in which they were made
 * @param frontier whether the call is still due, and follows a change of a killed run
 * @param history the rest of the ledger, as far as it concerns this call
 */
public record Resumption(
        List<Entry> attempts,
        Optional<Entry> finished,
        Optional<TaskOutcome> outcome,
        List<Entry> later,
        boolean frontier,
        History history) {

    /** A call that no earlier run has reached. */
    static final Resumption NONE =
            new Resumption(List.of(), Optional.empty(), Optional.empty(), List.of(), false, History.NONE);

    /**
     * @param startedEarlier whether another host had started the play by the time of the finished change
     * @param follows the tasks whose changes make the finished call run, as a handler or through its condition
     * @param playFinished whether the host has finished the call's play
     * @param overtaken whether the call follows a change of its finished play, and a later play has since run a command
     *     or interrupted a service on any host, which may have changed what the call sees, such as the host's role
     * @param resultLost whether the recorded result contained a secret, which journals do not hold
     * @param resultNeeded whether a remaining task may read that result
     * @param superseded is told up to which change the call is skipped
     */
    public record History(
            Predicate<String> startedEarlier,
            List<TaskIndex> follows,
            boolean playFinished,
            boolean overtaken,
            boolean resultLost,
            boolean resultNeeded,
            Consumer<Entry> superseded) {
        static final History NONE = new History(_ -> false, List.of(), false, false, false, false, _ -> {});
    }

    /** Observes the state that a call manages. */
    @FunctionalInterface
    public interface Observer<A extends Record, S> {
        S observe(ModuleCall<A> call) throws Failure, InterruptedException;
    }

    /** A call that needs no acts in the resumed run. */
    public sealed interface Recalled<A extends Record, S> {}

    /** The host shows that the call is finished; its module has received what the acts returned. */
    public record Confirmed<A extends Record, S>(CallResolution.Ready<A, S> ready, S state) implements Recalled<A, S> {}

    /** The call ends as it did before, with or without a failure. */
    public record Replayed<A extends Record, S>(TaskOutcome outcome) implements Recalled<A, S> {}

    public Resumption {
        attempts = List.copyOf(attempts);
        later = List.copyOf(later);
    }

    /** Whether the call has changed the host, and therefore still reports a change. */
    public boolean hasChanged() {
        return attempts.stream().anyMatch(Resumption::reportsChange);
    }

    static boolean reportsChange(Entry entry) {
        return !entry.has(Entry.Mark.REPORTED_UNCHANGED) && !entry.has(Entry.Mark.TOLERATED);
    }

    /** Whether the call may need no acts. */
    public boolean isRecallable() {
        return finished.isPresent() || outcome.isPresent();
    }

    /** Returns a copy for a retry, which executes the call again. */
    Resumption forRetry() {
        return new Resumption(attempts, Optional.empty(), Optional.empty(), List.of(), frontier, history);
    }

    /**
     * @param preceding the acts of this run on the host so far
     * @return empty if the call must be observed and run normally
     */
    <A extends Record, S> Optional<Recalled<A, S>> recall(
            CallResolution.Ready<A, S> ready, List<PrecedingAct> preceding, Observer<A, S> observer)
            throws Failure, InterruptedException {
        Optional<Recalled<A, S>> replay = outcome.map(Replayed::new);
        if (outcome.flatMap(TaskOutcome::failed).isPresent() || history.resultLost()) {
            return replay;
        }
        if (!isRecallable() || isOutdatedBy(preceding, ready)) {
            return Optional.empty();
        }
        if (!ready.mayChangeHost()) {
            return (later.isEmpty() && !history.overtaken()) || !isReplayable(ready) ? Optional.empty() : replay;
        }
        if (finished.isEmpty() && !attempts.isEmpty() && attempts.getLast().has(Entry.Mark.TOLERATED)) {
            return replay;
        }
        if (finished.isEmpty() && later.isEmpty()) {
            return Optional.empty();
        }
        // Without a digest of the arguments, the subjects are the only evidence that this is the same call.
        if (finished.filter(entry -> entry.invocation().arguments().isEmpty()).isPresent()
                && isUnrelatedTo(neededActs(ready, observer))) {
            return Optional.empty();
        }
        ModuleCall<A> call = finished.flatMap(entry -> entry.progress().done())
                .map(ready.call()::done)
                .orElse(ready.call());
        S state = observer.observe(call);
        Optional<Recalled<A, S>> confirmed = Optional.of(new Confirmed<>(ready.with(call), state));
        return switch (ready.module().diff(state, call)) {
            case Change.None<S> _ -> confirmed;
            case Change.Some<S> some -> isSuperseded(some.acts()) ? replay.or(() -> confirmed) : Optional.empty();
            // The module may reject its own finished work, as a command does whose `creates` path was removed.
            case Change.Blocked<S> _ ->
                !later.isEmpty() && isSuperseded(neededActs(ready, observer))
                        ? replay.or(() -> confirmed)
                        : Optional.empty();
        };
    }

    /** Calls that know a service, or publish the facts that order the hosts, always report the live state. */
    private static <A extends Record, S> boolean isReplayable(CallResolution.Ready<A, S> ready) {
        return ready.module().spec().facts().isEmpty()
                && !ready.module().choosesPhase()
                && !ServiceClient.isIn(ready.call().args().getClass())
                && !isPure(ready);
    }

    /** Whether the call neither observes nor checks the host, so that its result follows from its arguments. */
    private static <A extends Record, S> boolean isPure(CallResolution.Ready<A, S> ready) {
        return ready.module().observe(ready.call()) instanceof ObservationMethod.Known<S>(S state)
                && !(ready.module().diff(state, ready.call()) instanceof Change.Some<S>);
    }

    /**
     * Whether the call must be repeated because this run modifies the host first. For example, an earlier restart cannot
     * have picked up those modifications. A command, such as a migration, may not be safe to repeat, so only the tasks that
     * it follows outdate it. Acts delegated by hosts that had not started the play do not count: they would have
     * followed the call in an uninterrupted run too.
     */
    private boolean isOutdatedBy(List<PrecedingAct> preceding, CallResolution.Ready<?, ?> ready) {
        Place place =
                finished.map(Entry::place).orElseGet(() -> outcome.orElseThrow().place());
        boolean ranCommand = finished.filter(entry -> ready.changesAnything(entry.acts()) && !entry.interrupts())
                .isPresent();
        return preceding.stream()
                .filter(act -> !ranCommand
                        || (act.host().equals(place.host())
                                && history.follows().contains(new TaskIndex(act.play(), act.task()))))
                .filter(act -> act.host().equals(place.host())
                        || act.play() < place.play()
                        || history.startedEarlier().test(act.host()))
                .map(PrecedingAct::act)
                .anyMatch(Entry::requiresRestart);
    }

    private static <A extends Record, S> List<Act> neededActs(CallResolution.Ready<A, S> ready, Observer<A, S> observer)
            throws Failure, InterruptedException {
        return ready.module().diff(observer.observe(ready.call()), ready.call()) instanceof Change.Some<S> some
                ? some.acts().stream().filter(act -> act.kind().changes()).toList()
                : List.of();
    }

    private boolean isUnrelatedTo(List<Act> needed) {
        return !needed.isEmpty() && needed.stream().noneMatch(act -> touches(finished.orElseThrow(), act));
    }

    /** Whether these acts appear necessary only because of later changes. */
    private boolean isSuperseded(List<Act> needed) {
        List<Optional<Entry>> causes = needed.stream()
                .filter(act -> act.kind().changes())
                .map(this::causeOf)
                .toList();
        if (causes.isEmpty() || causes.stream().anyMatch(Optional::isEmpty)) {
            return false;
        }
        causes.forEach(cause -> history.superseded().accept(cause.orElseThrow()));
        return true;
    }

    /** Returns the later change that has made the act necessary again. */
    private Optional<Entry> causeOf(Act act) {
        if (Entry.loadsService(act)) {
            return causeOfLoad(act);
        }
        Optional<Entry> sameSubject = later.stream()
                .filter(entry -> touches(entry, act) || (Entry.stopsService(act) && hasStartedMember(entry)))
                .findFirst();
        // What is missing or running again may be needed by the remaining tasks, whatever caused that.
        boolean neededLater =
                act.kind() == Act.Kind.INTERRUPT || (act.kind() == Act.Kind.CREATE && !history.playFinished());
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
    private Optional<Entry> causeOfLoad(Act act) {
        List<Entry> sinceLoad = later.reversed().stream()
                .takeWhile(entry -> !(touches(entry, act) && entry.loadsService() && entry.state() == Entry.State.DONE))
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

    /** Explains why a command that an earlier run has started is going to run again. */
    public Optional<String> whyRepeated(CallResolution.Ready<?, ?> ready) {
        if (attempts.isEmpty()) {
            return Optional.empty();
        }
        Entry last = attempts.getLast();
        if (whyUnfinished(last).isPresent()) {
            return whyUnfinished(last);
        } else if (!ready.identity().hasSameArguments(last.invocation(), ready.on())) {
            return Optional.of("its arguments have changed");
        }
        return Optional.of(
                history.resultNeeded()
                        ? "a remaining task may need its secret result, which was not stored"
                        : "its result no longer holds");
    }

    static Optional<String> whyUnfinished(Entry change) {
        return switch (change.state()) {
            case STARTED -> Optional.of("its end was not recorded");
            case FAILED -> Optional.of("it failed");
            case DONE ->
                Optional.of("the work before it has been reverted or changed")
                        .filter(_ -> change.has(Entry.Mark.OUTDATED));
        };
    }
}
