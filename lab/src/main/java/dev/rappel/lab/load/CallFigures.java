package dev.rappel.lab.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Statistics for the writes or reads of a run or phase.
 *
 * @param ok the number of successful calls
 * @param errors failed calls by kind, most frequent first
 * @param longestGap the longest time without a successful call. A run is measured from its first successful call (or
 *     its start, if there was none) until it is stopped. A later phase is measured from its start to the start of the
 *     next phase, so a gap that spans a phase boundary is split between both phases
 * @param p50 the median latency of successful calls
 * @param p99 the 99th percentile latency of successful calls
 * @param longest the maximum latency of successful calls
 * @param slowest the maximum latency of all calls, including those that failed or timed out
 * @param perSecond successful calls per second
 */
public record CallFigures(
        long ok,
        List<ErrorCount> errors,
        Gap longestGap,
        @JsonProperty("p50Ms") Duration p50,
        @JsonProperty("p99Ms") Duration p99,
        @JsonProperty("longestMs") Duration longest,
        @JsonProperty("slowestMs") Duration slowest,
        double perSecond) {

    /** An interval without a successful call. */
    public record Gap(Instant from, @JsonProperty("ms") Duration length) {}

    /** The number of errors of one kind, with their first and last occurrence. */
    public record ErrorCount(@JsonUnwrapped ErrorKind kind, long count, Instant first, Instant last) {}

    public CallFigures {
        errors = List.copyOf(errors);
        perSecond = Math.round(perSecond * 10) / 10.0;
    }

    @JsonProperty
    public long failed() {
        return errors.stream().mapToLong(ErrorCount::count).sum();
    }
}
