package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.InterprocessLock;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The Docker image that all hosts boot, tagged with the hash of its build files. If the image is removed from Docker,
 * it is reloaded from the cache in seconds.
 */
public record HostImage(DockerCli docker, CacheDirectory cache, ProgressListener progress) {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Returns the image name, which is {@code rappel-lab-host:} followed by a hash of the build files. */
    public static String name() {
        return "rappel-lab-host:" + ImageRecipe.hash();
    }

    /**
     * Ensures that Docker has the image, loading it from the cache or building it if necessary.
     *
     * @return the image name
     * @throws Failure if the build fails; no partial results are left
     */
    public static String ready(DockerCli docker, CacheDirectory cache, ProgressListener progress)
            throws Failure, InterruptedException {
        return new HostImage(docker, cache, progress).ready();
    }

    private String ready() throws Failure, InterruptedException {
        if (exists(docker, name())) {
            return name();
        }
        try (var _ = InterprocessLock.hold(cache.images().resolve("host.lock"))) {
            // Another lab may have built it while we waited for the lock.
            if (!exists(docker, name()) && !loadFromCache()) {
                removeStaleBuilds();
                new HostImageBuild(docker, cache, progress).make(name());
                saveToCache();
            }
        }
        return name();
    }

    static boolean exists(DockerCli docker, String image) throws Failure, InterruptedException {
        return docker.command("image", "inspect", "--format", "{{.Id}}", image)
                .run()
                .ok();
    }

    private boolean loadFromCache() throws Failure, InterruptedException {
        for (Packing packing : Packing.values()) {
            Path file = file(packing);
            if (Files.exists(file) && LocalMachine.real().has(packing.executable)) {
                try (var step = progress.start("host image: loading from the cache")) {
                    pipe(packing.executable + " -dc <\"$1\" | docker load", file);
                    if (exists(docker, name())) {
                        step.done();
                        return true;
                    }
                }
                delete(file);
            }
        }
        return false;
    }

    /** Saves a copy of the image in the cache. Failures are ignored because the copy is optional. */
    private void saveToCache() throws Failure, InterruptedException {
        Packing packing = Packing.best();
        Path file = file(packing);
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try (var step = progress.start("host image: saving a copy in the cache")) {
            boolean saved = pipe("docker save " + name() + " | " + packing.pack + " >\"$1\"", part);
            if (saved) {
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
                step.done();
            }
        } catch (IOException e) {
            return;
        } finally {
            delete(part);
        }
    }

    private Path file(Packing packing) {
        return cache.images().resolve("host-" + ImageRecipe.hash() + ".tar." + packing.ending);
    }

    /**
     * Runs a pipeline with pipefail, so that a truncated copy is not mistaken for a complete one.
     */
    private static boolean pipe(String line, Path file) throws Failure, InterruptedException {
        String script = "set -o pipefail; " + line;
        return LocalCommand.of("bash", "-c", script, "bash", file.toString())
                .within(TIMEOUT)
                .run()
                .ok();
    }

    /** Removes leftovers of an earlier build that was killed. */
    private void removeStaleBuilds() throws Failure, InterruptedException {
        try (Stream<Path> files = Files.list(cache.images())) {
            List<Path> old = files.filter(p -> p.getFileName().toString().startsWith("making-"))
                    .toList();
            for (Path directory : old) {
                HostImageBuild.delete(directory);
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the lab's cache")
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            // A leftover cache file is harmless.
        }
    }

    private enum Packing {
        ZSTD("zst", "zstd", "zstd -q -3"),
        GZIP("gz", "gzip", "gzip -1");

        private final String ending;
        private final String executable;
        private final String pack;

        Packing(String ending, String executable, String pack) {
            this.ending = ending;
            this.executable = executable;
            this.pack = pack;
        }

        static Packing best() {
            return LocalMachine.real().has(ZSTD.executable) ? ZSTD : GZIP;
        }
    }
}
