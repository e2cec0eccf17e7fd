package dev.rappel.lab;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.host.HostDisks;
import dev.rappel.lab.host.HostTrait;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.Cleanup;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseImage;
import dev.rappel.lab.release.ReleaseStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts one lab. On failure, removes only the resources that this attempt created. */
final class LabStartup {
    private final CacheDirectory cache;
    private final ReleaseStore releases;
    private final LabSpec spec;
    private final ProgressListener progress;
    private volatile Optional<DockerCli> docker = Optional.empty();
    private volatile boolean booted;
    private volatile Map<String, String> targetVariables = Map.of();

    LabStartup(CacheDirectory cache, ReleaseStore releases, LabSpec spec, ProgressListener progress) {
        this.cache = cache;
        this.releases = releases;
        this.spec = spec;
        this.progress = progress;
    }

    RunningLab run() throws Failure, InterruptedException {
        checkTraits();
        boolean succeeded = false;
        try {
            RunningLab lab = spec.cluster().isPresent()
                    ? withCluster(spec.cluster().get())
                    : new RunningLab(spec.name(), boot(), Optional.empty());
            for (LabService service : spec.services()) {
                service.install(lab, progress);
            }
            for (LabHost host : lab.hosts().all()) {
                new HostDisks(host).flush();
            }
            new InventoryFile(lab, targetVariables).write();
            succeeded = true;
            return lab;
        } finally {
            if (!succeeded) {
                cleanUp();
            }
        }
    }

    private void checkTraits() throws Failure {
        boolean installsPackages = !spec.services().isEmpty()
                || spec.cluster()
                        .filter(cluster -> cluster.style().isContainerized())
                        .isPresent();
        for (HostTrait trait : List.of(HostTrait.NOEXEC_VAR, HostTrait.MINIMAL)) {
            if (installsPackages && spec.options().traits().contains(trait)) {
                throw Failure.of(
                                Failure.Kind.USAGE,
                                "a host with the trait " + trait.word() + " cannot install packages")
                        .help("omit that trait for containers, kubeadm and Patroni");
            }
        }
    }

    private LabHosts boot() throws Failure, InterruptedException {
        DockerCli ready = DockerCli.ready(cache, progress);
        docker = Optional.of(ready);
        LabHosts hosts = LabHosts.up(ready, cache, spec.name(), spec.hostSpecs(), progress);
        booted = true;
        return hosts;
    }

    private RunningLab withCluster(ClusterSpec cluster) throws Failure, InterruptedException {
        // On a new machine, etcd is compiled while Docker is installed and the host image is built.
        Parallel.Piece<Object> release = () -> releases.get(cluster.version(), ReleaseArch.current(), progress);
        Parallel.Piece<Object> hosts = this::boot;
        Parallel.Piece<Object> nextRelease = () -> {
            if (spec.next().isPresent()) {
                targetVariables = prepareTarget(spec.next().get(), cluster.style());
            }
            return targetVariables;
        };
        List<Object> results = Parallel.untilFailure(List.of(release, hosts, nextRelease));
        LabHosts ready = (LabHosts) results.get(1);
        LabCluster running = LabCluster.start(
                cluster,
                ready.targets(),
                (Release) results.get(0),
                ready.directory().path(),
                progress);
        return new RunningLab(spec.name(), ready, Optional.of(running));
    }

    /** Fetches or builds all that a change to this version needs, and returns the variables that name it. */
    private Map<String, String> prepareTarget(EtcdVersion version, ConfigStyle style)
            throws Failure, InterruptedException {
        Release release = releases.get(version, ReleaseArch.current(), progress);
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("etcd_archive", release.archive().toString());
        if (spec.options().traits().contains(HostTrait.NOEXEC_VAR)) {
            variables.put("etcd_staging_dir", "/opt/rappel");
        }
        Optional<ReleaseImage> image = style.image(release);
        if (image.isPresent()) {
            variables.put("etcd_target", version.toString());
            variables.put("etcd_image_archive", image.get().archive().toString());
        }
        return variables;
    }

    private void cleanUp() throws Failure, InterruptedException {
        Optional<DockerCli> started = docker;
        if (started.isEmpty()) {
            return;
        }
        Cleanup.runDespiteInterrupt(() -> {
            if (booted) {
                LabHosts.down(started.get(), cache, spec.name(), progress);
            }
            started.get().stopIfOurs(progress);
        });
    }
}
