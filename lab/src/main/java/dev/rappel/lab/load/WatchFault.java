package dev.rappel.lab.load;

/**
 * A write that a watch did not deliver exactly once and in order.
 *
 * @param watch the number of the watch, from 0
 */
public record WatchFault(int watch, Kind kind, long revision, String key) {
    /** What went wrong. */
    public enum Kind {
        /** The watch went past an acknowledged write without delivering it. */
        MISSED,
        /** The watch delivered a revision again. */
        DUPLICATE,
        /** The watch delivered a revision after a later one. */
        OUT_OF_ORDER,
    }
}
