package dev.rappel.lab.load;

import java.time.Duration;

/**
 * The statistics of a run in progress.
 *
 * @param phase the current phase
 * @param longestWriteGap the longest time without an acknowledged write so far, including the current one
 */
public record LoadSnapshot(
        String phase,
        long writes,
        long writesFailed,
        long reads,
        long readsFailed,
        long wrongReads,
        Duration longestWriteGap,
        int leadershipChanges) {}
