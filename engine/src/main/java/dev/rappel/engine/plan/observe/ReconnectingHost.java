package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Host access that looks up the connection for every operation, so that a lost one is
 * re-established.
 */
public final class ReconnectingHost implements HostAccess {
    private final Hosts hosts;
    private final String name;
    private final RunAs privileges;

    public ReconnectingHost(Hosts hosts, String name, RunAs privileges) {
        this.hosts = hosts;
        this.name = name;
        this.privileges = privileges;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ScriptResult run(Script script) throws Failure, InterruptedException {
        return hosts.to(name, privileges).run(script);
    }

    @Override
    public boolean isLocal() throws Failure, InterruptedException {
        return hosts.to(name, privileges).isLocal();
    }

    @Override
    public ScriptResult pipe(String commandLine, ByteChannel peer, Duration deadline)
            throws Failure, InterruptedException {
        return hosts.to(name, privileges).pipe(commandLine, peer, deadline);
    }

    @Override
    public void upload(Upload upload) throws Failure, InterruptedException {
        hosts.to(name, privileges).upload(upload);
    }

    @Override
    public Optional<byte[]> read(String path, long limit) throws Failure, InterruptedException {
        return hosts.to(name, privileges).read(path, limit);
    }

    @Override
    public ByteChannel connect(String address, int port, Duration deadline) throws Failure, InterruptedException {
        return hosts.to(name, privileges).connect(address, port, deadline);
    }

    @Override
    public ConnectionCache connectionCache() throws Failure, InterruptedException {
        return hosts.to(name, privileges).connectionCache();
    }

    @Override
    public void prefetch(List<Script> scripts, List<String> files) throws Failure, InterruptedException {
        hosts.to(name, privileges).prefetch(scripts, files);
    }

    @Override
    public <T> T share(Object question, Duration lifetime, Parallel.Piece<T> ask) throws Failure, InterruptedException {
        return hosts.observations().share(privileges, question, lifetime, ask);
    }

    @Override
    public void logInAgain() throws Failure, InterruptedException {
        hosts.to(name, privileges).logInAgain();
    }

    @Override
    public void expireObservations() {
        hosts.observations().expire();
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        HostAccess.super.pause(time);
        expireObservations();
    }
}
