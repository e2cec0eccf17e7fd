package dev.rappel.engine.run.guard;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.ClaimingRun;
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
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The {@link Reservation}s of one run. A host reserves a cluster before its guard is checked, and keeps it until its
 * members are back. The run's own hosts share the reservation; {@link DisruptionMutex} orders them. Thread-safe.
 */
public final class ClusterReservations {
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

    /** The hosts of the run that have reserved a cluster for an act that has not begun yet. */
    private final Set<String> aboutToAct = ConcurrentHashMap.newKeySet();

    /** The state of one cluster, guarded by its lock. */
    private static final class Slot {
        private final Lock lock = new ReentrantLock();
        private final String name;
        private final Reservation reservation;

        /** For each host of the run, the hosts of the members that its tasks interrupt. */
        private final Map<String, Set<String>> holders = new HashMap<>();

        private Optional<MemberHosts> found = Optional.empty();

        Slot(String name, Reservation reservation) {
            this.name = name;
            this.reservation = reservation;
        }
    }

    @FunctionalInterface
    private interface Acquisition {
        Optional<Reservation.Blocker> make() throws Failure, InterruptedException;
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
     * @throws Failure of kind LOCKED if another run keeps a cluster for too long
     */
    void reserve(Place place, List<AffectedMember> members) throws Failure, InterruptedException {
        // All runs use the same order, so that they cannot deadlock.
        for (AffectedMember member : members.stream()
                .sorted(Comparator.comparing(ClusterReservations::key))
                .toList()) {
            Slot slot = lock(place, member);
            try {
                MemberHosts found = findHosts(slot, place, member);
                await(place, member.host(), slot.name, () -> acquire(slot, member, found));
                if (found.cluster().needsReservation() && !slot.reservation.isExclusive(found)) {
                    log.progress(
                            place,
                            slot.name
                                    + " is not reserved on a majority of its hosts, so not all other runs are excluded");
                }
            } finally {
                slot.lock.unlock();
            }
            aboutToAct.add(place.host());
        }
    }

    private Optional<Reservation.Blocker> acquire(Slot slot, AffectedMember member, MemberHosts found)
            throws InterruptedException {
        // A cluster without an identity has a slot for each member.
        for (Slot other : slots.values()) {
            Optional<Reservation.Blocker> blocker = other.reservation.findOwnBlocker(member, found);
            if (blocker.isPresent()) {
                return blocker;
            }
        }
        return slot.reservation.acquire(member, found);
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
        Slot slot = lock(place, member);
        try {
            var _ = slot.reservation.acquire(member, found);
        } finally {
            slot.lock.unlock();
        }
    }

    /** Returns the slot of a member's cluster, locked and held by the host of a task. */
    private Slot lock(Place place, AffectedMember member) throws InterruptedException {
        Slot slot = slots.computeIfAbsent(
                key(member),
                _ -> new Slot(member.claimed().describe(), new Reservation(control, hosts, member.claimed(), owner)));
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
                    host,
                    claim.cluster().describe(),
                    () -> orphanedCommands(host).stream()
                            .filter(other -> other.file().equals(claim.file()))
                            .findAny()
                            .map(_ -> blocker));
        }
    }

    private List<HostClaim.Rival> orphanedCommands(String host) throws Failure, InterruptedException {
        return hosts.claims(host, RunAs.LOGIN).claims().stream()
                .filter(claim ->
                        claim.running() && !claim.owner().belongsTo(log.ledger().origin()))
                .toList();
    }

    private void await(Place place, String host, String cluster, Acquisition attempt)
            throws Failure, InterruptedException {
        Duration timeout =
                playbook.settings(ReservationSettings.class, place.play(), host).timeout();

        TimeSource.Stopwatch watch = control.stopwatch();
        long reported = -1;
        while (true) {
            TimeSource.Stopwatch attempting = control.stopwatch();
            Optional<Reservation.Blocker> blocker = attempt.make();
            if (blocker.isEmpty()) {
                return;
            }
            String why = cluster + " " + blocker.get().why();
            if (watch.elapsed().compareTo(timeout) >= 0) {
                throw Failure.of(Failure.Kind.LOCKED, "another run is interrupting " + cluster)
                        .why(why + "; waited " + DurationText.print(timeout))
                        .help("wait for it to finish, or raise %s\n%s"
                                .formatted(
                                        ReservationSettings.TIMEOUT_VARIABLE,
                                        blocker.get().remedy())
                                .strip());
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
        Optional<String> check = onLapse.filter(_ -> aboutToAct.remove(place.host()));
        Script fenced = script;
        for (Slot slot : byHolder.getOrDefault(place.host(), Set.of())) {
            fenced = slot.reservation.fence(on, fenced, check);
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
        try {
            for (Slot slot : Objects.requireNonNullElse(byHolder.remove(host), Set.<Slot>of())) {
                slot.lock.lockInterruptibly();
                try {
                    for (String member : Objects.requireNonNullElse(slot.holders.remove(host), Set.<String>of())) {
                        if (slot.holders.values().stream().noneMatch(others -> others.contains(member))) {
                            var _ = slot.reservation.finish(member, back);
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
