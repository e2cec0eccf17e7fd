package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.Cleanup;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Builds the host image from a local or pulled Debian image, falling back to debootstrap. */
final class HostImageBuild {
    private static final String DEBIAN = "debian:bookworm-slim";
    private static final String OWN_BASE = "rappel-lab-base";

    /**
     * The pull timeout when debootstrap is available as a fallback. It is short so that waiting for an unreachable
     * registry does not take longer than debootstrap would.
     */
    private static final Duration SHORT_PULL = Duration.ofSeconds(20);

    private static final Duration LONG_PULL = Duration.ofMinutes(5);
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(20);

    /**
     * The free space required for a build, during which the base system, its packages, the image and its cached copy
     * are briefly all on disk.
     */
    private static final long REQUIRED_BYTES = 1_200_000_000L;

    /** Below this much free space, a failed command is attributed to a full disk. */
    private static final long DISK_FULL_THRESHOLD = 32_000_000L;

    private final DockerCli docker;
    private final CacheDirectory cache;
    private final ProgressListener progress;
    private final LocalMachine machine;
    private final long requiredBytes;

    HostImageBuild(DockerCli docker, CacheDirectory cache, ProgressListener progress) {
        this(docker, cache, progress, REQUIRED_BYTES);
    }

    HostImageBuild(DockerCli docker, CacheDirectory cache, ProgressListener progress, long requiredBytes) {
        this.requiredBytes = requiredBytes;
        this.docker = docker;
        this.cache = cache;
        this.progress = progress;
        this.machine = LocalMachine.real();
    }

    /** Builds and tags the image. Leaves nothing behind on failure. */
    void make(String name) throws Failure, InterruptedException {
        requireFreeSpace();
        Path work = cache.images().resolve("making-" + ProcessHandle.current().pid());
        String ownBase = OWN_BASE + ":" + ProcessHandle.current().pid();
        try {
            Files.createDirectories(work);
            String base = base(ownBase);
            Path context = work.resolve("context");
            ImageRecipe.layInto(context);
            DebianMirror mirror = mirror(work);
            if (base.equals(ownBase)) {
                debootstrap(work.resolve("root"), mirror, context, ownBase);
            }
            build(name, base, mirror, context);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot build the host image")
                    .why("cannot write to " + work + ": " + e.getMessage())
                    .cause(e);
        } finally {
            Cleanup.runDespiteInterrupt(() -> {
                delete(work);
                docker.command("image", "rm", "--no-prune", ownBase).run().ok();
                docker.command("image", "prune", "-f", "--filter", "label=dev.rappel.image=host")
                        .run()
                        .ok();
            });
        }
    }

    /** Returns the local directories that need free space. */
    private List<Path> storageDirectories() throws Failure, InterruptedException {
        List<Path> places = new ArrayList<>(List.of(cache.images()));
        Path dockerRoot = Path.of(docker.text("info", "--format", "{{.DockerRootDir}}"));
        if (Files.isDirectory(dockerRoot)) {
            places.add(dockerRoot);
        }
        return places;
    }

    private void requireFreeSpace() throws Failure, InterruptedException {
        for (Path directory : storageDirectories()) {
            long free = free(directory);
            if (free < requiredBytes) {
                throw Failure.of(Failure.Kind.REFUSED, "not enough disk space to build the host image")
                        .why("%s has %d MB free, %d MB are needed"
                                .formatted(directory, free / 1_000_000, requiredBytes / 1_000_000))
                        .help("free up space there, or set RAPPEL_CACHE to a directory on another disk");
            }
        }
    }

    /**
     * Returns the free space in a directory, or {@code Long.MAX_VALUE} if it cannot be measured, so that the build is
     * still attempted.
     */
    private static long free(Path directory) {
        try {
            return Files.getFileStore(directory).getUsableSpace();
        } catch (IOException e) {
            return Long.MAX_VALUE;
        }
    }

    private String base(String ownBase) throws Failure, InterruptedException {
        if (HostImage.exists(docker, DEBIAN)) {
            return DEBIAN;
        }
        boolean canBootstrap = machine.root()
                && (machine.has("debootstrap") || new LocalAptInstaller(machine, cache, progress).possible());
        String pullError = pull(canBootstrap ? SHORT_PULL : LONG_PULL);
        if (pullError.isEmpty()) {
            return DEBIAN;
        }
        if (!canBootstrap) {
            throw Failure.of(Failure.Kind.REFUSED, "no base image is available for the host image")
                    .why(DEBIAN + " cannot be pulled: " + pullError)
                    .help("import "
                            + DEBIAN
                            + " with docker load, or run as root on Debian to build one with debootstrap");
        }
        if (!machine.has("debootstrap")) {
            new LocalAptInstaller(machine, cache, progress).install(List.of("debootstrap"));
        }
        return ownBase;
    }

    /** Pulls the base image. Returns the error, or an empty string on success. */
    private String pull(Duration limit) throws InterruptedException {
        try (var step = progress.start("host image: pulling " + DEBIAN)) {
            LocalCommand.Result result = docker.command("pull", DEBIAN)
                    .within(limit)
                    .onLine(step::now)
                    .run();
            if (!result.ok()) {
                step.done("not available");
                return result.lastLine();
            }
            step.done();
            return "";
        } catch (Failure e) {
            return e.why();
        }
    }

    private void debootstrap(Path root, DebianMirror mirror, Path context, String image)
            throws Failure, InterruptedException {
        List<String> args = new ArrayList<>(List.of("unshare", "--mount", "debootstrap", "--variant=minbase"));
        if (!mirror.keys().isEmpty()) {
            args.add("--keyring=" + context.resolve(AptTrustFiles.KEYS));
        }
        args.addAll(List.of("bookworm", root.toString()));
        if (!mirror.url().isEmpty()) {
            args.add(mirror.url());
        }
        try (var step = progress.start("host image: bootstrapping a minimal Debian (once)")) {
            // Use a separate mount namespace so that debootstrap's mounts disappear when it exits.
            check(proxied(LocalCommand.of(args), mirror)
                    .with("PATH", System.getenv("PATH") + ":/usr/sbin:/sbin")
                    .with("LC_ALL", "C.UTF-8")
                    .within(BUILD_TIMEOUT)
                    .onLine(line -> step.now(line.replaceFirst("^I: ", "")))
                    .run());
            check(LocalCommand.of(
                            "bash",
                            "-c",
                            "set -o pipefail; tar -C \"$1\" --exclude=./var/cache/apt/archives/*.deb"
                                    + " --exclude=./var/lib/apt/lists/* -c . | docker import - \"$2\"",
                            "bash",
                            root.toString(),
                            image)
                    .within(BUILD_TIMEOUT)
                    .run());
            step.done();
        }
    }

    private void build(String name, String base, DebianMirror mirror, Path context)
            throws Failure, InterruptedException {
        List<String> args =
                new ArrayList<>(List.of("build", "--network", "host", "--force-rm", "--no-cache", "--tag", name));
        args.addAll(List.of("--build-arg", "BASE=" + base, "--build-arg", "MIRROR=" + mirror.url()));
        for (String proxy : List.of("http_proxy", "https_proxy", "no_proxy")) {
            if (!machine.variable(proxy).isEmpty() || !mirror.proxy().isEmpty()) {
                // These are predefined build arguments; Docker takes their values from the
                // environment.
                args.addAll(List.of("--build-arg", proxy));
            }
        }
        args.add(context.toString());
        try (var step = progress.start("host image: installing systemd, sshd and tools (once)")) {
            check(proxied(docker.command(args), mirror)
                    .within(BUILD_TIMEOUT)
                    .onLine(step::now)
                    .run());
            step.done();
        }
    }

    private DebianMirror mirror(Path work) throws Failure, InterruptedException, IOException {
        String named = machine.variable("RAPPEL_DEBIAN_MIRROR");
        DebianMirror mirror = DebianMirror.of(machine, named, work.resolve("apt"));
        AptTrustFiles.writeTo(work.resolve("context"), mirror);
        return mirror;
    }

    /** Passes apt's proxy to tools that only read it from the environment. */
    private static LocalCommand proxied(LocalCommand command, DebianMirror mirror) {
        return mirror.proxy().isEmpty()
                ? command
                : command.with("http_proxy", mirror.proxy()).with("https_proxy", mirror.proxy());
    }

    private void check(LocalCommand.Result result) throws Failure, InterruptedException {
        if (result.ok()) {
            return;
        }
        Failure failure = Failure.of(Failure.Kind.FAILED, "cannot build the host image");
        if (isDiskFull(result)) {
            throw failure.why("the disk is full").help("free up about 1 GB; the partial build was removed");
        }
        throw failure.why("`%s` exited with status %d".formatted(result.words().getFirst(), result.status()))
                .help("packages come from this machine's apt mirror; set RAPPEL_DEBIAN_MIRROR to use another")
                .evidence(result.lastLines(15));
    }

    /**
     * Whether the disk is full. Also checks free space, because debootstrap writes the error only
     * to its own log.
     */
    private boolean isDiskFull(LocalCommand.Result result) throws Failure, InterruptedException {
        String all = (result.out() + result.err()).toLowerCase(Locale.ROOT);
        return all.contains("no space left on device")
                || storageDirectories().stream().anyMatch(directory -> free(directory) < DISK_FULL_THRESHOLD);
    }

    static void delete(Path directory) throws Failure, InterruptedException {
        LocalCommand.of("rm", "-rf", "--one-file-system", directory.toString())
                .within(Duration.ofMinutes(2))
                .run()
                .ok();
    }
}
