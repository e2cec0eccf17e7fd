package dev.rappel.engine.fleet;

import java.util.Map;

/**
 * What a cluster's run has left on its hosts, as {@link FootprintProbe} observed it right afterwards.
 *
 * @param digests by the ID of a ledger entry, a keyed digest of its files; empty text if only its module can verify it
 */
public record Footprint(Map<Long, String> digests) {
    public Footprint {
        digests = Map.copyOf(digests);
    }
}
