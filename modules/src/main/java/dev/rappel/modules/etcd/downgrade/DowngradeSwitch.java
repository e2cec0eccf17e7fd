package dev.rappel.modules.etcd.downgrade;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.cluster.StatusPoller;
import dev.rappel.modules.etcd.health.Poller;
import dev.rappel.modules.etcd.rpc.DowngradeAction;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.EtcdError;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Turns a downgrade on or off and looks until every member shows it. */
final class DowngradeSwitch {
    private static final Duration ENABLE = Duration.ofSeconds(20);
    private static final Duration NUDGE_AFTER = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final HostAccess host;
    private final MemberAccessByHost connections;
    private final Duration timeout;

    DowngradeSwitch(HostAccess host, MemberAccessByHost connections, Duration timeout) {
        this.host = host;
        this.connections = connections;
        this.timeout = timeout;
    }

    /**
     * A 3.5 does what it is asked here and never answers, so others are asked where there are any.
     */
    private HostAccess speaker(ClusterState seen) {
        return seen.voters(host.partitionHosts()).stream()
                .filter(voter ->
                        seen.on(voter.name())
                                .filter(a -> DowngradeProgress.tellsStorage(a.status().version()))
                                .isPresent())
                .findFirst()
                .orElseGet(() -> seen.speaker(host));
    }

    void enable(MinorVersion target) throws Failure, InterruptedException {
        List<HostAccess> all = host.partitionHosts();
        List<Long> before = Parallel.all(all, h -> NewestRaftSnapshot.newest(h, connections));
        boolean lowered = false;
        HostAccess speaker = speaker(ClusterQuery.at(host, connections));
        try (EtcdClient rpc = MemberConnector.open(speaker, connections);
                StatusPoller watch =
                        StatusPoller.of(
                                host, connections, s -> DowngradeProgress.isLowered(s, target))) {
            MemberStatus status = rpc.status();
            if (!DowngradeProgress.tellsStorage(status.version())) {
                throw Failure.of(Failure.Kind.REFUSED, "the downgrade is not enabled")
                        .why(
                                speaker.name()
                                        + " runs "
                                        + status.version()
                                        + ", which never answers it")
                        .help("run the task on a host whose member is 3.6 or later");
            }
            if (status.downgrade()
                    .filter(d -> DowngradeProgress.isEnabled(d, target))
                    .isPresent()) {
                // Another run asked for it: its members may have lowered before we counted.
                lowered = true;
            } else {
                validate(rpc, target);
                try {
                    rpc.downgrade(DowngradeAction.ENABLE, target.toString(), ENABLE);
                } catch (Failure e) {
                    if (rpc.status()
                            .downgrade()
                            .filter(MemberStatus.Downgrade::enabled)
                            .isEmpty()) {
                        throw e;
                    }
                }
            }
            Countdown countdown = new Countdown(timeout);
            boolean nudged = false;
            while (true) {
                List<ClusterProblem> missing =
                        new ArrayList<>(
                                DowngradeProgress.untilEnabled(
                                        ClusterQuery.at(host, connections), target));
                if (missing.isEmpty() && !lowered) {
                    missing.addAll(unsaved(all, before));
                }
                if (missing.isEmpty()) {
                    return;
                }
                if (countdown.isOver()) {
                    boolean off = !lowered && calledOff(rpc);
                    throw Failure.of(
                                    Failure.Kind.FAILED,
                                    "not all members follow the downgrade to " + target)
                            .why(ClusterProblem.seen(missing))
                            .help(off ? "it was called off again" : "it is still enabled");
                }
                if (!nudged && countdown.elapsed().compareTo(NUDGE_AFTER) > 0) {
                    nudged = true;
                    nudge(rpc);
                }
                host.reportProgress("lowering: " + ClusterProblem.seen(missing));
                watch.rest();
            }
        }
    }

    /** An idle cluster lowers with its next log entry, also one that is refused for an alarm. */
    private static void nudge(EtcdClient rpc) throws InterruptedException {
        try {
            rpc.nudge();
        } catch (Failure refused) {
            // The status of the members tells whether it was enough.
        }
    }

    /**
     * Cancels a downgrade that this task enabled and cannot finish: it is not left to whoever comes
     * next.
     */
    private static boolean calledOff(EtcdClient rpc) throws InterruptedException {
        try {
            rpc.downgrade(DowngradeAction.CANCEL, "", ENABLE);
            return true;
        } catch (Failure e) {
            return false;
        }
    }

    private static void validate(EtcdClient rpc, MinorVersion target)
            throws Failure, InterruptedException {
        try {
            rpc.downgrade(DowngradeAction.VALIDATE, target.toString(), ENABLE);
        } catch (Failure e) {
            throw e.is(EtcdError.INVALID_DOWNGRADE_TARGET)
                    ? e.help(
                            "perhaps a downgrade was cancelled while some members ran "
                                    + target
                                    + ": first bring all of them back, as "
                                    + target.next().playbookBack()
                                    + " does")
                    : e;
        }
    }

    /** The members whose newest raft snapshot is still from before the downgrade. */
    private List<ClusterProblem> unsaved(List<HostAccess> all, List<Long> before)
            throws Failure, InterruptedException {
        List<Long> now = Parallel.all(all, h -> NewestRaftSnapshot.newest(h, connections));
        List<ClusterProblem> found = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (now.get(i) <= before.get(i)) {
                found.add(
                        new ClusterProblem(
                                all.get(i).name(),
                                "it has no raft snapshot from after the lowering",
                                ""));
            }
        }
        return found;
    }

    /**
     * Ends the downgrade once all members run the target. That is what the leader does itself when
     * it next looks, every 5 s unless {@code downgrade-check-time} says otherwise (0: never); it is
     * left to it where the target is too old to answer.
     */
    void finish(MinorVersion target) throws Failure, InterruptedException {
        ClusterState first = DowngradeStateQuery.at(host, connections);
        if (DowngradeProgress.hasProtocol(target) && DowngradeProgress.isDone(first, target)) {
            cancel(first);
            return;
        }
        try (StatusPoller watch =
                StatusPoller.of(
                        host,
                        connections,
                        s ->
                                DowngradeProgress.tellsStorage(s.version())
                                        && !DowngradeProgress.isOn(s))) {
            Poller.until(
                    host,
                    timeout,
                    watch::rest,
                    "the downgrade to " + target + " is not finished",
                    () ->
                            DowngradeProgress.untilFinished(
                                    DowngradeStateQuery.at(host, connections), target));
        } catch (Failure late) {
            ClusterState now = DowngradeStateQuery.at(host, connections);
            if (!DowngradeProgress.isDone(now, target)) {
                throw late;
            }
            cancel(now);
        }
    }

    void cancel() throws Failure, InterruptedException {
        cancel(DowngradeStateQuery.at(host, connections));
    }

    private void cancel(ClusterState seen) throws Failure, InterruptedException {
        try (EtcdClient rpc = MemberConnector.open(speaker(seen), connections)) {
            rpc.downgrade(DowngradeAction.CANCEL, "", Duration.ofSeconds(60));
        } catch (Failure e) {
            if (seen.answered().stream()
                    .anyMatch(a -> DowngradeProgress.tellsStorage(a.status().version()))) {
                throw e;
            }
            // A 3.5 never answers this; what it did shows below.
        }
        Countdown countdown = new Countdown(timeout);
        while (true) {
            ClusterState state = DowngradeStateQuery.at(host, connections);
            List<ClusterProblem> missing = new ArrayList<>();
            state.answered().stream()
                    .filter(DowngradeProgress::isOn)
                    .forEach(a ->
                            missing.add(
                                    new ClusterProblem(
                                            a.host(), "the downgrade is still enabled", "")));
            missing.addAll(notRaised(state));
            if (missing.isEmpty()) {
                return;
            } else if (countdown.isOver()) {
                throw Failure.of(Failure.Kind.FAILED, "the downgrade was not called off everywhere")
                        .why(ClusterProblem.seen(missing))
                        .help(
                                state.leader()
                                        .map(state::seeJournal)
                                        .orElse("check whether the cluster has a leader"));
            }
            host.reportProgress("waiting: " + ClusterProblem.seen(missing));
            host.pause(PAUSE);
        }
    }

    /**
     * The problems to solve until the cluster and its storage are back at the version that all
     * members run; none are looked for before all answer.
     */
    private static List<ClusterProblem> notRaised(ClusterState state) {
        List<MinorVersion> minors =
                state.answered().stream()
                        .flatMap(a -> MinorVersion.parse(a.status().version()).stream())
                        .distinct()
                        .toList();
        List<ClusterProblem> found = new ArrayList<>();
        if (minors.size() == 1 && state.silent().isEmpty()) {
            state.answered().stream()
                    .filter(a ->
                            !DowngradeProgress.is(a.clusterVersion(), minors.getFirst())
                                    || (DowngradeProgress.tellsStorage(a.status().version())
                                            && !DowngradeProgress.is(
                                                    a.status().storage().orElse(""),
                                                    minors.getFirst())))
                    .forEach(a ->
                            found.add(
                                    new ClusterProblem(
                                            a.host(),
                                            "cluster and storage are not back at "
                                                    + minors.getFirst(),
                                            "")));
        }
        return found;
    }
}
