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
import dev.rappel.engine.run.access.GuardVerdictExpiry;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.simulation.SharedSite.SlowAct;
import dev.rappel.engine.simulation.SimulatedCluster.Verb;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * One run's view of a {@link SharedSite}. Any of its steps may be preceded by a fault. Once the run is killed, none of its
 * calls has an effect.
 */
final class SiteRun implements Hosts, ClusterLease, TimeSource {
    private static final int MAX_FAULTS = 2;
    private static final int FAULT_ODDS = 60;
    private static final int FAULT_ODDS_DURING_ACT = 5;
    private static final int GUARD_POLLS = 5;
    private static final Duration MAX_STEP = Duration.ofMillis(200);
    private static final Duration MAX_POLL = Duration.ofSeconds(20);
    private static final Duration MAX_DELAY = Duration.ofSeconds(150);
    private static final ScriptResult OK = new ScriptResult(0, "", "");

    enum Fault {
        NONE,
        KILL,
        PAUSE,
        /** Loses the connections to some hosts, which stay unreachable for a while. */
        DISCONNECT
    }

    /**
     * @param hosts the hosts that it changes, as selected by {@code -l}; it reaches the lease through the first
     * @param unreachable the hosts that it can never reach
     * @param login whether it can query the cluster's identity and use its lease
     * @param patient whether its guard waits for the members that are down
     */
    record Profile(List<String> hosts, Set<String> unreachable, boolean login, boolean patient, Fault fault) {
        Profile withoutFault() {
            return new Profile(hosts, unreachable, login, patient, Fault.NONE);
        }
    }

    private final SharedSite site;
    private final Profile profile;
    private final Set<String> locked = ConcurrentHashMap.newKeySet();
    private final Map<String, Duration> unreachableUntil = new ConcurrentHashMap<>();
    private final Set<String> disconnected = ConcurrentHashMap.newKeySet();
    private final boolean resumes;
    private int faults;
    private boolean killed;
    private boolean paused;
    private boolean silent;
    private boolean waited;
    private boolean cutOff;
    private boolean ended;

    /** When the run has found a member down, by host, if it has run no script there since. */
    private final Map<String, Duration> foundDown = new ConcurrentHashMap<>();

    private Set<String> counted = Set.of();

    /** The time for which the lease could not be renewed, in total and when it was last obtained. */
    private Duration stalled = Duration.ZERO;

    private Duration stalledAtRenewal = Duration.ZERO;
    private Duration sinceKill = Duration.ZERO;

    /** @param resumes whether it continues the killed run on its hosts */
    SiteRun(SharedSite site, Profile profile, boolean resumes) {
        this.site = site;
        this.profile = profile;
        this.resumes = resumes;
        site.runs.add(this);
    }

    boolean isKilled() {
        return killed;
    }

    boolean isRunning() {
        return !killed && !paused;
    }

    /** Whether it has ended, or has ever failed to renew its reservation in time. */
    boolean wasSilent() {
        return silent;
    }

    /** Whether it has lost so many connections that it may have gone on with a warning instead of a reservation. */
    boolean wasCutOff() {
        return cutOff;
    }

    boolean hasWaited() {
        return waited;
    }

    boolean alwaysReaches(String host) {
        return profile.fault() != Fault.DISCONNECT && !profile.unreachable().contains(host);
    }

    boolean isGone() {
        return killed || ended;
    }

    SharedSite.Interruption interruptionOf(String host) {
        return new SharedSite.Interruption(this, host, foundDown.containsKey(host), counted);
    }

    /** Precedes the search for the member that an act takes down. */
    void findMember(String host) throws Failure, InterruptedException {
        step(host, "find the member");
        foundDown.remove(host);
        if (!site.cluster.state().host(host).isRunning()) {
            foundDown.put(host, site.scheduler.now());
        }
    }

    void end() {
        ended = true;
        silent = true;
        paused = true;
    }

    void elapse(Duration time) {
        if (!isRunning() || !canReach(name())) {
            stalled = stalled.plus(time);
        }
    }

    boolean renewsLease() {
        return isRunning()
                && canReach(name())
                && stalled.minus(stalledAtRenewal).compareTo(HostClaim.VALIDITY) < 0;
    }

    private String name() {
        return profile.hosts().getFirst();
    }

    @Override
    public String toString() {
        return "run " + site.runs.indexOf(this) + (profile.login() ? "" : " (no login)");
    }

    private Duration upTo(Duration limit) {
        return Duration.ofMillis(site.random.nextLong(1, limit.toMillis()));
    }

    private boolean canReach(String host) {
        return !killed
                && !profile.unreachable().contains(host)
                && unreachableUntil.getOrDefault(host, Duration.ZERO).compareTo(site.scheduler.now()) <= 0
                && site.slowActsOn(host).noneMatch(act -> act.kind() == SlowAct.Kind.REBOOT);
    }

    /** Like a real reconnect, kills the script that was running when the connection was lost. */
    private void requireReachable(String host) throws Failure {
        if (!canReach(host)) {
            throw unreachable(host);
        }
        if (disconnected.remove(host)) {
            orphans(host).filter(act -> act.run().equals(this)).forEach(site.slowActs::remove);
        }
    }

    private static Failure unreachable(String host) {
        return Failure.of(Failure.Kind.UNREACHABLE, host + " does not answer");
    }

    /** Lets other runs proceed before a request. */
    void step(String what) throws InterruptedException {
        if (!killed) {
            site.scheduler.sleep(name(), upTo(MAX_STEP));
            strike(FAULT_ODDS);
            site.log(this, what);
            site.act(this);
        }
    }

    private void step(String host, String what) throws Failure, InterruptedException {
        step(what + " on " + host);
        requireReachable(host);
    }

    private void strike(int odds) throws InterruptedException {
        if (profile.fault() == Fault.NONE || faults == MAX_FAULTS || site.random.nextInt(odds) > 0) {
            return;
        }
        faults++;
        Duration length = upTo(MAX_DELAY);
        site.log(this, profile.fault() + " for " + length.toSeconds() + "s");
        silent |= profile.fault() != Fault.PAUSE || length.compareTo(HostClaim.VALIDITY) >= 0;
        switch (profile.fault()) {
            case NONE, KILL -> killed = true;
            case PAUSE -> {
                paused = true;
                site.scheduler.sleep(name(), length);
                paused = false;
                site.claims.forEach(SimulatedClaim::renewLate);
            }
            case DISCONNECT -> {
                for (String host : site.cluster.state().hosts().keySet()) {
                    if (site.random.nextBoolean()) {
                        disconnected.add(host);
                        unreachableUntil.put(host, site.scheduler.now().plus(length));
                        site.claims.forEach(claim -> claim.disconnect(this, host));
                    }
                }
            }
        }
    }

    ServiceGuard guard() {
        Set<String> hosts = site.cluster.state().hosts().keySet();
        SimulatedGuard guard = new SimulatedGuard(
                site.cluster,
                Optional.of("cluster").filter(_ -> profile.login()),
                new ServiceCluster(
                        hosts.size(),
                        profile.login() ? hosts : Set.of(),
                        Optional.<ClusterLease>of(this).filter(_ -> profile.login())),
                query -> {
                    step(query);
                    if (query.equals(SimulatedGuard.CHECK)) {
                        awaitMembers();
                        counted = site.serving();
                    }
                    requireReachable(name());
                    cutOff |= query.equals(SimulatedGuard.CHECK) && hasLostMajority();
                });
        return new SiteGuard(guard, this);
    }

    private boolean hasLostMajority() {
        long published = site.claims.stream()
                .filter(claim -> claim.isPublishedBy(this))
                .map(SimulatedClaim::host)
                .distinct()
                .count();
        return profile.fault() == Fault.DISCONNECT
                && faults > 0
                && published <= site.cluster.state().hosts().size() / 2
                && !locked.isEmpty();
    }

    private void awaitMembers() throws InterruptedException {
        int size = site.cluster.state().hosts().size();
        for (int polls = profile.patient() && !locked.isEmpty() ? GUARD_POLLS : 0; polls > 0; polls--) {
            if (!killed && site.serving().size() < size) {
                site.scheduler.sleep(name(), upTo(MAX_POLL));
                site.act(this);
            }
        }
    }

    @Override
    public HostAccess to(String host, RunAs runAs) throws Failure {
        requireReachable(host);
        return new HostAccessWithPeers(site.cluster.to(host, runAs), List::of) {
            @Override
            public ScriptResult run(Script script) throws Failure, InterruptedException {
                // The guards' detection runs on several hosts at once, and changes nothing.
                if (script.parameters().isEmpty()) {
                    return super.run(script);
                }
                step(host, "script");
                if (SimulatedClaim.refuses(site, script)) {
                    return new ScriptResult(GuardVerdictExpiry.STATUS, "", GuardVerdictExpiry.EXPIRED_MESSAGE);
                }
                // Without its peers, the cluster of a member that is down cannot be identified.
                cutOff |= script.impact() instanceof Script.Impact.Any
                        && foundDown.containsKey(host)
                        && hasLostMajority();
                try {
                    return perform(script);
                } finally {
                    if (script.impact() instanceof Script.Impact.Any) {
                        foundDown.remove(host);
                    }
                }
            }

            private ScriptResult perform(Script script) throws Failure, InterruptedException {
                HostState state = site.cluster.state().host(host);
                if (script.parameters().contains(new Value.Text(SequenceModule.DELAY)) && !killed) {
                    site.scheduler.sleep(SiteRun.this.name(), upTo(MAX_DELAY));
                    return OK;
                } else if (Verb.START.isOf(script) && state.isRunning()) {
                    return OK;
                }
                boolean interrupts = (Verb.RESTART.isOf(script) || Verb.STOP.isOf(script))
                        && (state.isServing() || !state.isRunning());
                return interrupts && site.random.nextBoolean() ? runSlowly(host, script) : super.run(script);
            }
        };
    }

    private ScriptResult runSlowly(String host, Script script) throws Failure, InterruptedException {
        SlowAct.Kind kind = List.of(SlowAct.Kind.values()).get(site.random.nextInt(Verb.STOP.isOf(script) ? 2 : 3));
        SlowAct act = new SlowAct(
                kind, interruptionOf(host), script, site.scheduler.now().plus(upTo(MAX_DELAY)));
        site.begin(act);
        while (site.slowActs.contains(act) && !killed) {
            site.scheduler.sleep(name(), upTo(MAX_POLL));
            strike(FAULT_ODDS_DURING_ACT);
            if (kind != SlowAct.Kind.REBOOT && disconnected.contains(host)) {
                throw unreachable(host);
            }
        }
        requireReachable(host);
        return OK;
    }

    @Override
    public void lock(String host, String holder) {
        locked.add(host);
    }

    private Stream<SlowAct> orphans(String host) {
        return site.slowActsOn(host).filter(act -> act.kind() == SlowAct.Kind.COMMAND);
    }

    @Override
    public List<String> clear(String host) {
        for (SlowAct act : killed ? List.<SlowAct>of() : orphans(host).toList()) {
            site.slowActs.remove(act);
            if (!resumes) {
                site.violation(this + " kills the command of " + act.run());
            }
        }
        return List.of();
    }

    @Override
    public boolean hasOrphans(String host) {
        return orphans(host).findAny().isPresent();
    }

    @Override
    public HostClaim claim(String host, HostClaim.Cluster id, HostClaim.Owner owner)
            throws Failure, InterruptedException {
        step(host, "claim");
        SimulatedClaim claim = new SimulatedClaim(site, this, host, id, owner);
        step(host, "look for rivals");
        claim.lookForRivals();
        return claim;
    }

    @Override
    public HostClaim.Listing claims(String host, RunAs runAs) throws Failure, InterruptedException {
        step(host, "list the claims");
        return new HostClaim.Listing(
                host,
                locked.contains(host),
                site.claims.stream()
                        .filter(claim -> claim.host().equals(host))
                        .map(SimulatedClaim::asRival)
                        .toList(),
                site.isShuttingDown(host)
                        ? List.of(HostClaim.Job.SHUTDOWN)
                        : site.slowActsOn(host)
                                .filter(act -> act.kind() == SlowAct.Kind.JOB)
                                .map(_ -> new HostClaim.Job("db.service", HostClaim.Job.Type.STOP))
                                .toList());
    }

    @Override
    public void removeClaim(String host, RunAs runAs, String file) throws Failure, InterruptedException {
        step(host, "remove a claim");
        site.claims.removeIf(claim -> claim.file().equals(file));
    }

    @Override
    public boolean isAvailable() {
        return !site.hasAlarm();
    }

    @Override
    public boolean grant(Duration timeToLive) throws Failure, InterruptedException {
        Duration asked = stalled;
        step(name(), "grant");
        if (site.hasAlarm()) {
            throw Failure.of(Failure.Kind.FAILED, "alarm");
        }
        return site.leaseRemaining().isZero() && takeLease(asked);
    }

    @Override
    public boolean renew() throws Failure, InterruptedException {
        Duration asked = stalled;
        step(name(), "renew");
        return site.leaseRemaining().isPositive() && takeLease(asked);
    }

    private boolean takeLease(Duration asked) {
        stalledAtRenewal = asked;
        site.setLeaseHolder(Optional.of(this));
        return true;
    }

    @Override
    public void revoke() throws Failure, InterruptedException {
        // The renewals end even if the request fails.
        stalledAtRenewal = stalled.minus(HostClaim.VALIDITY);
        step(name(), "revoke");
        site.setLeaseHolder(Optional.empty());
    }

    @Override
    public Duration remaining() throws Failure, InterruptedException {
        step(name(), "read the lease");
        return site.leaseRemaining();
    }

    /** Advances only while the lease cannot be renewed, because the renewals in the background are not steps. */
    @Override
    public Instant now() {
        return Instant.EPOCH.plus(stalled);
    }

    @Override
    public Duration monotonic() {
        return site.scheduler.now().plus(sinceKill);
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        if (killed) {
            sinceKill = sinceKill.plus(Duration.ofDays(1));
        } else {
            waited = true;
            if (profile.fault() == Fault.NONE
                    && foundDown.values().stream().anyMatch(at -> !site.wasInterruptedSince(at))) {
                site.violation(this + " delays a repair, although no live run is interrupting a member");
            }
            site.scheduler.sleep(name(), upTo(MAX_POLL));
        }
    }

    @Override
    public boolean await(CountDownLatch latch, Duration timeout) throws InterruptedException {
        latch.await();
        return true;
    }
}
