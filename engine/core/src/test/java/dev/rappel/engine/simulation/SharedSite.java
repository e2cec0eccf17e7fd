package dev.rappel.engine.simulation;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.simulation.SimulatedCluster.Verb;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What concurrent runs share: a cluster, its lease, the claims on its hosts, and the acts in progress there. */
final class SharedSite {
    final SimulatedCluster cluster;
    final Scheduler scheduler = new Scheduler(this::elapse);
    final SplittableRandom random;
    final List<SiteRun> runs = new ArrayList<>();
    final List<SimulatedClaim> claims = new ArrayList<>();
    final List<SlowAct> slowActs = new ArrayList<>();

    /** For each host, what has taken its member down, until its run has seen the member back. */
    private final Map<String, Interruption> interruptions = new HashMap<>();

    /** The members that were down from the start, and may return at any step. */
    private final SortedSet<String> returning = new TreeSet<>();

    private final int alarmOdds;
    private final List<String> log = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private Optional<Function<String, Interruption>> acting = Optional.empty();
    private Optional<SiteRun> leaseHolder = Optional.empty();
    private Duration leaseEnd = Duration.ZERO;
    private boolean alarm;
    private int returnOdds;
    private boolean returnsDuringAct;
    private String shuttingDown = "";
    private Duration shutdownEnd = Duration.ZERO;
    private Duration lastInterruption = Duration.ofDays(-1);

    /**
     * A run's decision to take a member down.
     *
     * @param repair whether the run has found the member down right before
     * @param counted the members that served when its guard was last checked
     */
    record Interruption(SiteRun run, String host, boolean repair, Set<String> counted) {
        /** A member that was down may return at any moment, which matters only if a guard then relies on it. */
        boolean tolerates(Interruption other) {
            return repair && (other.repair || !other.counted.contains(host));
        }

        boolean conflictsWith(Interruption other) {
            return !run.equals(other.run) && !host.equals(other.host) && !tolerates(other) && !other.tolerates(this);
        }
    }

    /** An act that takes effect long after it began. The member serves until then. */
    record SlowAct(Kind kind, Interruption interruption, Script script, Duration due) {
        SiteRun run() {
            return interruption.run();
        }

        String host() {
            return interruption.host();
        }

        enum Kind {
            /** A script that runs until then. */
            COMMAND,
            /** A job of systemd, which outlives the script. */
            JOB,
            /** Like a job, but the host accepts no connections, and loses its claims. */
            REBOOT
        }
    }

    /** @param alarmOdds an alarm that prevents grants is raised or cleared at one in this many steps; 0 for never */
    SharedSite(ClusterState state, int alarmOdds, SplittableRandom random) {
        this.cluster = new SimulatedCluster(state, true, List.of(), this::record);
        this.alarmOdds = alarmOdds;
        this.random = random;
    }

    /**
     * Stops a member before any run starts. It returns at one in this many steps.
     *
     * @param duringAct whether it returns only while an act on its host is about to take effect
     */
    void crash(String host, int odds, boolean duringAct) {
        runExternally(host, Verb.STOP);
        returning.add(host);
        returnOdds = odds;
        returnsDuringAct = duringAct;
    }

    /** Lets logind delay a reboot that no run has requested. The member serves meanwhile. */
    void shutDown(String host, Duration delay) {
        shuttingDown = host;
        shutdownEnd = delay;
    }

    boolean isShuttingDown(String host) {
        return host.equals(shuttingDown) && scheduler.now().compareTo(shutdownEnd) < 0;
    }

    private void runExternally(String host, Verb verb) {
        acting = Optional.empty();
        run(host, verb.script("external"));
    }

    private void run(String host, Script script) {
        try {
            var _ = cluster.to(host, RunAs.LOGIN).run(script);
        } catch (Failure | InterruptedException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    Set<String> serving() {
        return cluster.state().servingPeers("").collect(Collectors.toSet());
    }

    /** Whether a run that is not known to be gone has been interrupting a member since this time. */
    boolean wasInterruptedSince(Duration time) {
        return lastInterruption.compareTo(time) >= 0;
    }

    List<String> violations() {
        return violations;
    }

    String trace() {
        return String.join("\n", log);
    }

    void log(SiteRun run, String what) {
        log.add(scheduler.now().toSeconds() + "s " + run + ": " + what + (alarm ? " (alarm)" : ""));
    }

    void violation(String what) {
        violations.add(what);
        log.add("VIOLATION " + what);
    }

    /** Attributes the following operations to a run. */
    void act(SiteRun run) {
        acting = Optional.of(run::interruptionOf);
    }

    Stream<SlowAct> slowActsOn(String host) {
        return List.copyOf(slowActs).stream().filter(act -> act.host().equals(host));
    }

    void begin(SlowAct act) {
        log(act.run(), "begins " + act.kind() + " on " + act.host());
        requireAlone(act.interruption());
        slowActs.add(act);
        if (act.kind() == SlowAct.Kind.REBOOT) {
            claims.removeIf(claim -> claim.host().equals(act.host()));
        }
    }

    private void elapse(Duration time) {
        alarm ^= alarmOdds > 0 && random.nextInt(alarmOdds) == 0;
        runs.forEach(run -> run.elapse(time));
        claims.forEach(SimulatedClaim::renew);
        if (Stream.concat(slowActs.stream().map(SlowAct::interruption), interruptions.values().stream())
                .anyMatch(one -> !one.repair() && !one.run().isGone())) {
            lastInterruption = scheduler.now();
        }
        returning.removeIf(host -> cluster.state().host(host).isRunning());
        for (String host : returning) {
            if (random.nextInt(returnOdds) == 0
                    && (!returnsDuringAct || slowActsOn(host).findAny().isPresent())) {
                runExternally(host, Verb.START);
            }
        }
        if (leaseHolder.filter(SiteRun::renewsLease).isPresent()) {
            leaseEnd = scheduler.now().plus(HostClaim.EXPIRY);
        }
        for (SlowAct act : List.copyOf(slowActs)) {
            if (act.due().compareTo(scheduler.now()) <= 0) {
                slowActs.remove(act);
                acting = Optional.of(_ -> act.interruption());
                run(act.host(), act.script());
            }
        }
    }

    private void record(Operation operation) {
        if (acting.isEmpty()) {
            log.add(scheduler.now().toSeconds() + "s " + operation);
            return;
        }
        Interruption interruption = acting.get().apply(operation.host());
        log(interruption.run(), operation.toString());
        if (operation.kind() == Operation.Kind.SEEN_SERVING) {
            interruptions.remove(operation.host());
        } else if (operation.interruptsMember()) {
            requireAlone(interruption);
            // Nothing waits for a member that was down.
            if (!interruption.repair()) {
                interruptions.put(operation.host(), interruption);
            }
        }
    }

    /** An act in progress excludes other runs in any case, and a member that is down does while its run is heard from. */
    private void requireAlone(Interruption own) {
        if (own.run().wasCutOff()) {
            return;
        }
        String what = own.run() + " interrupts " + own.host();
        if (isShuttingDown(shuttingDown) && !own.repair() && own.run().alwaysReaches(shuttingDown)) {
            violation(what + " during the shutdown of " + shuttingDown);
        }
        slowActs.stream()
                .filter(act ->
                        own.conflictsWith(act.interruption()) && !act.run().wasCutOff())
                .forEach(act -> violation("%s during the %s of %s".formatted(what, act.kind(), act.run())));
        interruptions.values().stream()
                .filter(other -> own.conflictsWith(other) && !other.run().wasSilent())
                .forEach(other -> violation("%s while %s has %s down".formatted(what, other.run(), other.host())));
    }

    boolean hasAlarm() {
        return alarm;
    }

    Duration leaseRemaining() {
        return leaseHolder
                .map(_ -> leaseEnd.minus(scheduler.now()))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    void setLeaseHolder(Optional<SiteRun> run) {
        leaseHolder = run;
        leaseEnd = scheduler.now().plus(HostClaim.EXPIRY);
    }

    boolean isHeldBy(SiteRun run) {
        return (leaseHolder.equals(Optional.of(run)) && run.renewsLease())
                || claims.stream().anyMatch(claim -> claim.run().equals(run));
    }
}
