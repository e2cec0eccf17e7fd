package dev.rappel.lab.host;

import com.github.dockerjava.api.model.Capability;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.lifecycle.Startable;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * Independent hosts with systemd and sshd, which Testcontainers starts from the lab's image. In a static
 * {@code @Container} field, they are shared by the tests of a class. Hosts that must reach each other need a lab.
 */
public final class SshdContainers implements Startable {
    private static final Duration BOOT_TIMEOUT = Duration.ofSeconds(90);

    private final LabDirectory directory;
    private final List<HostSpec> specs;
    private final Map<HostSpec, GenericContainer<?>> containers = new LinkedHashMap<>();
    private final Map<String, LabHost> hosts = new LinkedHashMap<>();

    /** @param name the same in every build, so that the next one removes what a killed one left */
    public SshdContainers(String name, HostSpec... specs) {
        this.directory = new LabDirectory(
                name, CacheDirectory.ofThisUser().root().resolve("tests").resolve(name));
        this.specs = List.of(specs);
    }

    public LabHost host(String name) {
        return Objects.requireNonNull(hosts.get(name), name);
    }

    public List<LabHost> all() {
        return List.copyOf(hosts.values());
    }

    /** Opens the engine's connections to all hosts, as their login users. */
    public HostConnections connect() {
        List<String> arguments = List.of("-F", directory.sshConfig().toString());
        return HostConnections.open(
                hosts.keySet().stream()
                        .map(name -> SshTarget.of(name, name).withArguments(arguments))
                        .toList(),
                KeyPassphraseSource.NONE);
    }

    @Override
    public void start() {
        try {
            boot(DockerCli.ready(ProgressListener.NO_OP));
        } catch (Failure | InterruptedException | RuntimeException e) {
            stop();
            throw new IllegalStateException("cannot start the hosts of " + directory.lab(), e);
        }
    }

    @Override
    public void stop() {
        containers.values().forEach(GenericContainer::stop);
        try {
            directory.delete();
        } catch (Failure | InterruptedException e) {
            throw new IllegalStateException("cannot delete " + directory.path(), e);
        }
    }

    private void boot(DockerCli docker) throws Failure, InterruptedException {
        String image = HostImage.ready(docker, docker.cache(), ProgressListener.NO_OP);
        directory.make();
        directory.keyPair(directory.key(), "ed25519", directory.lab());
        for (HostSpec spec : specs) {
            docker.command("rm", "-f", "-v", LabHost.containerFor(directory.lab(), spec.name()))
                    .run();
            // Only a host behind a jump host needs the gateway's address.
            FirstBootFiles.make(directory, spec.name(), FirstBootScript.script(spec.options(), ""));
            containers.put(spec, container(image, spec));
        }
        Startables.deepStart(containers.values()).join();
        containers.forEach((spec, container) -> {
            String address = container
                    .getContainerInfo()
                    .getNetworkSettings()
                    .getNetworks()
                    .values()
                    .iterator()
                    .next()
                    .getIpAddress();
            HostOptions options = spec.options();
            hosts.put(
                    spec.name(),
                    new LabHost(docker, directory, spec.name(), address, options.sshPort(), options.user(), false));
        });
        SshClientFiles.write(directory, all());
        for (LabHost host : all()) {
            host.awaitSsh(BOOT_TIMEOUT);
        }
    }

    private GenericContainer<?> container(String image, HostSpec spec) {
        GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(image));
        container
                .withImagePullPolicy(_ -> false)
                .withCreateContainerCmdModifier(create -> {
                    create.withName(LabHost.containerFor(directory.lab(), spec.name()))
                            .withHostName(spec.name());
                    Objects.requireNonNull(create.getHostConfig())
                            .withCapAdd(HostContainer.CAPABILITIES.stream()
                                    .map(Capability::valueOf)
                                    .toArray(Capability[]::new))
                            .withSecurityOpts(HostContainer.SECURITY_OPTIONS)
                            .withCgroupnsMode("private");
                })
                .withEnv("container", "docker")
                .withTmpFs(HostContainer.tmpfs(spec.options()))
                .withCopyFileToContainer(MountableFile.forHostPath(directory.seed(spec.name())), "/etc/rappel-lab")
                .waitingFor(Wait.forSuccessfulCommand("systemctl is-system-running | grep -qE 'running|degraded'")
                        .withStartupTimeout(BOOT_TIMEOUT));
        return container;
    }
}
