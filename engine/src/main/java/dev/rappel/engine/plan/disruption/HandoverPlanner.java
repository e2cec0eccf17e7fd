package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the {@link RewritingMember}s of a play, and blocks the interruptions before which no host can hand over.
 */
record HandoverPlanner(
        CallResolver calls, MemberFinder finder, DowntimeFinder downtimes, DisruptionPlanner.Access access) {

    record Result(List<RewritingMember> members, Map<Place, PlannedOutcome> blocks) {}

    private record Interrupted(PlannedStep step, AffectedMember member, boolean certain) {
        /** Whether it happens when the member's own host reaches the task. */
        boolean isByOwnHost() {
            return step.host().equals(step.on()) && !step.task().runOnce();
        }
    }

    /** @param steps the steps that change one host, in order */
    Result plan(List<PlannedStep> steps) throws Failure, InterruptedException {
        List<RewritingMember> members = new ArrayList<>();
        Map<Place, PlannedOutcome> blocks = new HashMap<>();
        Map<Interruption.Member, List<Interrupted>> byMember = interruptions(steps).stream()
                .collect(Collectors.groupingBy(
                        found -> found.member().identity(), LinkedHashMap::new, Collectors.toList()));
        for (List<Interrupted> found : byMember.values()) {
            AffectedMember member = found.getFirst().member();
            boolean leads = member.member().isLeader(access.to(member.host(), member.privileges()));
            if (found.stream().allMatch(Interrupted::isByOwnHost)) {
                members.add(new RewritingMember(
                        member.identity(),
                        found.stream()
                                .map(one -> one.step().number())
                                .distinct()
                                .toList(),
                        found.stream().anyMatch(Interrupted::certain),
                        leads));
            } else if (leads) {
                found.stream()
                        .filter(one -> one.certain() && !one.isByOwnHost())
                        .forEach(one -> block(one, steps)
                                .ifPresent(blocked -> blocks.put(one.step().place(), blocked)));
            }
        }
        if (members.isEmpty()) {
            members.addAll(returning(steps));
        }
        return new Result(members, blocks);
    }

    /** No guard finds a member that a killed run has left down, but the leader must still wait for its interruptions. */
    private List<RewritingMember> returning(List<PlannedStep> steps) {
        PlannedStep first = steps.getFirst();
        List<Integer> tasks = steps.stream()
                .filter(step -> step.controlsService()
                        || (step.acts().isEmpty()
                                && calls.module(step.task())
                                        .mayDisrupt(step.task().argumentSources())))
                .map(PlannedStep::number)
                .distinct()
                .toList();
        return calls.restartingMembers(first.place().play()).stream()
                .filter(member -> member.host().equals(first.on()) && !tasks.isEmpty())
                .filter(member -> finder.guardsOn(member.host()).stream()
                        .anyMatch(guard -> guard.service().equals(member.service()) && guard.mayRewriteConfig()))
                .distinct()
                .map(member -> new RewritingMember(member, tasks, false, false))
                .toList();
    }

    private List<Interrupted> interruptions(List<PlannedStep> steps) throws Failure, InterruptedException {
        if (!finder.mayRewriteConfig(steps.getFirst().on())) {
            return List.of();
        }
        List<Interrupted> found = new ArrayList<>();
        downtimes.forEachAct(
                steps,
                step -> step.acts().isEmpty(),
                (step, act, tentative) -> downtimes.members(step, act).stream()
                        .filter(member -> member.member().handoverRewritesConfig())
                        .forEach(member -> found.add(new Interrupted(step, member, !tentative))));
        return Collections.unmodifiableList(found);
    }

    /** Warns of the steps of earlier plays that may have edited a file, since the handover comes after them. */
    static Optional<String> warning(RewritingMember leader, List<PlannedStep> earlier) {
        List<String> titles = earlier.stream()
                .filter(HandoverPlanner::mayEdit)
                .map(PlannedStep::title)
                .distinct()
                .toList();
        return titles.stream()
                .findFirst()
                .map(first ->
                        "the handover reverts what earlier plays write to the configuration of %s on %s (see \"%s\"%s); make such edits in the play that restarts it"
                                .formatted(
                                        leader.member().service(),
                                        leader.host(),
                                        first,
                                        titles.size() == 1
                                                ? ""
                                                : " and " + QuantityText.count(titles.size() - 1, "more task")));
    }

    private static boolean mayEdit(PlannedStep step) {
        return step.acts().stream().anyMatch(act -> Operation.of(act) == Operation.OVERWRITE)
                || (!step.commands().isEmpty()
                        && new ResultJudge(step.evaluation())
                                .changedWithoutResult(Optional.empty())
                                .orElse(true));
    }

    private static Optional<PlannedOutcome> block(Interrupted leader, List<PlannedStep> steps) {
        PlannedStep step = leader.step();
        return steps.stream()
                .filter(earlier -> earlier.number() < step.number())
                .flatMap(earlier -> earlier.acts().stream())
                .filter(act -> Operation.of(act) == Operation.OVERWRITE)
                .findFirst()
                .map(edit -> new PlannedOutcome.Blocked(
                        step.title(),
                        "%s would hand over after the edit of %s, and %s rewrites its configuration files in a handover"
                                .formatted(
                                        step.on(),
                                        edit.subject(),
                                        leader.member().service()),
                        "let each host interrupt its own member: remove `delegate_to` and `run_once` from this task"));
    }
}
