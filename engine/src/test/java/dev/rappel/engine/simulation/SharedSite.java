package dev.rappel.engine.simulation;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ClusterLease;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/**
 * What concurrent runs share: a cluster, its lease and the claims on its hosts. A live run always renews in time, so a
 * reservation expires only after its run was killed. Time passes only while runs wait.
 */
final class SharedSite {
    private static final Duration TICK = Duration.ofMillis(500);

    private final SimulatedCluster cluster;
    private final Scheduler scheduler;
    private final boolean hasLease;
    private final List<Claim> claims = new CopyOnWriteArrayList<>();

    /** The run that has taken each host's member down and has not seen it back. */
    private final Map<String, Run> interruptions = new HashMap<>();

    private final List<String> log = new ArrayList<>();
    private final List<String> overlaps = new ArrayList<>();
    private Optional<Run> leaseHolder = Optional.empty();
    private Optional<Run> stepping = Optional.empty();
    private Duration now = Duration.ZERO;
    private boolean alarm;

    /** @param alarmOdds an alarm that prevents grants is raised or cleared at one in this many steps; 0 for never */
    SharedSite(ClusterState state, boolean hasLease, int alarmOdds, SplittableRandom random) {
        this.hasLease = hasLease;
        this.cluster = new SimulatedCluster(state, true, List.of(), this::record);
        this.scheduler = new Scheduler(random, () -> alarm ^= alarmOdds > 0 && random.nextInt(alarmOdds) == 0);
    }

    Scheduler scheduler() {
        return scheduler;
    }

    /** The interruptions that began while another run's member was down. */
    List<String> overlaps() {
        return overlaps;
    }

    List<String> log() {
        return log;
    }

    /** Whether no run that has ended by itself still holds anything. */
    boolean isReleased() {
        return leaseHolder.stream().allMatch(Run::isKilled) && claims.stream().allMatch(claim -> claim.run.isKilled());
    }

    private void record(Operation operation) {
        Run run = stepping.orElseThrow();
        log.add(run.name + ": " + operation);
        if (operation.kind() == Operation.Kind.SEEN_SERVING) {
            interruptions.remove(operation.host());
        } else if (operation.interruptsMember()) {
            interruptions.forEach((host, other) -> {
                if (!other.equals(run) && !other.ended && other.age().compareTo(HostClaim.EXPIRY) <= 0) {
                    overlaps.add(
                            run.name + " interrupts " + operation.host() + " while " + other.name + " has " + host);
                }
            });
            interruptions.put(operation.host(), run);
        }
    }

    /** One run's view of the site. Once the run is killed, none of its calls has an effect. */
    final class Run implements Hosts, ClusterLease, TimeSource {
        private final String name;
        private final Set<String> locked = ConcurrentHashMap.newKeySet();
        private int stepsLeft;
        private Optional<Duration> killedAt = Optional.empty();
        private boolean ended;
        private Duration waited = Duration.ZERO;

        /** @param steps the number of steps after which the run is killed */
        Run(String name, int steps) {
            this.name = name;
            this.stepsLeft = steps;
        }

        boolean isKilled() {
            return killedAt.isPresent();
        }

        boolean hasWaited() {
            return waited.isPositive();
        }

        void end() {
            ended = !isKilled();
        }

        private Duration age() {
            return killedAt.map(now::minus).orElse(Duration.ZERO);
        }

        private void step(String what) throws Failure, InterruptedException {
            if (!isKilled()) {
                scheduler.step(name);
                stepping = Optional.of(this);
                if (stepsLeft-- == 0) {
                    killedAt = Optional.of(now);
                }
                log.add(name + ": " + (isKilled() ? "KILLED before " : "") + what + (alarm ? " (alarm)" : ""));
            }
            if (isKilled()) {
                throw Failure.of(Failure.Kind.UNREACHABLE, "killed");
            }
        }

        ServiceGuard guard() {
            List<String> hosts = List.copyOf(cluster.state().hosts().keySet());
            return new SimulatedGuard(
                    cluster,
                    new ServiceCluster(
                            hosts.size(),
                            Set.copyOf(hosts),
                            Optional.<ClusterLease>of(this).filter(_ -> hasLease)),
                    this::step);
        }

        @Override
        public HostAccess to(String host, RunAs runAs) throws Failure {
            if (isKilled()) {
                throw Failure.of(Failure.Kind.UNREACHABLE, "killed");
            }
            return new HostAccessWithPeers(cluster.to(host, runAs), List::of) {
                @Override
                public ScriptResult run(Script script) throws Failure, InterruptedException {
                    // The guards' detection runs on several hosts at once, and changes nothing.
                    if (!script.parameters().isEmpty()) {
                        step("script on " + host);
                    }
                    return super.run(script);
                }
            };
        }

        @Override
        public void lock(String host, String holder) {
            locked.add(host);
        }

        @Override
        public HostClaim claim(String host, HostClaim.Cluster id, HostClaim.Owner owner)
                throws Failure, InterruptedException {
            step("claim " + host);
            Claim claim = new Claim(this, host, owner);
            claims.add(claim);
            step("list the claims on " + host);
            claim.rivals = claims(host, id).stream()
                    .filter(rival -> !rival.owner().equals(owner))
                    .toList();
            return claim;
        }

        @Override
        public List<HostClaim.Rival> claims(String host, HostClaim.Cluster id) {
            return claims.stream()
                    .filter(claim -> claim.host.equals(host) && claim.run.age().compareTo(HostClaim.EXPIRY) <= 0)
                    .map(claim -> new HostClaim.Rival(
                            claim.owner,
                            claim.role,
                            claim.run.age(),
                            locked.contains(host) && claim.role != HostClaim.Role.PEER))
                    .toList();
        }

        @Override
        public boolean isAvailable() {
            return !alarm;
        }

        @Override
        public boolean grant(Duration timeToLive) throws Failure, InterruptedException {
            step("grant");
            if (alarm) {
                throw Failure.of(Failure.Kind.FAILED, "alarm");
            }
            if (timeLeft().isPositive()) {
                return false;
            }
            leaseHolder = Optional.of(this);
            return true;
        }

        @Override
        public boolean renew() throws Failure, InterruptedException {
            step("renew");
            leaseHolder = Optional.of(this).filter(_ -> timeLeft().isPositive());
            return leaseHolder.isPresent();
        }

        @Override
        public void revoke() throws Failure, InterruptedException {
            step("revoke");
            leaseHolder = Optional.empty();
        }

        @Override
        public Duration remaining() throws Failure, InterruptedException {
            step("read the lease");
            return timeLeft();
        }

        private Duration timeLeft() {
            return leaseHolder
                    .map(holder -> HostClaim.EXPIRY.plus(TICK).minus(holder.age()))
                    .filter(Duration::isPositive)
                    .orElse(Duration.ZERO);
        }

        /** Stands still, so that a live run's lease never looks stale to it. */
        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public Duration monotonic() {
            return waited;
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            waited = waited.plus(TICK);
            if (!isKilled()) {
                now = now.plus(TICK);
                scheduler.pause(name);
            }
        }

        /** The renewals in the background are not steps; they are assumed to succeed. */
        @Override
        public boolean await(CountDownLatch latch, Duration timeout) throws InterruptedException {
            latch.await();
            return true;
        }
    }

    private final class Claim implements HostClaim {
        private final Run run;
        private final String host;
        private final Owner owner;
        private Role role = Role.PEER;
        private List<Rival> rivals = List.of();

        Claim(Run run, String host, Owner owner) {
            this.run = run;
            this.host = host;
            this.owner = owner;
        }

        @Override
        public List<Rival> rivals() {
            return rivals;
        }

        @Override
        public void setRole(Role other) {
            role = run.isKilled() ? role : other;
        }

        @Override
        public void evict(Owner dead) {
            for (Claim claim : List.copyOf(claims)) {
                if (!run.isKilled() && claim.host.equals(host) && claim.owner.equals(dead)) {
                    if (!claim.run.isKilled()) {
                        overlaps.add(run.name + " evicts the live run " + claim.run.name);
                    }
                    claims.remove(claim);
                    interruptions.values().removeIf(claim.run::equals);
                }
            }
        }

        @Override
        public boolean isHeld() {
            return claims.contains(this);
        }

        @Override
        public Script fence(Script script) {
            return script;
        }

        @Override
        public void release() {
            if (!run.isKilled()) {
                claims.remove(this);
            }
        }
    }
}
