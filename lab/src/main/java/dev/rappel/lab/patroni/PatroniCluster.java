package dev.rappel.lab.patroni;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.LocalCommand;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Creates a Patroni cluster with the scope {@code pg}, whose members are named after their hosts. */
public final class PatroniCluster {
    private static final Duration PACKAGE_TIMEOUT = Duration.ofMinutes(15);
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
        if (!host.exec("command -v patroni").ok()) {
            Path archive = packages(host, step);
            step.now("installing the packages");
            expect(
                    "install Patroni on " + host.name(),
                    host.script(script("install.sh")).input(archive).within(PACKAGE_TIMEOUT));
        }
    }

    /** Returns the cached archive of the packages that the host lacks, which depend on those that it has. */
    private static synchronized Path packages(LabHost host, ProgressListener.Step step)
            throws Failure, InterruptedException {
        String installed = expect("list the packages of " + host.name(), host.script("dpkg-query -W | sha256sum"))
                .out()
                .substring(0, 12);
        Path archive = CacheDirectory.ofThisUser().root().resolve("patroni").resolve("debs-" + installed + ".tar");
        if (!Files.exists(archive)) {
            step.now("downloading the packages (once)");
            expect(
                    "download Patroni and PostgreSQL",
                    LocalCommand.of("sh", "-c", script("download.sh"), "sh", host.container(), archive.toString())
                            .within(PACKAGE_TIMEOUT));
        }
        return archive;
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
        try (InputStream in = PatroniCluster.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
