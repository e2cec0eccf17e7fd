package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ForwardingHost;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;

/** Access to a host and to the other hosts of its partition. */
public class HostAccessWithPeers extends ForwardingHost {
    private final Peers peers;
    private final HostAccess clock;

    /** Supplies the hosts of a partition; they are connected lazily. */
    @FunctionalInterface
    public interface Peers {
        List<HostAccess> hosts();
    }

    public HostAccessWithPeers(HostAccess host, Peers peers) {
        this(host, peers, host);
    }

    /** @param clock the host whose clock this one reads and sleeps on */
    private HostAccessWithPeers(HostAccess host, Peers peers, HostAccess clock) {
        super(host);
        this.peers = peers;
        this.clock = clock;
    }

    /** Returns access to a host that is a partition by itself, and that can reach all others as excluded hosts. */
    public static HostAccess alone(HostAccess host, Hosts hosts, RunAs privileges) {
        return new HostAccessWithPeers(host, () -> partitionHosts(hosts, List.of(host.name()), privileges));
    }

    /** Returns access to each host of a partition, each with the same peers. */
    public static List<HostAccess> partitionHosts(Hosts hosts, List<String> names, RunAs privileges) {
        return names.stream()
                .<HostAccess>map(name ->
                        new HostAccessWithPeers(
                                new ReconnectingHost(hosts, name, privileges),
                                () -> partitionHosts(hosts, names, privileges)) {
                            @Override
                            public HostAccess excludedHost(String excluded, Duration connectTimeout)
                                    throws Failure, InterruptedException {
                                return hosts.to(excluded, privileges, connectTimeout);
                            }
                        })
                .toList();
    }

    @Override
    public List<HostAccess> partitionHosts() {
        return peers.hosts().stream()
                .<HostAccess>map(peer -> new HostAccessWithPeers(peer, peers, this))
                .toList();
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        clock.pause(time);
    }

    @Override
    public Duration monotonicTime() {
        return clock.monotonicTime();
    }

    @Override
    public HostAccess excludedHost(String name, Duration connectTimeout) throws Failure, InterruptedException {
        // The peers have the run's connections and the task's user.
        return peers.hosts().getFirst().excludedHost(name, connectTimeout);
    }
}
