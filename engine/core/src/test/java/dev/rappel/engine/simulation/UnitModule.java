package dev.rappel.engine.simulation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.simulation.SimulatedCluster.Verb;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Models {@code systemd}. The state {@code current} is {@code started} with {@code reads}. */
final class UnitModule extends SimulatedModule<UnitModule.Arguments, UnitModule.Status>
        implements UnitController<UnitModule.Arguments, UnitModule.Status> {
    record Arguments(String task, String state) {}

    /** @param invocation 0 if the member is down */
    record Status(int invocation, boolean outdated) {
        static final Status DOWN = new Status(0, false);
        static final Status STARTED = new Status(Integer.MAX_VALUE, false);

        boolean isRunning() {
            return invocation != 0;
        }
    }

    UnitModule() {
        super("unit", Arguments.class);
    }

    @Override
    public ObservationMethod<Status> observe(ModuleCall<Arguments> call) {
        return observation(Verb.STATUS.script(call.args().task()), reply -> {
            String[] words = reply.out().split(" ", 2);
            return new Status(Integer.parseInt(words[0]), Boolean.parseBoolean(words[1]));
        });
    }

    @Override
    public Status predict(Status observed, ModuleCall<Arguments> call, List<Act> earlier) {
        Status status = observed;
        for (Effect effect :
                earlier.stream().flatMap(act -> act.effects().stream()).toList()) {
            if (effect instanceof Running(boolean running)) {
                status = running ? Status.STARTED : Status.DOWN;
            } else if (effect instanceof Written written && HostState.SERVICE_FILES.contains(written.path())) {
                status = new Status(status.invocation(), true);
            }
        }
        return status;
    }

    @Override
    public Change<Status> diff(Status status, ModuleCall<Arguments> call) {
        String wanted = call.args().state();
        if (wanted.equals("stopped")) {
            return status.isRunning() ? job(call, Verb.STOP) : new Change.None<>();
        }
        if (!status.isRunning()) {
            return call.done().isPresent()
                    ? new Change.Blocked<>("the member has exited since it was started", "", Change.Lifted.BY_ACTS)
                    : job(call, Verb.START);
        }
        boolean restarts =
                wanted.equals("restarted") ? call.done().isEmpty() : wanted.equals("current") && status.outdated();
        return restarts ? job(call, Verb.RESTART) : new Change.None<>();
    }

    private static Change<Status> job(ModuleCall<Arguments> call, Verb verb) {
        Effect declared = switch (verb) {
            case STOP -> new Disruption(SimulatedGuard.UNIT, Disruption.Extent.LASTING);
            case RESTART -> new Disruption(SimulatedGuard.UNIT, Disruption.Extent.TEMPORARY);
            default -> new ServiceStart(SimulatedGuard.UNIT);
        };
        Act act = Act.quiet(
                        verb == Verb.START ? Act.Kind.CHANGE : Act.Kind.INTERRUPT,
                        SimulatedGuard.UNIT.name(),
                        verb.name(),
                        verb.step(call.args().task()))
                .withAddedEffects(List.of(declared, new Running(verb != Verb.STOP)));
        return change(act, verb == Verb.STOP ? Status.DOWN : Status.STARTED);
    }

    @Override
    public boolean changesAnything(ModuleCall<Arguments> call, List<Act> acts) {
        return !acts.isEmpty();
    }

    @Override
    public List<String> startedUnits(ModuleCall<Arguments> call) {
        return call.args().state().equals("stopped") ? List.of() : List.of(SimulatedGuard.UNIT.name());
    }

    @Override
    public Optional<String> runningInvocation(Status status) {
        return Optional.of(String.valueOf(status.invocation())).filter(_ -> status.isRunning());
    }

    @Override
    public boolean mayDisrupt(Map<String, String> arguments) {
        return true;
    }

    @Override
    public Optional<ServiceInstance> service(Status status, ModuleCall<Arguments> call) {
        Map<String, String> properties = Map.of("MainPID", "7", "InvocationID", String.valueOf(status.invocation()));
        return status.isRunning() && !call.args().state().equals("stopped")
                ? Optional.of(
                        ServiceInstance.ofUnit(SimulatedGuard.UNIT.name(), name -> properties.getOrDefault(name, "")))
                : Optional.empty();
    }

    @Override
    public Undo undo(Status before, ModuleCall<Arguments> call, Change.Some<Status> change) {
        return new Undo.Steps(
                List.of(),
                List.of(Verb.RESTORE_SERVICE.step(
                        call.args().task(), SimulatedCluster.invocationId(before.invocation()))));
    }
}
