package dev.rappel.engine.plan;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The work of a run as pure data, which is shown, saved, approved and compared.
 *
 * @param id short and easy to say, such as {@code 7K3}
 * @param made when the hosts were observed
 * @param asked what was asked for: enough to read the same files again
 * @param files the SHA-256 of every local file that took part, by absolute path, sorted
 * @param plays in the order in which they run
 * @param identities the service instances that it is bound to
 * @param resumed what it knows of the run that it resumes
 * @param legacy whether it was saved by a version that recorded neither identities nor the details
 *     of acts
 */
public record Plan(
        String id,
        Instant made,
        PlanRequest asked,
        List<FileHash> files,
        List<PlayPlan> plays,
        List<HostIdentity> identities,
        ResumeState resumed,
        boolean legacy) {
    public Plan {
        files = List.copyOf(files);
        plays = List.copyOf(plays);
        identities = List.copyOf(identities);
    }

    /** A plan that is bound to no service and resumes no run. */
    public Plan(
            String id,
            Instant made,
            PlanRequest asked,
            List<FileHash> files,
            List<PlayPlan> plays) {
        this(id, made, asked, files, plays, List.of(), ResumeState.NONE, false);
    }

    /** A local file that took part. */
    public record FileHash(String path, String sha256) {}

    /** Every outlook of every task on every host, in order. */
    public Stream<PlannedOutcome> outlooks() {
        return plays.stream()
                .flatMap(p -> p.tasks().stream())
                .flatMap(t -> t.outlooks().stream())
                .flatMap(o -> o.turns().stream());
    }

    /** Whether a run would change anything, as far as can be told now. */
    public boolean changes() {
        return outlooks().anyMatch(PlannedOutcome::changes);
    }

    /** Whether something stands in the way, so that a run would be refused. */
    public boolean blocked() {
        return outlooks().anyMatch(PlannedOutcome.Blocked.class::isInstance);
    }

    /**
     * Describes each host that now belongs to a service instance that this plan does not know.
     * Moving a host between the instances that it knows may be the plan's own work.
     */
    public List<String> replacements(List<HostIdentity> now) {
        return now.stream()
                .filter(current ->
                        identities.stream()
                                .noneMatch(known ->
                                        known.identity().id().equals(current.identity().id())))
                .flatMap(current ->
                        identities.stream()
                                .filter(planned -> planned.isReplacedBy(current))
                                .map(planned -> planned.describeReplacement(current)))
                .toList();
    }
}
