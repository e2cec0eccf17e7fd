package dev.rappel.lab.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.rappel.engine.text.QuantityText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * What happened to the leases of a run.
 *
 * @param count the number of leases held at a time; a lost one is replaced
 * @param renewals the number of successful renewals
 * @param lateRenewals those that came more than a TTL after the previous one. etcd extends leases after an election,
 *     but clientv3 would have given up
 * @param longestGap the longest time between two renewals of a lease
 * @param lost the lost leases, in the order in which they were noticed
 * @param unverified for each lease that was never granted or could not be checked at the end, the last error
 */
public record LeaseReport(
        int count,
        long renewals,
        long lateRenewals,
        @JsonProperty("longestGapMs") Duration longestGap,
        List<LostLease> lost,

        @JsonSerialize(contentUsing = ToStringSerializer.class)
        List<ErrorKind> unverified) {
    /** The report of a run without leases. */
    public static final LeaseReport OFF = new LeaseReport(0, 0, 0, Duration.ZERO, List.of(), List.of());

    /** The verdict on the leases. If several apply, the last one is reported. */
    public enum Verdict {
        /** The run had no leases. */
        OFF,
        /** Every lease and its key lasted until the end. */
        KEPT,
        /** A lease expired while no member renewed it. Like a failed request, that is a matter of availability. */
        EXPIRED,
        /** A lease was never granted, or could not be checked at the end. */
        UNPROVEN,
        /** A lease or its key was gone before its TTL had passed. */
        LOST,
    }

    public LeaseReport {
        lost = List.copyOf(lost);
        unverified = List.copyOf(unverified);
    }

    static LeaseReport sum(List<LeaseReport> reports) {
        return new LeaseReport(
                reports.stream().mapToInt(LeaseReport::count).sum(),
                reports.stream().mapToLong(LeaseReport::renewals).sum(),
                reports.stream().mapToLong(LeaseReport::lateRenewals).sum(),
                reports.stream()
                        .map(LeaseReport::longestGap)
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO),
                reports.stream()
                        .flatMap(report -> report.lost().stream())
                        .sorted(Comparator.comparing(LostLease::noticed))
                        .toList(),
                reports.stream().flatMap(report -> report.unverified().stream()).toList());
    }

    @JsonProperty
    public Verdict verdict() {
        if (count == 0) {
            return Verdict.OFF;
        }
        if (lost.stream().anyMatch(lease -> lease.cause() != LostLease.Cause.EXPIRED)) {
            return Verdict.LOST;
        }
        if (!unverified.isEmpty()) {
            return Verdict.UNPROVEN;
        }
        return lost.isEmpty() ? Verdict.KEPT : Verdict.EXPIRED;
    }

    /** Whether the leases were checked, and etcd honored every renewal that it had acknowledged. */
    @JsonProperty("ttlMs")
    Duration ttl() {
        return LeaseKeeper.TTL;
    }

    public boolean ok() {
        return verdict() != Verdict.LOST && verdict() != Verdict.UNPROVEN;
    }

    /** Describes the verdict in one line. */
    public String summary() {
        String losses = QuantityText.count(lost.size(), "lease") + " lost";
        return switch (verdict()) {
            case OFF -> "leases were not checked";
            case KEPT ->
                QuantityText.count(count, "lease") + " kept alive"
                        + (lateRenewals == 0
                                ? ""
                                : ", " + QuantityText.count(lateRenewals, "renewal") + " later than the TTL");
            case EXPIRED -> losses + ": no renewal succeeded for " + LeaseKeeper.TTL.toSeconds() + " s";
            case UNPROVEN ->
                QuantityText.count(unverified.size(), "lease") + " could not be checked (" + unverified.getFirst() + ")"
                        + (lost.isEmpty() ? "" : ", " + losses);
            case LOST -> losses;
        };
    }
}
