package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.CallHistory;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Asks the service guards about each planned start and restart, and tells them what the earlier tasks will have done by
 * then. That history carries over from one play to the next.
 */
public final class StartPlanner implements PlayReview {
    private final Parallel parallel;

    private final UnaryOperator<String> machineOf;
    private final SafeguardPlanner safeguards;
    private final Map<String, History> histories = new HashMap<>();

    /** The work of each task so far, on one of its hosts. */
    private final List<PendingChange> anywhere = new ArrayList<>();

    private boolean outageAllowedSoFar;

    /** What is planned on one machine so far. */
    private record History(
            List<PendingChange> changes, Map<Disruption.Target, Set<UpcomingStart.Interrupted>> interrupted) {}

    /**
     * @param start empty if the change starts nothing
     * @param before the earlier changes on its machine; empty if no guard needs to be asked
     */
    private record Question(
            PlannedStep step,
            PendingChange change,
            Optional<UpcomingStart> start,
            Optional<List<PendingChange>> before) {}

    public StartPlanner(Parallel parallel, UnaryOperator<String> machineOf, SafeguardPlanner safeguards) {

        this.safeguards = safeguards;
        this.parallel = parallel;

        this.machineOf = machineOf;
    }

    /**
     * Returns the plan with the guards' blockers, hazards and notes. Follows {@link DisruptionPlanner#guard}.
     */
    @Override
    public PlayPlan review(PlayPlan plan, PlannedPlay play) throws Failure, InterruptedException {
        List<Question> questions = questions(plan, play);
        Map<Place, StartReview> reviews = new ConcurrentHashMap<>();
        Collection<List<Question>> byHost = questions.stream()
                .filter(question -> question.before().isPresent())
                .collect(Collectors.groupingBy(question -> question.step().on()))
                .values();
        var _ = parallel.map(List.copyOf(byHost), own -> {
            for (Question question : own) {
                reviews.put(question.step().place(), ask(question, play.finder(), play.access()));
            }
            return true;
        });
        Map<Place, PlannedOutcome> outcomes = new HashMap<>();
        List<Notice> notices = new ArrayList<>();
        for (Question question : questions) {
            PlannedStep step = question.step();
            StartReview review = reviews.get(step.place());
            if (review != null) {
                if (plan.outcomeAt(step.place()) instanceof PlannedOutcome.Acts planned) {
                    outcomes.put(step.place(), outcome(step, planned, review));
                }
                notices.addAll(review.notices().on(step.on()).all());
                notices.addAll(safeguards.preview(review.safeguards()).all());
            }
            safeguards.add(step.knownTarget().orElse(step.host()), question.change());
        }
        return plan.withOutcomes(outcomes).withAdded(Notices.of(notices));
    }

    /** Returns one for each change, in the order of the tasks. */
    private List<Question> questions(PlayPlan plan, PlannedPlay play) {
        outageAllowedSoFar |= plan.allowsOutage();
        Map<Integer, List<PlannedStep>> byTask =
                play.steps().stream().filter(PlannedStep::onPath).collect(Collectors.groupingBy(PlannedStep::number));
        List<Question> questions = new ArrayList<>();
        for (TaskPlan task : plan.tasks()) {
            List<PendingChange> earlierTasks = List.copyOf(anywhere);
            for (PlannedStep step : byTask.getOrDefault(task.number(), List.of())) {
                Optional<PendingChange> change = task.pendingChange(plan.outcomeAt(step.place()));
                if (change.isEmpty()) {
                    continue;
                }
                History history = historyOf(step, play.interrupted().at(step.place()));
                List<MayStart> starts = UpcomingStart.startsOf(change.get().acts());
                if (!starts.isEmpty() && step.call().isPresent()) {
                    boolean inOutage = UpcomingStart.isInOutage(starts, plan.allowsOutage(), outageAllowedSoFar);
                    boolean others =
                            task.startsBesides(step.host(), play.partitions().partitionOf(step.host()));
                    questions.add(question(
                            step,
                            starts,
                            change.get(),
                            history,
                            new UpcomingStart.Surroundings(earlierTasks, inOutage, others)));
                } else {
                    boolean matters = step.call().isPresent()
                            && play.finder()
                                    .affectsLaterStarts(step.on(), change.get().acts());
                    questions.add(new Question(
                            step,
                            change.get(),
                            Optional.empty(),
                            matters ? Optional.of(List.copyOf(history.changes())) : Optional.empty()));
                }
                history.changes().add(change.get());
            }
            anywhere.addAll(task.sampleChanges());
        }
        return questions;
    }

    /** Returns the history of a step's machine, with the members that the step interrupts. */
    private History historyOf(PlannedStep step, List<AffectedMember> interrupted) {
        History history = histories.computeIfAbsent(
                machineOf.apply(step.knownTarget().orElse(step.host())),
                _ -> new History(new ArrayList<>(), new HashMap<>()));
        for (AffectedMember member : interrupted) {
            CommandRules.interruptedTargets(step.acts())
                    .forEach(target -> history.interrupted()
                            .computeIfAbsent(target, _ -> new LinkedHashSet<>())
                            .add(new UpcomingStart.Interrupted(
                                    member.service(), member.member().unit())));
        }
        return history;
    }

    private static Question question(
            PlannedStep step,
            List<MayStart> starts,
            PendingChange change,
            History history,
            UpcomingStart.Surroundings surroundings) {
        List<PendingChange> before = new ArrayList<>(history.changes());
        if (step.call().orElseThrow().history().has(CallHistory.Fact.FOLLOWS_KILL)) {
            // A blocked plan would leave the killed run's changes in place. The run refuses, and rolls them back.
            before.add(PendingChange.UNKNOWN);
        }
        List<UpcomingStart.Interrupted> interrupted = starts.stream()
                .flatMap(start -> history.interrupted().getOrDefault(start.target(), Set.of()).stream())
                .toList();
        return new Question(
                step,
                change,
                Optional.of(new UpcomingStart(
                        ServiceMember.Purpose.PLAN, starts, change, before, interrupted, List.of(), surroundings)),
                Optional.of(before));
    }

    private static StartReview ask(Question question, MemberFinder finder, DisruptionPlanner.Access access)
            throws Failure, InterruptedException {
        CallResolution.Ready<?, ?> call = question.step().call().orElseThrow();
        try {
            HostAccess host = access.to(call.on(), call.privileges());
            GuardSettings settings = finder.settings(question.step().task(), call);
            StartReview review = finder.reviewActs(
                    question.change().acts(), question.before().orElseThrow(), host, settings);
            return question.start().isEmpty()
                    ? review
                    : review.and(finder.reviewStart(question.start().get(), host, settings));
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return new StartReview(
                    List.of(new GuardVerdict.Denied(failure.getMessage(), failure.help(), ModuleCall.nothing())),
                    Notices.NONE,
                    List.of());
        }
    }

    private static PlannedOutcome outcome(PlannedStep step, PlannedOutcome.Acts planned, StartReview review) {
        if (review.denial().isPresent()) {
            GuardVerdict.Denied denied = review.denial().get();
            return new PlannedOutcome.Blocked(
                    step.call().orElseThrow().title(),
                    String.join("\n", denied.why(), String.join("\n", review.notes()))
                            .strip(),
                    denied.help());
        }
        List<Act> acts = planned.acts().stream()
                .map(act -> review.notes().isEmpty()
                                || UpcomingStart.startsOf(List.of(act)).isEmpty()
                        ? act
                        : act.withNote(String.join("\n", review.notes())))
                .toList();
        return new PlannedOutcome.Acts(acts, planned.cannotUndo(), planned.unknown());
    }
}
