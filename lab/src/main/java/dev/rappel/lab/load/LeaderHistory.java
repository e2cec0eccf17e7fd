package dev.rappel.lab.load;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The leaders observed during a run.
 *
 * @param terms each raft term in which a leader was observed, in order; a term shorter than the
 *     polling interval may be missed
 */
public record LeaderHistory(List<Term> terms) {
    /**
     * A raft term in which a leader was observed.
     *
     * @param leader the leader's member ID in hexadecimal, if a status response reported it
     */
    public record Term(
            long term,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> leader,
            Instant seen) {}

    public LeaderHistory {
        terms = List.copyOf(terms);
    }

    /**
     * Returns the number of leadership changes. Re-electing the same member counts, because every
     * election affects clients.
     */
    @JsonProperty
    public int changes() {
        return Math.max(0, terms.size() - 1);
    }
}
