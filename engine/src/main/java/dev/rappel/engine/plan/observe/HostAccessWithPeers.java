package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.OutputListener;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Access to a host and to the other hosts of its partition. */
public class HostAccessWithPeers implements HostAccess {
    private final HostAccess host;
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
        this.host = host;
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
    public String name() {
        return host.name();
    }

    @Override
    public ScriptResult run(Script script) throws Failure, InterruptedException {
        return host.run(script);
    }

    @Override
    public boolean isLocal() throws Failure, InterruptedException {
        return host.isLocal();
    }

    @Override
    public ScriptResult run(Script script, OutputListener listener) throws Failure, InterruptedException {
        return host.run(script, listener);
    }

    @Override
    public void observeAll(List<Script> scripts, Consumer<ScriptResult> replies) throws Failure, InterruptedException {
        host.observeAll(scripts, replies);
    }

    @Override
    public ScriptResult pipe(String commandLine, ByteChannel peer, Duration deadline)
            throws Failure, InterruptedException {
        return host.pipe(commandLine, peer, deadline);
    }

    @Override
    public void upload(Upload upload) throws Failure, InterruptedException {
        host.upload(upload);
    }

    @Override
    public Optional<byte[]> read(String path, long limit) throws Failure, InterruptedException {
        return host.read(path, limit);
    }

    @Override
    public ByteChannel connect(String address, int port, Duration deadline) throws Failure, InterruptedException {
        return host.connect(address, port, deadline);
    }

    @Override
    public ConnectionCache connectionCache() throws Failure, InterruptedException {
        return host.connectionCache();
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

    @Override
    public void prefetch(List<Script> scripts, List<String> files) throws Failure, InterruptedException {
        host.prefetch(scripts, files);
    }

    @Override
    public void prefetchAfter(Step step, List<Script> scripts) {
        host.prefetchAfter(step, scripts);
    }

    @Override
    public <T> T share(Object question, Duration lifetime, Parallel.Piece<T> ask) throws Failure, InterruptedException {
        return host.share(question, lifetime, ask);
    }

    @Override
    public void logInAgain() throws Failure, InterruptedException {
        host.logInAgain();
    }

    @Override
    public void expireObservations() {
        host.expireObservations();
    }
}
