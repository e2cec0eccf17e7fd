package dev.rappel.engine.run.task;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.ImpliedDisruptions;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.CommandTurn;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.guard.Request;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.task.TaskResult.Recourse;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Performs the acts that the gate has let through, and finds out what one that has failed has left. */
public record ActRunner(RunLog log, RunControl control, RunHosts hosts, Guards guards, StoppedUnitCheck stoppedUnits) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** How long to retry observing a host after it has reconnected. */
    private static final Duration OBSERVE_TIMEOUT = Duration.ofSeconds(30);

    /** Runs a query or a wait that precedes the first act. */
    <T> T prepare(RunControl.Wait<T, Failure> step) throws AttemptFailure, InterruptedException {
        try {
            return control.interruptibly(step);
        } catch (Failure failure) {
            throw AttemptFailure.intolerable(failure);
        }
    }

    void checkStop() throws InterruptedException {
        control.checkStop();
    }

    /** @throws InterruptedException if no new act may start */
    TimeSource.Stopwatch begin() throws InterruptedException {
        control.checkStop();
        return control.stopwatch();
    }

    /**
     * Connects for an act. To save a round trip, the query that verifies a change is sent with its last step. That is
     * not done if an interruption must be awaited first, or in a play that does not roll, where the acts of other hosts
     * would invalidate the answer.
     *
     * @param all the acts of the change
     */
    TaskHostAccess connect(Request.ForAct request, List<Request.ForAct> all) throws Failure, InterruptedException {
        Attempt<?, ?> attempt = request.attempt();
        Act act = request.act();
        TaskHostAccess host = hosts.open(attempt).applying(attempt.changeId());
        stoppedUnits.require(attempt, act, host);
        if (request.number() == all.size() - 1
                && !act.disrupts()
                && !act.steps().isEmpty()
                && attempt.plan().rolls()) {
            host.prefetchAfter(
                    act.steps().getLast(), firstQuery(attempt).stream().toList());
        }
        return host;
    }

    private static <A extends Record> Optional<Script> firstQuery(Attempt<A, ?> attempt) {
        return attempt.module().firstQuery(attempt.call());
    }

    void perform(Request.ForAct request, CommandTurn turn, TaskHostAccess host) throws Failure, InterruptedException {
        Act act = request.act();
        boolean anyDown = !request.found().down().isEmpty() || (act.reboots() && turn.hasDownMember());
        perform(
                request.attempt(),
                act,
                host.interrupting(act.disrupts() ? request.members() : turn.members(), anyDown));
    }

    /** An act that changes nothing, or a precaution, can be interrupted and repeated. */
    private <A extends Record> void perform(Attempt<A, ?> attempt, Act act, HostAccess host)
            throws Failure, InterruptedException {
        Value.MapValue done = control.act(
                attempt.on(),
                () -> (act.kind().changes() && !act.isPrecaution()) || act.disrupts()
                        ? attempt.module().act(host, attempt.call(), act)
                        : RunHosts.retryOnce(() -> control.interruptibly(
                                () -> attempt.module().act(hosts.open(attempt), attempt.call(), act))));
        attempt.addResult(done);
        if (attempt.module() instanceof CommandLike<A, ?> command && command.wasCutOff(attempt.call(), done)) {
            markCutOff(attempt.place());
        }
    }

    private void markCutOff(Place place) {
        log.ledger()
                .current(place)
                .filter(Entry::isCommand)
                .ifPresent(change -> log.emit(new Event.CommandCutOff(log.now(), change.id())));
    }

    /** Waits until the disruptions that follow an act with a delay have begun. */
    void awaitEffect(Request.ForAct request) throws Failure, InterruptedException {
        Act act = request.act();
        for (Step wait : act.disrupts() ? ImpliedDisruptions.waits(act) : List.<Step>of()) {
            StepRunner.run(
                    hosts.open(request.attempt()),
                    "cannot tell whether " + act.subject() + " has taken effect",
                    List.of(wait));
        }
    }

    /** Returns only if the connection was lost during the act, and the act turns out to have completed. */
    void recover(Request.ForAct request, List<AffectedMember> inTurn, Failure failure)
            throws Failure, AttemptFailure, InterruptedException {
        Optional<Entry> change = log.ledger().current(request.place());
        if (failure.is(CommandLike.Reason.CUT_OFF)) {
            markCutOff(request.place());
        }
        if (failure.kind() == Failure.Kind.FAILED) {
            change.ifPresent(log::markFailed);
            if (request.members().isEmpty() && !request.attempt().hasInterruptedMember(log.ledger())) {
                awaitMembers(request.place(), inTurn, failure);
                throw new AttemptFailure(failure, Recourse.RETRY_OR_TOLERATE);
            }
        }
        // Only a modifying act that had started when the connection was lost may have completed nevertheless, as a
        // restart of the network does. The host is observed again for such an act; any other failure stands.
        if (failure.kind() != Failure.Kind.UNREACHABLE
                || !request.act().kind().changes()
                || change.filter(entry -> entry.progress().started() > request.number())
                        .isEmpty()) {
            throw AttemptFailure.intolerable(failure);
        }
        requireCompleted(request.attempt(), change.orElseThrow(), failure);
    }

    /** A failed command may be retried or rescued only if the members that it may have taken down recover. */
    private void awaitMembers(Place place, List<AffectedMember> inTurn, Failure failure)
            throws Failure, InterruptedException {
        try {
            if (!inTurn.isEmpty()) {
                guards.awaitMembers(place);
            }
        } catch (Failure notBack) {
            throw failure.why(failure.why() + "; " + notBack.getMessage());
        }
    }

    private void requireCompleted(Attempt<?, ?> attempt, Entry change, Failure loss)
            throws Failure, InterruptedException {
        String title = attempt.ready().title();
        String on = attempt.on();
        String what = "lost the connection to " + on + " during \"" + title + "\"";
        hosts.markLost(attempt.place(), on, loss);
        try {
            HostAccess _ = hosts.open(attempt); // also kills the interrupted command
        } catch (Failure error) {
            log.emit(new Event.ChangeFailed(log.now(), change.id(), true));
            String now =
                    error.kind() == Failure.Kind.UNREACHABLE ? "it is still unreachable" : "the host cannot be used";
            throw Failure.of(error.kind(), what + ", and " + now)
                    .why(loss.what() + "; then: " + error.getMessage())
                    .help(error.help())
                    .evidence(error.evidence())
                    .cause(loss);
        }
        if (!converges(attempt)) {
            log.markFailed(change);
            // Other changes are rolled back and verified, so the operator need not check them.
            throw Failure.of(Failure.Kind.UNREACHABLE, what)
                    .why(
                            "%s; %s is reachable again and the interrupted command has ended, so %s may be partially applied"
                                    .formatted(loss.what(), on, title))
                    .help(change.isIrreversible() ? "check for partial changes from " + title + " on " + on : "")
                    .evidence(loss.evidence())
                    .cause(loss);
        }
    }

    /**
     * Whether the host reaches the desired state within the module's settling time. A booting host may still be
     * starting the service that the act was meant to start.
     */
    private <A extends Record, S> boolean converges(Attempt<A, S> attempt) throws InterruptedException {
        TimeSource.Stopwatch watch = control.stopwatch();
        Duration limit = OBSERVE_TIMEOUT;
        for (boolean first = true; ; first = false) {
            try {
                S now = HostObserver.at(
                        () -> hosts.open(attempt), attempt.module().observe(attempt.call()));
                if (attempt.module().diff(now, attempt.call()) instanceof Change.None<S>) {
                    return true;
                }
                limit = attempt.module().settlingTime(now, attempt.call());
            } catch (Failure ignored) {
                // A booting host may not be observable yet; if it never is, the act counts as incomplete.
            }
            if (watch.elapsed().compareTo(limit) >= 0) {
                return false;
            }
            if (first) {
                log.progress(
                        attempt.place(),
                        attempt.on() + " is reachable again; waiting up to " + DurationText.print(limit)
                                + " for running commands to finish");
            }
            control.pause(POLL_INTERVAL);
        }
    }
}
