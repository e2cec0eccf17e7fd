package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.plan.allowance.Permit;
import dev.rappel.engine.plan.allowance.PermitScope;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.Task;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the allowances into the plays of a plan, from their outcomes. It queries no host. A task may:
 *
 * <ol>
 *   <li>perform its planned acts, with other content only where the play itself has changed their subject;
 *   <li>do anything where it is known later or runs only on failure;
 *   <li>do anything in a hook that the run needs where the plan shows no change;
 *   <li>act on whichever host has a role, and edit a file that a planned handover has rewritten;
 *   <li>after a side effect, do whatever that has made necessary, except that only a command explains an overwrite,
 *       and that a removal must be named in the plan.
 * </ol>
 */
public final class AllowancePlanner {
    private static final Set<Operation> ALL_BUT_REMOVE = EnumSet.complementOf(EnumSet.of(Operation.REMOVE));

    /**
     * What a task's outcomes do not show.
     *
     * @param elsewhere whether it may run on other hosts than it is planned for, by delegation or {@code run_once}
     * @param retried whether it may follow its own failed attempt
     * @param always whether it runs after a failure too
     * @param removals what it may remove, by host
     */
    public record TaskTraits(boolean elsewhere, boolean retried, boolean always, Map<String, List<String>> removals) {

        public static TaskTraits of(Task task, Map<String, List<String>> removals) {
            return new TaskTraits(
                    task.delegateTo().isPresent() || task.runOnce(),
                    task.retry().isPresent(),
                    task.hook().isPresent()
                            || task.sections().stream().anyMatch(section -> section.part() == BlockSection.Part.ALWAYS),
                    removals);
        }
    }

    private final UnaryOperator<String> machines;
    private final SideEffects sideEffects;

    /** The hosts whose configuration a handover in this or an earlier play may rewrite. */
    private final Set<String> rewritten = new HashSet<>();

    /** @param machines identifies a host's machine */
    public AllowancePlanner(UnaryOperator<String> machines) {
        this.machines = machines;
        this.sideEffects = new SideEffects(machines);
    }

    /**
     * Returns the play with its allowances. Must be called for each play, in order.
     *
     * @param traits one for each task
     */
    public PlayPlan plan(PlayPlan play, List<TaskTraits> traits) {
        play.rewritingMembers().forEach(member -> rewritten.add(member.host()));
        List<TaskPlan> tasks = play.tasks();
        // The hosts of a roll or a wave can be at any task when another host is at its first.
        if (play.rolls() || !play.clusters().isEmpty()) {
            IntStream.range(0, tasks.size())
                    .forEach(i -> sideEffects.addForOtherHosts(
                            tasks.get(i), traits.get(i).elsewhere()));
        }
        Set<String> changing = play.changingHosts();
        Set<String> aliases = aliasesOf(changing, play);
        boolean knownLater = tasks.stream().anyMatch(task -> !task.readOnly() && task.hasLaterOutcome());
        List<TaskPlan> planned = new ArrayList<>();
        for (int i = 0; i < tasks.size(); i++) {
            TaskPlan task = tasks.get(i);
            TaskTraits taskTraits = traits.get(i);
            sideEffects.addForOtherHosts(task, taskTraits.elsewhere());
            boolean roleActs = task.changingActs().anyMatch(Act::followsRole);
            TaskPlan withHosts = task.withHostPlans(task.hostPlans().stream()
                    .map(host -> host.withAllowance(forHost(
                            task,
                            taskTraits,
                            host,
                            roleActs || changing.contains(host.host()),
                            aliases.contains(host.host()))))
                    .toList());
            planned.add(withHosts.withAllowance(forAnyHost(play, withHosts, taskTraits, knownLater)));
            sideEffects.addForOwnHosts(task);
        }
        return play.withTasks(planned);
    }

    /** Returns the hosts whose machine the play changes under another name. */
    private Set<String> aliasesOf(Set<String> changing, PlayPlan play) {
        Map<String, Long> names = changing.stream().collect(Collectors.groupingBy(machines, Collectors.counting()));
        return play.hosts().stream()
                .filter(host -> names.getOrDefault(machines.apply(host), 0L) > (changing.contains(host) ? 1 : 0))
                .collect(Collectors.toSet());
    }

    private Allowance forHost(TaskPlan task, TaskTraits traits, TaskPlan.HostPlan host, boolean role, boolean alias) {
        List<PlannedOutcome> outcomes = host.iterations();
        SideEffects.Source source = traits.always() || followsItself(traits, outcomes)
                ? SideEffects.Source.SAME_NAME
                : sideEffects.source(host.host(), traits.elsewhere());
        boolean anything = task.onFailure() || host.isKnownLater();
        List<Permit> permits = new ArrayList<>();
        if (anything) {
            permits.add(new Permit(new PermitScope.Anything(), Cause.NONE));
        } else {
            for (int i = 0; i < outcomes.size(); i++) {
                OptionalInt iteration = OptionalInt.of(i);
                forOutcome(outcomes.get(i), source)
                        .forEach(permit -> permits.add(new Permit(permit.scope(), permit.cause(), iteration)));
            }
        }
        if (task.hook().isPresent() && outcomes.stream().noneMatch(PlannedOutcome::changes)) {
            // A hook follows an approved interruption, also one that the plan has not foreseen on this host.
            return new Allowance(permits)
                    .plus(new Allowance(List.of(new Permit(new PermitScope.Anything(), Cause.RUN))));
        }
        // A loop without items counts as read-only, but may have items in the run.
        if (task.readOnly() && !outcomes.isEmpty()) {
            return new Allowance(permits);
        }
        if (role && !anything) {
            permits.add(new Permit(new PermitScope.Role(), Cause.NONE));
        }
        List<String> removals = traits.removals().getOrDefault(host.host(), List.of());
        if (source != SideEffects.Source.NONE && !task.onFailure()) {
            permits.addAll(moreWork(Operation.NON_DESTRUCTIVE, removals, Cause.SIDE_EFFECT));
        }
        if (source == SideEffects.Source.SAME_NAME && !anything) {
            permits.addAll(overwrites(host));
        }
        if (alias && !anything) {
            permits.addAll(moreWork(ALL_BUT_REMOVE, removals, Cause.ALIAS_CHANGE));
        }
        if (!anything && (traits.elsewhere() ? !rewritten.isEmpty() : rewritten.contains(host.host()))) {
            permits.addAll(moreWork(Set.of(Operation.CHANGE, Operation.OVERWRITE), List.of(), Cause.HANDOVER));
        }
        return new Allowance(permits);
    }

    private static boolean followsItself(TaskTraits traits, List<PlannedOutcome> outcomes) {
        return outcomes.stream()
                .limit(traits.retried() ? outcomes.size() : Math.max(0, outcomes.size() - 1))
                .anyMatch(PlannedOutcome::isUnpredictable);
    }

    private static List<Permit> forOutcome(PlannedOutcome outcome, SideEffects.Source source) {
        return switch (outcome) {
            case PlannedOutcome _
            when outcome.isKnownLater() -> List.of(new Permit(new PermitScope.Anything(), Cause.RUN));
            case PlannedOutcome.Acts planned -> forActs(planned, source);
            // Nothing was observed, so there is no content that the operator could have relied on.
            case PlannedOutcome.Skipped _
            when source == SideEffects.Source.SAME_NAME -> List.of(overwritesExcept(Set.of(), Cause.SIDE_EFFECT));
            default -> List.of();
        };
    }

    private static List<Permit> forActs(PlannedOutcome.Acts outcome, SideEffects.Source source) {
        List<Act> acts = outcome.changingActs();
        List<Permit> permits = new ArrayList<>();
        permits.add(new Permit(new PermitScope.Acts(outcome.acts()), Cause.NONE));
        permits.addAll(variants(acts, Cause.OWN_CHANGE));
        permits.addAll(variants(
                acts.stream()
                        .filter(act -> act.effects().contains(Approval.CONTENT_KNOWN_LATER))
                        .toList(),
                Cause.RUN));
        if (source != SideEffects.Source.NONE) {
            // A package may install a file that did not exist, or change one that is to be removed.
            subjects(acts).forEach((operation, subjects) -> {
                if (operation == Operation.CREATE) {
                    permits.add(on(subjects, Set.of(Operation.OVERWRITE), Cause.SIDE_EFFECT));
                } else if (operation == Operation.REMOVE) {
                    permits.add(on(subjects, Set.of(Operation.REMOVE), Cause.SIDE_EFFECT));
                }
            });
        }
        return permits;
    }

    /** Permits acts of the same kind on the same subjects. */
    private static List<Permit> variants(List<Act> acts, Cause cause) {
        Set<Operation> changes = Set.of(Operation.CHANGE, Operation.OVERWRITE);
        return subjects(acts).entrySet().stream()
                .map(entry -> on(
                        entry.getValue(), changes.contains(entry.getKey()) ? changes : Set.of(entry.getKey()), cause))
                .toList();
    }

    private static List<Permit> moreWork(Set<Operation> operations, List<String> removals, Cause cause) {
        Permit more = new Permit(new PermitScope.AnySubject(operations, Set.of()), cause);
        return removals.isEmpty()
                ? List.of(more)
                : List.of(more, new Permit(new PermitScope.Removals(removals), cause));
    }

    /**
     * Permits overwriting what a command has written. A file whose change the plan shows is verified when the play
     * first changes the host, so only a command of the same play explains a difference.
     */
    private static List<Permit> overwrites(TaskPlan.HostPlan host) {
        Set<String> shown = host.changingActs().map(Act::subject).collect(Collectors.toSet());
        Permit others = overwritesExcept(shown, Cause.COMMAND);
        return shown.isEmpty() ? List.of(others) : List.of(others, overwritesExcept(Set.of(), Cause.COMMAND_IN_PLAY));
    }

    private static Permit overwritesExcept(Set<String> subjects, Cause cause) {
        return new Permit(new PermitScope.AnySubject(Set.of(Operation.OVERWRITE), subjects), cause);
    }

    /** Returns what is planned for some hosts and may fall to others. */
    private static Allowance forAnyHost(PlayPlan play, TaskPlan task, TaskTraits traits, boolean knownLater) {
        List<Permit> permits = new ArrayList<>();
        play.lastHostOnly(task).stream()
                .flatMap(last -> last.allowance().permits().stream())
                .filter(permit ->
                        permit.scope() instanceof PermitScope.Acts || permit.scope() instanceof PermitScope.Subjects)
                .forEach(permit -> permits.add(new Permit(
                        permit.scope(),
                        permit.cause() == Cause.NONE ? Cause.RUN : permit.cause(),
                        permit.iteration())));
        subjects(task.changingActs().toList()).forEach((operation, subjects) -> {
            // A change that is known later may need the same acts after it as on other hosts, such as a restart.
            if (knownLater && operation != Operation.OVERWRITE) {
                permits.add(on(subjects, Set.of(operation), Cause.KNOWN_LATER));
            }
            // When several hosts delegate to one, the work of each depends on which ran first.
            if (traits.elsewhere() && task.hostPlans().size() > 1) {
                Set<Operation> any = operation == Operation.REMOVE ? EnumSet.allOf(Operation.class) : ALL_BUT_REMOVE;
                permits.add(on(subjects, any, Cause.OWN_CHANGE));
            }
        });
        return new Allowance(permits);
    }

    private static Permit on(Set<String> subjects, Set<Operation> operations, Cause cause) {
        return new Permit(new PermitScope.Subjects(operations, subjects), cause);
    }

    private static Map<Operation, Set<String>> subjects(List<Act> acts) {
        Map<Operation, Set<String>> subjects = new EnumMap<>(Operation.class);
        acts.forEach(act -> subjects.computeIfAbsent(Operation.of(act), _ -> new HashSet<>())
                .add(act.subject()));
        return subjects;
    }
}
