package dev.rappel.rehearsal;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.host.HostImage;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.load.EtcdLogin;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.Cleanup;
import dev.rappel.lab.process.InterprocessLock;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.ReleaseStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Checks bundles and builds twins from them. */
public record TwinBuilder(CacheDirectory cache, ReleaseStore releases, Duration timeout) {
    /** The default timeout of each step, such as restoring the snapshot or starting a member. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

    public static TwinBuilder ofThisUser() {
        return new TwinBuilder(CacheDirectory.ofThisUser(), ReleaseStore.ofThisUser(), DEFAULT_TIMEOUT);
    }

    /** Returns a copy with another timeout for each step. */
    public TwinBuilder timeout(Duration limit) {
        return new TwinBuilder(cache, releases, limit);
    }

    /**
     * Checks what does not depend on this machine, and needs no Docker.
     *
     * @throws Failure REFUSED, naming everything that cannot be copied
     */
    public static void checkManifest(Manifest manifest) throws Failure {
        refuse(TwinBlockers.of(manifest), "this cluster cannot be rehearsed; try the playbook in a lab: rappel lab up");
    }

    /**
     * Reserves the lab's name until the lock is closed.
     *
     * @throws Failure REFUSED if another rehearsal has it
     */
    public InterprocessLock reserve(String lab) throws Failure, InterruptedException {
        return TwinNameLock.acquire(cache, lab);
    }

    /** Checks what needs no bundle: that Docker is usable and the lab's name is free. */
    public void checkMachine(String lab, ProgressListener progress) throws Failure, InterruptedException {
        DockerCli docker;
        try {
            docker = DockerCli.ready(cache, progress);
        } catch (Failure unusable) {
            throw unusable.help(
                    unusable.help()
                            + ". `rappel rehearse --capture FILE` needs no Docker: rehearse with `--from FILE` on another machine");
        }
        try {
            LabHosts.checkNewName(docker, lab);
        } finally {
            cleanUp(docker, Optional.empty(), progress);
        }
    }

    /**
     * Checks the bundle, builds the twin and returns when its cluster is healthy. Everything created is removed again
     * on failure or interruption.
     *
     * @param login a user with the root role, if authentication is enabled and the client certificate names none
     */
    public Twin build(String lab, Bundle bundle, Optional<EtcdLogin> login, ProgressListener progress)
            throws Failure, InterruptedException {
        Manifest manifest = bundle.manifest();
        checkManifest(manifest);
        if (manifest.authEnabled()
                && login.isEmpty()
                && manifest.clientCertificate().isEmpty()) {
            throw Failure.of(Failure.Kind.USAGE, "the captured cluster has authentication enabled")
                    .help("set etcd_auth_user and etcd_auth_password to a user with the root role");
        }
        DockerCli docker = DockerCli.ready(cache, progress);
        Optional<String> booted = Optional.empty();
        boolean succeeded = false;
        try {
            EtcdTools tools = checkMachine(docker, bundle, progress);
            LabHosts hosts =
                    LabHosts.upIsolated(docker, cache, lab, hostSpecs(manifest), new TwinIsolation(manifest), progress);
            booted = Optional.of(lab);
            Twin twin = new TwinStartup(bundle, hosts, timeout, progress)
                    .run(tools, login.filter(_ -> manifest.authEnabled()));
            succeeded = true;
            return twin;
        } finally {
            if (!succeeded) {
                cleanUp(docker, booted, progress);
            }
        }
    }

    private EtcdTools checkMachine(DockerCli docker, Bundle bundle, ProgressListener progress)
            throws Failure, InterruptedException {
        String image = HostImage.ready(docker, cache, progress);
        MachineProbe machine;
        try (var step = progress.start("checking that this machine can run the twin")) {
            machine = MachineProbe.run(docker, image, bundle, timeout);
            refuse(
                    TwinBlockers.of(bundle.manifest(), machine),
                    "fix the cause, or capture with --capture FILE and rehearse on another machine with --from FILE");
            step.done();
        }
        return EtcdTools.choose(bundle, machine, releases, progress);
    }

    private static List<HostSpec> hostSpecs(Manifest manifest) {
        return manifest.members().stream()
                .map(member -> new HostSpec(
                        TwinMember.hostName(member), HostOptions.standard().withRootLogin()))
                .toList();
    }

    private static void refuse(List<String> blockers, String help) throws Failure {
        if (!blockers.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot build a twin of this cluster")
                    .why(String.join("\n", blockers))
                    .help(help);
        }
    }

    private void cleanUp(DockerCli docker, Optional<String> lab, ProgressListener progress)
            throws Failure, InterruptedException {
        Cleanup.runDespiteInterrupt(() -> {
            if (lab.isPresent()) {
                LabHosts.down(docker, cache, lab.get(), progress);
            }
            docker.stopIfOurs(progress);
        });
    }
}
