package dev.rappel.engine.run.task;

import dev.rappel.engine.command.BackgroundWork;
import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.host.Liveness;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HadProcesses;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.guard.Request;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.settings.RestartWatch;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Requires a unit that had processes before it was interrupted to have one after its next start. systemd does not
 * notice when a daemon without a main PID exits, so the cgroup of such a unit is watched for the {@link RestartWatch}.
 *
 * <p>What a unit had is journalled with the act that interrupts it, so the check also covers a start by a later task or
 * by a resumed run. A member of a cluster is checked only if its guard has not seen it come back.
 */
public record RestartedUnitCheck(RunLog log, RunControl control, RunHosts hosts, Guards guards) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Returns the act to journal, with {@link HadProcesses} for the running units that it interrupts. */
    <S> Act withProcesses(Attempt<?, S> attempt, Request.ForAct request, S before)
            throws Failure, InterruptedException {
        List<HadProcesses> running = new ArrayList<>();
        // Other modules verify their own restarts, but not those of a package's scripts, for example.
        Predicate<Disruption.Extent> checked = extent -> attempt.module() instanceof UnitController<?, ?>
                || (extent == Disruption.Extent.UNKNOWN && !request.members().isEmpty());
        for (Disruption.Unit unit : interrupted(request.act(), checked)) {
            Optional<String> invocation = runningInvocation(attempt, before);
            if (invocation.isEmpty()) {
                invocation = Optional.of(query(attempt, unit))
                        .filter(UnitStatus::hasProcesses)
                        .map(status -> status.get("InvocationID"));
            }
            invocation.ifPresent(id -> running.add(new HadProcesses(unit, id)));
        }
        return request.act().withAddedEffects(running);
    }

    /** @throws Failure of kind FAILED if a unit that the change has started has lost its processes */
    <A extends Record, S> void verify(Attempt<A, S> attempt, Entry change, S after)
            throws Failure, InterruptedException {
        if (change.has(Entry.Mark.MEMBER_RETURNED)
                || !(attempt.module() instanceof UnitController<?, ?> || hasRecordedProcesses(change))
                || runningInvocation(attempt, after).isPresent()
                // A command that has failed is judged by its task.
                || attempt.module().result(after, attempt.call()).fields().containsKey(ResultJudge.FAILED)) {
            return;
        }
        for (Act act : change.acts()) {
            List<Disruption.Unit> restarted = interrupted(act, Disruption.Extent.TEMPORARY::equals);
            for (Disruption.Unit unit : possiblyStarted(act)) {
                Optional<HadProcesses> before = lastSeenRunning(attempt, unit);
                if (downMember(attempt, unit).isPresent()) {
                    guards.awaitMembers(attempt.place()); // a kill may have cut the wait short
                }
                Optional<Interruption.Member> member = downMember(attempt, unit);
                if (member.isPresent()) {
                    verifyMember(attempt, member.get(), act, before, restarted.contains(unit));
                } else if (before.isPresent()) {
                    verify(attempt, before.get(), restarted.contains(unit));
                } else if (act.startsService() || restarted.contains(unit)) {
                    verifyRepair(attempt, unit);
                }
            }
        }
    }

    /**
     * Returns the units that were running before the run, and that a service module has started again in a rolling play.
     * Elsewhere, Ansible's roles start services that keep failing until a later play has configured them.
     */
    List<String> restartedInRoll(Attempt<?, ?> attempt, Entry change) {
        if (!attempt.plan().rolls() || !(attempt.module() instanceof UnitController<?, ?>)) {
            return List.of();
        }
        return change.acts().stream()
                .flatMap(act -> possiblyStarted(act).stream())
                .filter(unit -> lastSeenRunning(attempt, unit).isPresent())
                .map(Disruption.Unit::name)
                .distinct()
                .toList();
    }

    private static boolean hasRecordedProcesses(Entry change) {
        return change.acts().stream()
                .anyMatch(act -> act.effects(HadProcesses.class).findAny().isPresent());
    }

    static <A extends Record, S> Optional<String> runningInvocation(Attempt<A, S> attempt, S state) {
        return attempt.module() instanceof UnitController<A, S> controller
                ? controller.runningInvocation(state)
                : Optional.empty();
    }

    /** Returns the member in a unit if this run has interrupted it and its guard has not seen it since. */
    private Optional<Interruption.Member> downMember(Attempt<?, ?> attempt, Disruption.Unit unit) {
        return log.ledger().awaited(attempt.place().host()).stream()
                .flatMap(entry -> entry.interruptions().stream())
                .filter(Interruption::down)
                .map(Interruption::member)
                .filter(member ->
                        member.host().equals(attempt.on()) && member.unit().equals(unit.name()))
                .findFirst();
    }

    private void verifyMember(
            Attempt<?, ?> attempt,
            Interruption.Member member,
            Act act,
            Optional<HadProcesses> before,
            boolean restarted)
            throws Failure, InterruptedException {
        UnitStatus now = query(attempt, new Disruption.Unit(member.unit()));
        // A command's start may be conditional.
        boolean started = restarted
                || (act.startsService() && !(attempt.module() instanceof UserCommand.Source<?, ?>))
                || before.filter(earlier -> hasStartedSince(earlier, now)).isPresent();
        if (started && !now.hasProcesses()) {
            throw notBack(member, now, act.disrupts() ? "restart" : "start");
        }
    }

    static Failure notBack(Interruption.Member member, UnitStatus status, String event) {
        return status.failure(
                "%s did not come back on %s after the %s".formatted(member.service(), member.host(), event));
    }

    /** Whether the unit was started again, and has not simply been stopped since. */
    private static boolean hasStartedSince(HadProcesses before, UnitStatus now) {
        return !now.get("ActiveState").equals("inactive")
                && !now.get("InvocationID").equals(before.invocation());
    }

    /** Fails the start of a member that was already down, if its unit has failed again. */
    private void verifyRepair(Attempt<?, ?> attempt, Disruption.Unit unit) throws Failure, InterruptedException {
        UnitStatus now = query(attempt, unit);
        if (Liveness.of(Optional.empty(), now) == Liveness.FAILED
                && !guards.survey(attempt).down().isEmpty()) {
            throw now.failure(unit.name() + " failed after its start");
        }
    }

    /** @param restarted whether the unit was started for certain; a command may have stopped it or left it alone */
    private void verify(Attempt<?, ?> attempt, HadProcesses before, boolean restarted)
            throws Failure, InterruptedException {
        Duration limit = restartWatch(attempt);
        if (!limit.isPositive()) {
            return;
        }
        UnitStatus now = query(attempt, before.unit());
        if (!restarted && !hasStartedSince(before, now)) {
            return;
        }
        String name = before.unit().name();
        if (isUnsupervised(now)) {
            log.progress(
                    attempt.place(),
                    "%s has no main PID; watching its processes for %s (%s)"
                            .formatted(name, DurationText.print(limit), RestartWatch.VARIABLE));
        }
        TimeSource.Stopwatch watch = control.stopwatch();
        while (isUnsupervised(now) && watch.elapsed().compareTo(limit) < 0) {
            control.pause(POLL_INTERVAL);
            now = query(attempt, before.unit());
        }
        if (Liveness.of(ServiceInstance.anyOf(name).needingProcess(), now).isDown()) {
            throw now.failure(name + " has no process after its restart")
                    .help("check the service's log and journalctl -u %s; if it is meant to exit, set %s=0s"
                            .formatted(name, RestartWatch.VARIABLE));
        }
    }

    private static boolean isUnsupervised(UnitStatus status) {
        return status.hasProcesses() && !status.hasMainProcess();
    }

    private Duration restartWatch(Attempt<?, ?> attempt) throws Failure {
        return guards.settings(RestartWatch.class, attempt).duration();
    }

    /** Whether a unit without a main PID is a daemon, and not a job that has left a process behind for a moment. */
    boolean mustKeepProcess(Attempt<?, ?> attempt, UnitStatus now) throws Failure {
        return now.hasProcesses()
                && lastSeenRunning(attempt, new Disruption.Unit(now.unit())).isPresent()
                && restartWatch(attempt).isPositive();
    }

    private Optional<HadProcesses> lastSeenRunning(Attempt<?, ?> attempt, Disruption.Unit unit) {
        return log.changesOn(attempt.on()).reversed().stream()
                .flatMap(entry -> entry.acts().stream())
                .flatMap(act -> act.effects(HadProcesses.class))
                .filter(earlier -> earlier.unit().equals(unit))
                .findFirst();
    }

    private static List<Disruption.Unit> possiblyStarted(Act act) {
        return units(Stream.concat(
                interrupted(act, extent -> extent != Disruption.Extent.LASTING).stream(),
                CommandRules.withInferredEffects(act)
                        .effects(ServiceStart.class)
                        .map(ServiceStart::target)));
    }

    private static List<Disruption.Unit> interrupted(Act act, Predicate<Disruption.Extent> extent) {
        boolean detached = act.effects().contains(new Disruption.Detached())
                || act.effects().contains(BackgroundWork.INTERRUPTION);
        return detached || act.reloadsService()
                ? List.of()
                : units(CommandRules.withInferredEffects(act)
                        .effects(Disruption.class)
                        .filter(disruption -> extent.test(disruption.extent()))
                        .map(Disruption::target));
    }

    private static List<Disruption.Unit> units(Stream<? extends Disruption.Target> targets) {
        return targets.filter(Disruption.Unit.class::isInstance)
                .map(Disruption.Unit.class::cast)
                .distinct()
                .toList();
    }

    private UnitStatus query(Attempt<?, ?> attempt, Disruption.Unit unit) throws Failure, InterruptedException {
        return UnitStatus.query(hosts.open(attempt), unit.name());
    }
}
