package dev.rappel.lab.cluster;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Hosts that the tests of one class share, and the releases they run. */
final class TestLab {
    private final DockerCli docker;
    private final CacheDirectory cache = CacheDirectory.ofThisUser();
    private final String name;
    private final LabHosts hosts;
    private final ReleaseStore store = ReleaseStore.ofThisUser();

    private TestLab(String name, int count) throws Failure, InterruptedException {
        this.name = name;
        this.docker = DockerCli.ready(cache, progress());
        LabHosts.down(docker, cache, name, ProgressListener.NO_OP); // what a killed run left
        List<HostSpec> specs = IntStream.rangeClosed(1, count)
                .mapToObj(i -> HostSpec.standard("n" + i))
                .toList();
        this.hosts = LabHosts.up(docker, cache, name, specs, progress());
    }

    static TestLab up(String name, int count) throws Failure, InterruptedException {
        return new TestLab(name, count);
    }

    List<LabHost> hosts(int count) {
        return hosts.targets().subList(0, count);
    }

    LabHost host(int index) {
        return hosts.targets().get(index);
    }

    Path directory() {
        return hosts.directory().path();
    }

    /** {@code 3.4} is the newest that can be had here; the others are the ones we pin. */
    Release release(String minor) throws Failure, InterruptedException {
        return switch (minor) {
            case "3.4" -> store.newest34(ReleaseArch.current(), progress());
            case "3.5" -> store.get(new EtcdVersion(3, 5, 33), ReleaseArch.current(), progress());
            case "3.6" -> store.get(new EtcdVersion(3, 6, 14), ReleaseArch.current(), progress());
            case "3.7" -> store.get(new EtcdVersion(3, 7, 1), ReleaseArch.current(), progress());
            default -> throw new IllegalArgumentException(minor);
        };
    }

    static ProgressListener progress() {
        return what -> {
            long begin = System.nanoTime();
            System.out.println("  … " + what);
            return new ProgressListener.Step() {
                @Override
                public void now(String detail) {
                    System.out.printf("    %.2f %s%n", (System.nanoTime() - begin) / 1e9, detail);
                }

                @Override
                public void done(String outcome) {
                    System.out.printf("  ✓ %s: %s, %.2f s%n", what, outcome, (System.nanoTime() - begin) / 1e9);
                }

                @Override
                public void done() {
                    done("done");
                }
            };
        };
    }

    void down() throws Failure, InterruptedException {
        LabHosts.down(docker, cache, name, ProgressListener.NO_OP);
    }
}
