package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.modules.etcd.cluster.impact.ComparisonPurpose;

/**
 * What a task wants of a comparison.
 *
 * @param since after a change, the revision before it
 */
public record ComparisonRequest(ComparisonPurpose purpose, HashSettings settings, long since) {
    public ComparisonRequest(ComparisonPurpose purpose, HashSettings settings) {
        this(purpose, settings, 0);
    }

    /** Whether it leaves out what it cannot compare at once. */
    boolean isQuick() {
        return purpose == ComparisonPurpose.HEALTH;
    }
}
