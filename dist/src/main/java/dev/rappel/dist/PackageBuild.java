package dev.rappel.dist;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Builds the image that {@code ./rappel} runs, and the packages that contain it. */
public final class PackageBuild {
    /** A running command may still use an image that has been replaced. */
    private static final Duration KEEP_OLD_IMAGES = Duration.ofDays(1);

    private static final String IMAGE = "image";

    private PackageBuild() {}

    /**
     * @param args the project directory, each module's output directory, the version, the timestamp for all files,
     *     the start time of the build, whether to build packages, and whether to reuse the current image
     */
    public static void main(String[] args) throws Exception {
        Path project = Path.of(args[0]).toRealPath();
        String version = args[2];
        Instant time = Instant.parse(args[3]);
        Path target = project.resolve("dist/target");
        if (!Boolean.parseBoolean(args[6])) {
            Path image = Files.createTempDirectory(target, IMAGE + "-");
            new ProductImage(project, args[1], image).build(version, time);
            makeCurrent(target, image);
            // ./rappel compares against this time, so that a source saved during the build causes a
            // rebuild.
            Files.setLastModifiedTime(
                    Files.write(target.resolve("built"), new byte[0]), FileTime.from(Instant.parse(args[4])));
        }
        if (Boolean.parseBoolean(args[5])) {
            packages(project, target.resolve(IMAGE).toRealPath(), version, time);
        }
    }

    /** Switches the link atomically, so that no command sees a mixture of two builds. */
    private static void makeCurrent(Path target, Path image) throws IOException {
        Path link = target.resolve(IMAGE + ".new");
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, image.getFileName());
        Files.move(link, target.resolve(IMAGE), StandardCopyOption.ATOMIC_MOVE);
        Instant old = Instant.now().minus(KEEP_OLD_IMAGES);
        try (Stream<Path> all = Files.list(target)) {
            for (Path other : all.toList()) {
                if (other.getFileName().toString().startsWith(IMAGE + "-")
                        && !other.equals(image)
                        && Files.getLastModifiedTime(other).toInstant().isBefore(old)) {
                    DirectoryDeleter.delete(other);
                }
            }
        }
    }

    private static void packages(Path project, Path image, String version, Instant time)
            throws IOException, Failure, InterruptedException {
        Path directory = project.resolve("dist/target/packages");
        DirectoryDeleter.delete(directory);
        Files.createDirectories(directory);
        // This cache would add 17 MB to each download. The launcher then uses the larger one.
        FileTree files = FileTree.of(image, time).without("lib/rappel/rappel.aot");
        String machine = System.getProperty("os.arch").equals("aarch64") ? "aarch64" : "x86_64";
        String name = String.format(Locale.ROOT, "rappel-%s-linux-%s", version, machine);
        String release = PackageRelease.of(project);
        List<Callable<Path>> writers = List.of(
                () -> TarArchive.write(files, name, directory.resolve(name + ".tar.gz")),
                () -> ContainerImage.write(image, files, version, machine, directory.resolve(name + ".oci.tar")),
                () -> DebPackage.write(files, version + "-" + release, machine, directory),
                () -> RpmPackage.write(files, version, release, machine, directory),
                () -> Files.copy(project.resolve("cli/target/sbom.json"), directory.resolve(name + ".cdx.json")));
        List<Path> packages = new ArrayList<>();
        // Compressing takes most of the time, and each format does it on one core.
        try (ExecutorService threads = Threads.perTask("package")) {
            for (Future<Path> written : threads.invokeAll(writers)) {
                packages.add(Parallel.result(written));
            }
        }
        Checksums.write(packages, directory.resolve("SHA256SUMS"));
        packages.forEach(f -> System.out.println("built " + f));
    }
}
