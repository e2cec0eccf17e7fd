package dev.rappel.modules.etcd;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.RunningLab;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** A real cluster on hosts of a lab, reached over SSH with root's rights as a run would. */
final class TestCluster {
    private static final ProgressListener QUIET = what -> new ProgressListener.Step() {
        @Override
        public void done() {}

        @Override
        public void done(String outcome) {}
    };

    private final LabLifecycle labs = LabLifecycle.ofThisUser();
    private final String name;
    private final RunningLab lab;
    private final HostConnections links;
    private final List<HostAccess> hosts = new ArrayList<>();
    private final Map<String, BackgroundTask> besides = new HashMap<>();

    TestCluster(String name, ClusterSpec spec) throws Failure, InterruptedException {
        this.name = name;
        labs.down(name, QUIET); // what a killed run left
        lab = labs.up(LabSpec.of(name, HostOptions.standard(), spec), QUIET);
        String config = lab.hosts().directory().sshConfig().toString();
        links = HostConnections.open(
                lab.hosts().targets().stream()
                        .map(h -> SshTarget.of(h.name(), h.name()).withArguments(List.of("-F", config)))
                        .toList(),
                KeyPassphraseSource.NONE);
        for (LabHost host : lab.hosts().targets()) {
            hosts.add(new Together(links.to(host.name(), RunAs.of("root"))));
        }
    }

    List<HostAccess> hosts() {
        return List.copyOf(hosts);
    }

    /** The background task that a module started. */
    BackgroundTask beside(String name) {
        return Objects.requireNonNull(besides.get(name), name);
    }

    RunningLab lab() {
        return lab;
    }

    LabHost machine(String host) throws Failure, InterruptedException {
        return lab.hosts().host(host);
    }

    void close() throws Failure, InterruptedException {
        links.close();
        labs.down(name, QUIET);
    }

    /** One host of the cluster, which knows the others. */
    private final class Together implements HostAccess {
        private final HostAccess host;

        Together(HostAccess host) {
            this.host = host;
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
        public void upload(Upload upload) throws Failure, InterruptedException {
            host.upload(upload);
        }

        @Override
        public Optional<byte[]> read(String path, long limit) throws Failure, InterruptedException {
            return host.read(path, limit);
        }

        @Override
        public ConnectionCache connectionCache() throws Failure, InterruptedException {
            return host.connectionCache();
        }

        @Override
        public ByteChannel connect(String address, int port, Duration deadline) throws Failure, InterruptedException {
            return host.connect(address, port, deadline);
        }

        @Override
        public List<HostAccess> partitionHosts() {
            return hosts;
        }

        @Override
        public void startBackground(String name, Supplier<BackgroundTask> start) {
            besides.computeIfAbsent(name, _ -> start.get());
        }
    }
}
