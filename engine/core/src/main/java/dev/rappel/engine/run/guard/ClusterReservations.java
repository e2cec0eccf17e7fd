package dev.rappel.engine.run.guard;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.ClaimingRun;
import dev.rappel.engine.plan.observe.DisruptedMembers;
import dev.rappel.engine.plan.observe.DownMember;
import dev.rappel.engine.plan.observe.DownMemberCluster;
import dev.rappel.engine.plan.observe.MemberHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.settings.ReservationSettings;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * The {@link Reservation}s of one run. A host reserves a cluster before its guard is checked, and keeps it until its
 * members are back. The run's own hosts share the reservation; {@link DisruptionMutex} orders them. A member that is
 * down has a reservation of its own for the duration of one act, which all other hosts wait for. Thread-safe.
 */
public final class ClusterReservations {
    private static final NoteKind ENDS_WITH_LOGIN = new NoteKind("reservation-ends-with-login");

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_RETRY_INTERVAL = Duration.ofSeconds(8);

    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final Hosts hosts;
    private final Guards guards;
    private final HostClaim.Owner owner;
    private final Map<String, Slot> slots = new ConcurrentSkipListMap<>();

    /** The slots that each host of the run holds. */
    private final Map<String, Set<Slot>> byHolder = new ConcurrentHashMap<>();

    /** The slots that each host of the run has reserved for an act that has not begun yet. */
    private final Map<String, Set<Slot>> aboutToAct = new ConcurrentHashMap<>();

    private final Set<String> warnedHosts = ConcurrentHashMap.newKeySet();

    /** The state of one cluster, guarded by its lock. */
    private static final class Slot {
        private final Lock lock = new ReentrantLock();
        private final String name;
        private final Reservation reservation;
        private final boolean repair;

        /** For each host of the run, the hosts of the members that its tasks interrupt. */
        private final Map<String, Set<String>> holders = new HashMap<>();

        private volatile Optional<MemberHosts> found = Optional.empty();
        private boolean isCleanedUp;

        Slot(String name, Reservation reservation, boolean repair) {
            this.repair = repair;
            this.name = name;
            this.reservation = reservation;
        }

        /** Whether the tasks of another host of the run interrupt the same member. */
        boolean isSharedWithOthers(String holder, String member) {
            return holders.entrySet().stream()
                    .anyMatch(other ->
                            !other.getKey().equals(holder) && other.getValue().contains(member));
        }
    }

    /** @param host the host whose variables set the timeout */
    private record Blocked(String host, String cluster, Reservation.Blocker blocker) {}

    @FunctionalInterface
    private interface Acquisition {
        Optional<Blocked> make() throws Failure, InterruptedException;
    }

    public ClusterReservations(RunLog log, RunControl control, RunPlaybook playbook, Hosts hosts, Guards guards) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.hosts = hosts;
        this.guards = guards;
        this.owner =
                HostClaim.Owner.create(log.ledger().origin(), control.settings().holder());
    }

    /**
     * Reserves the members' clusters for the host of a task, or again if a reservation was lost.
     *
     * @param findAgain is called after each wait, because a member that has gone down meanwhile needs less
     * @return the members that the clusters are reserved for
     * @throws Failure of kind LOCKED if another run keeps a cluster for too long
     */
    DisruptedMembers reserve(
            Place place, DisruptedMembers members, Parallel.Work<DisruptedMembers, DisruptedMembers> findAgain)
            throws Failure, InterruptedException {
        AtomicReference<DisruptedMembers> latest = new AtomicReference<>(members);
        AtomicBoolean waited = new AtomicBoolean();
        await(place, () -> {
            DisruptedMembers current =
                    waited.getAndSet(true) ? findAgain.of(Objects.requireNonNull(latest.get())) : members;
            latest.set(current);
            Optional<Blocked> blocked = tryReserve(place, current);
            if (blocked.isPresent()) {
                endRepairs(place.host()); // The run that this one waits for may be waiting for them.
            }
            return blocked;
        });
        return Objects.requireNonNull(latest.get());
    }

    private Optional<Blocked> tryReserve(Place place, DisruptedMembers members) throws Failure, InterruptedException {
        if (!isReserved(place, members.serving())) {
            endRepairs(place.host()); // They may hold the lease.
        }
        // All runs use the same order, so that they cannot deadlock.
        for (AffectedMember member : members.serving().stream()
                .sorted(Comparator.comparing(ClusterReservations::key))
                .toList()) {
            Optional<Blocked> blocked = acquire(place, member);
            if (blocked.isPresent()) {
                return blocked;
            }
        }
        for (DownMember member : members.down()) {
            Optional<Blocked> blocked = join(place, member);
            if (blocked.isPresent()) {
                return blocked;
            }
        }
        return Optional.empty();
    }

    private Optional<Blocked> acquire(Place place, AffectedMember member) throws Failure, InterruptedException {
        Slot slot = lock(place, key(member), member, false);
        try {
            aboutToAct(place).remove(slot);
            MemberHosts found = findHosts(slot, place, member);
            Optional<Reservation.Blocker> blocker = findOwnBlocker(member, found);
            if (blocker.isEmpty()) {
                blocker = slot.reservation.acquire(member, found);
                giveWayIfIdle(place, slot, member);
            }
            if (blocker.isEmpty()) {
                reserved(place, slot, found);
                if (!slot.isCleanedUp) {
                    slot.isCleanedUp = true;
                    found.removeLeftovers(hosts, member);
                }
                if (found.cluster().needsReservation() && !isExclusive(place, member)) {
                    log.progress(
                            place,
                            slot.name
                                    + " is not reserved on a majority of its hosts, so not all other runs are excluded");
                }
            }
            return blocker.map(why -> new Blocked(member.host(), slot.name, why));
        } finally {
            slot.lock.unlock();
        }
    }

    /**
     * A member that has not come back may not tell its cluster, and so gets a second slot in which no peer is found. The
     * slot of its interruption still excludes the other runs.
     */
    private boolean isExclusive(Place place, AffectedMember member) {
        return byHolder.getOrDefault(place.host(), Set.of()).stream()
                .filter(slot -> !slot.repair && slot.reservation.isFor(member))
                .anyMatch(
                        slot -> slot.found.filter(slot.reservation::isExclusive).isPresent());
    }

    /**
     * Two runs that both have to renew a reservation, after a pause or a reboot, would wait for each other. One whose member
     * is not down starts over instead.
     */
    private void giveWayIfIdle(Place place, Slot slot, AffectedMember member) throws InterruptedException {
        if (slot.reservation.isWaiting()
                && log.ledger().awaited(place.host()).isEmpty()
                && !slot.isSharedWithOthers(place.host(), member.host())) {
            var _ = slot.reservation.finish(member.host(), false);
        }
    }

    private Optional<Blocked> join(Place place, DownMember member) throws InterruptedException {
        Optional<Slot> own = reservationOf(place, member);
        if (own.isPresent()) {
            aboutToAct(place).add(own.get());
            return Optional.empty();
        }
        Optional<DownMemberCluster> cluster = guards.clusterOf(place.play(), member);
        if (cluster.isEmpty()) {
            log.progress(
                    place,
                    "%s is down on %s, and no peer with a quorum answers, so its cluster is not reserved"
                            .formatted(member.unit(), member.host()));
            return Optional.empty();
        }
        AffectedMember peer = cluster.get().member();
        Slot slot = lock(place, "repair of " + key(peer) + " on " + member.host(), peer, true);
        try {
            Optional<Reservation.Blocker> blocker =
                    slot.reservation.join(peer, cluster.get().hosts());
            if (blocker.isEmpty()) {
                reserved(place, slot, cluster.get().hosts());
            }
            return blocker.map(why -> new Blocked(member.host(), slot.name, why));
        } finally {
            slot.lock.unlock();
        }
    }

    private void reserved(Place place, Slot slot, MemberHosts found) {
        aboutToAct(place).add(slot);
        List<String> unwarned = slot.reservation.volatileHosts(found).stream()
                .filter(warnedHosts::add)
                .toList();
        if (!unwarned.isEmpty()) {
            log.notices()
                    .show(
                            place,
                            ENDS_WITH_LOGIN.of(
                                    "if this run is killed, logind deletes its reservation on "
                                            + String.join(", ", unwarned)
                                            + "; set RemoveIPC=no in logind.conf, or run `loginctl enable-linger` as the login user"));
        }
    }

    private Set<Slot> aboutToAct(Place place) {
        return aboutToAct.computeIfAbsent(place.host(), _ -> ConcurrentHashMap.newKeySet());
    }

    /** Returns the reservation under which a task's host has interrupted a member. */
    private Optional<Slot> reservationOf(Place place, DownMember member) {
        return byHolder.getOrDefault(place.host(), Set.of()).stream()
                .filter(slot -> slot.found
                        .filter(found -> slot.reservation.covers(member, found))
                        .isPresent())
                .findFirst();
    }

    private boolean isReserved(Place place, List<AffectedMember> serving) {
        return serving.stream()
                .map(member -> slots.get(key(member)))
                .allMatch(slot -> slot != null && aboutToAct(place).contains(slot));
    }

    /** Whether what {@link #reserve} has returned also covers the members that have been found since. */
    boolean covers(Place place, DisruptedMembers reserved, DisruptedMembers now) {
        return isReserved(place, now.serving())
                && now.down().stream()
                        .allMatch(member -> reserved.down().contains(member)
                                || reservationOf(place, member).isPresent());
    }

    /** Whether a verdict on these members stands. If not, {@link #reserve} waits for the cause to end. */
    boolean confirm(List<AffectedMember> serving) throws InterruptedException {
        for (AffectedMember member : serving) {
            Slot slot = Objects.requireNonNull(slots.get(key(member)));
            slot.lock.lockInterruptibly();
            try {
                MemberHosts found = slot.found.orElseThrow();
                if (findOwnBlocker(member, found).isPresent()
                        || slot.reservation.confirm(member, found).isPresent()) {
                    return false;
                }
            } finally {
                slot.lock.unlock();
            }
        }
        return true;
    }

    /** A cluster without an identity has a slot for each member, and so does each repair. */
    private Optional<Reservation.Blocker> findOwnBlocker(AffectedMember member, MemberHosts found)
            throws InterruptedException {
        for (Slot other : slots.values()) {
            if (other.repair && other.lock.tryLock()) {
                try {
                    if (other.holders.isEmpty()) {
                        var _ = other.reservation.finishAll();
                    }
                } finally {
                    other.lock.unlock();
                }
            }
            Optional<Reservation.Blocker> blocker = other.reservation.findOwnBlocker(member, found);
            if (blocker.isPresent()) {
                return blocker;
            }
        }
        return Optional.empty();
    }

    /** Takes over the reservations for the members that a change has left down. Never waits: they may be started anyway. */
    public void takeOver(Entry change) throws InterruptedException {
        for (Interruption interruption : change.interruptions()) {
            try {
                Optional<AffectedMember> member = interruption.down() && !interruption.undeclared()
                        ? guards.find(change, interruption)
                        : Optional.empty();
                if (member.isPresent()) {
                    takeOver(change.place(), member.get());
                }
            } catch (Failure unknown) {
                // The task that waits for the member reports it.
            }
        }
    }

    private void takeOver(Place place, AffectedMember member) throws InterruptedException {
        MemberHosts found = guards.hostsOfPeers(place.play(), member);
        Slot slot = lock(place, key(member), member, false);
        try {
            var _ = slot.reservation.acquire(member, found);
        } finally {
            slot.lock.unlock();
        }
    }

    /** Returns the slot of a member's cluster, locked and held by the host of a task. */
    private Slot lock(Place place, String key, AffectedMember member, boolean repair) throws InterruptedException {
        Slot slot = slots.computeIfAbsent(
                key,
                _ -> new Slot(
                        member.claimed().describe(), new Reservation(control, hosts, member.claimed(), owner), repair));
        slot.lock.lockInterruptibly();
        slot.holders.computeIfAbsent(place.host(), _ -> new HashSet<>()).add(member.host());
        byHolder.computeIfAbsent(place.host(), _ -> ConcurrentHashMap.newKeySet())
                .add(slot);
        return slot;
    }

    /** Members of unknown clusters share no reservation, because they may belong to different ones. */
    private static String key(AffectedMember member) {
        return member.service() + " " + member.member().clusterId().orElse("on " + member.host());
    }

    /** A member that seems to be alone still claims its host, where a run that has stopped its peer has a claim. */
    private MemberHosts findHosts(Slot slot, Place place, AffectedMember member) throws Failure, InterruptedException {
        if (slot.found.isPresent() && slot.reservation.covers(member)) {
            return slot.found.get();
        }
        ServiceCluster cluster = guards.clusterOf(place, member);
        Optional<MemberHosts> reusable = slot.found
                .filter(found -> found.cluster().size() == cluster.size()
                        && found.members().containsKey(member.host())
                        && found.isMajority(_ -> true))
                .map(found -> new MemberHosts(cluster, found.members()));
        slot.found = reusable.isPresent() ? reusable : Optional.of(guards.hostsOf(place.play(), member, cluster));
        return slot.found.get();
    }

    /**
     * Waits for the interrupting commands that other runs have left on a locked host, which must not be killed between the
     * stop of a member and its start. Only a run that continues theirs may do that.
     */
    public void awaitOrphanedCommands(String host) throws Failure, InterruptedException {
        for (HostClaim.Rival claim : orphanedCommands(host)) {
            Reservation.Blocker blocker = Reservation.Blocker.of(claim.owner(), ClaimingRun.Work.command(host), "");
            await(
                    Guards.placeOf(0, host),
                    () -> orphanedCommands(host).stream()
                            .filter(other -> other.file().equals(claim.file()))
                            .findAny()
                            .map(_ -> new Blocked(host, claim.cluster().describe(), blocker)));
        }
    }

    private List<HostClaim.Rival> orphanedCommands(String host) throws Failure, InterruptedException {
        return hosts.claims(host, RunAs.LOGIN).claims().stream()
                .filter(claim ->
                        claim.running() && !claim.owner().belongsTo(log.ledger().origin()))
                .toList();
    }

    private void await(Place place, Acquisition attempt) throws Failure, InterruptedException {
        TimeSource.Stopwatch watch = control.stopwatch();
        long reported = -1;
        while (true) {
            TimeSource.Stopwatch attempting = control.stopwatch();
            Optional<Blocked> blocked = attempt.make();
            if (blocked.isEmpty()) {
                return;
            }
            String cluster = blocked.get().cluster();
            Reservation.Blocker blocker = blocked.get().blocker();
            Duration timeout = playbook.settings(
                            ReservationSettings.class,
                            place.play(),
                            blocked.get().host())
                    .timeout();
            String why = cluster + " " + blocker.why();
            if (watch.elapsed().compareTo(timeout) >= 0) {
                throw Failure.of(Failure.Kind.LOCKED, "another run is interrupting " + cluster)
                        .why(why + "; waited " + DurationText.print(timeout))
                        .help(blocker.help());
            }
            if (watch.elapsed().toSeconds() > reported) {
                reported = watch.elapsed().toSeconds();
                log.progress(
                        place,
                        "waiting for the reservation (%d/%ds): %s".formatted(reported, timeout.toSeconds(), why));
            }
            control.pause(backoff(attempting.elapsed()));
        }
    }

    /** Two runs that have given way to each other separate only if their waits are random and long next to an attempt. */
    private static Duration backoff(Duration attempt) {
        long limit = RETRY_INTERVAL.plus(attempt.multipliedBy(4)).toMillis();
        return Duration.ofMillis(
                ThreadLocalRandom.current().nextLong(1, Math.min(limit, MAX_RETRY_INTERVAL.toMillis())));
    }

    /**
     * Binds a script to the reservations under which a task's host runs it.
     *
     * @param onLapse given for the script that begins an act; applies only if the host has reserved a cluster for that act
     */
    Script fence(Place place, String on, Script script, Optional<String> onLapse) {
        if (!(script.impact() instanceof Script.Impact.Any)) {
            return script;
        }
        Set<Slot> relied = onLapse.map(_ -> aboutToAct.remove(place.host())).orElse(Set.of());
        Optional<String> check = onLapse.filter(_ -> !relied.isEmpty());
        Script fenced = script;
        for (Slot slot : byHolder.getOrDefault(place.host(), Set.of())) {
            // The host checks every claim of a script, and one that the act does not rely on may have lapsed.
            if (check.isEmpty() || relied.contains(slot) || slot.reservation.holds(on)) {
                fenced = slot.reservation.fence(on, fenced, check);
            }
        }
        return fenced;
    }

    /** Returns a guard's denial with the help that applies if another run has left a member down. */
    GuardVerdict.Denied blame(AffectedMember member, GuardVerdict.Denied denied) {
        Slot slot = slots.get(key(member));
        return slot == null ? denied : slot.reservation.blame(denied);
    }

    /**
     * Gives up what a host has reserved, unless an act may still be in progress.
     *
     * @param back whether the guards have seen all members serve that the host has interrupted
     */
    void release(String host, boolean back) {
        aboutToAct.remove(host);
        release(host, _ -> true, back);
    }

    /** Keeps what a host has reserved until its members' hosts show that no act is in progress. */
    void markBusy(String host) throws InterruptedException {
        for (Slot slot : byHolder.getOrDefault(host, Set.of())) {
            slot.lock.lockInterruptibly();
            try {
                slot.holders.getOrDefault(host, Set.of()).forEach(slot.reservation::markBusy);
            } finally {
                slot.lock.unlock();
            }
        }
    }

    /** Gives up what a host has reserved for members that were down, unless its act may still be in progress. */
    void endRepairs(String host) {
        release(host, slot -> slot.repair, false);
    }

    private void release(String host, Predicate<Slot> selected, boolean back) {
        Set<Slot> held = byHolder.computeIfAbsent(host, _ -> ConcurrentHashMap.newKeySet());
        try {
            for (Slot slot : held.stream().filter(selected).toList()) {
                held.remove(slot);
                slot.lock.lockInterruptibly();
                try {
                    for (String member : Objects.requireNonNullElse(slot.holders.remove(host), Set.<String>of())) {
                        if (!slot.isSharedWithOthers(host, member)) {
                            var _ = slot.reservation.finish(member, back && !slot.repair);
                        }
                    }
                } finally {
                    slot.lock.unlock();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends all reservations once no task is running. Returns a line for each act that keeps its cluster reserved. */
    public List<String> close() {
        List<String> kept = new ArrayList<>();
        try {
            for (Slot slot : slots.values()) {
                slot.reservation
                        .close()
                        .forEach(work -> kept.add(slot.name + " stays reserved: " + work.description()));
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return kept;
    }
}
