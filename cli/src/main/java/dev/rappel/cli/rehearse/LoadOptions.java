package dev.rappel.cli.rehearse;

import dev.rappel.lab.load.LoadSpec;

/**
 * The load on the twin.
 *
 * @param rate the writes per second, and the reads
 */
record LoadOptions(int rate, int leases, int watches) {
    LoadSpec applyTo(LoadSpec spec) {
        return spec.perSecond(rate).leases(leases).watches(watches);
    }
}
