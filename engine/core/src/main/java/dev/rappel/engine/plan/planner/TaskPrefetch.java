package dev.rappel.engine.plan.planner;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Prefetches the observations for a play's next tasks. Planning is read-only, so a host's observations are
 * independent and can be sent in one round trip. If an earlier task sets a value that changes an observation, that
 * observation is run separately.
 */
final class TaskPrefetch implements AutoCloseable {
    /**
     * The number of tasks to prefetch: enough to save most round trips, and few enough that the
     * results of many hosts fit in memory.
     */
    static final int TASKS = 20;

    private final Map<String, PrefetchedHost> hosts = new LinkedHashMap<>();
    private final Thread fetcher;

    /**
     * Starts the prefetch.
     *
     * @param hosts the hosts, in the order in which they will be needed
     * @param tasks the next tasks
     * @param forks how many hosts are observed in parallel
     */
    TaskPrefetch(List<PrefetchedHost> hosts, Play play, List<Task> tasks, CallResolver calls, Hosts access, int forks) {
        // Skip run_once tasks, which would otherwise be observed on every host, and rescue tasks, which are not
        // observed.
        List<Task> perHost = tasks.stream()
                .filter(t -> !t.runOnce() && !play.runsOnlyOnFailure(t))
                .toList();
        if (perHost.size() > 1) {
            hosts.forEach(host -> this.hosts.put(host.name(), host));
        }
        fetcher = Threads.start("prefetch", () -> prefetch(forks, one -> one.prefetch(play, perHost, calls, access)));
    }

    private interface HostAction {
        void at(PrefetchedHost host) throws InterruptedException;
    }

    private void prefetch(int forks, HostAction action) {
        try {
            List<PrefetchedHost> all = List.copyOf(hosts.values());
            var _ = new Parallel(forks).each(all, host -> {
                action.at(host);
                return true;
            });
        } catch (InterruptedException | RuntimeException e) {
            // Either planning has finished, or the affected task will hit the same error itself.
        }
    }

    /** Returns a host's prefetched observations, which may be empty. */
    PrefetchedHost at(Host host) {
        PrefetchedHost prefetched = hosts.get(host.name());
        return prefetched == null ? PrefetchedHost.empty(host) : prefetched;
    }

    @Override
    public void close() {
        fetcher.interrupt();
        hosts.values().forEach(PrefetchedHost::discard);
    }
}
