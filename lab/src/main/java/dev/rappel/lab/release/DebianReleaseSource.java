package dev.rappel.lab.release;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Repacks etcd 3.4.23 from Debian 12's {@code etcd-server} and {@code etcd-client} packages, which
 * apt downloads and verifies but never installs. The binaries require glibc 2.34 or newer.
 *
 * @param deadline the timeout for each apt or dpkg call
 */
record DebianReleaseSource(Duration deadline) implements ReleaseSource {
    static final EtcdVersion VERSION = new EtcdVersion(3, 4, 23);

    @Override
    public String name() {
        return "Debian's packages";
    }

    @Override
    public Outcome fetch(ReleaseId id, Path work, ProgressListener.Step step) throws Failure, InterruptedException {
        if (!id.version().equals(VERSION)) {
            return new Outcome.Absent("only " + VERSION + " is available");
        }
        try {
            LocalCommand.of("apt-get", "--version").within(deadline).run();
            LocalCommand.of("dpkg-deb", "--version").within(deadline).run();
        } catch (Failure notInstalled) {
            return new Outcome.Absent("apt-get or dpkg-deb is not installed");
        }
        try {
            Path packages = Files.createDirectories(work.resolve("packages"));
            step.now("apt-get download etcd-server etcd-client");
            LocalCommand.Result result = apt(packages, List.of(), download(id)).run();
            if (!result.ok()) {
                step.now("running apt-get update in a temporary directory");
                List<String> listOptions = privateListOptions(work.resolve("apt"));
                apt(packages, listOptions, List.of("update")).run();
                step.now("apt-get download etcd-server etcd-client");
                result = apt(packages, listOptions, download(id)).run();
            }
            return result.ok() ? repack(id, packages, work, step) : failed(result.lastLines(6), work);
        } catch (IOException e) {
            throw DiskErrorExplainer.of("repacking Debian's etcd", work, e);
        }
    }

    /**
     * Returns options that make apt use private package lists, for machines whose lists are missing
     * or stale. This needs no root and does not modify the machine.
     */
    private static List<String> privateListOptions(Path apt) throws IOException {
        Path lists = apt.resolve("lists");
        Path cache = apt.resolve("cache");
        Files.createDirectories(lists.resolve("partial"));
        Files.createDirectories(cache.resolve("archives/partial"));
        return List.of("-o", "Dir::State::Lists=" + lists, "-o", "Dir::Cache=" + cache);
    }

    private Outcome repack(ReleaseId id, Path packages, Path work, ProgressListener.Step step)
            throws IOException, Failure, InterruptedException {
        Path root = Files.createDirectories(work.resolve("root"));
        List<Path> files;
        try (Stream<Path> all = Files.list(packages)) {
            files = all.filter(f -> f.toString().endsWith(".deb")).sorted().toList();
        }
        String version = "";
        for (Path file : files) {
            step.now("unpacking " + file.getFileName());
            LocalCommand.Result result = LocalCommand.of("dpkg-deb", "-x", file.toString(), root.toString())
                    .within(deadline)
                    .run();
            if (!result.ok()) {
                return failed(result.lastLines(6), work);
            }
            version = LocalCommand.of("dpkg-deb", "-f", file.toString(), "Version")
                    .within(deadline)
                    .expect()
                    .out()
                    .strip();
        }
        Path archive = work.resolve(id.archiveName());
        step.now("packing");
        Path bin = root.resolve("usr/bin");
        ArchiveWriter.write(
                id,
                Map.of("etcd", bin.resolve("etcd"), "etcdctl", bin.resolve("etcdctl")),
                """
                etcd %s for linux-%s: the programs of Debian's packages etcd-server and etcd-client %s.
                Debian built and patched them; they are not etcd's own release.
                """.formatted(id.version(), id.arch(), version),
                archive);
        return new Outcome.Found(
                archive,
                Sha256.of(archive),
                new ArchiveOrigin(ArchiveOrigin.Kind.DEBIAN, "Debian's etcd-server and etcd-client " + version));
    }

    private static List<String> download(ReleaseId id) {
        String suffix = ":" + id.arch().debianName() + "=" + VERSION + "*";
        return List.of("download", "etcd-server" + suffix, "etcd-client" + suffix);
    }

    private LocalCommand apt(Path directory, List<String> options, List<String> args) {
        List<String> all = new ArrayList<>(List.of(
                "apt-get",
                "-q",
                // As root, apt would drop privileges to a user that cannot write
                // here.
                "-o",
                "APT::Sandbox::User=root",
                "-o",
                "APT::Get::AllowUnauthenticated=false",
                "-o",
                "Acquire::Retries=1",
                "-o",
                "Acquire::http::Timeout=15"));
        all.addAll(options);
        all.addAll(args);
        return LocalCommand.of(all).in(directory).within(deadline).with("LC_ALL", "C");
    }

    private static Outcome failed(List<String> lines, Path work) throws Failure {
        Optional<Failure> full = DiskErrorExplainer.in(lines, "unpacking Debian's etcd", work);
        if (full.isPresent()) {
            throw full.get();
        }
        return new Outcome.Absent(
                lines.isEmpty() ? "apt-get failed" : lines.getLast().replaceFirst("^E: ", ""), lines);
    }
}
