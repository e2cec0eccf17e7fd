package dev.rappel.lab.load;

import java.time.Duration;

/**
 * The statistics of a run in progress.
 *
 * @param phase the current phase
 * @param sinceLastWrite the time since the last acknowledged write, or since the start
 * @param longestWriteGap the longest such interval so far, including the current one
 */
public record LoadSnapshot(
        Duration lasted,
        String phase,
        long writes,
        long writesFailed,
        long reads,
        long readsFailed,
        long wrongReads,
        Duration sinceLastWrite,
        Duration longestWriteGap,
        Duration longestReadGap,
        int leadershipChanges) {}
