package dev.rappel.modules.etcd.change.leadership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberDisk;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.cluster.impact.NoticeableStep;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Transfers leadership from a member to the most suitable voter.
 *
 * @param wanted the full or minor version that the new leader should preferably run
 */
public record LeadershipTransfer(
        MemberAccessByHost connections, Optional<VersionNumber> wanted, ImpactSettings settings) {
    private static final String SUBJECT = "leadership";
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** How long to keep polling for a new leader after etcd reports that the transfer failed. */
    private static final Duration GRACE_AFTER_ERROR = Duration.ofSeconds(1);

    /** The maximum number of transfers to attempt if the member keeps being re-elected. */
    private static final int MAX_ATTEMPTS = 3;

    private static final String STATUS_HELP = "check the cluster: etcdctl endpoint status --cluster";

    /** Returns the action that represents a leadership transfer in the plan and in the run's journal. */
    public static Act act(Optional<VersionNumber> wanted) {
        return act(wanted, List.of());
    }

    static Act act(Optional<VersionNumber> wanted, List<String> to) {
        return NoticeableStep.TRANSFER_LEADERSHIP.mark(Act.quiet(
                        Act.Kind.CHANGE,
                        SUBJECT,
                        "transfer to " + (to.isEmpty() ? "another voter" : String.join(" or ", to))
                                + wanted.map(v -> ", preferably one already on " + v)
                                        .orElse(""))
                .withEffects(List.of(Approval.FOLLOWS_ROLE)));
    }

    /** Whether the act is a leadership transfer. */
    public static boolean is(Act act) {
        return act.effects().contains(NoticeableStep.TRANSFER_LEADERSHIP);
    }

    /**
     * Transfers leadership and waits until this host's member has stepped down. Retries a few times
     * if leadership returns immediately.
     *
     * @return the host of the new leader; empty if this member was no longer the leader
     */
    public Optional<String> from(HostAccess host) throws Failure, InterruptedException {
        return from(host, List.of(), host);
    }

    /**
     * @param to the hosts that may take over; empty for any
     * @param actor the host that the task runs on, which reports what happens
     */
    Optional<String> from(HostAccess host, List<String> to, HostAccess actor) throws Failure, InterruptedException {
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            ClusterState state = new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF);
            Optional<MemberReport.Answered> leader =
                    state.on(host.name()).filter(s -> s.status().isLeader());
            if (leader.isEmpty()) {
                actor.reportOutcome("leadership had already moved from " + host.name());
                return Optional.empty();
            }
            MemberReport.Answered successor = chooseSuccessor(
                            candidates(state, host.name()).filter(member -> to.isEmpty() || to.contains(member.host())),
                            settings.leaderHosts(),
                            wanted,
                            host::isPending,
                            nearlyFull(host, state)::contains)
                    .orElseThrow(() -> Failure.of(Failure.Kind.REFUSED, "leadership stays on " + host.name())
                            .why("no other voter " + (to.isEmpty() ? "" : "in `to` ") + "is healthy")
                            .help("start the other members first"));
            actor.reportProgress("transferring leadership to " + successor.host());
            try (EtcdClient rpc = new Etcd(host, connections).client()) {
                long id = successor.status().id();
                Parallel.Piece<Boolean> transfer =
                        () -> tryTransfer(host, rpc, id, leader.get().status().raftTerm());
                // A second hold could catch the packets that the clients are still repeating.
                boolean skipsHold = attempt > 1 && settings.holdClients();
                if (skipsHold) {
                    actor.reportNote(ClientHold.NOT_HELD.of("clients are not held for attempt " + attempt));
                }
                ClientHold.Outcome<Boolean> outcome = skipsHold
                        ? new ClientHold.Outcome<>(transfer.run(), "")
                        : holdIfWanted(actor, state, rpc, id, transfer);
                if (outcome.result()) {
                    actor.reportOutcome("leadership " + host.name() + " → " + successor.host() + outcome.noteSuffix());
                    return Optional.of(successor.host());
                }
            } catch (Failure refused) {
                if (attempt == MAX_ATTEMPTS || refused.kind() == Failure.Kind.UNREACHABLE) {
                    throw refused;
                }
            }
        }
        throw Failure.of(Failure.Kind.FAILED, "leadership keeps returning to " + host.name())
                .why("leadership was transferred " + MAX_ATTEMPTS + " times, but the member was re-elected each time")
                .help(STATUS_HELP);
    }

    /**
     * Requests a transfer between two members that the caller has chosen, and does not wait for its end.
     *
     * @return what has become of the clients, as the continuation of a message; may be empty
     */
    public String request(HostAccess host, ClusterState cluster, MemberReport.Answered leader, long successor)
            throws Failure, InterruptedException {
        try (EtcdClient rpc = ClusterSurvey.connect(new Etcd(host, connections), cluster, leader)) {
            Parallel.Piece<Boolean> transfer = () -> {
                rpc.moveLeader(successor);
                return true;
            };
            return holdIfWanted(host, cluster, rpc, successor, transfer).noteSuffix();
        }
    }

    /** @param leader the connection that the transfer uses */
    private ClientHold.Outcome<Boolean> holdIfWanted(
            HostAccess host, ClusterState cluster, EtcdClient leader, long successor, Parallel.Piece<Boolean> transfer)
            throws Failure, InterruptedException {
        if (!settings.holdClients()) {
            return new ClientHold.Outcome<>(transfer.run(), "");
        }
        var _ = leader.status(); // opens the connection, so that it passes the hold
        return new ClientHold(host, connections, cluster).around(successor, transfer);
    }

    /** Returns the other voters' hosts whose disk is known to be nearly full. */
    private Set<String> nearlyFull(HostAccess leader, ClusterState state) throws Failure, InterruptedException {
        List<HostAccess> others = state.voters(leader.partitionHosts()).stream()
                .filter(voter -> !voter.name().equals(leader.name()))
                .toList();
        return Parallel.all(others, voter -> {
                    long dbBytes = state.on(voter.name()).orElseThrow().status().dbSize();
                    return MemberDisk.of(new Etcd(voter, connections)).stream()
                            .filter(disk -> disk.isNearlyFull(dbBytes))
                            .map(_ -> voter.name())
                            .findAny();
                })
                .stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    /**
     * Requests a single transfer. Returns true if leadership moved, and false if this member has already been
     * re-elected.
     *
     * @throws Failure if leadership did not move. An error from etcd is reported only in this case, because a busy
     *     member may respond late and still complete the transfer
     */
    static boolean tryTransfer(HostAccess host, EtcdClient rpc, long successor, long term)
            throws Failure, InterruptedException {
        Failure failure = Failure.of(Failure.Kind.FAILED, "could not transfer leadership from " + host.name())
                .why("still the leader after " + TRANSFER_TIMEOUT.toSeconds() + " s")
                .help(STATUS_HELP);
        Duration timeout = TRANSFER_TIMEOUT;
        try {
            rpc.moveLeader(successor);
        } catch (Failure refused) {
            failure = refused;
            timeout = GRACE_AFTER_ERROR;
        }
        Countdown countdown = new Countdown(host, timeout);
        while (true) {
            switch (progress(rpc.status(), term)) {
                case GONE -> {
                    return true;
                }
                case BACK -> {
                    return false;
                }
                case GOING -> {}
            }
            if (countdown.isOver()) {
                throw failure;
            }
            host.pause(POLL_INTERVAL);
        }
    }

    enum Progress {
        GOING,
        GONE,
        BACK
    }

    /**
     * Derives the progress from the old leader's status.
     *
     * @param term its term when the transfer began; leading in a later term means that it was
     *     re-elected
     */
    static Progress progress(MemberStatus now, long term) {
        if (now.isLeader()) {
            return now.raftTerm() > term ? Progress.BACK : Progress.GOING;
        }
        return now.leader() == 0 ? Progress.GOING : Progress.GONE;
    }

    /** Returns the denial with a transfer to a member of the wanted version as its remedy. */
    public static GuardVerdict asRemedy(GuardVerdict.Denied denied, Optional<VersionNumber> wanted) {
        return new GuardVerdict.Denied(
                denied.reason(), denied.why(), denied.help(), denied.seen(), Optional.of(act(wanted)));
    }

    /** Returns the members that can take over: the other healthy voters without corrupt data. */
    static Stream<MemberReport.Answered> candidates(ClusterState state, String leader) {
        return state.answered().stream()
                .filter(a ->
                        !a.host().equals(leader) && a.isHealthy() && !a.status().learner())
                .filter(a -> !state.alarms().contains(new MemberAlarm(a.status().id(), MemberAlarm.CORRUPT)));
    }

    /**
     * Chooses the next leader, preferring one with free disk space, then a preferred host, then the wanted version, then a
     * host that is not pending, and then the highest applied index.
     */
    static Optional<MemberReport.Answered> chooseSuccessor(
            Stream<MemberReport.Answered> candidates,
            List<String> preferred,
            Optional<VersionNumber> wanted,
            Predicate<String> pending,
            Predicate<String> nearlyFull) {
        return candidates.max(Comparator.comparing((MemberReport.Answered a) -> !nearlyFull.test(a.host()))
                .thenComparing(a -> preferred.contains(a.host()))
                .thenComparing(
                        a -> wanted.filter(w -> isOf(a.status().version(), w)).isPresent())
                .thenComparing(a -> !pending.test(a.host()))
                .thenComparingLong(a -> a.status().raftApplied()));
    }

    private static boolean isOf(String running, VersionNumber wanted) {
        return VersionNumber.parse(running)
                .filter(v -> wanted.parts().size() < 3
                        ? v.major() == wanted.major() && v.minor() == wanted.minor()
                        : v.equals(wanted))
                .isPresent();
    }
}
