package dev.rappel.lab.patroni;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.DebianPackages;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Creates a Patroni cluster with the scope {@code pg}, whose members are named after their hosts. */
public final class PatroniCluster {
    private static final DebianPackages PACKAGES =
            new DebianPackages("patroni", List.of("patroni", "python3-etcd", "postgresql"));
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(3);

    private PatroniCluster() {}

    /** Whether a cluster was created on this host. */
    public static boolean runsOn(LabHost host) {
        return Files.exists(marker(host));
    }

    /**
     * Creates an empty cluster, and returns when the first host is the primary and the others stream from it.
     *
     * @param etcd the client URLs of an etcd cluster that has no keys of an earlier Patroni cluster
     */
    public static void install(List<LabHost> hosts, List<URI> etcd, ProgressListener progress)
            throws Failure, InterruptedException {
        try (ProgressListener.Step step = progress.start("Patroni and PostgreSQL")) {
            String addresses = etcd.stream().map(URI::getAuthority).collect(Collectors.joining(","));
            Parallel.untilFailure(hosts, host -> {
                installPackages(host, step);
                return expect(
                        "configure Patroni on " + host.name(),
                        host.script(
                                script("configure.sh"),
                                host.name(),
                                host.address(),
                                etcd.getFirst().getScheme(),
                                addresses));
            });
            step.now("waiting for the primary");
            start(hosts.getFirst(), "primary");
            step.now("waiting for the replicas");
            Parallel.untilFailure(hosts.subList(1, hosts.size()), host -> start(host, "replica"));
            step.done("primary on " + hosts.getFirst().name());
        }
    }

    private static void installPackages(LabHost host, ProgressListener.Step step) throws Failure, InterruptedException {
        host.putText("create_main_cluster = false\n", "/etc/postgresql-common/createcluster.conf", "0644", "root:root");
        PACKAGES.install(host, step);
    }

    private static Path start(LabHost host, String role) throws Failure, InterruptedException {
        expect(
                "start Patroni on " + host.name(),
                host.script(script("start.sh"), host.address(), role, Long.toString(STARTUP_TIMEOUT.toSeconds()))
                        .within(STARTUP_TIMEOUT.plusMinutes(1)));
        try {
            return Files.write(marker(host), new byte[0]);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot write " + marker(host))
                    .cause(e);
        }
    }

    private static Path marker(LabHost host) {
        return host.directory().path().resolve("patroni-" + host.name());
    }

    private static LocalCommand.Result expect(String action, LocalCommand command)
            throws Failure, InterruptedException {
        LocalCommand.Result result = command.run();
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot " + action).evidence(result.lastLines(15));
        }
        return result;
    }

    private static String script(String name) {
        return ShellResource.text(PatroniCluster.class, name);
    }
}
