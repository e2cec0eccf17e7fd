package dev.rappel.engine.plan;

import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.playbook.model.Hook;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One task of a plan.
 *
 * @param number the zero-based index within its play
 * @param title the task's name, rendered if it is the same on all hosts, or the module's name
 * @param module the module's name
 * @param where {@code file:line:column}
 * @param readOnly whether the task cannot modify any host, whatever state it finds
 * @param onFailure whether the task runs only after a failure
 * @param follows the earlier tasks whose {@code changed} result this task tests
 * @param changedEarlier the hosts that it changed in the run being resumed
 * @param hostPlans the outcomes on each host that runs it, in the play's order
 * @param allowance what the task may do on any of its hosts, in addition to each host's own allowance
 * @param hook the one that the task belongs to
 */
public record TaskPlan(
        int number,
        String title,
        String module,
        String where,
        boolean readOnly,
        boolean onFailure,
        List<TaskIndex> follows,
        List<String> changedEarlier,
        List<HostPlan> hostPlans,
        Allowance allowance,
        Optional<Hook> hook) {
    public TaskPlan {
        follows = List.copyOf(follows);
        changedEarlier = List.copyOf(changedEarlier);
        hostPlans = HostPlans.of(hostPlans);
    }

    /** Creates a plan that has no allowances yet. */
    public TaskPlan(
            int number,
            String title,
            String module,
            String where,
            boolean readOnly,
            boolean onFailure,
            List<TaskIndex> follows,
            List<String> changedEarlier,
            List<HostPlan> hostPlans) {
        this(
                number,
                title,
                module,
                where,
                readOnly,
                onFailure,
                follows,
                changedEarlier,
                hostPlans,
                Allowance.NONE,
                Optional.empty());
    }

    /** Creates a plan for a task that does not depend on another task's changes. */
    public TaskPlan(int number, String title, String module, String where, List<HostPlan> hostPlans) {
        this(number, title, module, where, false, false, List.of(), List.of(), hostPlans);
    }

    /**
     * @param host the host that the task runs for
     * @param iterations one outcome per iteration
     * @param allowance what the task may do for this host
     * @param interruptions empty also in the plan of a rollback, and in one that an older version has saved
     */
    public record HostPlan(
            String host,
            List<PlannedOutcome> iterations,
            Allowance allowance,
            List<ExpectedInterruption> interruptions) {
        public HostPlan {
            iterations = List.copyOf(iterations);
            interruptions = List.copyOf(interruptions);
        }

        public HostPlan(String host, List<PlannedOutcome> iterations, Allowance allowance) {
            this(host, iterations, allowance, List.of());
        }

        /** Creates a plan that has no allowance yet. */
        public HostPlan(String host, List<PlannedOutcome> iterations) {
            this(host, iterations, Allowance.NONE);
        }

        public HostPlan withIterations(List<PlannedOutcome> others) {
            return new HostPlan(host, others);
        }

        public HostPlan withAllowance(Allowance other) {
            return new HostPlan(host, iterations, other, interruptions);
        }

        public HostPlan withInterruptions(List<ExpectedInterruption> others) {
            return new HostPlan(host, iterations, allowance, others);
        }

        /** Counts the interruptions that are certain. Without a list of them, the acts decide. */
        public long certainInterruptions() {
            return interruptions.isEmpty()
                    ? changingActs().filter(ExpectedInterruption::isDeclaredBy).count()
                    : interruptions.stream()
                            .filter(ExpectedInterruption::certain)
                            .count();
        }

        /** Whether every iteration is known later. If a loop's list is unknown, its iterations share one outcome. */
        public boolean isKnownLater() {
            return !iterations.isEmpty() && iterations.stream().allMatch(PlannedOutcome.Later.class::isInstance);
        }

        public Stream<Act> changingActs() {
            return iterations.stream().flatMap(outcome -> outcome.changingActs().stream());
        }
    }

    /** Whether the task waits for user input. */
    public boolean isInteractive() {
        return outcomes()
                .anyMatch(iteration -> iteration instanceof PlannedOutcome.Acts(var acts, var _, var _)
                        && acts.stream().anyMatch(a -> a.kind() == Act.Kind.ASK));
    }

    public Optional<HostPlan> on(String host) {
        return HostPlans.of(hostPlans).on(host);
    }

    /** Returns the work that one of its outcomes stands for; empty if there is none. */
    public Optional<PendingChange> pendingChange(PlannedOutcome outcome) {
        return switch (outcome) {
            case PlannedOutcome.Acts _
            when outcome.changes() ->
                Optional.of(new PendingChange(module, outcome.changingActs(), !outcome.isUnpredictable()));
            case PlannedOutcome.Later _
            when !readOnly && !onFailure -> Optional.of(new PendingChange(module, List.of(), false));
            default -> Optional.empty();
        };
    }

    /** Returns its work on the first host that has any. */
    public List<PendingChange> sampleChanges() {
        return hostPlans.stream()
                .map(host -> host.iterations().stream()
                        .flatMap(outcome -> pendingChange(outcome).stream())
                        .toList())
                .filter(changes -> !changes.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** Whether it starts or restarts something for another host of a partition. */
    public boolean startsBesides(String host, List<String> partition) {
        return partition.stream()
                .filter(other -> !other.equals(host))
                .flatMap(other -> on(other).stream())
                .anyMatch(other ->
                        !UpcomingStart.startsOf(other.changingActs().toList()).isEmpty());
    }

    /** Returns everything that the task may do for a host. */
    public Allowance allowanceOn(String host) {
        // A run_once task runs on the first host of its batch, which may differ from the plan's.
        return on(host).map(HostPlan::allowance)
                .orElseGet(() -> new Allowance(hostPlans.stream()
                        .flatMap(other -> other.allowance().permits().stream())
                        .toList()))
                .plus(allowance);
    }

    /** Whether the task may change a host in a run in which nothing fails. */
    public boolean mayChange(String host) {
        return !onFailure && iterations(host).stream().anyMatch(PlannedOutcome::mayChange);
    }

    /** Whether the installed ansible-core executes the task. */
    public boolean isThroughAnsible() {
        return module.startsWith(ModuleSpec.THROUGH_ANSIBLE);
    }

    /** Whether an outcome is known later, in a run in which nothing fails. */
    public boolean hasLaterOutcome() {
        return !onFailure && outcomes().anyMatch(PlannedOutcome::isKnownLater);
    }

    /** Returns the outcomes on all hosts, in order. */
    public Stream<PlannedOutcome> outcomes() {
        return hostPlans.stream().flatMap(host -> host.iterations().stream());
    }

    /** Returns the planned acts that modify a host, on all hosts. */
    public Stream<Act> changingActs() {
        return hostPlans.stream().flatMap(HostPlan::changingActs);
    }

    public TaskPlan withHostPlans(List<HostPlan> others) {
        return new TaskPlan(
                number,
                title,
                module,
                where,
                readOnly,
                onFailure,
                follows,
                changedEarlier,
                others,
                Allowance.NONE,
                hook);
    }

    public TaskPlan withAllowance(Allowance other) {
        return new TaskPlan(
                number, title, module, where, readOnly, onFailure, follows, changedEarlier, hostPlans, other, hook);
    }

    public TaskPlan in(Optional<Hook> other) {
        return new TaskPlan(
                number,
                title,
                module,
                where,
                readOnly,
                onFailure,
                follows,
                changedEarlier,
                hostPlans,
                allowance,
                other);
    }

    public boolean isInBeforeHook() {
        return hook.equals(Optional.of(Hook.BEFORE));
    }

    public boolean isInAfterHook() {
        return hook.equals(Optional.of(Hook.AFTER));
    }

    /** The outcomes on a host; none if the task was not planned there. */
    public List<PlannedOutcome> iterations(String host) {
        return on(host).map(HostPlan::iterations).orElse(List.of());
    }
}
