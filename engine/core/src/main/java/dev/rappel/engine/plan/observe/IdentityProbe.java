package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.plan.HostIdentity;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Queries which service instance, such as a specific cluster, each host belongs to, using the {@link ServiceClient}s
 * of its tasks.
 */
public record IdentityProbe(Inventory inventory, CallResolver calls, Hosts hosts) {
    /**
     * Returns the service identities to record in a plan of these plays, or an empty list if the plan changes
     * nothing.
     */
    public List<HostIdentity> of(List<PlayPlan> plays, int forks) throws Failure, InterruptedException {
        boolean mayChange = plays.stream()
                .flatMap(play -> play.tasks().stream())
                .flatMap(task -> task.hostPlans().stream())
                .flatMap(hostPlan -> hostPlan.iterations().stream())
                .anyMatch(PlannedOutcome::mayChange);
        if (!mayChange) {
            return List.of();
        }
        List<String> names = plays.stream()
                .flatMap(play -> play.hosts().stream())
                .distinct()
                .sorted()
                .toList();
        return new Parallel(forks)
                .map(names, host -> on(host, true)).stream()
                        .flatMap(List::stream)
                        .toList();
    }

    /** Returns the identities on one host without its machine, skipping services that do not respond. */
    public List<HostIdentity> on(String host) throws InterruptedException {
        return on(host, false);
    }

    private List<HostIdentity> on(String host, boolean withMachine) throws InterruptedException {
        List<HostIdentity> identities = new ArrayList<>();
        for (CallResolver.Client client : calls.clients(inventory.host(host).orElseThrow())) {
            try {
                HostAccess access = hosts.to(host, client.privileges());
                identities.add(new HostIdentity(
                        host,
                        client.service().identify(access),
                        withMachine ? machine(client.service(), access) : Optional.empty()));
            } catch (Failure unavailable) {
                // Whether the service must be up is for the tasks and guards to decide.
            }
        }
        return identities;
    }

    private static Optional<MachineIdentity> machine(ServiceClient service, HostAccess host)
            throws InterruptedException {
        try {
            return service.machine(host).map(MachineIdentity::digested);
        } catch (Failure unknown) {
            return Optional.empty(); // The service's ID still binds the plan.
        }
    }
}
