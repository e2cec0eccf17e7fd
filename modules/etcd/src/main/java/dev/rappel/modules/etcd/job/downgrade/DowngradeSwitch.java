package dev.rappel.modules.etcd.job.downgrade;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.DowngradeAction;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdError;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.Poller;
import dev.rappel.modules.etcd.access.survey.StatusPoller;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Enables or cancels a downgrade, and polls until every member reflects the change. */
record DowngradeSwitch(Etcd etcd, Duration timeout) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration NUDGE_AFTER = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * Picks a voter on 3.6 or later if possible, because 3.5 applies downgrade requests but never
     * responds.
     */
    private HostAccess requestHost(ClusterState seen) {
        return seen.voters(etcd.host().partitionHosts()).stream()
                .filter(voter -> seen.on(voter.name())
                        .filter(a -> DowngradeProgress.reportsStorageVersion(
                                a.status().version()))
                        .isPresent())
                .findFirst()
                .orElseGet(() -> seen.voterHost(etcd.host()));
    }

    void enable(MinorVersion target) throws Failure, InterruptedException {
        List<HostAccess> all = etcd.host().partitionHosts();
        List<NewestRaftSnapshot> before = Parallel.all(all, h -> NewestRaftSnapshot.of(etcd.on(h)));
        boolean alreadyEnabled = false;
        ClusterState seen = etcd.survey();
        HostAccess speaker = requestHost(seen);
        try (EtcdClient rpc = etcd.on(speaker).client();
                StatusPoller poller = StatusPoller.of(etcd, s -> DowngradeProgress.isLowered(s, target))) {
            Optional<MemberReport.Answered> answer = seen.on(speaker.name());
            MemberStatus status = answer.isPresent() ? answer.get().status() : rpc.status();
            if (!DowngradeProgress.reportsStorageVersion(status.version())) {
                throw Failure.of(Failure.Kind.REFUSED, "cannot enable the downgrade")
                        .why(speaker.name() + " runs " + status.version() + ", which never responds to this request")
                        .help("run the task on a host whose member is 3.6 or later");
            }
            if (status.downgrade()
                    .filter(d -> DowngradeProgress.isEnabled(d, target))
                    .isPresent()) {
                // Another run enabled it, so the members may have written their snapshots before
                // the baseline was
                // read.
                alreadyEnabled = true;
            } else {
                validate(rpc, target);
                try {
                    rpc.downgrade(DowngradeAction.ENABLE, target.toString(), REQUEST_TIMEOUT);
                } catch (Failure e) {
                    if (rpc.status()
                            .downgrade()
                            .filter(MemberStatus.Downgrade::enabled)
                            .isEmpty()) {
                        throw e;
                    }
                }
            }
            Countdown countdown = new Countdown(etcd.host(), timeout);
            boolean nudged = false;
            while (true) {
                List<ClusterProblem> missing = new ArrayList<>(DowngradeProgress.untilEnabled(etcd.survey(), target));
                String awaited = missing.isEmpty() ? "a raft snapshot" : "cluster and storage version " + target;
                if (missing.isEmpty() && !alreadyEnabled) {
                    missing.addAll(withoutNewSnapshot(before));
                }
                if (missing.isEmpty()) {
                    return;
                }
                if (countdown.isOver()) {
                    boolean cancelled = !alreadyEnabled && tryCancel(rpc);
                    throw Failure.of(Failure.Kind.FAILED, "not all members completed the switch to " + target)
                            .why(ClusterProblem.seen(missing))
                            .help(cancelled ? "the downgrade was cancelled" : "the downgrade is still enabled");
                }
                if (!nudged && countdown.elapsed().compareTo(NUDGE_AFTER) > 0) {
                    nudged = true;
                    nudge(rpc);
                }
                etcd.host()
                        .reportProgress("waiting for %s on %s %s"
                                .formatted(awaited, ClusterProblem.affected(missing), countdown));
                poller.awaitMatch();
            }
        }
    }

    /**
     * Appends a Raft log entry, without which an idle cluster does not lower its version. The write has this effect
     * even if an active alarm rejects it.
     */
    private static void nudge(EtcdClient rpc) throws InterruptedException {
        try {
            rpc.leases().nudge();
        } catch (Failure refused) {
            // The next status poll shows whether it worked.
        }
    }

    /**
     * Tries to cancel a downgrade that this task enabled but could not complete, so that it is not
     * left enabled.
     */
    private static boolean tryCancel(EtcdClient rpc) throws InterruptedException {
        try {
            rpc.downgrade(DowngradeAction.CANCEL, "", REQUEST_TIMEOUT);
            return true;
        } catch (Failure e) {
            return false;
        }
    }

    private static void validate(EtcdClient rpc, MinorVersion target) throws Failure, InterruptedException {
        try {
            rpc.downgrade(DowngradeAction.VALIDATE, target.toString(), REQUEST_TIMEOUT);
        } catch (Failure e) {
            throw e.is(EtcdError.INVALID_DOWNGRADE_TARGET)
                    ? e.help("a downgrade may have been cancelled while some members ran "
                            + target
                            + ": first roll them back with "
                            + target.next().rollbackPlaybook())
                    : e;
        }
    }

    /** Reports members whose newest Raft snapshot predates the downgrade. */
    private static List<ClusterProblem> withoutNewSnapshot(List<NewestRaftSnapshot> before)
            throws Failure, InterruptedException {
        return Parallel.all(
                        before,
                        old -> old.isSuperseded()
                                ? List.<ClusterProblem>of()
                                : List.of(new ClusterProblem(
                                        old.host().name(),
                                        "has not written a raft snapshot since the downgrade was enabled",
                                        "")))
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Ends the downgrade once all members run the target version. If that version is too old to respond to the
     * request, waits for the leader to end the downgrade, which it attempts every {@code downgrade-check-time} (5 s
     * by default, never if 0).
     */
    void finish(MinorVersion target) throws Failure, InterruptedException {
        ClusterState first = DowngradeStateQuery.at(etcd);
        if (DowngradeProgress.hasProtocol(target) && DowngradeProgress.isDone(first, target)) {
            cancel(first);
            return;
        }
        try (StatusPoller poller = StatusPoller.of(
                etcd, s -> DowngradeProgress.reportsStorageVersion(s.version()) && !DowngradeProgress.isOn(s))) {
            Poller.until(
                    etcd.host(),
                    timeout,
                    poller::awaitMatch,
                    "the downgrade to finish",
                    "the downgrade to " + target + " is not finished",
                    () -> DowngradeProgress.untilFinished(DowngradeStateQuery.at(etcd), target));
        } catch (Failure timedOut) {
            ClusterState now = DowngradeStateQuery.at(etcd);
            if (!DowngradeProgress.isDone(now, target)) {
                throw timedOut;
            }
            cancel(now);
        }
    }

    void cancel() throws Failure, InterruptedException {
        cancel(DowngradeStateQuery.at(etcd));
    }

    private void cancel(ClusterState seen) throws Failure, InterruptedException {
        try (EtcdClient rpc = etcd.on(requestHost(seen)).client()) {
            rpc.downgrade(DowngradeAction.CANCEL, "", Duration.ofSeconds(60));
        } catch (Failure e) {
            if (seen.answered().stream()
                    .anyMatch(a ->
                            DowngradeProgress.reportsStorageVersion(a.status().version()))) {
                throw e;
            }
            // 3.5 never responds to this request; the loop below checks the result.
        }
        Countdown countdown = new Countdown(etcd.host(), timeout);
        while (true) {
            ClusterState state = DowngradeStateQuery.at(etcd);
            List<ClusterProblem> missing = DowngradeProgress.untilCancelled(state);
            if (missing.isEmpty()) {
                return;
            } else if (countdown.isOver()) {
                throw Failure.of(Failure.Kind.FAILED, "the downgrade was not cancelled on all members")
                        .why(ClusterProblem.seen(missing))
                        .help(state.leader().map(state::seeLog).orElse("check whether the cluster has a leader"));
            }
            etcd.host()
                    .reportProgress(
                            "waiting for the cancellation on " + ClusterProblem.affected(missing) + " " + countdown);
            etcd.host().pause(POLL_INTERVAL);
        }
    }
}
