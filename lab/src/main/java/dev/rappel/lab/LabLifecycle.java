package dev.rappel.lab;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.host.LabClientProcess;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.ReleaseStore;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/** Creates, opens and removes the current user's labs. */
public record LabLifecycle(CacheDirectory cache, ReleaseStore releases) {

    public static LabLifecycle ofThisUser() {
        return new LabLifecycle(CacheDirectory.ofThisUser(), ReleaseStore.ofThisUser());
    }

    /**
     * Starts the hosts and, if requested, a cluster, and writes the inventory. Everything created
     * is removed again on failure or interruption.
     *
     * @throws Failure if startup fails or a lab with this name already exists
     */
    public RunningLab up(LabSpec spec, ProgressListener progress) throws Failure, InterruptedException {
        return new LabStartup(cache, releases, spec, progress).run();
    }

    /**
     * Opens a running lab.
     *
     * @throws Failure USAGE if it does not exist
     */
    public RunningLab open(String name) throws Failure, InterruptedException {
        Optional<DockerCli> docker = docker(name);
        Optional<LabHosts> hosts = docker.isPresent() ? LabHosts.of(docker.get(), cache, name) : Optional.empty();
        if (hosts.isEmpty()) {
            throw Failure.of(Failure.Kind.USAGE, "there is no lab named " + name)
                    .help(others(docker).orElse("rappel lab up --name " + name));
        }
        return new RunningLab(
                name,
                hosts.get(),
                LabCluster.open(hosts.get().directory().path(), hosts.get().targets()));
    }

    /** Returns the sorted names of all labs, including partially created ones. */
    public List<String> names() throws Failure, InterruptedException {
        Optional<DockerCli> docker = DockerCli.ifRunning(cache);
        return docker.isPresent() ? LabHosts.labs(docker.get()) : List.of();
    }

    /**
     * The result of removing a lab.
     *
     * @param hosts the number of hosts removed
     * @param clients local processes that were connected to the hosts and are still running
     */
    public record Removed(int hosts, List<LabClientProcess> clients) {
        public Removed {
            clients = List.copyOf(clients);
        }
    }

    /**
     * Stops the lab's load clients and removes the lab, even if it was only partially created. Also stops Docker if
     * it was started for a lab and is no longer in use.
     */
    public Removed down(String name, ProgressListener progress) throws Failure, InterruptedException {
        Optional<DockerCli> docker = docker(name);
        if (docker.isEmpty()) {
            return new Removed(0, List.of());
        }
        List<LabClientProcess> clients = LabClientProcess.of(docker.get(), name);
        for (LabClientProcess load :
                clients.stream().filter(LabClientProcess::isLoad).toList()) {
            try (var step = progress.start("stopping the load on lab " + name)) {
                load.stop();
                step.done();
            }
        }
        int hosts = LabHosts.down(docker.get(), cache, name, progress);
        docker.get().stopIfOurs(progress);
        return new Removed(
                hosts,
                clients.stream().filter(client -> client.process().isAlive()).toList());
    }

    /**
     * Returns the Docker client. Starts the daemon only if the lab's directory exists, so that a machine without labs
     * is not modified.
     */
    private Optional<DockerCli> docker(String name) throws Failure, InterruptedException {
        return Files.exists(cache.labs().resolve(name))
                ? Optional.of(DockerCli.ready(cache, ProgressListener.NO_OP))
                : DockerCli.ifRunning(cache);
    }

    private static Optional<String> others(Optional<DockerCli> docker) throws Failure, InterruptedException {
        List<String> names = docker.isPresent() ? LabHosts.labs(docker.get()) : List.of();
        return names.isEmpty() ? Optional.empty() : Optional.of("running labs: " + String.join(", ", names));
    }
}
