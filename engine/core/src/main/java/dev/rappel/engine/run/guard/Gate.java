package dev.rappel.engine.run.guard;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.DisruptedMembers;
import dev.rappel.engine.run.access.GuardVerdictExpiry;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The only way to interrupt a host or a member, for acts, handovers, rollbacks and {@code undo} alike.
 *
 * <ol>
 *   <li>An act passes the {@link StartGate}.
 *   <li>The members' clusters are reserved, which excludes other runs. That includes the clusters of members that are
 *       down, because those can come back at any moment.
 *   <li>The play's and the module's guards are asked. They share only answers from after this point.
 *   <li>The members are found again. It all starts over if one has appeared that nothing is reserved for.
 *   <li>Each member's guard is asked. A remedy that a guard requires, such as a leadership transfer, is performed.
 *   <li>The reservations are {@linkplain Reservation#confirm confirmed}.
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

    /** How often the gate starts over for one act. A member in a crash loop can differ in each search. */
    private static final int MAX_ROUNDS = 30;

    /** A start is reviewed again after a longer wait, because the run that was waited for may have changed the cluster. */
    private static final Duration REVIEW_LIFETIME = Duration.ofSeconds(10);

    private final RunLog log;
    private final RunControl control;
    private final Guards guards;
    private final ClusterReservations reservations;
    private final UnloadedEdits edits;
    private final StartGate starts;
    private final DisruptionMutex mutex;
    private final SurveyedMembers surveys = new SurveyedMembers();

    /** Performs what the guards have allowed, on hosts that are {@linkplain TaskHostAccess#checkedBy checked}. */
    @FunctionalInterface
    public interface Allowed {
        /** @param members as found right before */
        void run(DisruptedMembers members, TaskHostAccess.Check check) throws Failure, InterruptedException;
    }

    public Gate(
            RunLog log,
            RunControl control,
            Guards guards,
            ClusterReservations reservations,
            UnloadedEdits edits,
            StartGate starts) {
        this.log = log;
        this.control = control;
        this.guards = guards;
        this.reservations = reservations;
        this.edits = edits;
        this.starts = starts;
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

    /**
     * Creates the turn that a command needs, because no guard can tell what it interrupts. {@link #admit} takes the
     * turn.
     */
    public CommandTurn newCommandTurn(Attempt<?, ?> attempt, BatchQueue queue) {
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
            requests.add(new Request.ForAct(attempt, requests.size(), act, guards.disruptedBy(attempt, act), true));
        }
        List<AffectedMember> members =
                requests.stream().flatMap(request -> request.members().stream()).toList();
        if (!queue.admits(attempt.place().host(), members) || !turn.take(members)) {
            return Optional.empty();
        }
        edits.beforeCommand(attempt.place(), turn.members());
        return Optional.of(requests);
    }

    /** Waits until no other run is interrupting the clusters of these members. */
    public void reserve(Place place, List<AffectedMember> members) throws Failure, InterruptedException {
        if (!members.isEmpty()) {
            var _ = control.interruptibly(
                    () -> reservations.reserve(place, DisruptedMembers.of(members), same -> same));
        }
    }

    /** See {@link ClusterReservations#release}. */
    public void release(String host, boolean back) {
        reservations.release(host, back);
    }

    /** Holds the locks. The partition is always locked before the clusters. */
    public final class Pass implements AutoCloseable {
        private final String holder;
        private final Runnable release;
        private final DisruptionMutex.Locks partition;
        private final DisruptionMutex.Locks clusters;
        private final List<AffectedMember> locked = new ArrayList<>();
        private boolean exclusive;
        private TimeSource.Stopwatch sinceReview = control.stopwatch();

        private Pass(Place place, Runnable release) {
            this.holder = place.host();
            this.release = release;
            this.partition = locks(place);
            this.clusters = locks(place);
        }

        /** Performs an act, once the guards have allowed it if it is disruptive. */
        public void run(Request.ForAct request, TaskHostAccess host, Allowed allowed)
                throws Failure, InterruptedException {
            exclusive = false;
            reviewStart(request);
            if (!request.act().disrupts()) {
                allowed.run(request.found(), TaskHostAccess.Check.NONE);
                return;
            }
            // The members were found before the first act of the change.
            run(
                    request.number() == 0 ? request : findFromScratch(request),
                    request.act().steps(),
                    host,
                    allowed);
        }

        private void reviewStart(Request.ForAct request) throws Failure, InterruptedException {
            Optional<GuardVerdict.Denied> unfit =
                    waitFor(request, () -> RunHosts.retryOnce(() -> starts.denial(request)));
            if (unfit.isPresent()) {
                require(request, unfit.get());
            }
            sinceReview = control.stopwatch();
        }

        /** Runs steps right after the guards have allowed them. */
        public void run(Request request, List<Step> steps, TaskHostAccess host, Allowed allowed)
                throws Failure, InterruptedException {
            boolean keepsPartition = !partition.isEmpty();
            Request current = request;
            int checks = 1;
            for (int round = 0; round < MAX_ROUNDS; round++) {
                Request reserved = reserve(current, host.checkedBy(TaskHostAccess.Check.NONE));
                if (reserved instanceof Request.ForAct act
                        && sinceReview.elapsed().compareTo(REVIEW_LIFETIME) > 0) {
                    reviewStart(act);
                }
                GuardVerdictExpiry expiry = GuardVerdictExpiry.from(host, checks, steps);
                GuardVerdict own = ownVerdict(reserved);
                current = own instanceof GuardVerdict.Allowed ? findAgain(reserved) : reserved;
                if (!reservations.covers(current.place(), reserved.found(), current.found())) {
                    unlock(current, keepsPartition);
                    current = findFromScratch(current);
                    continue;
                }
                GuardVerdict verdict = withEditsLoaded(current, withMembers(current, own));
                if (verdict instanceof GuardVerdict.Allowed && !confirm(current)) {
                    unlock(current, keepsPartition);
                    continue;
                }
                require(current, verdict);
                if (!exclusive
                        && current.members().isEmpty()
                        && !current.found().down().isEmpty()) {
                    // No verdict can expire, and the search takes seconds if a member cannot reach its peers.
                    expiry = GuardVerdictExpiry.from(host, checks, steps);
                }
                if (perform(current, expiry, allowed)) {
                    return;
                }
                reportExpiry(current, expiry, checks++);
            }
            throw notSafe(request)
                    .why("the state of its cluster changed during each of " + MAX_ROUNDS + " guard checks")
                    .help("check whether a member is in a crash loop, and whether other runs are in progress");
        }

        /** Returns false if the host has refused to begin. */
        private boolean perform(Request request, GuardVerdictExpiry expiry, Allowed allowed)
                throws Failure, InterruptedException {
            try {
                allowed.run(request.found(), checkOnHost(request, expiry));
                if (request instanceof Request.ForRollback) {
                    reservations.endRepairs(holder);
                }
                return true;
            } catch (Failure failure) {
                if (!expiry.isExpired()) {
                    throw failure;
                }
            }
            if (request instanceof Request.ForAct act) {
                log.emitDurably(new Event.ActRefused(log.now(), act.place(), act.number()));
            }
            return false;
        }

        /** Asks the guards and performs their remedies, but interrupts nothing. */
        public void check(Request request) throws Failure, InterruptedException {
            var _ = reserve(request.with(DisruptedMembers.of(request.found().serving())));
            require(request, withMembers(request, ownVerdict(request)));
        }

        /** Reads the host's uptime meanwhile. */
        private Request reserve(Request request, TaskHostAccess host) throws Failure, InterruptedException {
            try (var uptime = Parallel.start(() -> {
                host.prefetch(List.of(GuardVerdictExpiry.UPTIME), List.of());
                return host;
            })) {
                Request reserved = reserve(request);
                var _ = uptime.get();
                return reserved;
            }
        }

        private Request reserve(Request request) throws Failure, InterruptedException {
            return request.found().isEmpty()
                    ? request
                    : request.with(waitFor(
                            request,
                            () -> reservations.reserve(
                                    request.place(), request.found(), last -> guards.findAgain(request.with(last)))));
        }

        private Request findFromScratch(Request request) throws Failure, InterruptedException {
            return request.with(waitFor(request, () -> guards.disruptedBy(request)));
        }

        /** Locks the clusters first, because that may take as long as another host's interruption. */
        private Request findAgain(Request request) throws Failure, InterruptedException {
            lockClusters(request);
            return request.with(waitFor(request, () -> guards.findAgain(request)));
        }

        private boolean confirm(Request request) throws Failure, InterruptedException {
            return waitFor(request, () -> reservations.confirm(request.found().serving()));
        }

        /** Precedes a wait for other hosts, which may need these locks. A rollback keeps them to its end. */
        private void unlock(Request request, boolean keepsPartition) {
            if (request instanceof Request.ForAct) {
                clusters.close();
                if (!keepsPartition) {
                    partition.close();
                }
            }
        }

        private GuardVerdict ownVerdict(Request request) throws Failure, InterruptedException {
            boolean locksPartition = request instanceof Request.ForAct && partition.isEmpty();
            if (locksPartition) {
                // The partition is always locked before the clusters. Waiting for it with a cluster locked could
                // deadlock with a host that holds the partition and waits for that cluster.
                clusters.close();
                control.runInterruptibly(() -> lockPartition(request));
            }
            control.expireObservations();
            GuardVerdict own = withRemedies(request, Optional.empty());
            if (own instanceof GuardVerdict.Allowed allowed) {
                exclusive = allowed.exclusive();
                if (locksPartition && !exclusive) {
                    partition.close();
                }
            }
            return own;
        }

        /** Adds the verdicts of the members' guards to that of the play and the module. */
        private GuardVerdict withMembers(Request request, GuardVerdict own) throws Failure, InterruptedException {
            if (!(own instanceof GuardVerdict.Allowed allowed)
                    || request.members().isEmpty()) {
                return own;
            }
            lockClusters(request);
            SequencedMap<String, Value> seen = new LinkedHashMap<>(own.seen().fields());
            Notices notices = allowed.notices();
            for (AffectedMember member : request.members()) {
                GuardVerdict verdict = withRemedies(request, Optional.of(member));
                switch (verdict) {
                    case GuardVerdict.Denied denied -> {
                        return reservations.blame(member, denied);
                    }
                    case GuardVerdict.Allowed spared -> {
                        seen.put(member.service(), spared.seen());
                        notices = notices.and(spared.notices());
                    }
                }
            }
            return new GuardVerdict.Allowed(new Value.MapValue(seen), true, notices);
        }

        /** A verdict that depends on no other host and on no member cannot expire, but other runs must still see its act. */
        private TaskHostAccess.Check checkOnHost(Request request, GuardVerdictExpiry expiry) {
            boolean expires = exclusive || !request.found().isEmpty() || request instanceof Request.ForRollback;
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
            if (!clusters.holdsClusters(members)) {
                if (clusters.isEmpty()) {
                    locked.clear();
                }
                locked.addAll(members);
                clusters.close(); // to keep the order of the locks
                clusters.lockClusters(locked);
            }
        }

        private void lockClusters(Request request) throws Failure, InterruptedException {
            boolean _ = waitFor(request, () -> {
                lockClusters(request.members());
                return true;
            });
        }

        /** Whether the module's last verdict relies on other hosts staying up. */
        public boolean isExclusive() {
            return exclusive;
        }

        /**
         * Follows an act whose end was not seen. systemd may still hold its restart in the queue, so a member that serves is
         * no evidence that the interruption is over.
         */
        public void distrustReturn() throws InterruptedException {
            reservations.markBusy(holder);
        }

        /** Waits for the members that the host has interrupted so far, which any change may have started again. */
        public void awaitMembers(Request.ForAct ended) throws Failure, InterruptedException {
            if (ended.act().kind().changes()) {
                reservations.endRepairs(holder);
                guards.awaitMembers(ended.place());
                clusters.close();
            }
        }

        @Override
        public void close() {
            reservations.endRepairs(holder);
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
        log.clearOutcomeText(place);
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
                log.consumeOutcomeText(place)));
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
        boolean isRollback =
                request instanceof Request.ForRollback && !log.ledger().isUndo();
        if (verdict instanceof GuardVerdict.Allowed allowed && !isRollback) {
            // The plan has shown the notes.
            log.notices()
                    .admit(
                            request.place(),
                            Notices.of(allowed.notices().on(request.on()).hazards()));
        }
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
            throw notSafe(request)
                    .why("the hosts responded too slowly: every guard check expired, the last one " + after)
                    .help("find out why the hosts are responding slowly");
        }
        log.progress(
                request.place(),
                "the cluster was last checked more than " + expiry.validitySeconds() + "s ago; checking it again");
    }

    private static Failure notSafe(Request request) {
        return Failure.of(Failure.Kind.REFUSED, request.title() + " is not safe now")
                .reason(Request.Reason.NOT_ALLOWED);
    }

    private <T> T waitFor(Request request, RunControl.Wait<T, Failure> wait) throws Failure, InterruptedException {
        return request instanceof Request.ForRollback ? wait.end() : control.interruptibly(wait);
    }
}
