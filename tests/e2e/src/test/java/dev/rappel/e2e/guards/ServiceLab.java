package dev.rappel.e2e.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.host.DebianPackages;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Three plain hosts, {@code host1} to {@code host3}, on which a test installs a clustered service. With
 * {@code -Dlab.keep} the lab stays up after the tests, and the next run with that option reuses it.
 */
final class ServiceLab {
    private static final boolean KEEP = System.getProperty("lab.keep") != null;
    private static final CacheDirectory CACHE = CacheDirectory.ofThisUser();
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final DockerCli docker;
    private final LabHosts hosts;

    private ServiceLab(DockerCli docker, LabHosts hosts) {
        this.docker = docker;
        this.hosts = hosts;
    }

    static ServiceLab up(String name) throws Failure, InterruptedException {
        DockerCli docker = DockerCli.ready(CACHE, ProgressListener.NO_OP);
        Optional<LabHosts> kept = KEEP ? LabHosts.of(docker, CACHE, name) : Optional.empty();
        if (kept.isPresent()) {
            return new ServiceLab(docker, kept.get());
        }
        LabHosts.down(docker, CACHE, name, ProgressListener.NO_OP);
        List<HostSpec> specs = Stream.of("host1", "host2", "host3")
                .map(host -> new HostSpec(host, HostOptions.standard()))
                .toList();
        return new ServiceLab(docker, LabHosts.up(docker, CACHE, name, specs, ProgressListener.NO_OP));
    }

    void down() throws Failure, InterruptedException {
        if (!KEEP) {
            LabHosts.down(docker, CACHE, hosts.directory().lab(), ProgressListener.NO_OP);
        }
    }

    List<LabHost> hosts() {
        return hosts.all();
    }

    /** Returns a local directory that is deleted with the lab. */
    Path directory() {
        return hosts.directory().path();
    }

    Path sshConfig() {
        return hosts.directory().sshConfig();
    }

    /** Installs Debian's packages on all hosts, unless they have the command. */
    void installPackages(String command, String... packages) throws Exception {
        try (var step = ProgressListener.NO_OP.start("installing " + command)) {
            Parallel.untilFailure(hosts(), host -> {
                new DebianPackages(command, List.of(packages)).install(host, step);
                return host;
            });
        }
    }

    /**
     * Writes {@code ca.pem}, {@code cert.pem} and {@code key.pem} (PKCS#8) to a directory on each host. The certificate
     * is valid for a client, and for a server under the host's name, its address and localhost.
     */
    void installCertificates(String remoteDirectory, String owner) throws Exception {
        CertificateAuthority ca = CertificateAuthority.create(
                Files.createDirectories(directory().resolve("pki")), KeyFormat.PKCS8, Clock.systemUTC());
        for (LabHost host : hosts()) {
            CertificateAuthority.Identity identity =
                    ca.issue(host.name(), List.of(host.name(), host.address(), "localhost", "127.0.0.1"), ca.newKey());
            host.putText(ca.caText(), remoteDirectory + "/ca.pem", "0644", owner);
            host.putText(identity.certificate(), remoteDirectory + "/cert.pem", "0644", owner);
            host.putText(identity.key(), remoteDirectory + "/key.pem", "0600", owner);
        }
    }

    /**
     * Builds the command line of a {@code bash -eu} script for a host. The script has the host's number in {@code $N},
     * its address in {@code $ADDRESS}, and all addresses in {@code $HOST1} to {@code $HOST3}.
     */
    List<String> commandLine(LabHost host, String script, String... arguments) {
        List<String> words =
                new ArrayList<>(List.of("env", "N=" + (hosts().indexOf(host) + 1), "ADDRESS=" + host.address()));
        for (int i = 0; i < hosts().size(); i++) {
            words.add("HOST" + (i + 1) + "=" + hosts().get(i).address());
        }
        words.addAll(List.of("bash", "-euc", script, "bash"));
        words.addAll(List.of(arguments));
        return words;
    }

    /** Runs a {@linkplain #commandLine script} as root. */
    LocalCommand.Result tryExec(LabHost host, String script, String... arguments) throws Failure, InterruptedException {
        return host.script("exec \"$@\"", commandLine(host, script, arguments).toArray(String[]::new))
                .within(TIMEOUT)
                .run();
    }

    /** Runs a {@linkplain #commandLine script} as root, asserts that it succeeds, and returns its output. */
    String exec(LabHost host, String script, String... arguments) throws Failure, InterruptedException {
        LocalCommand.Result result = tryExec(host, script, arguments);
        assertThat(result.status())
                .as("%s on %s:%n%s%s", script, host.name(), result.out(), result.err())
                .isZero();
        return result.out().strip();
    }

    /** Like {@link #exec}, on all hosts at once. */
    List<String> execEverywhere(String script, String... arguments) throws Exception {
        return Parallel.untilFailure(hosts(), host -> exec(host, script, arguments));
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("deadline for " + what).isLessThan(end);
            Thread.sleep(1000);
        }
    }
}
