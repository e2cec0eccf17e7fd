package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.HostIdentity;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;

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
                .map(names, this::on).stream().flatMap(List::stream).toList();
    }

    /** Returns the identities on one host, skipping services that do not respond. */
    public List<HostIdentity> on(String host) throws InterruptedException {
        List<HostIdentity> identities = new ArrayList<>();
        for (CallResolver.Client client : calls.clients(inventory.host(host).orElseThrow())) {
            try {
                identities.add(new HostIdentity(host, client.service().identify(hosts.to(host, client.privileges()))));
            } catch (Failure unavailable) {
                // Whether the service must be up is for the tasks and guards to decide.
            }
        }
        return identities;
    }
}
