package dev.rappel.lab.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * The results of a load run, including the final verification.
 *
 * @param endpoints the endpoints used
 * @param prefix the prefix of all keys
 * @param began the start time
 * @param lasted the time until the run was stopped
 * @param writes statistics for all puts
 * @param reads statistics for all linearizable gets, excluding verification
 * @param phases the statistics by phase, in order; the first phase is {@code start}
 * @param leadership the observed leaders
 * @param versions the server versions that each endpoint reported, in order
 * @param verification the result of reading back the writes
 * @param lost every acknowledged write that could not be read back, by key
 * @param wrongReadCount the number of reads during the run that missed an acknowledged write
 * @param wrongReads the first of those reads
 * @param keysKept whether the keys are still in the cluster
 * @param leases what happened to the leases
 * @param watches what the watches delivered
 */
public record LoadReport(
        List<URI> endpoints,
        String prefix,
        Instant began,
        @JsonProperty("lastedMs") Duration lasted,
        CallFigures writes,
        CallFigures reads,
        List<Phase> phases,
        LeaderHistory leadership,
        Map<String, List<String>> versions,
        VerificationCoverage verification,
        List<LostWrite> lost,
        long wrongReadCount,
        List<WrongRead> wrongReads,
        boolean keysKept,
        LeaseReport leases,
        WatchReport watches) {

    /** The statistics of one phase. */
    public record Phase(
            String name,
            Instant began,
            @JsonProperty("lastedMs") Duration lasted,
            CallFigures writes,
            CallFigures reads) {}

    /** The verdict on the writes. */
    public enum Verdict {
        /** Every acknowledged write was read back. */
        KEPT,
        /** An acknowledged write was missing, during the run or after it. */
        LOST,
        /** No loss was found, but no write was acknowledged or verification was incomplete. */
        UNPROVEN,
    }

    public LoadReport {
        endpoints = List.copyOf(endpoints);
        phases = List.copyOf(phases);
        lost = List.copyOf(lost);
        wrongReads = List.copyOf(wrongReads);
    }

    @JsonProperty
    public Verdict verdict() {
        if (!lost.isEmpty() || wrongReadCount > 0) {
            return Verdict.LOST;
        }
        return writes.ok() > 0 && verification.complete() ? Verdict.KEPT : Verdict.UNPROVEN;
    }

    /** Whether the writes, the leases and the watches have all passed their checks. */
    public boolean ok() {
        return verdict() == Verdict.KEPT && leases.ok() && watches.ok();
    }

    /** Renders the report as aligned, newline-terminated text. */
    public String text() {
        return new ReportText(this).text();
    }

    /** Returns the report as a JSON object, with durations in milliseconds and instants in ISO 8601. */
    public ObjectNode jsonTree() {
        return ReportJson.of(this);
    }
}
