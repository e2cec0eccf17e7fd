package dev.rappel.engine.run.task;

import dev.rappel.engine.host.Liveness;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Observes the services of a change again: a unit through systemd, and any other process through the change's module. */
record ServiceQuery(RunControl control, RunHosts hosts, Guards guards) {
    /**
     * @param now the present instance; only meaningful if the service runs
     * @param failure describes what is wrong; only meaningful if the service is not up
     */
    record Finding(ServiceInstance before, Liveness liveness, ServiceInstance now, Failure failure) {}

    List<Finding> observe(Entry change, List<ServiceInstance> services) throws Failure, InterruptedException {
        List<String> units =
                services.stream().flatMap(service -> service.unit().stream()).toList();
        List<Finding> findings = new ArrayList<>();
        if (!units.isEmpty()) {
            var statuses = RunHosts.retryOnce(() -> UnitStatus.query(hosts.open(change), units));
            services.forEach(service ->
                    service.unit().map(statuses::get).ifPresent(now -> findings.add(ofUnit(change, service, now))));
        }
        for (ServiceInstance service : services) {
            Optional<CallResolution.Ready<?, ?>> call =
                    service.unit().isEmpty() ? guards.callOf(change) : Optional.empty();
            if (call.isPresent()) {
                findings.add(ofProcess(change, service, call.get()));
            }
        }
        return findings;
    }

    private static Finding ofUnit(Entry change, ServiceInstance before, UnitStatus status) {
        Liveness liveness = Liveness.of(before, status);
        ServiceInstance now = before.needsProcess() ? status.instance().needingProcess() : status.instance();
        return new Finding(before, liveness, now, status.failure(hasStopped(change, before), liveness));
    }

    private <A extends Record, S> Finding ofProcess(
            Entry change, ServiceInstance before, CallResolution.Ready<A, S> ready)
            throws Failure, InterruptedException {
        ModuleCall<A> call = ready.call().done(change.progress().done().orElseGet(ModuleCall::nothing));
        control.expireObservations(); // a module may share its answers
        S state = RunHosts.retryOnce(
                () -> HostObserver.at(() -> hosts.open(change), ready.module().observe(call)));
        Optional<String> process = ready.module().process(state, call);
        String found = process.map(name -> name + " is running instead").orElse("no process is running now");
        Failure failure = Failure.of(Failure.Kind.FAILED, hasStopped(change, before));
        return new Finding(
                before,
                Liveness.of(before, UnitStatus.ofProcess(process)),
                process.map(ServiceInstance::ofProcess).orElse(before),
                ready.module().diff(state, call) instanceof Change.Blocked<S> blocked
                        ? failure.why(found + "; " + blocked.why()).help(blocked.help())
                        : failure.why(found));
    }

    private static String hasStopped(Entry change, ServiceInstance service) {
        return change.place().title() + ": " + service.name() + " has stopped since it was started";
    }
}
