package dev.rappel.engine.run;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.plan.ActSignature;
import dev.rappel.engine.plan.CallResolution;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RoleApproval;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.UnifiedDiff;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of the acts that a task iteration needs now were approved with the plan.
 *
 * <p>An act is approved if the plan has one with the same {@link ActSignature} for this iteration
 * on this host. It is also approved if:
 *
 * <ul>
 *   <li>the plan showed this iteration on this host as known later;
 *   <li>a role has moved to this host (see {@link RoleApproval});
 *   <li>the plan has an act on the same subject, and this run has influenced its content; or
 *   <li>this run has done something unpredictable on this host, such as a command. Even then, files
 *       are overwritten only as {@link #mayOverwrite} allows, and a {@link Baseline} limits what it explains.
 * </ul>
 */
final class PlannedActs {
    private static final int MAX_DIFF_LINES = 40;

    private final PlayPlan play;
    private final TaskPlan task;
    private final String host;
    private final List<PlannedOutcome> outcomes;
    private final boolean shared;
    private final Optional<Baseline> baseline;

    private PlannedActs(
            PlayPlan play,
            TaskPlan task,
            String host,
            List<PlannedOutcome> outcomes,
            boolean shared,
            Optional<Baseline> baseline) {
        this.play = play;
        this.task = task;
        this.host = host;
        this.outcomes = outcomes;
        this.shared = shared;
        this.baseline = baseline;
    }

    static PlannedActs of(PlayPlan play, int number, String host, int iteration, boolean delegated) {
        TaskPlan task = play.tasks().get(number);
        List<PlannedOutcome> outcomes = new ArrayList<>();
        if (task.on(host).isPresent()) {
            outcomes.addAll(outcomesAt(task.iterations(host), iteration));
            outcomesAt(RoleApproval.ofLastHost(play, task), iteration).stream()
                    .filter(outcome ->
                            outcome.changes() && !host.equals(play.hosts().getLast()))
                    .forEach(outcomes::add);
        } else {
            // A run_once task runs on the first host of its batch, which may differ from the
            // plan's.
            task.hostPlans().forEach(hostPlan -> outcomes.addAll(outcomesAt(hostPlan.iterations(), iteration)));
        }
        return new PlannedActs(
                play, task, host, outcomes, delegated && task.hostPlans().size() > 1, Optional.empty());
    }

    /** Returns a copy that uses the host's baseline, if that has observed this call. */
    PlannedActs limitedBy(Baselines baselines, int iteration, CallResolution.Ready<?, ?> ready) {
        return new PlannedActs(
                play,
                task,
                host,
                outcomes,
                shared,
                baselines.of(play.number(), host).filter(found -> found.hasObserved(task.number(), iteration, ready)));
    }

    /**
     * Returns the planned outcome of one iteration. If the loop's list was unknown at plan time, all iterations share
     * one outcome.
     */
    private static List<PlannedOutcome> outcomesAt(List<PlannedOutcome> iterations, int iteration) {
        if (iterations.size() == 1 && iterations.getFirst() instanceof PlannedOutcome.Later) {
            return iterations;
        }
        return iteration < iterations.size() ? List.of(iterations.get(iteration)) : List.of();
    }

    /** Whether several hosts delegate this task and may therefore change the same resource. */
    boolean isShared() {
        return shared;
    }

    /**
     * Returns the acts that were not approved.
     *
     * @param on the host that the acts would run on
     * @param done the changes that this run has made on that machine
     */
    List<Act> unapproved(List<Act> needed, String on, List<StartedChange> done) {
        // The plan observes each alias of a machine separately, so it misses changes made under
        // another alias.
        if (outcomes.stream().anyMatch(PlannedOutcome.Later.class::isInstance)
                || done.stream().anyMatch(change -> !change.on().equals(on))) {
            return List.of();
        }
        List<ActSignature> unused = planned().map(ActSignature::of).collect(Collectors.toCollection(ArrayList::new));
        List<Act> unapproved = new ArrayList<>();
        for (Act act : needed) {
            boolean approved = !act.kind().changes()
                    || unused.remove(ActSignature.of(act))
                    || RoleApproval.covers(play, task, host, act)
                    || isPlannedAsCheck(act)
                    || isVariantOfPlanned(act, done)
                    || followsFromKnownLater(act, done)
                    || (followsFromUnpredictable(act, done) && !isNewSinceBaseline(act, done));
            if (!approved) {
                unapproved.add(act);
            }
        }
        return unapproved;
    }

    private Stream<Act> planned() {
        return outcomes.stream().flatMap(outcome -> outcome.changingActs().stream());
    }

    private Stream<Act> plannedOnAnyHost() {
        return task.hostPlans().stream()
                .flatMap(hostPlan -> hostPlan.iterations().stream())
                .flatMap(outcome -> outcome.changingActs().stream());
    }

    /**
     * Whether the plan contains the same steps as a check. Such steps may turn out to change something, as an
     * unconditional daemon-reload does.
     */
    private boolean isPlannedAsCheck(Act act) {
        return !act.steps().isEmpty()
                && outcomes.stream()
                        .anyMatch(outcome -> outcome instanceof PlannedOutcome.Acts planned
                                && planned.acts().stream()
                                        .anyMatch(check -> !check.kind().changes()
                                                && check.steps().equals(act.steps())));
    }

    private boolean isVariantOfPlanned(Act act, List<StartedChange> done) {
        boolean ownSubject = done.stream()
                .filter(this::isInThisPlay)
                .flatMap(change -> change.acts().stream())
                .anyMatch(earlier -> earlier.subject().equals(act.subject()));
        // When several hosts delegate to one, the remaining work depends on which ran first.
        if (shared && ownSubject) {
            return plannedOnAnyHost().anyMatch(planned -> planned.subject().equals(act.subject()));
        }
        return planned()
                .filter(planned -> planned.subject().equals(act.subject()))
                .anyMatch(planned -> planned.kind() == act.kind()
                        ? ownSubject || planned.effects().contains(Approval.CONTENT_KNOWN_LATER)
                        : isStartOrRestart(planned, act));
    }

    /**
     * Whether one act starts a service and the other restarts it. They are interchangeable, because a crash-looping
     * service alternates between stopped and running.
     */
    private static boolean isStartOrRestart(Act one, Act other) {
        return Set.of(one.kind(), other.kind()).equals(Set.of(Act.Kind.CHANGE, Act.Kind.INTERRUPT))
                && !one.details().isEmpty()
                && one.details().equals(other.details());
    }

    /**
     * Whether the act is planned on some host and follows a change on this host that the plan could not predict. Such
     * a change may require a follow-up, such as a restart.
     */
    private boolean followsFromKnownLater(Act act, List<StartedChange> done) {
        return !overwrites(act)
                && plannedOnAnyHost().anyMatch(planned -> ActSignature.sameTarget(planned, act))
                && done.stream()
                        .filter(this::isInThisPlay)
                        .map(StartedChange::place)
                        .flatMap(place ->
                                outcomesAt(play.tasks().get(place.task()).iterations(place.host()), place.iteration())
                                        .stream())
                        .anyMatch(PlannedOutcome.Later.class::isInstance);
    }

    private boolean followsFromUnpredictable(Act act, List<StartedChange> done) {
        List<StartedChange> unpredictable =
                done.stream().filter(StartedChange::changesAnything).toList();
        return !unpredictable.isEmpty() && (!overwrites(act) || mayOverwrite(act, unpredictable));
    }

    /** Whether the act became necessary after the host's baseline, and nothing that the run did since explains it. */
    private boolean isNewSinceBaseline(Act act, List<StartedChange> done) {
        if (baseline.isEmpty() || baseline.get().contains(act)) {
            return false;
        }
        List<StartedChange> since = baseline.get().since(done);
        boolean followsUnforeseen = since.stream()
                .flatMap(change -> change.acts().stream())
                .filter(earlier -> !baseline.get().contains(earlier))
                .anyMatch(earlier -> !overwrites(act) || earlier.place().equals(act.place()));
        return !followsUnforeseen && !followsFromUnpredictable(act, since);
    }

    /**
     * Whether a file that differs from the plan may be overwritten because an unpredictable change in this run
     * explains the difference. Commands and package scripts qualify, but starts, stops and reboots do not. If the
     * plan showed the file's diff, only changes in the current play qualify, because {@link HostPrecheck} has
     * verified the file at the start of the play.
     */
    private boolean mayOverwrite(Act act, List<StartedChange> unpredictable) {
        List<Act> planned =
                planned().filter(other -> other.subject().equals(act.subject())).toList();
        if (planned.stream().anyMatch(other -> other.kind() == Act.Kind.CREATE)
                || outcomes.stream().anyMatch(PlannedOutcome.Skipped.class::isInstance)) {
            return true;
        }
        return unpredictable.stream()
                .filter(PlannedActs::runsCommand)
                .anyMatch(program -> planned.isEmpty() || isInThisPlay(program));
    }

    /** Whether the act replaces the content of an existing file. */
    static boolean overwrites(Act act) {
        return act.kind() == Act.Kind.CHANGE
                && (act.difference().isPresent() || act.steps().stream().anyMatch(Step.Put.class::isInstance));
    }

    /** Whether the change may have written any file, as a command or a package script may. */
    static boolean runsCommand(StartedChange change) {
        return change.changesAnything() && change.acts().stream().noneMatch(PlannedActs::controlsService);
    }

    private static boolean controlsService(Act act) {
        return act.kind() == Act.Kind.INTERRUPT || act.startsService();
    }

    private boolean isInThisPlay(StartedChange change) {
        return change.place().play() == play.number();
    }

    /**
     * Returns the failure for unapproved acts.
     *
     * @param changed whether this run has changed any host
     */
    Failure refusal(String title, List<Act> unapproved, boolean changed) {
        return Failure.of(
                        changed ? Failure.Kind.FAILED : Failure.Kind.STALE,
                        title + " would make a change that is not in the plan")
                .why(unapproved.stream()
                        .map(act -> counterpart(act).isPresent()
                                ? act.subject() + " has changed since the plan was made"
                                : act.line())
                        .collect(Collectors.joining("; ")))
                .evidence(unapproved.stream()
                        .flatMap(act -> drift(act).stream())
                        .limit(MAX_DIFF_LINES)
                        .toList())
                .help(
                        changed
                                ? "check what has changed on the host; `rappel resume` shows the remaining changes and asks for confirmation"
                                : "plan again and review the differences");
    }

    private Optional<Act> counterpart(Act act) {
        return planned()
                .filter(planned -> planned.subject().equals(act.subject()))
                .findFirst();
    }

    /** Returns the diff between the file at plan time and now; empty for secrets. */
    private List<String> drift(Act act) {
        if (act.difference().isEmpty()) {
            return List.of();
        }
        Act.Difference now = act.difference().get();
        Value seen = counterpart(act)
                .flatMap(Act::difference)
                .map(Act.Difference::before)
                .orElse(now.after());
        if (seen instanceof Value.Text(String before)
                && now.before() instanceof Value.Text(String after)
                && !before.equals(after)) {
            return Stream.concat(
                            Stream.of("--- " + act.subject() + " as planned", "+++ " + act.subject() + " now"),
                            UnifiedDiff.of(before, after).stream())
                    .toList();
        }
        return List.of();
    }
}
