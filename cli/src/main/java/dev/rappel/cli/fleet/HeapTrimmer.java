package dev.rappel.cli.fleet;

/**
 * Collects the garbage of closed sessions. The serial collector grows its old generation instead of collecting it, so
 * memory would otherwise follow the size of the fleet. Thread-safe.
 */
final class HeapTrimmer {
    private static final long MIN_THRESHOLD = 128L << 20;

    private long threshold = MIN_THRESHOLD;

    /** Collects if the heap has doubled since the last collection. */
    synchronized void trim() {
        if (used() > threshold) {
            System.gc();
            threshold = Math.max(MIN_THRESHOLD, 2 * used());
        }
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
