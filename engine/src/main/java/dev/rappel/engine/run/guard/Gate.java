package dev.rappel.engine.run.guard;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.run.access.GuardVerdictExpiry;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The only way to interrupt a host or a member, for acts, handovers, rollbacks and {@code undo} alike.
 *
 * <ol>
 *   <li>The members' clusters are reserved, which excludes other runs.
 *   <li>The play's and the module's guards are asked, and then each member's. They share only answers from after this
 *       point. A remedy that a guard requires, such as a leadership transfer, is performed.
 *   <li>While a verdict depends on other hosts staying up, the partition or the cluster stays locked, because two hosts
 *       that were checked concurrently would each see the other as up.
 *   <li>The host rejects the interruption if the verdict has expired or the reservation has lapsed. It all starts over
 *       then.
 *   <li>The members are awaited.
 * </ol>
 *
 * <p>A rollback must not be given up lightly. It therefore ignores a stop request and the play's guard, depends on no
 * journal, and accepts an election in place of a transfer that has failed.
 */
public final class Gate {
    private static final int MAX_CHECKS = 4;
    private static final int MAX_REMEDIES = 3;

    private final RunLog log;
    private final RunControl control;
    private final Guards guards;
    private final ClusterReservations reservations;
    private final UnloadedEdits edits;
    private final DisruptionMutex mutex;
    private final SurveyedMembers surveys = new SurveyedMembers();

    /** Performs what the guards have allowed, on hosts that are {@linkplain TaskHostAccess#checkedBy checked}. */
    @FunctionalInterface
    public interface Allowed {
        void run(TaskHostAccess.Check check) throws Failure, InterruptedException;
    }

    public Gate(RunLog log, RunControl control, Guards guards, ClusterReservations reservations, UnloadedEdits edits) {
        this.log = log;
        this.control = control;
        this.guards = guards;
        this.reservations = reservations;
        this.edits = edits;
        this.mutex = new DisruptionMutex(control::expireObservations);
    }

    public Pass open(Attempt<?, ?> attempt) {
        // A member that is still down keeps its cluster reserved, for a later start or a rollback.
        String host = attempt.place().host();
        return new Pass(attempt.place(), () -> {
            if (log.ledger().awaited(host).isEmpty()) {
                release(host, log.ledger().entries(host).stream().noneMatch(Entry::leavesMemberDown));
            }
        });
    }

    /** Begins a rollback, whose caller must {@link #release} the host. */
    public Pass open(Place rollback) {
        return new Pass(rollback, () -> {});
    }

    /** Begins the turn that a command needs, because no guard can tell what it interrupts. */
    public CommandTurn openTurn(Attempt<?, ?> attempt, BatchQueue queue) {
        return new CommandTurn(log, guards, surveys, attempt, queue, locks(attempt.place()));
    }

    private DisruptionMutex.Locks locks(Place place) {
        return mutex.locks(text -> log.progress(place, text));
    }

    /** Returns a request for each act, with the members that it takes down; empty if the host must wait for another. */
    public Optional<List<Request.ForAct>> admit(
            Attempt<?, ?> attempt, List<Act> acts, CommandTurn turn, BatchQueue queue)
            throws Failure, InterruptedException {
        List<Request.ForAct> requests = new ArrayList<>();
        for (Act act : turn.prepare(acts)) {
            requests.add(new Request.ForAct(attempt, requests.size(), act, guards.affectedBy(attempt, act), true));
        }
        List<AffectedMember> members =
                requests.stream().flatMap(request -> request.members().stream()).toList();
        return queue.admits(attempt.place().host(), members) && turn.take(members)
                ? Optional.of(requests)
                : Optional.empty();
    }

    /** Waits until no other run is interrupting the clusters of these members. */
    public void reserve(Place place, List<AffectedMember> members) throws Failure, InterruptedException {
        if (!members.isEmpty()) {
            control.runInterruptibly(() -> reservations.reserve(place, members));
        }
    }

    /** See {@link ClusterReservations#release}. */
    public void release(String host, boolean back) {
        reservations.release(host, back);
    }

    /** Holds the locks. The partition is always locked before the clusters. */
    public final class Pass implements AutoCloseable {
        private final Runnable release;
        private final DisruptionMutex.Locks partition;
        private final DisruptionMutex.Locks clusters;
        private boolean exclusive;

        private Pass(Place place, Runnable release) {
            this.release = release;
            this.partition = locks(place);
            this.clusters = locks(place);
        }

        /** Performs an act, once the guards have allowed it if it is disruptive. */
        public void run(Request.ForAct request, TaskHostAccess host, Allowed allowed)
                throws Failure, InterruptedException {
            exclusive = false;
            if (request.act().disrupts()) {
                run(request, request.act().steps(), host, allowed);
            } else {
                allowed.run(TaskHostAccess.Check.NONE);
            }
        }

        /** Runs steps right after the guards have allowed them. */
        public void run(Request request, List<Step> steps, TaskHostAccess host, Allowed allowed)
                throws Failure, InterruptedException {
            for (int checks = 1; ; checks++) {
                try (var uptime = Parallel.start(() -> {
                    host.prefetch(List.of(GuardVerdictExpiry.UPTIME), List.of());
                    return host;
                })) {
                    reserve(request);
                    var _ = uptime.get();
                }
                GuardVerdictExpiry expiry =
                        GuardVerdictExpiry.from(host.checkedBy(TaskHostAccess.Check.NONE), checks, steps);
                require(request, withEditsLoaded(request, verdict(request)));
                try {
                    allowed.run(checkOnHost(request, expiry));
                    return;
                } catch (Failure failure) {
                    if (!expiry.isExpired()) {
                        throw failure;
                    }
                }
                if (request instanceof Request.ForAct act) {
                    log.emitDurably(new Event.ActRefused(log.now(), act.place(), act.number()));
                }
                reportExpiry(request, expiry, checks);
            }
        }

        /** Asks the guards and performs their remedies, but interrupts nothing. */
        public void check(Request request) throws Failure, InterruptedException {
            reserve(request);
            require(request, verdict(request));
        }

        private void reserve(Request request) throws Failure, InterruptedException {
            if (request instanceof Request.ForRollback) {
                reservations.reserve(request.place(), request.members());
            } else {
                Gate.this.reserve(request.place(), request.members());
            }
        }

        private GuardVerdict verdict(Request request) throws Failure, InterruptedException {
            boolean locksPartition = request instanceof Request.ForAct && partition.isEmpty();
            if (locksPartition) {
                clusters.close();
                control.runInterruptibly(() -> lockPartition(request));
            }
            control.expireObservations();
            GuardVerdict own = withRemedies(request, Optional.empty());
            if (!(own instanceof GuardVerdict.Allowed allowed)) {
                return own;
            }
            exclusive = allowed.exclusive();
            if (locksPartition && !exclusive) {
                partition.close();
            }
            if (request.members().isEmpty()) {
                return own;
            }
            if (clusters.isEmpty()) {
                boolean _ = waitFor(request, () -> {
                    lockClusters(request.members());
                    return true;
                });
            }
            SequencedMap<String, Value> seen = new LinkedHashMap<>(own.seen().fields());
            for (AffectedMember member : request.members()) {
                GuardVerdict verdict = withRemedies(request, Optional.of(member));
                if (verdict instanceof GuardVerdict.Denied denied) {
                    return reservations.blame(member, denied);
                }
                seen.put(member.service(), verdict.seen());
            }
            return new GuardVerdict.Allowed(new Value.MapValue(seen));
        }

        /** A verdict that does not depend on other hosts cannot expire, but other runs must still see its act. */
        private TaskHostAccess.Check checkOnHost(Request request, GuardVerdictExpiry expiry) {
            boolean expires = exclusive || !clusters.isEmpty() || request instanceof Request.ForRollback;
            return (shell, script) -> {
                GuardVerdictExpiry.Shell fenced = (checked, onExpiry) ->
                        shell.run(reservations.fence(request.place(), request.on(), checked, onExpiry));
                return expires ? expiry.run(fenced, script) : fenced.run(script, Optional.empty());
            };
        }

        public void lockPartition(Request request) throws InterruptedException {
            partition.lock(guards.partitionOf(request.place().play(), request.on()), request.on());
        }

        /** A rollback locks the clusters of all its requests at once, so that two rollbacks cannot deadlock. */
        public void lockClusters(List<AffectedMember> members) throws InterruptedException {
            clusters.lockClusters(members);
        }

        /** Whether the module's last verdict relies on other hosts staying up. */
        public boolean isExclusive() {
            return exclusive;
        }

        /** Waits for the members that the host has interrupted so far, which any change may have started again. */
        public void awaitMembers(Request.ForAct ended) throws Failure, InterruptedException {
            if (ended.act().kind().changes()) {
                guards.awaitMembers(ended.place());
                clusters.close();
            }
        }

        @Override
        public void close() {
            release.run();
            clusters.close();
            partition.close();
        }
    }

    /** @param member empty to ask the guards of the play and the module */
    private GuardVerdict withRemedies(Request request, Optional<AffectedMember> member)
            throws Failure, InterruptedException {
        for (int remedies = 0; ; remedies++) {
            GuardVerdict verdict = waitFor(
                    request,
                    () -> member.isPresent() ? guards.canSpare(request, member.get()) : guards.ownVerdict(request));
            if (!(verdict instanceof GuardVerdict.Denied denied)
                    || denied.remedy().isEmpty()
                    || remedies == MAX_REMEDIES) {
                return verdict;
            }
            if (!(request instanceof Request.ForAct act)) {
                return member.isPresent()
                                && handsOver(
                                        request.place(),
                                        member.get(),
                                        denied.remedy().get())
                        ? GuardVerdict.UNCONDITIONAL
                        : verdict;
            }
            log.progress(act.place(), denied.why());
            remedy(act, member, denied.remedy().get());
        }
    }

    /** If the remedy fails, the guard's next denial stops the run. */
    private void remedy(Request.ForAct request, Optional<AffectedMember> member, Act remedy)
            throws Failure, InterruptedException {
        Place place = request.place();
        TimeSource.Stopwatch watch = control.stopwatch();
        log.discardOutcome(place);
        log.emitDurably(new Event.ActStarted(log.now(), place, request.number(), remedy, true));
        try {
            if (member.isPresent()) {
                edits.handOver(place, member.get(), () -> guards.prepare(place, member.get(), remedy));
            } else {
                guards.prepare(request.attempt(), remedy);
            }
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            log.progress(place, failure.getMessage());
            return;
        }
        log.emitDurably(new Event.ActEnded(
                log.now(),
                place,
                request.number(),
                remedy,
                true,
                watch.elapsed(),
                Optional.empty(),
                log.takeOutcome(place)));
    }

    /** Whether a leader has handed over for a rollback, or an election can do so without harm. */
    private boolean handsOver(Place place, AffectedMember leader, Act remedy) throws InterruptedException {
        try {
            guards.prepare(place, leader, remedy);
        } catch (Failure failure) {
            if (leader.member().handover() == Handover.SWITCHOVER
                    || leader.member().handoverRewritesConfig()) {
                return false; // A failover could lose writes, or rewrite the restored files.
            }
            log.progress(place, failure.getMessage());
        }
        return true;
    }

    private GuardVerdict withEditsLoaded(Request request, GuardVerdict verdict) throws Failure, InterruptedException {
        return request instanceof Request.ForAct && verdict instanceof GuardVerdict.Allowed
                ? edits.beforeInterruption(request.place(), request.members()).orElse(verdict)
                : verdict;
    }

    private void require(Request request, GuardVerdict verdict) throws Failure {
        if (request instanceof Request.ForAct act) {
            log.emit(new Event.GuardAsked(log.now(), act.place(), act.act(), verdict));
        }
        if (verdict instanceof GuardVerdict.Denied denied) {
            throw request.refusal(denied);
        }
    }

    private void reportExpiry(Request request, GuardVerdictExpiry expiry, int checks) throws Failure {
        String after = "after " + expiry.validitySeconds() + "s";
        if (checks == MAX_CHECKS) {
            throw Failure.of(Failure.Kind.REFUSED, request.title() + " is not safe now")
                    .reason(Request.Reason.NOT_ALLOWED)
                    .why("the hosts responded too slowly: every guard check expired, the last one " + after)
                    .help("find out why the hosts are responding slowly");
        }
        log.progress(
                request.place(),
                "the guard check expired " + after + ", before the interruption began; checking again");
    }

    private <T> T waitFor(Request request, RunControl.Wait<T, Failure> wait) throws Failure, InterruptedException {
        return request instanceof Request.ForRollback ? wait.end() : control.interruptibly(wait);
    }
}
