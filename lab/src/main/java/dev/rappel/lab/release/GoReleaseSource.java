package dev.rappel.lab.release;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds etcd from its published Go modules with the local {@code go}.
 *
 * <p>The resources contain a {@code go.mod} and {@code go.sum} per version, which pin every module
 * by hash; a mismatch fails the build. This works for etcd 3.5 and later.
 *
 * @param deadline the timeout for each {@code go} call
 */
record GoReleaseSource(Duration deadline, GoBuildCache sharedCache) implements ReleaseSource {
    /** The versions for which a {@code go.mod} is bundled as a resource, oldest first. */
    static final List<EtcdVersion> PINNED = List.of(
            new EtcdVersion(3, 5, 33),
            new EtcdVersion(3, 5, 36),
            new EtcdVersion(3, 5, 37),
            new EtcdVersion(3, 6, 14),
            new EtcdVersion(3, 6, 17),
            new EtcdVersion(3, 6, 18),
            new EtcdVersion(3, 7, 1),
            new EtcdVersion(3, 7, 4),
            new EtcdVersion(3, 7, 5));

    /** Maps each binary to the etcd source directory that it is built from. */
    private static final Map<String, String> BINARIES =
            Map.of("etcd", "server", "etcdctl", "etcdctl", "etcdutl", "etcdutl");

    @Override
    public String name() {
        return "a build from etcd's Go modules";
    }

    @Override
    public Outcome fetch(ReleaseId id, Path work, ProgressListener.Step step) throws Failure, InterruptedException {
        if (!PINNED.contains(id.version())) {
            return new Outcome.Absent("only %s are pinned".formatted(pinned()));
        }
        LocalCommand.Result env;
        try {
            env = LocalCommand.of("go", "env", "GOVERSION", "GOPROXY", "GOMODCACHE")
                    .in(work)
                    .run();
        } catch (Failure notInstalled) {
            return new Outcome.Absent("`go` was not found on the PATH");
        }
        List<String> values = env.out().lines().toList();
        if (!env.ok() || values.size() < 3) {
            return new Outcome.Absent("`go env` failed: " + env.lastLine());
        }
        Toolchain toolchain = new Toolchain(values.get(0), values.get(1), values.get(2));
        Path caches = work.resolve("go");
        Path project = work.resolve("project");
        Path out = work.resolve("out");
        try {
            Files.createDirectories(project);
            Files.createDirectories(out);
            copyResource(id, "go.mod", project);
            copyResource(id, "go.sum", project);

            LocalCommand build = go(caches, build(out))
                    .in(project)
                    .within(deadline)
                    .with("GOPROXY", toolchain.proxyWithCache())
                    .with("GOFLAGS", "-mod=readonly -modcacherw -buildvcs=false")
                    // The compiler spends a fifth of its time collecting garbage, unless it may use more memory.
                    .with("GOGC", "400")
                    .with("GOMEMLIMIT", "1GiB")
                    .with("GOWORK", "off")
                    .with("GO111MODULE", "on")
                    .with("CGO_ENABLED", "0")
                    .with("GOOS", "linux")
                    .with("GOARCH", id.arch().word())
                    .onLine(line -> step.now(shown(line)));
            LocalCommand.Result result = sharedCache.run(build, caches, step);
            if (!result.ok()) {
                return failed(result.lastLines(12), work);
            }
            step.now("packing");
            Path archive = work.resolve(id.archiveName());
            ArchiveWriter.write(id, binaries(out), readme(id, toolchain), archive);
            return new Outcome.Found(
                    archive, Sha256.of(archive), new ArchiveOrigin(ArchiveOrigin.Kind.BUILT, toolchain.version()));
        } catch (IOException e) {
            throw DiskErrorExplainer.of("building " + id, work, e);
        }
    }

    static String pinned() {
        return String.join(", ", PINNED.stream().map(EtcdVersion::toString).toList());
    }

    private static Outcome failed(List<String> lines, Path work) throws Failure {
        var full = DiskErrorExplainer.in(lines, "building etcd", work);
        if (full.isPresent()) {
            throw full.get();
        }
        return new Outcome.Absent("`go build` failed", lines);
    }

    private static List<String> build(Path out) {
        List<String> args = new ArrayList<>(
                List.of("build", "-v", "-trimpath", "-gcflags=all=-dwarf=false", "-ldflags=-s -w", "-o", out + "/"));
        BINARIES.values().stream()
                .sorted()
                .map(directory -> "go.etcd.io/etcd/" + directory + "/v3")
                .forEach(args::add);
        return args;
    }

    /**
     * Returns the paths of the built binaries. {@code go build} names each binary after its directory, so the etcd
     * binary is named "server".
     */
    private static Map<String, Path> binaries(Path out) {
        Map<String, Path> binaries = new LinkedHashMap<>();
        BINARIES.forEach((name, directory) -> binaries.put(name, out.resolve(directory)));
        return binaries;
    }

    /**
     * Builds a {@code go} command whose caches are inside the work directory, so that it leaves
     * nothing elsewhere. An explicit {@code GOCACHE} is kept, and lets later builds reuse what this one compiles.
     */
    private static LocalCommand go(Path caches, List<String> args) {
        List<String> all = new ArrayList<>(List.of("go"));
        all.addAll(args);
        return LocalCommand.of(all)
                .with("GOMODCACHE", caches.resolve("modules").toString())
                .with(
                        "GOCACHE",
                        System.getenv()
                                .getOrDefault("GOCACHE", caches.resolve("build").toString()))
                .with("GOTMPDIR", caches.toString());
    }

    /**
     * The local Go toolchain.
     *
     * @param cache the user's existing module cache
     */
    private record Toolchain(String version, String proxy, String cache) {
        /**
         * Returns a GOPROXY that tries the user's module cache first, which allows offline builds.
         */
        String proxyWithCache() {
            Path downloads = Path.of(cache, "cache", "download");
            return Files.isDirectory(downloads) ? downloads.toUri() + "," + proxy : proxy;
        }
    }

    private static void copyResource(ReleaseId id, String name, Path into) throws IOException {
        String path = "etcd-" + id.version() + "/" + name;
        try (InputStream in = GoReleaseSource.class.getResourceAsStream(path)) {
            if (in == null) {
                throw new IllegalStateException("the resource " + path + " is missing");
            }
            Files.copy(in, into.resolve(name));
        }
    }

    private static String readme(ReleaseId id, Toolchain toolchain) {
        return """
            etcd %s for linux-%s, built from etcd's published Go modules with %s.
            It has the sources of etcd's own release, and not its bytes.
            """.formatted(id.version(), id.arch(), toolchain.version());
    }

    private static String shown(String line) {
        return line.startsWith("go: ") ? line.substring("go: ".length()) : "compiling " + line;
    }
}
