package dev.rappel.engine.run.guard;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.ClaimingRun;
import dev.rappel.engine.plan.observe.MemberHosts;
import dev.rappel.engine.plan.observe.ReservationOutlook;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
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

    private final RunControl control;
    private final Hosts hosts;
    private final String origin;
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
    private interface Attempt {
        Optional<Reservation.Blocker> make() throws Failure, InterruptedException;
    }

    /** @param ledger the ledger that the run starts from */
    public ClusterReservations(RunControl control, Hosts hosts, Ledger ledger) {
        this.control = control;
        this.hosts = hosts;
        this.origin = ledger.isResumed() ? ledger.origin() : control.settings().run();
        this.owner = HostClaim.Owner.create(origin, control.settings().holder());
    }

    /**
     * Reserves the members' clusters for the host of a task, or again if a reservation was lost.
     *
     * @throws Failure of kind LOCKED if another run keeps a cluster for too long
     */
    public void reserve(PlayGuards play, Place place, List<AffectedMember> members)
            throws Failure, InterruptedException {
        // All runs use the same order, so that they cannot deadlock.
        for (AffectedMember member : members.stream()
                .sorted(Comparator.comparing(ClusterReservations::key))
                .toList()) {
            Slot slot = lock(place, member);
            try {
                MemberHosts found = findHosts(slot, play, place, member);
                await(play, place, member.host(), slot.name, () -> acquire(slot, member, found));
                if (found.cluster().needsReservation() && !slot.reservation.isExclusive(found)) {
                    play.log()
                            .progress(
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

    /** Takes over the reservation for a member that the resumed run has left down. Never waits: it may be started anyway. */
    public void takeOver(PlayGuards play, Place place, AffectedMember member) throws InterruptedException {
        ServiceCluster cluster =
                MemberHosts.clusterOfPeers(hosts, play.finder(), member).orElse(ServiceCluster.UNSHARED);
        Slot slot = lock(place, member);
        try {
            var _ = slot.reservation.acquire(
                    member, MemberHosts.find(hosts, play.finder(), member, cluster, List.of()));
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
    private MemberHosts findHosts(Slot slot, PlayGuards play, Place place, AffectedMember member)
            throws Failure, InterruptedException {
        if (slot.found.isPresent() && slot.reservation.covers(member)) {
            return slot.found.get();
        }
        ServiceCluster cluster = member.member()
                .cluster(play.host(place, member.host(), member.privileges()))
                .orElse(ServiceCluster.UNSHARED);
        Optional<MemberHosts> reusable = slot.found
                .filter(found -> found.cluster().size() == cluster.size()
                        && found.members().containsKey(member.host())
                        && found.isMajority(_ -> true))
                .map(found -> new MemberHosts(cluster, found.members()));
        List<String> planned = play.plan().clusters().stream()
                .filter(other -> member.cluster().equals(new AffectedMember.ClusterKey(other.service(), other.id())))
                .flatMap(other -> other.hosts().stream())
                .toList();
        slot.found = reusable.isPresent()
                ? reusable
                : Optional.of(MemberHosts.find(hosts, play.finder(), member, cluster, planned));
        return slot.found.get();
    }

    /**
     * Waits for the interrupting commands that other runs have left on a locked host, which must not be killed between the
     * stop of a member and its start. Only a run that continues theirs may do that.
     */
    public void awaitOrphanedCommands(PlayGuards play, String host) throws Failure, InterruptedException {
        for (HostClaim.Rival claim : orphanedCommands(host)) {
            Reservation.Blocker blocker = Reservation.Blocker.of(claim.owner(), ClaimingRun.Work.command(host), "");
            await(
                    play,
                    play.placeOf(host),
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
                .filter(claim -> claim.running() && !claim.owner().belongsTo(origin))
                .toList();
    }

    private void await(PlayGuards play, Place place, String host, String cluster, Attempt attempt)
            throws Failure, InterruptedException {
        Duration timeout = play.finder()
                .settings()
                .fromVariables(ReservationSettings.class, host)
                .timeout();
        TimeSource time = control.time();
        TimeSource.Stopwatch watch = time.stopwatch();
        long reported = -1;
        while (true) {
            TimeSource.Stopwatch attempting = time.stopwatch();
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
                play.log()
                        .progress(
                                place,
                                "waiting for the reservation (%d/%ds): %s"
                                        .formatted(reported, timeout.toSeconds(), why));
            }
            time.pause(backoff(attempting.elapsed()));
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
    public Script fence(Place place, String on, Script script, Optional<String> onLapse) {
        Optional<String> check = onLapse.filter(_ -> aboutToAct.remove(place.host()));
        Script fenced = script;
        for (Slot slot : byHolder.getOrDefault(place.host(), Set.of())) {
            fenced = slot.reservation.fence(on, fenced, check);
        }
        return fenced;
    }

    /** Returns a guard's denial with the help that applies if another run has left a member down. */
    public GuardVerdict.Denied blame(AffectedMember member, GuardVerdict.Denied denied) {
        Slot slot = slots.get(key(member));
        return slot == null ? denied : slot.reservation.blame(denied);
    }

    /** Returns the help for a blocked task; see {@link ReservationOutlook#helpFor}. */
    public String helpFor(Play play, String host, String help) throws InterruptedException {
        return new ReservationOutlook(hosts, control.parallel()).helpFor(play, host, origin, help);
    }

    /**
     * Gives up what a host has reserved, unless an act may still be in progress.
     *
     * @param back whether the guards have seen all members serve that the host has interrupted
     */
    public void release(String host, boolean back) {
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
