package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.CommandTurns;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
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
import java.util.stream.Stream;

/**
 * Finds the {@link RewritingMember}s of a play, and blocks the interruptions before which no host can hand over.
 */
record HandoverPlanner(
        CallResolver calls, MemberFinder finder, DowntimeFinder downtimes, DisruptionPlanner.Access access) {

    private static final NoteKind EARLIER_EDIT = new NoteKind("edit-before-handover");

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
        if (!mayHaveRewritingMember(steps)) {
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

    /** Queries the host only if a step that is known later may interrupt a member that the plan has not seen. */
    private boolean mayHaveRewritingMember(List<PlannedStep> steps) throws Failure, InterruptedException {
        String host = steps.getFirst().on();
        PlayPlan plan = downtimes.plan();
        Stream<String> interrupted = plan.clusters().stream()
                .filter(cluster -> cluster.hosts().contains(host))
                .map(GuardedCluster::service);
        Stream<String> takingTurns = plan.turns().stream()
                .filter(cluster -> cluster.hosts().contains(host))
                .map(CommandTurns::service);
        if (Stream.concat(interrupted, takingTurns)
                .anyMatch(service -> finder.rewritingServices(host).contains(service))) {
            return true;
        }
        Optional<PlannedStep> later = steps.stream()
                .filter(step -> step.acts().isEmpty() && downtimes.mayInterruptUnit(step))
                .findFirst();
        if (later.isEmpty() || finder.rewritingServices(host).isEmpty()) {
            return false;
        }
        RunAs user = downtimes.privileges(later.get());
        try {
            return !finder.allOn(access.to(host, user), user, finder.rewritingServices(host)::contains)
                    .isEmpty();
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return true; // The variables of a task may repair what those of the play lack.
        }
    }

    /**
     * Reports the steps of earlier plays that may have edited a file of the service, since the handover comes after them.
     * Only a file whose path names the service is evidence of that.
     */
    static Notices earlierEdits(RewritingMember leader, List<PlannedStep> earlier) {
        List<PlannedStep> edits =
                earlier.stream().filter(HandoverPlanner::mayEdit).toList();
        List<PlannedStep> certain = edits.stream()
                .filter(step -> editsFileOf(leader.member(), step))
                .toList();
        if (!certain.isEmpty()) {
            return Notices.of(GuardUseHazards.EDIT_REVERTED
                    .of(describe(leader, certain))
                    .on(leader.host())
                    .about(leader.member().service()));
        }
        return edits.isEmpty()
                ? Notices.NONE
                : Notices.of(EARLIER_EDIT
                        .of(describe(leader, edits) + "; make such edits in the play that restarts it")
                        .on(leader.host()));
    }

    private static boolean editsFileOf(Interruption.Member member, PlannedStep step) {
        // A unit such as valkey-server.service has its files in /etc/valkey.
        String product = member.unit().split("[-_@.]", 2)[0];
        return step.acts().stream()
                .filter(act -> Operation.of(act) == Operation.OVERWRITE)
                .map(Act::subject)
                .filter(path -> path.endsWith(".conf") && !path.contains("/systemd/") && !path.contains(".d/"))
                .anyMatch(path -> path.contains(member.service()) || path.contains(product));
    }

    private static String describe(RewritingMember leader, List<PlannedStep> edits) {
        List<String> titles = edits.stream().map(PlannedStep::title).distinct().toList();
        return "the handover reverts what earlier plays write to the configuration of %s (see \"%s\"%s)"
                .formatted(
                        leader.member().service(),
                        titles.getFirst(),
                        titles.size() == 1 ? "" : " and " + QuantityText.count(titles.size() - 1, "more task"));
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
