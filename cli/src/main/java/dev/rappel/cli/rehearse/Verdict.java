package dev.rappel.cli.rehearse;

import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.RehearsalSummary.Outcome;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LostLease;
import dev.rappel.lab.load.WatchReport;
import dev.rappel.modules.etcd.job.snapshot.SnapshotComparison;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether a rehearsal has passed: a pure function of its {@link Observations}. Whatever could not be verified counts
 * against it.
 *
 * @param violations the conditions that do not hold, those that fail the rehearsal first
 */
record Verdict(List<Violation> violations) {
    /** Longer than an election, including a split vote, at etcd's default timeout of 1 s. */
    static final Duration MAX_GAP = Duration.ofSeconds(5);

    /** Longer than the load client's poll interval, so that a single round of failed polls proves nothing. */
    static final Duration MAX_QUORUM_LOSS = Duration.ofMillis(300);

    /** A smaller cluster cannot restart a member without an outage. */
    private static final int MIN_REDUNDANT_VOTERS = 3;

    /** What must hold for a rehearsal to pass. */
    enum Condition {
        RUNS_COMPLETED(Outcome.FAILED),
        KEPT_SERVING(Outcome.FAILED),
        DATA_INTACT(Outcome.FAILED),
        WRITES_KEPT(Outcome.FAILED),
        LEASES_KEPT(Outcome.FAILED),
        WATCHES_INTACT(Outcome.FAILED),
        CHANGES_PERFORMED(Outcome.INCOMPLETE);

        private final Outcome ifViolated;

        Condition(Outcome ifViolated) {
            this.ifViolated = ifViolated;
        }

        /** Returns the name used in output. */
        String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A condition that does not hold, and why. */
    record Violation(Condition condition, Failure failure) {}

    static Verdict of(Observations observed) {
        List<Violation> violations = new ArrayList<>();
        for (Condition condition : Condition.values()) {
            Stream<Failure> failures = switch (condition) {
                case RUNS_COMPLETED -> observed.runs().stream().flatMap(run -> runFailure(run).stream());
                case KEPT_SERVING ->
                    observed.runs().stream()
                            .filter(run -> observed.voters() >= MIN_REDUNDANT_VOTERS && !run.allowsOutage())
                            .flatMap(run -> outage(run).stream());
                case DATA_INTACT -> dataLoss(observed.data()).stream();
                case WRITES_KEPT -> writeLoss(observed.writes()).stream();
                case LEASES_KEPT -> leaseLoss(observed).stream();
                case WATCHES_INTACT -> watchFaults(observed.watches()).stream();
                case CHANGES_PERFORMED -> unrehearsed(observed).stream();
            };
            failures.forEach(failure -> violations.add(new Violation(condition, failure)));
        }
        return new Verdict(List.copyOf(violations));
    }

    Outcome outcome() {
        return violations.isEmpty() ? Outcome.PASSED : violations.getFirst().condition().ifViolated;
    }

    ExitCode exitCode() {
        return switch (outcome()) {
            case PASSED -> ExitCode.DONE;
            case INCOMPLETE -> ExitCode.INCOMPLETE;
            case FAILED -> ExitCode.FAILED;
        };
    }

    /** Drops the help, which is about repairing the twin. */
    private static Optional<Failure> runFailure(Observations.Run run) {
        return run.failure()
                .map(cause -> failure(run.title() + ": " + cause.what())
                        .why(cause.why())
                        .evidence(cause.evidence()));
    }

    private static Optional<Failure> outage(Observations.Run run) {
        boolean lostQuorum = run.quorumLoss().compareTo(MAX_QUORUM_LOSS) > 0;
        if (!lostQuorum && run.longestGap().compareTo(MAX_GAP) <= 0) {
            return Optional.empty();
        }
        return Optional.of(failure(run.title() + ": the cluster stopped serving, and no play has allow_outage")
                .why((lostQuorum ? "it lost its quorum; " : "") + "clients had to wait for "
                        + OutputSanitizer.time(run.longestGap())));
    }

    private static Optional<Failure> dataLoss(Observations.Data data) {
        return switch (data) {
            case Observations.Data.Unknown(Failure cause) ->
                Optional.of(failure("the data could not be compared").why(cause.getMessage()));
            case Observations.Data.Compared(SnapshotComparison comparison) ->
                comparison.isIntact()
                        ? Optional.empty()
                        : Optional.of(failure("the data differs from the snapshot")
                                .why("affected keys include " + String.join(", ", comparison.examples())));
        };
    }

    private static Optional<Failure> writeLoss(LoadReport.Verdict writes) {
        return switch (writes) {
            case KEPT -> Optional.empty();
            case LOST -> Optional.of(failure("acknowledged writes were lost"));
            case UNPROVEN -> Optional.of(failure("the load client's writes could not be verified"));
        };
    }

    private static Optional<Failure> leaseLoss(Observations observed) {
        List<String> losses = observed.leases().lost().stream()
                .filter(lease -> !expiredInAllowedOutage(lease, observed))
                .map(lease -> lease.id() + " " + lease.cause().text())
                .toList();
        if (!losses.isEmpty()) {
            return Optional.of(failure("leases were lost").why(String.join("\n", losses)));
        }
        if (!observed.leases().unverified().isEmpty()) {
            return Optional.of(failure("the load client's leases could not be verified")
                    .why(observed.leases().unverified().getFirst().toString()));
        }
        return Optional.empty();
    }

    private static boolean expiredInAllowedOutage(LostLease lease, Observations observed) {
        if (lease.cause() != LostLease.Cause.EXPIRED) {
            return false;
        }
        if (observed.voters() < MIN_REDUNDANT_VOTERS) {
            return true;
        }
        // The client may notice the loss only during the next run.
        var unrenewed = new Observations.Period(lease.renewed(), lease.noticed());
        return observed.runs().stream()
                .anyMatch(run -> run.allowsOutage() && run.period().overlaps(unrenewed));
    }

    private static Optional<Failure> watchFaults(WatchReport watches) {
        return switch (watches.verdict()) {
            // A playbook may compact, and etcd's clients must expect that. The summary reports the cancellation.
            case OFF, COMPLETE, COMPACTED -> Optional.empty();
            case UNPROVEN ->
                Optional.of(failure("the load client's watches could not be verified")
                        .why(watches.summary()));
            case FAULTY ->
                Optional.of(failure("watches did not see every write once and in order")
                        .why(watches.summary()));
        };
    }

    private static List<Failure> unrehearsed(Observations observed) {
        Observations.Coverage coverage = observed.coverage();
        List<Failure> failures = new ArrayList<>();
        coverage.unplannable()
                .ifPresent(cause -> failures.add(
                        failure("the playbook cannot run in production").why(cause.getMessage())));
        if (!coverage.missing().isEmpty()) {
            failures.add(failure("planned changes were not rehearsed")
                    .why(coverage.missing().stream()
                            .map(change -> "\"%s\" on %s".formatted(change.task(), String.join(", ", change.hosts())))
                            .collect(Collectors.joining("\n"))));
        }
        if (!coverage.notRestarted().isEmpty()) {
            failures.add(failure("the pending restart of " + String.join(", ", coverage.notRestarted())
                            + " was not rehearsed")
                    .why("the twin started with the changed files, so the playbook had nothing to restart"));
        }
        if (!coverage.needingAnsible().isEmpty()) {
            failures.add(failure("tasks that need Ansible were not rehearsed")
                    .why(coverage.needingAnsible().stream()
                            .map(task -> "\"" + task + "\"")
                            .collect(Collectors.joining("\n"))));
        }
        observed.runs().stream()
                .filter(Observations.Run::skippedEverything)
                .forEach(run -> failures.add(
                        failure(run.title() + ": nothing was rehearsed").why("every change was skipped on the twin")));
        return failures;
    }

    private static Failure failure(String what) {
        return Failure.of(Failure.Kind.FAILED, what);
    }
}
