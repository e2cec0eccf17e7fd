package dev.rappel.engine.run.guard;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.run.access.GuardVerdictExpiry;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Checks the guards before each disruptive act of a task iteration. The play's and the module's guards are checked
 * first, then the guard of each affected service. While a verdict depends on other hosts staying up, the partition or
 * cluster stays locked, because two hosts checked concurrently would each see the other as up.
 */
public final class GuardCheck implements AutoCloseable {
    /**
     * The maximum number of remedies, such as leadership transfers, to apply before giving up and leaving the problem
     * to the operator.
     */
    private static final int MAX_REMEDIES = 3;

    private final RunLog log;
    private final RunControl control;
    private final RunGuards runGuards;
    private final TaskGuards services;
    private final Place place;
    private final CallResolution.Ready<?, ?> ready;
    private final IdentityHashMap<Act, List<AffectedMember>> membersByAct = new IdentityHashMap<>();
    private final List<DisruptionMutex.Held> clusterLocks = new ArrayList<>();
    private Optional<DisruptionMutex.Held> partitionLock = Optional.empty();

    /** Why an act was not performed. */
    private enum Reason implements Failure.Reason {
        DENIED
    }

    /** Queries whether an act may be performed now. */
    @FunctionalInterface
    public interface Guard {
        GuardVerdict verdict() throws Failure, InterruptedException;
    }

    /** Performs the corrective act that a guard requires, such as a leadership transfer. */
    @FunctionalInterface
    public interface Remedy {
        void act(Act act) throws Failure, InterruptedException;
    }

    /** Journals and performs an act that the guards have allowed. */
    @FunctionalInterface
    public interface AllowedAct {
        /** @param host rejects the act if the verdict has expired or the reservation has lapsed */
        void perform(HostAccess host) throws Failure, InterruptedException;
    }

    public GuardCheck(
            RunLog log,
            RunControl control,
            RunGuards runGuards,
            TaskGuards services,
            CallResolution.Ready<?, ?> ready) {
        this.log = log;
        this.control = control;
        this.runGuards = runGuards;
        this.services = services;
        this.place = services.place();
        this.ready = ready;
    }

    /** Finds the members that the acts interrupt; returns false if the host was queued. */
    public boolean requestTurn(List<Act> acts) throws Failure, InterruptedException {
        List<AffectedMember> all = new ArrayList<>();
        for (Act act : acts) {
            List<AffectedMember> members = control.stop().interruptibly(() -> services.affectedBy(act, ready));
            MemberFinder.requireAttached(act, members);
            membersByAct.put(act, members);
            all.addAll(members);
        }
        return services.batch().requestTurn(place.host(), all);
    }

    /** Waits until no other run is interrupting a cluster of the members that the act takes down. */
    private void reserve(Act act) throws Failure, InterruptedException {
        if (!membersOf(act).isEmpty()) {
            control.stop().interruptibly(() -> {
                runGuards.reservations().reserve(services.play(), place, membersOf(act));
                return true;
            });
        }
    }

    /**
     * Checks the guards as for an interruption of a leader, which makes it hand over, but interrupts nothing.
     *
     * @throws Failure if the member could not be interrupted now
     */
    public void handOver(AffectedMember leader, Guard guard) throws Failure, InterruptedException {
        Act act = PlayGuards.restartOf(leader.member().unit());
        membersByAct.put(act, List.of(leader));
        reserve(act);
        require(act, verdict(0, act, guard, _ -> {}));
    }

    /**
     * Reserves and locks the clusters that an act interrupts, asks the guards, and performs the act while their verdict
     * is valid.
     *
     * @param number the zero-based index of the act in its change
     * @throws Failure from the act, or one that {@link #isRefusal}
     */
    public void pass(int number, Act act, TaskHostAccess connected, Guard guard, Remedy remedy, AllowedAct allowed)
            throws Failure, InterruptedException {
        TaskHostAccess host = connected.interrupting(membersOf(act));
        GuardVerdictExpiry.Request request = attempt -> {
            reserve(act);
            GuardVerdictExpiry expiry = GuardVerdictExpiry.from(host, attempt, act.steps());
            check(number, act, guard, remedy);
            return expiry;
        };
        GuardVerdictExpiry.runWhenAllowed(ready.title(), host::reportProgress, request, expiry -> {
            try {
                allowed.perform(isExclusive() ? host.allowed(expiry) : host.fenced());
            } catch (Failure failure) {
                if (expiry.isExpired()) {
                    log.emitDurably(new Event.ActRefused(log.now(), place, number));
                }
                throw failure;
            }
        });
    }

    /** Whether the guards have prevented an act, which no keyword of the task may override. */
    public static boolean isRefusal(Failure failure) {
        return failure.is(Reason.DENIED) || failure.is(GuardVerdictExpiry.Reason.EVERY_VERDICT_EXPIRED);
    }

    private void check(int number, Act act, Guard guard, Remedy remedy) throws Failure, InterruptedException {
        GuardVerdict verdict = verdict(number, act, guard, remedy);
        for (AffectedMember member : membersOf(act)) {
            if (verdict instanceof GuardVerdict.Allowed && member.member().handoverRewritesConfig()) {
                Optional<GuardVerdict.Denied> reverted =
                        services.unloadedEdits().beforeInterruption(place, member);
                verdict = reverted.isPresent() ? reverted.get() : verdict;
            }
        }
        require(act, verdict);
    }

    private GuardVerdict verdict(int number, Act act, Guard guard, Remedy remedy) throws Failure, InterruptedException {
        if (partitionLock.isEmpty()) {
            releaseClusters(); // the partition is always locked first
            control.stop().interruptibly(this::lockPartition);
        }
        GuardVerdict verdict = withRemedies(number, guard, remedy);
        if (verdict instanceof GuardVerdict.Allowed allowed) {
            if (!allowed.exclusive()) {
                releasePartition();
            }
            verdict = checkServices(number, membersOf(act), allowed);
        }
        return verdict;
    }

    private void require(Act act, GuardVerdict verdict) throws Failure {
        log.emit(new Event.GuardAsked(log.now(), place, act, verdict));
        if (verdict instanceof GuardVerdict.Denied denied) {
            throw Failure.of(Failure.Kind.REFUSED, ready.title() + ": " + act.line() + " is not safe now")
                    .reason(Reason.DENIED)
                    .why(denied.why())
                    .help(denied.help());
        }
    }

    private GuardVerdict checkServices(int number, List<AffectedMember> members, GuardVerdict.Allowed own)
            throws Failure, InterruptedException {
        if (members.isEmpty()) {
            return own;
        }
        PlayGuards play = services.play();
        if (clusterLocks.isEmpty()) {
            control.stop().interruptibly(() -> {
                play.lockClusters(place, members, clusterLocks);
                return true;
            });
        }
        SequencedMap<String, Value> seen = new LinkedHashMap<>(own.seen().fields());
        for (AffectedMember member : members) {
            GuardVerdict verdict = withRemedies(
                    number,
                    () -> control.stop()
                            .interruptibly(() -> play.canSpare(place, member, members, ServiceMember.Purpose.ACT)),
                    remedy -> prepare(member, remedy));
            if (verdict instanceof GuardVerdict.Denied denied) {
                return runGuards.reservations().blame(member, denied);
            }
            seen.put(member.service(), verdict.seen());
        }
        return new GuardVerdict.Allowed(new Value.MapValue(seen));
    }

    private void prepare(AffectedMember member, Act remedy) throws Failure, InterruptedException {
        if (member.member().handoverRewritesConfig()) {
            services.unloadedEdits().beforeHandover(place, member);
        }
        member.member().prepare(services.play().host(place, member.host(), member.privileges()), remedy);
    }

    private GuardVerdict withRemedies(int number, Guard guard, Remedy remedy) throws Failure, InterruptedException {
        GuardVerdict verdict = guard.verdict();
        for (int i = 0;
                i < MAX_REMEDIES
                        && verdict instanceof GuardVerdict.Denied denied
                        && denied.remedy().isPresent();
                i++) {
            report(denied.why());
            remedy(number, denied.remedy().get(), remedy);
            verdict = guard.verdict();
        }
        return verdict;
    }

    /** Performs the corrective act that a guard requires. If that act fails, the guard's denial stops the run. */
    private void remedy(int number, Act act, Remedy remedy) throws Failure, InterruptedException {
        TimeSource.Stopwatch watch = control.time().stopwatch();
        log.outcomes().discard(place);
        log.emitDurably(new Event.ActStarted(log.now(), place, number, act, true));
        try {
            remedy.act(act);
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            report(failure.getMessage());
            return;
        }
        log.emitDurably(new Event.ActEnded(
                log.now(),
                place,
                number,
                act,
                true,
                watch.elapsed(),
                Optional.empty(),
                log.outcomes().take(place)));
    }

    /** Whether the last verdict relies on other hosts, and therefore expires. */
    private boolean isExclusive() {
        return partitionLock.isPresent() || !clusterLocks.isEmpty();
    }

    /** Whether the module's last verdict relies on other hosts staying up. */
    public boolean holdsPartition() {
        return partitionLock.isPresent();
    }

    /** Waits for the recovery of the cluster members interrupted by the last act or by earlier acts on the same host. */
    public void awaitMembers() throws Failure, InterruptedException {
        services.awaitMembers();
        releaseClusters();
    }

    /** The members that an act interrupts. */
    public List<AffectedMember> membersOf(Act act) {
        return membersByAct.getOrDefault(act, List.of());
    }

    private void report(String text) {
        log.progress(place, log.secrets().mask(text));
    }

    private boolean lockPartition() throws InterruptedException {
        // Store the lock immediately, so that it is released even if a stop is requested now.
        partitionLock = Optional.of(runGuards
                .mutex()
                .acquire(services.play().partitions().partitionOf(ready.on()), ready.on(), this::report));
        return true;
    }

    private void releasePartition() {
        partitionLock.ifPresent(DisruptionMutex.Held::close);
        partitionLock = Optional.empty();
    }

    private void releaseClusters() {
        clusterLocks.forEach(DisruptionMutex.Held::close);
        clusterLocks.clear();
    }

    @Override
    public void close() {
        // A member that is still down keeps its cluster reserved, for a later start or a rollback.
        if (log.ledger().awaited(place.host()).isEmpty()) {
            boolean back = log.ledger().entries(place.host()).stream().noneMatch(Entry::leavesMemberDown);
            runGuards.reservations().release(place.host(), back);
        }
        releaseClusters();
        releasePartition();
    }
}
