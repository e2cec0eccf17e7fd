package dev.rappel.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.rehearse.Observations.Coverage;
import dev.rappel.cli.rehearse.Observations.Data;
import dev.rappel.cli.rehearse.Observations.Run;
import dev.rappel.cli.rehearse.Verdict.Condition;
import dev.rappel.engine.report.RehearsalSummary.Outcome;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.load.CallFigures;
import dev.rappel.lab.load.ErrorKind;
import dev.rappel.lab.load.LeaseReport;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LostLease;
import dev.rappel.lab.load.WatchReport;
import dev.rappel.modules.etcd.job.snapshot.SnapshotComparison;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VerdictTest {
    private static final Duration BRIEF = Duration.ofMillis(200);
    private static final Duration ELECTION = Duration.ofSeconds(2);
    private static final Duration LONG = Duration.ofSeconds(38);
    private static final Observations.Period FIRST_MINUTE =
            new Observations.Period(Instant.EPOCH, Instant.ofEpochSecond(60));

    private final Failure cause = Failure.of(Failure.Kind.FAILED, "the cause");

    private int voters = 3;
    private Run playbook = served(Duration.ZERO, BRIEF);
    private Run rollback = playbook;
    private Coverage coverage = new Coverage(Optional.empty(), List.of(), List.of(), List.of());
    private Data data = compared(0, 0);
    private LoadReport.Verdict writes = LoadReport.Verdict.KEPT;
    private LeaseReport leases = LeaseReport.OFF;
    private WatchReport watches = WatchReport.OFF;

    @Test
    void passes_if_every_condition_holds() {
        assertPassed();
    }

    @Test
    void fails_if_the_playbook_or_its_rollback_fails() {
        Run sound = playbook;
        playbook = new Run("site", Optional.of(cause), false, false, Duration.ZERO, BRIEF, FIRST_MINUTE);
        assertFailed(Condition.RUNS_COMPLETED, "site: the cause");
        rollback = playbook;
        playbook = sound;
        assertFailed(Condition.RUNS_COMPLETED, "site: the cause");
    }

    @Test
    void fails_if_the_quorum_is_lost_even_for_less_than_an_election() {
        playbook = served(Duration.ofMillis(600), Duration.ofSeconds(1));
        assertFailed(Condition.KEPT_SERVING, "lost its quorum");
    }

    @Test
    void fails_if_clients_are_not_served_although_the_members_answer() {
        playbook = served(Duration.ZERO, LONG);
        assertFailed(Condition.KEPT_SERVING, "stopped serving");
    }

    @Test
    void an_election_is_not_an_outage() {
        playbook = served(BRIEF, ELECTION);
        assertPassed();
    }

    @Test
    void an_outage_is_allowed_only_in_the_run_that_allows_it() {
        playbook = new Run("site", Optional.empty(), false, true, LONG, LONG, FIRST_MINUTE);
        assertPassed();
        rollback = served(LONG, LONG);
        assertFailed(Condition.KEPT_SERVING, "stopped serving");
    }

    @Test
    void a_cluster_of_fewer_than_three_voters_may_stop_serving() {
        voters = 2;
        playbook = served(LONG, LONG);
        assertPassed();
    }

    @Test
    void fails_if_keys_are_missing_or_changed_or_cannot_be_compared() {
        data = compared(1, 0);
        assertFailed(Condition.DATA_INTACT, "differs");
        data = compared(0, 1);
        assertFailed(Condition.DATA_INTACT, "differs");
        data = new Data.Unknown(cause);
        assertFailed(Condition.DATA_INTACT, "could not be compared");
    }

    @Test
    void fails_if_writes_are_lost_or_unverified() {
        writes = LoadReport.Verdict.LOST;
        assertFailed(Condition.WRITES_KEPT, "were lost");
        writes = LoadReport.Verdict.UNPROVEN;
        assertFailed(Condition.WRITES_KEPT, "could not be verified");
    }

    @Test
    void fails_if_a_lease_is_lost_or_unverified() {
        leases = lostLease(LostLease.Cause.EXPIRED, 10, 25);
        assertFailed(Condition.LEASES_KEPT, "1f expired");
        leases = new LeaseReport(3, 0, 0, BRIEF, List.of(), List.of(new ErrorKind("UNAVAILABLE", "")));
        assertFailed(Condition.LEASES_KEPT, "could not be verified");
    }

    @Test
    void an_allowed_outage_excuses_only_a_lease_that_expired_during_it() {
        playbook = new Run("site", Optional.empty(), false, true, LONG, LONG, FIRST_MINUTE);
        leases = lostLease(LostLease.Cause.EXPIRED, 40, 62);
        assertPassed();
        leases = lostLease(LostLease.Cause.EXPIRED, 61, 75);
        assertFailed(Condition.LEASES_KEPT, "1f expired");
        leases = lostLease(LostLease.Cause.REVOKED, 40, 43);
        assertFailed(Condition.LEASES_KEPT, "1f revoked");
    }

    @Test
    void a_lease_may_expire_in_a_cluster_of_fewer_than_three_voters() {
        voters = 1;
        leases = lostLease(LostLease.Cause.EXPIRED, 10, 25);
        assertPassed();
    }

    @Test
    void fails_if_a_watch_has_a_fault_or_does_not_catch_up() {
        watches = new WatchReport(3, 30, 0, BRIEF, 1, List.of(), 0, 0, 0);
        assertFailed(Condition.WATCHES_INTACT, "1 watch event missed");
        watches = new WatchReport(3, 30, 0, BRIEF, 0, List.of(), 0, 0, 4);
        assertFailed(Condition.WATCHES_INTACT, "could not be verified");
    }

    @Test
    void a_playbook_may_compact_revisions_that_a_watch_has_not_seen() {
        watches = new WatchReport(3, 30, 1, BRIEF, 0, List.of(), 1, 4, 0);
        assertPassed();
    }

    @Test
    void is_incomplete_if_a_planned_change_was_not_performed() {
        coverage = new Coverage(
                Optional.empty(),
                List.of(new MissingChanges.Missing("Restart", List.of("a", "b"))),
                List.of(),
                List.of());
        assertIncomplete("\"Restart\" on a, b");
    }

    @Test
    void is_incomplete_if_a_pending_restart_was_left_out() {
        coverage = new Coverage(Optional.empty(), List.of(), List.of("a"), List.of());
        assertIncomplete("pending restart of a");
    }

    @Test
    void is_incomplete_if_a_task_needs_ansible() {
        coverage = new Coverage(Optional.empty(), List.of(), List.of(), List.of("Set the time zone"));
        assertIncomplete("\"Set the time zone\"");
    }

    @Test
    void is_incomplete_if_production_would_refuse_the_playbook() {
        coverage = new Coverage(Optional.of(cause), List.of(), List.of(), List.of());
        assertIncomplete("the cause");
    }

    @Test
    void is_incomplete_if_every_change_was_skipped() {
        playbook = new Run("site", Optional.empty(), true, false, Duration.ZERO, BRIEF, FIRST_MINUTE);
        assertIncomplete("every change was skipped");
    }

    @Test
    void a_failure_outweighs_what_was_not_rehearsed() {
        coverage = new Coverage(Optional.empty(), List.of(), List.of("a"), List.of());
        writes = LoadReport.Verdict.LOST;

        assertThat(verdict().outcome()).isEqualTo(Outcome.FAILED);
        assertThat(verdict().violations())
                .extracting(Verdict.Violation::condition)
                .containsExactly(Condition.WRITES_KEPT, Condition.CHANGES_PERFORMED);
    }

    @Test
    void rejected_writes_count_unless_they_were_rejected_before_the_run() {
        LoadReport.Phase rejecting = phase(Stage.PLAYBOOK.id(), 0, LONG);

        assertThat(RehearsalResult.longestGap(List.of(phase("start", 100, BRIEF), rejecting), Stage.PLAYBOOK))
                .isEqualTo(LONG);
        assertThat(RehearsalResult.longestGap(List.of(phase("start", 0, LONG), rejecting), Stage.PLAYBOOK))
                .isEqualTo(BRIEF);
    }

    private static LoadReport.Phase phase(String name, long writes, Duration writeGap) {
        return new LoadReport.Phase(name, Instant.EPOCH, LONG, calls(writes, writeGap), calls(100, BRIEF));
    }

    private static CallFigures calls(long ok, Duration gap) {
        return new CallFigures(ok, List.of(), new CallFigures.Gap(Instant.EPOCH, gap), BRIEF, BRIEF, BRIEF, BRIEF, ok);
    }

    private static Run served(Duration quorumLoss, Duration longestGap) {
        return new Run("site", Optional.empty(), false, false, quorumLoss, longestGap, FIRST_MINUTE);
    }

    private static LeaseReport lostLease(LostLease.Cause cause, long renewedSecond, long noticedSecond) {
        var lost =
                new LostLease("1f", cause, Instant.ofEpochSecond(renewedSecond), Instant.ofEpochSecond(noticedSecond));
        return new LeaseReport(3, 9, 0, BRIEF, List.of(lost), List.of());
    }

    private static Data compared(long missing, long changed) {
        return new Data.Compared(new SnapshotComparison(10, 0, missing, changed, List.of()));
    }

    private Verdict verdict() {
        return Verdict.of(
                new Observations(voters, List.of(playbook, rollback), coverage, data, writes, leases, watches));
    }

    private void assertPassed() {
        assertThat(verdict().violations()).isEmpty();
        assertThat(verdict().outcome()).isEqualTo(Outcome.PASSED);
        assertThat(verdict().exitCode().number()).isZero();
    }

    private void assertFailed(Condition condition, String text) {
        assertViolated(Outcome.FAILED, 3, condition, text);
    }

    private void assertIncomplete(String text) {
        assertViolated(Outcome.INCOMPLETE, 10, Condition.CHANGES_PERFORMED, text);
    }

    private void assertViolated(Outcome outcome, int exitCode, Condition condition, String text) {
        assertThat(verdict().outcome()).isEqualTo(outcome);
        assertThat(verdict().exitCode().number()).isEqualTo(exitCode);
        assertThat(verdict().violations()).singleElement().satisfies(violation -> {
            assertThat(violation.condition()).isEqualTo(condition);
            assertThat(violation.failure()).hasMessageContaining(text);
        });
    }
}
