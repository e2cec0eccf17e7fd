package dev.rappel.engine.plan.planner;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds out during planning which inventory hosts are one machine. That takes a round trip, so a host is queried only
 * once the plan has acts. Thread-safe.
 */
final class Machines {
    private final Hosts hosts;
    private final Parallel parallel;
    private final Map<String, String> ids = new ConcurrentHashMap<>();

    Machines(Hosts hosts, Parallel parallel, List<String> unreachable) {
        this.hosts = hosts;
        this.parallel = parallel;
        unreachable.forEach(host -> ids.put(host, host));
    }

    /** Returns a value that is equal for all names of the host's machine. */
    String identify(String host) throws InterruptedException {
        if (!ids.containsKey(host)) {
            try {
                ids.putIfAbsent(host, hosts.machineId(host));
            } catch (Failure _) {
                ids.putIfAbsent(host, host); // The tasks that need the host report the failure.
            }
        }
        return of(host);
    }

    void identifyAll(List<String> names) throws InterruptedException {
        var _ = parallel.each(
                names.stream().filter(name -> !ids.containsKey(name)).distinct().toList(), this::identify);
    }

    /** Like {@link #identify}, but takes a host that has not been queried for a machine of its own. */
    String of(String host) {
        return ids.getOrDefault(host, host);
    }
}
