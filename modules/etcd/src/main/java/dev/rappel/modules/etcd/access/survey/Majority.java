package dev.rappel.modules.etcd.access.survey;

/** Raft's arithmetic: how many voters commit a write, and which clusters can spare none. */
public final class Majority {
    private Majority() {}

    /** Returns the size of the quorum. */
    public static int of(int voters) {
        return voters / 2 + 1;
    }

    /** Whether so many of the voters are a quorum. */
    public static boolean isReached(long count, long voters) {
        return count >= of(Math.toIntExact(voters));
    }

    /**
     * Whether there are two voters. Both are needed, so neither can be restarted, and unlike a single voter they fail
     * twice as often as one host. Rappel leaves a cluster in this state only to get rid of damaged data.
     */
    public static boolean needsBoth(long voters) {
        return voters == 2;
    }
}
