package dev.rappel.modules.etcd.leadership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.ClusterSurvey;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Hands leadership from a member to the most suitable voter.
 *
 * @param wanted the version that the heir runs best, or only its minor
 */
public record LeadershipTransfer(MemberAccessByHost connections, Optional<VersionNumber> wanted) {
    private static final String SUBJECT = "leadership";
    private static final Duration SEEN = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** The time in which it may yet go after etcd has said that it did not. */
    private static final Duration LATE = Duration.ofSeconds(1);

    /** The number of transfers before somebody must see why leadership does not stay. */
    private static final int TIMES = 3;

    private static final String LOOK = "look at the cluster: etcdctl endpoint status --cluster";

    private record Transfer() implements Effect {}

    /** The same for people and journals. */
    public static Act act(Optional<VersionNumber> wanted) {
        return Act.quiet(
                        Act.Kind.CHANGE,
                        SUBJECT,
                        "handed to another voter"
                                + wanted.map(v -> ", best one of " + v).orElse(""))
                .having(List.of(new Transfer(), Approval.FOLLOWS_ROLE));
    }

    /** Whether an act is one of these. */
    public static boolean is(Act act) {
        return act.effects(Transfer.class).findAny().isPresent();
    }

    /**
     * Hands it over, and waits until the member of this host has let it go. Where it comes back at
     * once, it is handed over again, and not for ever.
     *
     * @return the host that leads now; empty where this one did not lead any more
     */
    public Optional<String> from(HostAccess host) throws Failure, InterruptedException {
        for (int times = 1; times <= TIMES; times++) {
            ClusterState state = ClusterSurvey.of(host, connections);
            Optional<MemberReport.Answered> leader =
                    state.on(host.name()).filter(s -> s.status().leads());
            if (leader.isEmpty()) {
                return Optional.empty(); // it has gone elsewhere by itself
            }
            MemberReport.Answered heir =
                    heir(state, host.name(), wanted)
                            .orElseThrow(() ->
                                    Failure.of(
                                                    Failure.Kind.REFUSED,
                                                    "leadership stays on " + host.name())
                                            .why("no other voter is healthy")
                                            .help("start the other members first"));
            host.reportProgress("handing leadership to " + heir.host());
            try (EtcdClient rpc = MemberConnector.open(host, connections)) {
                if (goes(host, rpc, heir.status().id(), leader.get().status().raftTerm())) {
                    return Optional.of(heir.host());
                }
            } catch (Failure refused) {
                if (times == TIMES || refused.kind() == Failure.Kind.UNREACHABLE) {
                    throw refused;
                }
            }
        }
        throw Failure.of(Failure.Kind.FAILED, "leadership keeps returning to " + host.name())
                .why("it was handed over " + TIMES + " times, and came back each time")
                .help(LOOK);
    }

    /**
     * Whether it has gone; false where it has come back already.
     *
     * @throws Failure where it has not gone; what etcd says of that counts only then, for a member
     *     under load answers late and hands it over all the same
     */
    static boolean goes(HostAccess host, EtcdClient rpc, long heir, long term)
            throws Failure, InterruptedException {
        Failure stays =
                Failure.of(Failure.Kind.FAILED, "leadership did not leave " + host.name())
                        .why("after " + SEEN.toSeconds() + " s it still leads")
                        .help(LOOK);
        Duration given = SEEN;
        try {
            rpc.moveLeader(heir);
        } catch (Failure refused) {
            stays = refused;
            given = LATE;
        }
        Countdown countdown = new Countdown(given);
        while (true) {
            switch (way(rpc.status(), term)) {
                case GONE -> {
                    return true;
                }
                case BACK -> {
                    return false;
                }
                case GOING -> {}
            }
            if (countdown.isOver()) {
                throw stays;
            }
            host.pause(PAUSE);
        }
    }

    /** The progress of leadership on its way from a member. */
    enum Way {
        GOING,
        GONE,
        BACK
    }

    /**
     * Tells it from what the member says of itself.
     *
     * @param term in which it led when leadership was to go: nobody leads twice in one
     */
    static Way way(MemberStatus now, long term) {
        if (now.leads()) {
            return now.raftTerm() > term ? Way.BACK : Way.GOING;
        }
        return now.leader() == 0 ? Way.GOING : Way.GONE;
    }

    /**
     * The member to lead next: one that is done already, then the one furthest with the log; none
     * with damaged data; pure.
     */
    static Optional<MemberReport.Answered> heir(
            ClusterState state, String leader, Optional<VersionNumber> wanted) {
        Comparator<MemberReport.Answered> best =
                Comparator.comparing((MemberReport.Answered a) ->
                        wanted.filter(w -> isOf(a.status().version(), w)).isPresent());
        return state.answered().stream()
                .filter(a -> !a.host().equals(leader) && a.well() && !a.status().learner())
                .filter(a ->
                        !state.alarms()
                                .contains(new MemberAlarm(a.status().id(), MemberAlarm.CORRUPT)))
                .max(best.thenComparingLong(a -> a.status().raftApplied()));
    }

    private static boolean isOf(String running, VersionNumber wanted) {
        return VersionNumber.parse(running)
                .filter(v ->
                        wanted.parts().size() < 3
                                ? v.major() == wanted.major() && v.minor() == wanted.minor()
                                : v.equals(wanted))
                .isPresent();
    }
}
