package dev.rappel.engine.run.guard;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.MemberHosts;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.settings.ReservationSettings;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The {@link Reservation}s of one run. A host reserves a cluster before its guard is checked, and keeps it until its
 * members are back. The run's own hosts share the reservation; {@link DisruptionMutex} orders them. Thread-safe.
 */
public final class ClusterReservations {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final RunControl control;
    private final Hosts hosts;
    private final MemberHosts memberHosts;
    private final HostClaim.Owner owner;
    private final Map<String, Slot> slots = new ConcurrentHashMap<>();

    /** The slots that each host of the run holds. */
    private final Map<String, Set<Slot>> byHolder = new ConcurrentHashMap<>();

    /** The state of one cluster, guarded by its lock. */
    private static final class Slot {
        private final Lock lock = new ReentrantLock();
        private final Set<String> holders = new HashSet<>();
        private volatile Optional<Reservation> reservation = Optional.empty();
        private List<MemberHosts.Found> found = List.of();

        void release() throws InterruptedException {
            Optional<Reservation> held = reservation;
            reservation = Optional.empty();
            if (held.isPresent()) {
                held.get().release();
            }
        }
    }

    public ClusterReservations(RunControl control, Hosts hosts) {
        this.control = control;
        this.hosts = hosts;

        this.memberHosts = new MemberHosts(hosts);
        this.owner = new HostClaim.Owner(
                UUID.randomUUID().toString(), control.settings().holder());
    }

    /**
     * Reserves the members' clusters for the host of a task, or again if a reservation was lost.
     *
     * @throws Failure of kind LOCKED if another run keeps a cluster for too long
     */
    public void reserve(PlayGuards play, Event.TaskPlace place, List<AffectedMember> members)
            throws Failure, InterruptedException {
        // All runs use the same order, so that they cannot deadlock.
        for (AffectedMember member : members.stream()
                .sorted(Comparator.comparing(ClusterReservations::key))
                .toList()) {
            Slot slot = slots.computeIfAbsent(key(member), _ -> new Slot());
            slot.lock.lockInterruptibly();
            try {
                slot.holders.add(place.host());
                byHolder.computeIfAbsent(place.host(), _ -> ConcurrentHashMap.newKeySet())
                        .add(slot);
                if (slot.reservation.filter(Reservation::isIntact).isPresent()) {
                    slot.reservation.get().interrupting(member.host());
                } else {
                    slot.release();
                    acquire(slot, play, place, member);
                }
            } finally {
                slot.lock.unlock();
            }
        }
    }

    /** Members of unknown clusters share no reservation, because they may belong to different ones. */
    private static String key(AffectedMember member) {
        return member.service() + " " + member.member().clusterId().orElse("on " + member.host());
    }

    private void acquire(Slot slot, PlayGuards play, Event.TaskPlace place, AffectedMember member)
            throws Failure, InterruptedException {
        TaskHostAccess host = play.host(place, member.host(), member.privileges());
        Optional<ServiceCluster> cluster = member.member().cluster(host);
        if (cluster.filter(ServiceCluster::needsReservation).isEmpty()) {
            return;
        }
        Duration timeout = play.finder()
                .settings()
                .fromVariables(ReservationSettings.class, member.host())
                .timeout();
        TimeSource time = control.time();
        TimeSource.Stopwatch watch = time.stopwatch();
        long reported = -1;
        while (true) {
            Reservation attempt = new Reservation(control, hosts, member.claimed(), owner, cluster.get());
            TimeSource.Stopwatch attempting = time.stopwatch();
            slot.reservation = Optional.of(attempt);
            Reservation.Outcome outcome = attempt.acquire(member.host(), () -> {
                if (!MemberHosts.Found.isMajority(slot.found, cluster.get())) {
                    slot.found = memberHosts.find(play.finder(), member, cluster.get());
                }
                return slot.found;
            });
            if (!(outcome instanceof Reservation.Taken(Optional<String> holder))) {
                if (!attempt.isIntact()) {
                    host.reportProgress(name(member) + " cannot be reserved, so other runs are not excluded");
                }
                return;
            }
            slot.release();
            String why = name(member) + " is reserved by " + holder.orElse("another run");
            if (watch.elapsed().compareTo(timeout) >= 0) {
                throw Failure.of(Failure.Kind.LOCKED, "another run is interrupting " + name(member))
                        .why(why + "; waited " + DurationText.print(timeout))
                        .help("wait for it to finish, or raise %s; a killed run's reservation expires after %s"
                                .formatted(ReservationSettings.TIMEOUT_VARIABLE, DurationText.print(HostClaim.EXPIRY)));
            }
            if (watch.elapsed().toSeconds() > reported) {
                reported = watch.elapsed().toSeconds();
                host.reportProgress(
                        "waiting for the reservation (%d/%ds): %s".formatted(reported, timeout.toSeconds(), why));
            }
            time.pause(backoff(attempting.elapsed()));
        }
    }

    /** Two runs that have given way to each other separate only if their waits are random and long next to an attempt. */
    private static Duration backoff(Duration attempt) {
        return Duration.ofMillis(ThreadLocalRandom.current()
                .nextLong(1, RETRY_INTERVAL.plus(attempt.multipliedBy(4)).toMillis()));
    }

    private static String name(AffectedMember member) {
        return member.member()
                .clusterId()
                .map(id -> member.service() + " cluster " + id)
                .orElse("the " + member.service() + " cluster of " + member.host());
    }

    /** Returns a script that cannot outlast the reservations under which a task's host runs it. */
    public Script fence(Event.TaskPlace place, String on, Script script) {
        return byHolder.getOrDefault(place.host(), Set.of()).stream()
                .flatMap(slot -> slot.reservation.flatMap(held -> held.heldClaim(on)).stream())
                .findFirst()
                .map(claim -> claim.fence(script))
                .orElse(script);
    }

    /** Gives up what a host has reserved. If that is interrupted, the reservations expire. */
    public void release(String host) {
        try {
            for (Slot slot : Objects.requireNonNullElse(byHolder.remove(host), Set.<Slot>of())) {
                slot.lock.lockInterruptibly();
                try {
                    slot.holders.remove(host);
                    if (slot.holders.isEmpty()) {
                        slot.release();
                    }
                } finally {
                    slot.lock.unlock();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    public void releaseAll() {
        List.copyOf(byHolder.keySet()).forEach(this::release);
    }
}
