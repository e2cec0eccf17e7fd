package dev.rappel.lab.host;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.Cleanup;
import dev.rappel.lab.process.ProgressListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Boots the hosts of a lab, and removes everything again on failure. */
final class HostStartup {
    /** The boot timeout. A boot normally takes a second, but can take much longer on a busy machine. */
    private static final Duration BOOT_TIMEOUT = Duration.ofSeconds(90);

    /** The offset of the first host address in the subnet. Lower addresses are reserved for this machine. */
    private static final int FIRST_ADDRESS = 10;

    /** How long Docker may still start a container after the requesting client was killed. */
    private static final Duration CLEANUP_WINDOW = Duration.ofSeconds(2);

    private final DockerCli docker;
    private final CacheDirectory cache;
    private final String lab;
    private final List<HostSpec> specs;
    private final Optional<Isolation> isolation;
    private final ProgressListener progress;
    private final LabDirectory directory;
    private final String attempt = UUID.randomUUID().toString();

    HostStartup(
            DockerCli docker,
            CacheDirectory cache,
            String lab,
            List<HostSpec> specs,
            Optional<Isolation> isolation,
            ProgressListener progress) {
        this.isolation = isolation;
        this.docker = docker;
        this.cache = cache;
        this.lab = lab;
        this.progress = progress;
        this.directory = LabDirectory.of(cache, lab);
        List<HostSpec> all = new ArrayList<>();
        if (specs.stream().anyMatch(spec -> spec.options().has(HostOptions.Quirk.BEHIND_JUMP))) {
            all.add(HostSpec.standard(LabHosts.JUMP));
        }
        all.addAll(specs);
        this.specs = List.copyOf(all);
    }

    LabHosts run() throws Failure, InterruptedException {
        String image = HostImage.ready(docker, cache, progress);
        LabHosts.checkNewName(docker, lab);
        for (HostSpec spec : specs) {
            if (spec.options().disks().isPresent()) {
                spec.options().disks().get().requireTools(new LocalAptInstaller(LocalMachine.real(), cache, progress));
            }
        }
        boolean succeeded = false;
        try {
            // Creating the network claims the lab name, because Docker rejects duplicate network
            // names.
            LabNetwork network = LabNetwork.make(docker, lab, attempt, isolation);
            try (var step = progress.start("booting " + QuantityText.count(specs.size(), "host"))) {
                LabHosts hosts = boot(image, network);
                succeeded = true;
                step.done();
                return hosts;
            }
        } finally {
            if (!succeeded) {
                cleanUp();
            }
        }
    }

    /**
     * Removes everything that this attempt created. Docker completes requests even after their
     * client is killed, so resources may still appear a moment later.
     */
    private void cleanUp() throws Failure, InterruptedException {
        Cleanup.runDespiteInterrupt(() -> {
            boolean ours = false;
            long end = System.nanoTime() + CLEANUP_WINDOW.toNanos();
            do {
                ours = ours || ownsNetwork();
                if (ours && LabHosts.labs(docker).contains(lab)) {
                    LabHosts.down(docker, cache, lab, progress);
                }
                TimeUnit.MILLISECONDS.sleep(100);
            } while (System.nanoTime() < end);
        });
    }

    private boolean ownsNetwork() throws Failure, InterruptedException {
        return !docker.lines("network", "ls", "-q", "--filter", "label=" + DockerLabels.ATTEMPT + "=" + attempt)
                .isEmpty();
    }

    private LabHosts boot(String image, LabNetwork network) throws Failure, InterruptedException {
        // Delete any stale directory of a lab that Docker lost; its keys are no longer valid.
        directory.delete();
        directory.make();
        directory.keyPair(directory.key(), "ed25519", "rappel lab " + lab);
        List<LabHost> hosts = new ArrayList<>();
        List<Planned> planned = new ArrayList<>();
        for (int i = 0; i < specs.size(); i++) {
            HostSpec spec = specs.get(i);
            String address = network.subnet().address(FIRST_ADDRESS + i);
            LabHost host = new LabHost(
                    docker,
                    directory,
                    spec.name(),
                    address,
                    spec.options().sshPort(),
                    spec.options().user(),
                    spec.options().has(HostOptions.Quirk.BEHIND_JUMP));
            hosts.add(host);
            planned.add(new Planned(host, spec.options()));
        }
        Parallel.untilFailure(planned, p -> {
            seed(p, network, hosts);
            return p;
        });
        SshClientFiles.write(directory, hosts);
        Parallel.untilFailure(planned, p -> {
            HostContainer.create(p.host(), container(image, network, p, hosts));
            HostContainer.start(p.host());
            p.host().awaitBoot(BOOT_TIMEOUT);
            return p.host().behindJump() ? p.host() : ready(p.host());
        });
        // Hosts behind the jump host are reachable only once it is up.
        Parallel.untilFailure(hosts.stream().filter(LabHost::behindJump).toList(), HostStartup::ready);
        return new LabHosts(docker, directory, hosts);
    }

    private static LabHost ready(LabHost host) throws Failure, InterruptedException {
        host.awaitSsh(BOOT_TIMEOUT);
        new HostCleanState(host).capture();
        new HostDisks(host).flush();
        return host;
    }

    private record Planned(LabHost host, HostOptions options) {}

    private void seed(Planned planned, LabNetwork network, List<LabHost> hosts) throws Failure, InterruptedException {
        FirstBootFiles.make(
                directory, planned.host().name(), FirstBootScript.script(planned.options(), network.gateway()));
        List<String> bootScripts = new ArrayList<>();
        if (planned.options().disks().isPresent()) {
            new HostDisks(planned.host()).configure(planned.options().disks().get());
            bootScripts.add(HostDisks.bootScript());
        }
        isolation.ifPresent(isolated -> bootScripts.add(
                isolated.bootScript(planned.host(), hosts, network.gateway()).text()));
        if (!bootScripts.isEmpty()) {
            directory.write(directory.seed(planned.host().name()).resolve("boot"), String.join("\n", bootScripts));
        }
    }

    private List<String> container(String image, LabNetwork network, Planned planned, List<LabHost> neighbours) {
        List<String> arguments = new ArrayList<>(
                HostContainer.createArguments(image, lab, network, planned.host(), planned.options(), neighbours));
        if (isolation.isPresent() || planned.options().disks().isPresent()) {
            arguments.addAll(HostContainer.BOOT_SCRIPT_COMMAND);
        }
        return arguments;
    }
}
