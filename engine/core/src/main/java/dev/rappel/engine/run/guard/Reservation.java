package dev.rappel.engine.run.guard;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.ClaimSurvey;
import dev.rappel.engine.plan.observe.ClaimingRun;
import dev.rappel.engine.plan.observe.DownMember;
import dev.rappel.engine.plan.observe.MemberHosts;
import dev.rappel.engine.plan.observe.ReservationOutlook;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.settings.ReservationSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * One run's reservation of a cluster, which keeps all other runs from interrupting its members.
 *
 * <ol>
 *   <li>The run claims every member's host that it can reach, and gives way if it finds another run's reservation there.
 *       Two runs that each reach a majority of the hosts thus meet on at least one.
 *   <li>It takes the cluster's lease if it can, for the runs that reach no majority or that look at nothing else.
 *   <li>It publishes in its claims which members it interrupts. Such an act starts only while the claim on its host is
 *       held, which that host checks.
 *   <li>After the guard's verdict it {@linkplain #confirm reads the claims again}, for repairs.
 * </ol>
 *
 * <p>A repair is an act on a member that is down. It {@linkplain #join joins} the holder, which may be gone or waiting
 * for that member. The repair publishes its claims and then checks that the member is still down; the holder checks its
 * guard and then reads the claims. So if the guard has relied on the member, either the holder sees the repair and waits
 * for it, or the repair sees the member serve and needs the whole reservation.
 *
 * <p>Another run's reservation is over when that run can begin no act (its claims have expired, or this run has locked its
 * members' hosts), and these hosts show that none is in progress. A host that does not answer shows nothing. Nor does a
 * run end its own reservation without such evidence, unless it has seen the member serve again.
 *
 * <p>Not thread-safe, except for {@link #findOwnBlocker}, {@link #covers}, {@link #isFor}, {@link #isExclusive},
 * {@link #holds}, {@link #fence} and {@link #blame}.
 */
final class Reservation {
    /**
     * Why a cluster cannot be reserved now.
     *
     * @param why continues a sentence that begins with the cluster's name
     * @param remedy what the operator can do apart from waiting; may be empty
     * @param lostHost the host of a silent run's act, if it does not answer
     */
    record Blocker(String why, String remedy, Optional<String> lostHost) {
        Blocker(String why, String remedy) {
            this(why, remedy, Optional.empty());
        }

        /** Describes a silent run whose act may still be in progress. */
        static Blocker of(HostClaim.Owner holder, ClaimingRun.Work work, String releaseCommand) {
            return new Blocker(
                    "is reserved by " + holder.name() + ", which has gone silent: " + work.description(),
                    work.remedy(releaseCommand),
                    Optional.of(work.host()).filter(_ -> work.kind() == ClaimingRun.Work.Kind.UNKNOWN));
        }

        /** Says what to do once the wait has timed out. */
        String help() {
            String first = lostHost.map(host -> "bring " + host + " back; if it is lost for good, remove its member")
                    .orElse("wait for it to finish, or raise " + ReservationSettings.TIMEOUT_VARIABLE);
            return (first + "\n" + remedy).strip();
        }
    }

    private static final Blocker UNKNOWN_HOLDER = new Blocker("is reserved by another run", "");
    private static final Blocker UNCONFIRMED = new Blocker("may be reserved: some of its hosts do not answer", "");

    private final Hosts hosts;
    private final Parallel parallel;
    private final TimeSource time;
    private final HostClaim.Cluster id;
    private final HostClaim.Owner owner;
    private final HeldClaims claims;

    /** The members that the run is interrupting, by host. */
    private final Map<String, AffectedMember> members = new ConcurrentSkipListMap<>();

    /** The hosts on which an act was found or may be in progress, whatever a guard says about their members. */
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    /** The hosts that may be rebooting for a run whose only trace is there. */
    private final Set<String> suspects = new TreeSet<>();

    private volatile Optional<HeldLease> lease = Optional.empty();
    private volatile boolean publishedLease;

    /** The silent runs whose reservation this one has found to be over. */
    private volatile List<ClaimingRun> predecessors = List.of();

    private volatile boolean acted;
    private volatile boolean uncontested;
    private boolean waiting;
    private boolean everReserved;
    private volatile boolean repair;

    /** Whether the last {@link #confirm} has failed. */
    private boolean disputed;

    Reservation(RunControl control, Hosts hosts, HostClaim.Cluster id, HostClaim.Owner owner) {
        this.hosts = hosts;
        // Not the run's limiter: a caller may hold its last permit, as the rollback of a batch does.
        this.parallel = new Parallel(control.settings().forks());
        this.time = control.settings().time();
        this.id = id;
        this.owner = owner;
        this.claims = new HeldClaims(hosts, parallel, id, owner);
    }

    /** Returns an act that is still in progress for this run, on another host of the member's cluster. */
    Optional<Blocker> findOwnBlocker(AffectedMember member, MemberHosts found) throws InterruptedException {
        for (String host : id.mayBe(member.claimed()) ? found.names() : List.<String>of()) {
            if (repair && members.containsKey(host) && !busy.contains(host) && !host.equals(member.host())) {
                return Optional.of(new Blocker("is reserved for the repair of " + host, ""));
            }
            Optional<ClaimingRun.Work> work =
                    busy.contains(host) && !host.equals(member.host()) ? checkBusy(host) : Optional.empty();
            if (work.isPresent()) {
                return Optional.of(new Blocker(
                        "is reserved for an earlier interruption: " + work.get().description(), ""));
            }
        }
        return Optional.empty();
    }

    /** Makes one attempt to reserve the cluster for a member. After success, {@link #isExclusive} tells its strength. */
    Optional<Blocker> acquire(AffectedMember member, MemberHosts found) throws InterruptedException {
        boolean held = !members.isEmpty();
        Optional<Blocker> blocker = exclude(member, found);
        // A repair may have joined since. It could end between the verdict and the confirmation that follows it.
        return blocker.isEmpty() && held ? confirm(member, found) : blocker;
    }

    private Optional<Blocker> exclude(AffectedMember member, MemberHosts found) throws InterruptedException {
        boolean first = members.isEmpty();
        if (!first && uncontested && claims.isHeld(member.host())) {
            announce(member);
            if (isExclusive(found) && members.keySet().stream().allMatch(claims::isHeld)) {
                return Optional.empty();
            }
        }
        Optional<Blocker> blocker = waiting ? poll(member, found) : Optional.empty();
        if (blocker.isEmpty()) {
            blocker = contend(member, found, first);
        }
        waiting = blocker.isPresent();
        uncontested = !waiting;
        if (waiting && first) {
            release();
        }
        return blocker;
    }

    /**
     * Returns what the guard's verdict may have missed: a member that serves now, but is about to go down by another run's
     * repair or with its host.
     */
    Optional<Blocker> confirm(AffectedMember member, MemberHosts found) throws InterruptedException {
        // A host that has not accepted a claim would only delay the act, unless it can settle a dispute.
        List<String> names = found.names().stream()
                .filter(host -> found.cluster().needsReservation() && (disputed || claims.isHeld(host)))
                .toList();
        ClaimSurvey survey = survey(member, names);
        Optional<Blocker> blocker = others(survey).stream()
                .filter(Reservation::isRepair)
                .flatMap(run -> blockerOf(run, member).stream())
                .findFirst()
                .or(() -> names.stream()
                        .filter(host -> !host.equals(member.host()) && isShuttingDown(survey, host))
                        .findFirst()
                        .map(host -> new Blocker("is about to lose a member: " + host + " is shutting down", "")))
                .or(() -> Optional.of(UNCONFIRMED)
                        .filter(_ -> !names.isEmpty()
                                && isExclusive(found)
                                && !found.isMajority(survey.listings()::containsKey)));
        disputed = blocker.isPresent();
        return blocker;
    }

    private static boolean isRepair(ClaimingRun run) {
        return run.claims().stream().anyMatch(claim -> claim.rival().intent().repair());
    }

    private static boolean isShuttingDown(ClaimSurvey survey, String host) {
        HostClaim.Listing listing = survey.listings().get(host);
        return listing != null && listing.jobs().contains(HostClaim.Job.SHUTDOWN);
    }

    /** Makes one attempt to claim the cluster for a repair. It waits only for a live run that has a member down. */
    Optional<Blocker> join(AffectedMember member, MemberHosts found) throws InterruptedException {
        repair = true;
        ClaimSurvey survey = survey(member, found.names());
        for (ClaimingRun run : others(survey)) {
            if (isLive(run) && !isRepair(run) && hasMemberDown(run, survey, found)) {
                return Optional.of(new Blocker("is reserved by " + run.owner().name(), ""));
            }
        }
        var _ = claim(found);
        List<ClaimingRun> over = others(survey).stream()
                .filter(run -> run.displaced() && run.work().isEmpty())
                .toList();
        boolean _ = takeLease(found.cluster(), over);
        announce(member);
        succeed(over, member);
        return Optional.empty();
    }

    private static boolean isLive(ClaimingRun run) {
        return run.isActiveWithin(ClaimingRun.MAX_LIVE_AGE)
                && run.claims().stream().noneMatch(claim -> claim.rival().state() == HostClaim.State.DISCONNECTED);
    }

    /** As long as its own member is running, a run may be waiting for the one that needs repair. */
    private static boolean hasMemberDown(ClaimingRun run, ClaimSurvey survey, MemberHosts found) {
        List<String> machines = run.claims().stream()
                .flatMap(claim -> claim.rival().intent().members().stream())
                .map(HostClaim.Member::machine)
                .toList();
        return survey.listings().entrySet().stream()
                .filter(listing -> machines.contains(listing.getValue().machine()))
                .map(Map.Entry::getKey)
                .anyMatch(host -> found.members().getOrDefault(host, 0) == 0 || isShuttingDown(survey, host));
    }

    /** A run that is waiting only reads, so that its claims do not make others give way. */
    private Optional<Blocker> poll(AffectedMember member, MemberHosts found) throws InterruptedException {
        ClaimSurvey survey = survey(member, found.names());
        Optional<Blocker> blocker = findBlocker(survey, member);
        if (blocker.isPresent()) {
            return blocker;
        }
        // Losing sight of the holder is no evidence either.
        if (found.isMajority(_ -> true) && !found.isMajority(survey.listings()::containsKey)) {
            return Optional.of(UNCONFIRMED);
        }
        return !hasLease() && ReservationOutlook.isRenewed(found.cluster().lease())
                ? Optional.of(UNKNOWN_HOLDER)
                : Optional.empty();
    }

    private Optional<Blocker> contend(AffectedMember member, MemberHosts found, boolean first)
            throws InterruptedException {
        List<String> claimed = claim(found);
        List<String> contested = claimed.stream()
                .filter(host -> claims.on(host).filter(HostClaim::isContested).isPresent())
                .toList();
        ClaimSurvey survey = survey(member, first && contested.isEmpty() ? List.of() : found.names());
        Optional<Blocker> blocker = findBlocker(survey, member);
        if (blocker.isPresent()) {
            return blocker;
        }
        if (!survey.listings().keySet().containsAll(contested)
                || !claimed.stream().allMatch(claims::isHeld)) {
            return Optional.of(UNCONFIRMED);
        }
        List<ClaimingRun> over = others(survey);
        if (!takeLease(found.cluster(), over)) {
            if (!everReserved
                    && over.isEmpty()
                    && !ReservationOutlook.isRenewed(found.cluster().lease())) {
                found.names().stream().filter(host -> !claimed.contains(host)).forEach(suspects::add);
            }
            return Optional.of(UNKNOWN_HOLDER);
        }
        announce(member);
        if (!isExclusive(found) && !claimed.stream().allMatch(claims::isHeld)) {
            return Optional.of(UNCONFIRMED);
        }
        succeed(over, member);
        return Optional.empty();
    }

    /** Returns the hosts that were claimed. One that has been silent gets its full deadline if a majority needs it. */
    private List<String> claim(MemberHosts found) throws InterruptedException {
        return hosts.observations()
                .silences()
                .insisting(() -> claims.write(found.names()), claimed -> found.isMajority(claimed::contains));
    }

    private ClaimSurvey survey(AffectedMember member, List<String> names) throws InterruptedException {
        return ClaimSurvey.take(hosts, parallel, names, member);
    }

    private List<ClaimingRun> others(ClaimSurvey survey) {
        return survey.runs(id).stream()
                .filter(run -> !run.owner().token().equals(owner.token()))
                .toList();
    }

    private Optional<Blocker> findBlocker(ClaimSurvey survey, AffectedMember member) {
        for (ClaimingRun run : others(survey)) {
            if (run.isActiveWithin(HostClaim.EXPIRY) && run.claims().size() == 1 && run.interrupts()) {
                suspects.add(run.claims().getFirst().host());
            }
            Optional<Blocker> blocker = blockerOf(run, member);
            if (blocker.isPresent()) {
                return blocker;
            }
        }
        suspects.removeIf(
                host -> host.equals(member.host()) || survey.workOn(host, "").isEmpty());
        return suspects.stream()
                .flatMap(host -> survey.workOn(host, "").stream())
                .findFirst()
                .map(work -> new Blocker(
                        "was reserved by another run, which has gone silent: " + work.description(),
                        "if no run is rebooting " + work.host() + ", run this one again"));
    }

    private static Optional<Blocker> blockerOf(ClaimingRun run, AffectedMember member) {
        if (run.isActiveWithin(HostClaim.EXPIRY)) {
            return Optional.of(new Blocker("is reserved by " + run.owner().name(), ""));
        }
        // A job on the member's own host cannot take down a second member; this run inherits it.
        return run.work().stream()
                .filter(work ->
                        work.kind() != ClaimingRun.Work.Kind.JOB || !work.host().equals(member.host()))
                .findFirst()
                .map(work -> Blocker.of(run.owner(), work, run.releaseCommand()));
    }

    /** Returns false if another run holds the lease. One that the cluster cannot grant now is requested again later. */
    private boolean takeLease(ServiceCluster cluster, List<ClaimingRun> over) throws InterruptedException {
        lease = lease.or(() -> cluster.lease().map(own -> new HeldLease(own, time)));
        return lease.isEmpty()
                || hasLease()
                || (over.stream().anyMatch(ClaimingRun::hasLease) && lease.get().renew())
                || lease.get().request() != HeldLease.Grant.TAKEN;
    }

    private boolean hasLease() {
        return lease.filter(HeldLease::isHeld).isPresent();
    }

    private void announce(AffectedMember member) throws InterruptedException {
        members.put(member.host(), member);
        publish();
    }

    private synchronized void publish() throws InterruptedException {
        List<HostClaim.Member> interrupted = members.values().stream()
                .flatMap(member -> claims.on(member.host()).stream()
                        .map(claim -> new HostClaim.Member(
                                claim.machine(), member.host(), member.member().unit())))
                .toList();
        publishedLease = hasLease();
        if (!interrupted.isEmpty()) {
            claims.publish(new HostClaim.Intent(interrupted, publishedLease, repair));
        }
    }

    private void succeed(List<ClaimingRun> over, AffectedMember member) throws InterruptedException {
        everReserved = true;
        if (over.stream().anyMatch(run -> !run.work().isEmpty())) {
            busy.add(member.host());
        }
        // At once, so that no later run adopts a lease a second time. The others may explain a guard's denial.
        claims.evict(
                over.stream()
                        .filter(run -> run.displaced() && (hasLease() || !run.hasLease()))
                        .toList(),
                member.privileges());
        predecessors = over.stream().filter(run -> !run.displaced()).toList();
        lease.ifPresent(own -> own.keep(() -> {
            if (publishedLease != hasLease()) {
                publish();
            }
        }));
    }

    /** Whether the reservation excludes all other runs. */
    boolean isExclusive(MemberHosts found) {
        return found.isMajority(claims::isHeld);
    }

    boolean covers(AffectedMember member) {
        return members.containsKey(member.host());
    }

    /** Whether the run is interrupting this very member, and not just one on its host. */
    boolean isFor(AffectedMember member) {
        return members.values().stream().anyMatch(member::isSameMember);
    }

    /** Whether a member that is down still has the reservation under which the run has interrupted it. */
    boolean covers(DownMember member, MemberHosts found) {
        return members.values().stream().anyMatch(member::is)
                && uncontested
                && holds(member.host())
                && found.cluster().needsReservation()
                && isExclusive(found);
    }

    boolean holds(String host) {
        return claims.isHeld(host);
    }

    /** Returns the hosts on which the claims would not outlive a kill of the run. */
    List<String> volatileHosts(MemberHosts found) {
        return found.names().stream()
                .filter(host ->
                        claims.on(host).filter(HostClaim::endsWithSession).isPresent())
                .toList();
    }

    Script fence(String host, Script script, Optional<String> onLapse) {
        acted = true;
        return claims.on(host).map(claim -> claim.fence(script, onLapse)).orElse(script);
    }

    GuardVerdict.Denied blame(GuardVerdict.Denied denied) {
        return ClaimingRun.blame(predecessors, denied);
    }

    /**
     * Ends the interruption of the member on a host, and with the last one the reservation.
     *
     * @param back whether a guard has seen the member serve since the last act
     * @return what may still be in progress there; the cluster then stays reserved
     */
    Optional<ClaimingRun.Work> finish(String host, boolean back) throws InterruptedException {
        AffectedMember member = members.get(host);
        if (member == null) {
            return Optional.empty();
        }
        Optional<ClaimingRun.Work> work = busy.contains(host) || !back ? checkBusy(host) : Optional.empty();
        if (work.isPresent()) {
            return work;
        }
        members.remove(host);
        if (members.isEmpty()) {
            claims.evict(acted ? predecessors : List.of(), member.privileges());
            release();
        }
        return Optional.empty();
    }

    /** Whether the last attempt has met the reservation of another run. */
    boolean isWaiting() {
        return waiting;
    }

    void markBusy(String host) {
        busy.add(host);
    }

    /** Returns what is in progress on a member's host. One that holds no claims gives no evidence, and needs none. */
    private Optional<ClaimingRun.Work> checkBusy(String host) throws InterruptedException {
        AffectedMember member = members.get(host);
        Optional<ClaimingRun.Work> work = member == null || claims.on(host).isEmpty()
                ? Optional.empty()
                : survey(member, List.of(host)).workOn(host, member.member().unit());
        work.ifPresentOrElse(_ -> busy.add(host), () -> busy.remove(host));
        return work;
    }

    /** Ends the interruptions of which nothing is in progress. Returns what may still be. */
    List<ClaimingRun.Work> finishAll() throws InterruptedException {
        List<ClaimingRun.Work> unfinished = new ArrayList<>();
        for (String host : List.copyOf(members.keySet())) {
            finish(host, false).ifPresent(unfinished::add);
        }
        return unfinished;
    }

    /** Ends the reservation with the run, or leaves it on the hosts. Returns what may still be in progress there. */
    List<ClaimingRun.Work> close() throws InterruptedException {
        List<ClaimingRun.Work> unfinished = finishAll();
        if (unfinished.isEmpty()) {
            release();
        } else {
            claims.abandon();
            lease.ifPresent(HeldLease::abandon);
        }
        return unfinished;
    }

    private void release() throws InterruptedException {
        members.clear();
        acted = false;
        disputed = false;
        // The claims go first: one that says that the run holds the lease must not outlast it.
        claims.release();
        Optional<HeldLease> held = lease;
        lease = Optional.empty();
        if (held.isPresent()) {
            held.get().release();
        }
    }
}
