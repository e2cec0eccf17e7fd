package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.ForwardingHost;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Silences;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.Optional;

/** Host access that looks up the connection for every operation, so that a lost one is re-established. */
public final class ReconnectingHost extends ForwardingHost {
    private final Hosts hosts;
    private final RunAs privileges;

    public ReconnectingHost(Hosts hosts, String name, RunAs privileges) {
        super(new Unconnected(name, privileges, hosts));
        this.hosts = hosts;
        this.privileges = privileges;
    }

    @Override
    protected HostAccess connected() throws Failure, InterruptedException {
        return hosts.to(name(), privileges);
    }

    /** What a host offers without a connection. */
    private record Unconnected(String name, RunAs privileges, Hosts hosts) implements HostAccess {
        @Override
        public <T> T share(Object question, Duration lifetime, Parallel.Piece<T> ask)
                throws Failure, InterruptedException {
            return hosts.observations().share(privileges, question, lifetime, ask);
        }

        @Override
        public Silences silences() {
            return hosts.observations().silences();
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

        @Override
        public ScriptResult run(Script script) throws Failure {
            throw notConnected();
        }

        @Override
        public void upload(Upload upload) throws Failure {
            throw notConnected();
        }

        @Override
        public Optional<byte[]> read(String path, long limit) throws Failure {
            throw notConnected();
        }

        @Override
        public ByteChannel connect(String address, int port, Duration deadline) throws Failure {
            throw notConnected();
        }

        @Override
        public ConnectionCache connectionCache() throws Failure {
            throw notConnected();
        }

        private Failure notConnected() {
            return Failure.of(Failure.Kind.UNREACHABLE, "there is no connection to " + name);
        }
    }
}
