package dev.rappel.lab.load;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * The result of reading back all acknowledged writes.
 *
 * @param keys the number of keys with an acknowledged write
 * @param members one result per endpoint
 * @param took the duration of the verification
 */
public record VerificationCoverage(
        long keys,
        List<Member> members,
        @JsonProperty("tookMs") Duration took) {
    /**
     * The result of reading every key from one member with linearizable reads.
     *
     * @param problem the error that prevented reading all keys; empty on success
     */
    public record Member(
            URI endpoint,

            @JsonInclude(JsonInclude.Include.NON_ABSENT) @JsonSerialize(contentUsing = ToStringSerializer.class)
            Optional<ErrorKind> problem) {
        @JsonProperty
        public boolean complete() {
            return problem.isEmpty();
        }
    }

    public VerificationCoverage {
        members = List.copyOf(members);
    }

    /** Whether all keys were read from at least one member. */
    @JsonProperty
    public boolean complete() {
        return members.stream().anyMatch(Member::complete);
    }
}
