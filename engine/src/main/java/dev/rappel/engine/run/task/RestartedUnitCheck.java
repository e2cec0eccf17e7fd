package dev.rappel.engine.run.task;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HadProcesses;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.TaskGuards;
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
 * by a resumed run. Members of a cluster are left to their guards.
 */
record RestartedUnitCheck<A extends Record, S>(
        RunLog log, RunControl control, TaskGuards services, CallResolution.Ready<A, S> ready) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Returns the acts to journal, with {@link HadProcesses} for the running units that no guard waits for. */
    List<Act> withProcesses(List<Act> acts, S before, Predicate<Act> isGuarded) throws Failure, InterruptedException {
        if (!(ready.module() instanceof UnitController<A, S> controller)) {
            return acts;
        }
        List<Act> annotated = new ArrayList<>();
        for (Act act : acts) {
            List<HadProcesses> running = new ArrayList<>();
            for (Disruption.Unit unit :
                    isGuarded.test(act) ? List.<Disruption.Unit>of() : interrupted(act, _ -> true)) {
                Optional<String> invocation = controller.runningInvocation(before);
                if (invocation.isEmpty()) {
                    invocation = Optional.of(query(unit))
                            .filter(UnitProcesses::exist)
                            .map(UnitProcesses::invocation);
                }
                invocation.ifPresent(id -> running.add(new HadProcesses(unit, id)));
            }
            annotated.add(act.withAddedEffects(running));
        }
        return annotated;
    }

    /** @throws Failure of kind FAILED if a unit that the change has started has lost its processes */
    void verify(Entry change, ModuleCall<A> call, S after) throws Failure, InterruptedException {
        if (!(ready.module() instanceof UnitController<A, S> controller)
                || controller.runningInvocation(after).isPresent()
                // A command that has failed is judged by its task.
                || controller.result(after, call).fields().containsKey(ResultJudge.FAILED)) {
            return;
        }
        for (Act act : change.acts()) {
            List<Disruption.Unit> restarted = interrupted(act, Disruption.Extent.TEMPORARY::equals);
            for (Disruption.Unit unit : possiblyStarted(act)) {
                Optional<HadProcesses> before = lastSeenRunning(unit);
                if (before.isPresent()) {
                    verify(before.get(), restarted.contains(unit));
                }
            }
        }
    }

    /** @param restarted whether the unit was started for certain; a command may have stopped it or left it alone */
    private void verify(HadProcesses before, boolean restarted) throws Failure, InterruptedException {
        Duration limit = services.play()
                .finder()
                .settings(services.task(), ready)
                .fromVariables(RestartWatch.class, services.place().host())
                .duration();
        if (!limit.isPositive()) {
            return;
        }
        UnitProcesses now = query(before.unit());
        if (!restarted && (now.inactive() || now.invocation().equals(before.invocation()))) {
            return;
        }
        String name = before.unit().name();
        if (now.presence() == UnitProcesses.Presence.CGROUP_ONLY) {
            host().reportProgress("%s has no main PID; watching its processes for %s (%s)"
                    .formatted(name, DurationText.print(limit), RestartWatch.VARIABLE));
        }
        TimeSource.Stopwatch watch = control.time().stopwatch();
        while (now.presence() == UnitProcesses.Presence.CGROUP_ONLY
                && watch.elapsed().compareTo(limit) < 0) {
            control.time().pause(POLL_INTERVAL);
            now = query(before.unit());
        }
        if (now.presence() == UnitProcesses.Presence.NONE) {
            throw Failure.of(Failure.Kind.FAILED, name + " has no process after its restart")
                    .why("it had processes before, and the new ones have exited")
                    .help("check the service's log and journalctl -u %s; if it is meant to exit, set %s=0s"
                            .formatted(name, RestartWatch.VARIABLE));
        }
    }

    private Optional<HadProcesses> lastSeenRunning(Disruption.Unit unit) {
        return log.changesOn(ready.on()).reversed().stream()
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
                || act.effects(InferredEffects.class).anyMatch(InferredEffects::detached);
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

    private UnitProcesses query(Disruption.Unit unit) throws Failure, InterruptedException {
        return UnitProcesses.query(host(), unit);
    }

    private HostAccess host() throws Failure, InterruptedException {
        return services.play().host(services.place(), ready.on(), ready.privileges());
    }
}
