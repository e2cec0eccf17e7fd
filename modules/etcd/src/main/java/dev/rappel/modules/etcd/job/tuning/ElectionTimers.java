package dev.rappel.modules.etcd.job.tuning;

import java.util.List;

/**
 * The two Raft timers that detect the loss of a leader, in milliseconds.
 *
 * @param heartbeat the interval between the leader's heartbeats
 * @param election how long a follower waits for a heartbeat before it starts an election
 */
record ElectionTimers(long heartbeat, long election) {
    /** etcd's defaults, which suit any local network. */
    static final ElectionTimers DEFAULTS = new ElectionTimers(100, 1000);

    private static final long MAX_ELECTION_TIMEOUT = 50_000;
    private static final int RATIO = 5;

    /**
     * The candidate heartbeat intervals, each at most 1.5 times the previous one. The scale is
     * coarse so that two measurements of one network yield the same value.
     */
    private static final List<Long> HEARTBEATS =
            List.of(100L, 150L, 200L, 300L, 400L, 500L, 750L, 1000L, 1500L, 2000L, 3000L, 4000L, 5000L, 7500L, 10_000L);

    /** Whether etcd accepts these values (server/embed/config.go, Validate). */
    boolean valid() {
        return heartbeat > 0 && election >= RATIO * heartbeat && election <= MAX_ELECTION_TIMEOUT;
    }

    /**
     * Whether these timers suit a network with the given round-trip time. The heartbeat interval must be 0.5 to 1.5
     * round trips (or the default, if that is longer), and the election timeout must be at least ten round trips.
     */
    boolean isSuitableFor(double roundTrip) {
        return valid()
                && heartbeat >= roundTrip / 2
                && heartbeat <= Math.max((double) DEFAULTS.heartbeat, roundTrip * 1.5)
                && election >= roundTrip * 10;
    }

    /** Returns the recommended timers for a round-trip time. */
    static ElectionTimers of(double roundTrip) {
        long heartbeat =
                HEARTBEATS.stream().filter(h -> h >= roundTrip).findFirst().orElseGet(HEARTBEATS::getLast);
        return new ElectionTimers(heartbeat, Math.min(MAX_ELECTION_TIMEOUT, heartbeat * 10));
    }

    /**
     * Describes a round-trip time as a range, so that all measurements that yield the same timers produce the same
     * text. The text must be stable because a run refuses to deviate from its plan.
     */
    static String describeRoundTrip(double roundTrip) {
        long upperBound = of(roundTrip).heartbeat;
        int at = HEARTBEATS.indexOf(upperBound);
        return at == 0
                ? "round trips between members take less than %d ms".formatted(upperBound)
                : "round trips between members take %d to %d ms".formatted(HEARTBEATS.get(at - 1), upperBound);
    }

    /**
     * Returns the timers to set in each rolling restart on the way to these values. Old and new values coexist during
     * a rolling restart, so no member's election timeout may be shorter than five heartbeat intervals of any other
     * member. A shorter timeout would trigger spurious elections.
     *
     * @param now the current timers of all members
     * @return the timers for one or two rolling restarts
     */
    List<ElectionTimers> from(List<ElectionTimers> now) {
        long slowest = now.stream().mapToLong(ElectionTimers::heartbeat).max().orElse(heartbeat);
        long soonest = now.stream().mapToLong(ElectionTimers::election).min().orElse(election);
        if (soonest >= RATIO * heartbeat && election >= RATIO * slowest) {
            return List.of(this);
        } else if (election >= RATIO * slowest) {
            return List.of(new ElectionTimers(slowest, election), this);
        } else if (soonest >= RATIO * heartbeat) {
            return List.of(new ElectionTimers(heartbeat, soonest), this);
        }
        // The members differ, as after an interrupted pass; the next run completes the change.
        long enough = RATIO * slowest;
        return List.of(new ElectionTimers(slowest, enough), new ElectionTimers(heartbeat, enough));
    }
}
