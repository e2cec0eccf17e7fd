package dev.rappel.engine.run;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.plan.ActSignature;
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
 * Decides which of the acts that a turn of a task needs now were approved with the plan.
 *
 * <p>An act is approved if the plan has one with the same {@link ActSignature} for this turn on
 * this host. The exceptions:
 *
 * <ul>
 *   <li>The plan showed this turn on this host as known later.
 *   <li>A role has moved to this host; see {@link RoleApproval}.
 *   <li>The plan has an act on the same subject, whose content this run itself has influenced.
 *   <li>This run has done something on this host whose effects no plan can predict, such as a
 *       command. Even then, files are overwritten only as {@link #mayOverwrite} allows.
 * </ul>
 */
final class PlannedActs {
    private static final int MAX_DIFF_LINES = 40;

    private final PlayPlan play;
    private final TaskPlan task;
    private final String host;
    private final List<PlannedOutcome> outcomes;
    private final boolean shared;

    private PlannedActs(
            PlayPlan play,
            TaskPlan task,
            String host,
            List<PlannedOutcome> outcomes,
            boolean shared) {
        this.play = play;
        this.task = task;
        this.host = host;
        this.outcomes = outcomes;
        this.shared = shared;
    }

    static PlannedActs of(PlayPlan play, int number, String host, int turn, boolean delegated) {
        TaskPlan task = play.tasks().get(number);
        List<PlannedOutcome> outcomes = new ArrayList<>();
        if (task.on(host).isPresent()) {
            outcomes.addAll(turn(task.turns(host), turn));
            turn(RoleApproval.ofLastHost(play, task), turn).stream()
                    .filter(outcome -> outcome.changes() && !host.equals(play.hosts().getLast()))
                    .forEach(outcomes::add);
        } else {
            // A run_once task goes to the first host of its batch, which may be another one by now.
            task.outlooks().forEach(outlook -> outcomes.addAll(turn(outlook.turns(), turn)));
        }
        return new PlannedActs(play, task, host, outcomes, delegated && task.outlooks().size() > 1);
    }

    /** A loop whose list was not known has one outcome for all of its turns. */
    private static List<PlannedOutcome> turn(List<PlannedOutcome> turns, int turn) {
        if (turns.size() == 1 && turns.getFirst() instanceof PlannedOutcome.Later) {
            return turns;
        }
        return turn < turns.size() ? List.of(turns.get(turn)) : List.of();
    }

    /** Whether tasks of several hosts may be about the same thing of one host. */
    boolean isShared() {
        return shared;
    }

    /**
     * Returns the acts that were not approved.
     *
     * @param on the host that they would be done on
     * @param done what this run has done on that machine
     */
    List<Act> unapproved(List<Act> needed, String on, List<StartedChange> done) {
        // The plan observes each name of a machine separately, so it knows nothing of changes made
        // under another one.
        if (outcomes.stream().anyMatch(PlannedOutcome.Later.class::isInstance)
                || done.stream().anyMatch(change -> !change.on().equals(on))) {
            return List.of();
        }
        List<ActSignature> unused =
                planned().map(ActSignature::of).collect(Collectors.toCollection(ArrayList::new));
        List<Act> unapproved = new ArrayList<>();
        for (Act act : needed) {
            boolean approved =
                    !act.kind().changes()
                            || unused.remove(ActSignature.of(act))
                            || RoleApproval.covers(play, task, host, act)
                            || isPlannedAsCheck(act)
                            || isVariantOfPlanned(act, done)
                            || followsFromKnownLater(act, done)
                            || followsFromUnpredictable(act, done);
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
        return task.outlooks().stream()
                .flatMap(outlook -> outlook.turns().stream())
                .flatMap(outcome -> outcome.changingActs().stream());
    }

    /** The same steps may turn out to change something, as an unconditional daemon-reload does. */
    private boolean isPlannedAsCheck(Act act) {
        return !act.steps().isEmpty()
                && outcomes.stream()
                        .anyMatch(outcome ->
                                outcome instanceof PlannedOutcome.Acts planned
                                        && planned.acts().stream()
                                                .anyMatch(check ->
                                                        !check.kind().changes()
                                                                && check.steps()
                                                                        .equals(act.steps())));
    }

    private boolean isVariantOfPlanned(Act act, List<StartedChange> done) {
        boolean ownSubject =
                done.stream()
                        .filter(this::isInThisPlay)
                        .flatMap(change -> change.acts().stream())
                        .anyMatch(earlier -> earlier.subject().equals(act.subject()));
        // Where several hosts delegate to one, what is left to do depends on which came first.
        if (shared && ownSubject) {
            return plannedOnAnyHost().anyMatch(planned -> planned.subject().equals(act.subject()));
        }
        return planned()
                .filter(planned -> planned.subject().equals(act.subject()))
                .anyMatch(planned ->
                        planned.kind() == act.kind()
                                ? ownSubject
                                        || planned.effects().contains(Approval.CONTENT_KNOWN_LATER)
                                : isStartOrRestart(planned, act));
    }

    /** A service in a crash loop needs a start at one moment and a restart at the next. */
    private static boolean isStartOrRestart(Act one, Act other) {
        return Set.of(one.kind(), other.kind()).equals(Set.of(Act.Kind.CHANGE, Act.Kind.INTERRUPT))
                && !one.details().isEmpty()
                && one.details().equals(other.details());
    }

    /**
     * A change that was known later on this host may need what the task does on other hosts, such
     * as a restart.
     */
    private boolean followsFromKnownLater(Act act, List<StartedChange> done) {
        return !overwrites(act)
                && plannedOnAnyHost().anyMatch(planned -> ActSignature.sameTarget(planned, act))
                && done.stream()
                        .filter(this::isInThisPlay)
                        .map(StartedChange::place)
                        .flatMap(place ->
                                turn(
                                        play.tasks().get(place.task()).turns(place.host()),
                                        place.turn())
                                        .stream())
                        .anyMatch(PlannedOutcome.Later.class::isInstance);
    }

    private boolean followsFromUnpredictable(Act act, List<StartedChange> done) {
        List<StartedChange> unpredictable =
                done.stream().filter(StartedChange::changesAnything).toList();
        return !unpredictable.isEmpty() && (!overwrites(act) || mayOverwrite(act, unpredictable));
    }

    /**
     * Starting, stopping or rebooting explains no edit to a file that the plan has read. A program,
     * such as a command or a package's script, does; but if the plan showed the file's diff, only a
     * program of this play, before which {@link HostPrecheck} found the file unchanged.
     */
    private boolean mayOverwrite(Act act, List<StartedChange> unpredictable) {
        List<Act> planned =
                planned().filter(other -> other.subject().equals(act.subject())).toList();
        if (planned.stream().anyMatch(other -> other.kind() == Act.Kind.CREATE)
                || outcomes.stream().anyMatch(PlannedOutcome.Skipped.class::isInstance)) {
            return true;
        }
        return unpredictable.stream()
                .filter(change -> change.acts().stream().noneMatch(PlannedActs::controlsService))
                .anyMatch(program -> planned.isEmpty() || isInThisPlay(program));
    }

    /** Whether it replaces the content of an existing file. */
    static boolean overwrites(Act act) {
        return act.kind() == Act.Kind.CHANGE
                && (act.difference().isPresent()
                        || act.steps().stream().anyMatch(Step.Put.class::isInstance));
    }

    private static boolean controlsService(Act act) {
        return act.kind() == Act.Kind.INTERRUPT || act.startsService();
    }

    private boolean isInThisPlay(StartedChange change) {
        return change.place().play() == play.number();
    }

    /**
     * The failure for acts that were not approved.
     *
     * @param touched whether this run has changed any host
     */
    Failure refusal(String title, List<Act> unapproved, boolean touched) {
        return Failure.of(
                        touched ? Failure.Kind.FAILED : Failure.Kind.STALE,
                        title + " would do something that is not in the plan")
                .why(
                        unapproved.stream()
                                .map(act ->
                                        counterpart(act).isPresent()
                                                ? act.subject()
                                                        + " has changed since the plan was made"
                                                : act.line())
                                .collect(Collectors.joining("; ")))
                .evidence(
                        unapproved.stream()
                                .flatMap(act -> drift(act).stream())
                                .limit(MAX_DIFF_LINES)
                                .toList())
                .help(
                        touched
                                ? "check what has changed on the host; `rappel resume` shows what is left to do and asks again"
                                : "plan again and look at what is different");
    }

    private Optional<Act> counterpart(Act act) {
        return planned().filter(planned -> planned.subject().equals(act.subject())).findFirst();
    }

    /** How a file differs from what the plan saw; nothing for secrets. */
    private List<String> drift(Act act) {
        if (act.difference().isEmpty()) {
            return List.of();
        }
        Act.Difference now = act.difference().get();
        Value seen =
                counterpart(act)
                        .flatMap(Act::difference)
                        .map(Act.Difference::before)
                        .orElse(now.after());
        if (seen instanceof Value.Text(String before)
                && now.before() instanceof Value.Text(String after)
                && !before.equals(after)) {
            return Stream.concat(
                            Stream.of(
                                    "--- " + act.subject() + " as planned",
                                    "+++ " + act.subject() + " now"),
                            UnifiedDiff.of(before, after).stream())
                    .toList();
        }
        return List.of();
    }
}
