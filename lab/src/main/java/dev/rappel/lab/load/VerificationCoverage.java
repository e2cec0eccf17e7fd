package dev.rappel.lab.load;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The result of reading back all acknowledged writes.
 *
 * @param keys the number of keys with an acknowledged write
 * @param members one result per endpoint
 * @param took the duration of the verification
 */
public record VerificationCoverage(long keys, List<Member> members, Duration took) {
    /**
     * The result of reading every key from one member with linearizable reads.
     *
     * @param problem the error that prevented reading all keys; empty on success
     */
    public record Member(URI endpoint, Optional<ErrorKind> problem) {
        public boolean complete() {
            return problem.isEmpty();
        }
    }

    public VerificationCoverage {
        members = List.copyOf(members);
    }

    /** Whether all keys were read from at least one member. */
    public boolean complete() {
        return members.stream().anyMatch(Member::complete);
    }
}
