package dev.rappel.lab.release;

import dev.rappel.engine.download.ChecksumFile;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.InterprocessLock;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.ReleaseSource.Outcome;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The local store of etcd release archives. It uses the official layout ({@code
 * v3.7.1/etcd-v3.7.1-linux-amd64.tar.gz} next to {@code v3.7.1/SHA256SUMS}), so it can serve as
 * another machine's mirror. Manually added archives are treated like downloaded ones, and checksums
 * are verified on every access.
 *
 * <p>Safe for concurrent use by several processes: one fetches a release while the others wait.
 */
public final class ReleaseStore {
    /** The last 3.4 release, which is a supported downgrade target. */
    public static final EtcdVersion LAST_34 = new EtcdVersion(3, 4, 45);

    private final Path directory;
    private final Map<String, String> environment;
    private final URI etcd;
    private final ReleaseTimeouts timeouts;
    private final UnpackedReleases unpacked;
    private final GoBuildCache goCache = new GoBuildCache();

    /**
     * Creates a store whose directory is created on demand.
     *
     * @param environment checked for {@code RAPPEL_RELEASES}
     */
    public ReleaseStore(Path directory, Map<String, String> environment, ReleaseTimeouts timeouts) {
        this(directory, environment, MirrorReleaseSource.ETCD, timeouts);
    }

    /**
     * Creates a store with a custom URL for the official downloads.
     *
     * @param etcd the base URL of the official downloads
     */
    ReleaseStore(Path directory, Map<String, String> environment, URI etcd, ReleaseTimeouts timeouts) {
        this.directory = directory.toAbsolutePath().normalize();
        this.environment = Map.copyOf(environment);
        this.etcd = etcd;
        this.timeouts = timeouts;
        this.unpacked = new UnpackedReleases(this.directory.resolve("unpacked"));
    }

    /** Returns the current user's store. */
    public static ReleaseStore ofThisUser() {
        return new ReleaseStore(CacheDirectory.ofThisUser().releases(), System.getenv(), ReleaseTimeouts.defaults());
    }

    /**
     * Returns the release from the store, or from the first source that has it.
     *
     * @throws Failure if no source has it (REFUSED, with each source's reason as evidence), the
     *     checksum does not match (REFUSED), or the disk is full
     */
    public Release get(EtcdVersion version, ReleaseArch arch, ProgressListener progress)
            throws Failure, InterruptedException {
        List<String> reasons = new ArrayList<>();
        ReleaseId id = new ReleaseId(version, arch);
        Optional<Release> release = obtain(id, progress, reasons);
        if (release.isPresent()) {
            return release.get();
        }
        throw unavailable(id).evidence(reasons);
    }

    /**
     * Like {@link #get}, but returns empty if no source has the release.
     *
     * @throws Failure in the other cases listed for {@code get}
     */
    public Optional<Release> obtain(EtcdVersion version, ReleaseArch arch, ProgressListener progress)
            throws Failure, InterruptedException {
        return obtain(new ReleaseId(version, arch), progress, new ArrayList<>());
    }

    /**
     * Returns the newest available 3.4 release. Prefers {@link #LAST_34} and falls back to Debian's 3.4.23, which is
     * too old to be a downgrade target for 3.5.
     */
    public Release newest34(ReleaseArch arch, ProgressListener progress) throws Failure, InterruptedException {
        Optional<Release> last = obtain(LAST_34, arch, progress);
        return last.isPresent() ? last.get() : get(DebianReleaseSource.VERSION, arch, progress);
    }

    /**
     * Returns the release if it is already stored, extracting it if necessary. Never fetches.
     *
     * @throws Failure if the checksum does not match
     */
    public Optional<Release> find(EtcdVersion version, ReleaseArch arch) throws Failure, InterruptedException {
        ReleaseId id = new ReleaseId(version, arch);
        Optional<Path> archive = DirectoryReleaseSource.archive(directory, id);
        return archive.isEmpty() ? Optional.empty() : Optional.of(ready(id, archive.get(), ProgressListener.NO_OP));
    }

    /** Lists the stored archives by version, without verifying them. */
    public List<StoredArchive> list() throws Failure, InterruptedException {
        try {
            return new ReleaseStoreListing(directory).all();
        } catch (IOException e) {
            throw DiskErrorExplainer.of("reading " + directory, directory, e);
        }
    }

    private Optional<Release> obtain(ReleaseId id, ProgressListener progress, List<String> reasons)
            throws Failure, InterruptedException {
        Optional<Path> stored = DirectoryReleaseSource.archive(directory, id);
        if (stored.isPresent()) {
            return Optional.of(ready(id, stored.get(), progress));
        }
        try (ProgressListener.Step step = progress.start(id.toString());
                InterprocessLock _ = lock(id, step);
                WorkDirectory work = WorkDirectory.make(workDirectories(), id)) {
            // Another process may have fetched it while we waited for the lock.
            if (DirectoryReleaseSource.archive(directory, id).isEmpty()) {
                reasons.add("the store " + directory + ": not found");
                Optional<Outcome.Found> found = firstOf(id, work, step, reasons);
                if (found.isEmpty()) {
                    return Optional.empty();
                }
                store(id, found.get(), work);
                step.done(found.get().origin().toString());
            } else {
                step.done("fetched by another rappel");
            }
        }
        Optional<Path> now = DirectoryReleaseSource.archive(directory, id);
        return now.isEmpty() ? Optional.empty() : Optional.of(ready(id, now.get(), progress));
    }

    private Optional<Outcome.Found> firstOf(
            ReleaseId id, WorkDirectory work, ProgressListener.Step step, List<String> reasons)
            throws Failure, InterruptedException {
        for (ReleaseSource source :
                ReleaseSources.of(environment, etcd, timeouts, goCache).inOrder()) {
            step.now(source.name());
            switch (source.fetch(id, work.fresh(), step)) {
                case Outcome.Found found -> {
                    return Optional.of(found);
                }
                case Outcome.Absent absent -> {
                    reasons.add(source.name() + ": " + absent.reason());
                    absent.evidence().forEach(line -> reasons.add("  " + line));
                    step.now(source.name() + ": " + absent.reason());
                }
            }
        }
        return Optional.empty();
    }

    /** Verifies a fetched archive and adds it to the store. An invalid archive is never stored. */
    private void store(ReleaseId id, Outcome.Found found, WorkDirectory work) throws Failure, InterruptedException {
        try {
            String sha256 = verifyChecksum(
                    found.archive(), found.sha256(), found.origin().toString());
            if (!unpacked.isIntact(sha256, id)) {
                unpacked.unpack(found.archive(), sha256, id, work.fresh());
            }
            Path versionDir = Files.createDirectories(directory.resolve(id.versionDirectory()));
            Path archive = versionDir.resolve(id.archiveName());
            // Move the archive last, because its presence marks the release as stored.
            new OriginFile(found.origin(), sha256).write(archive);
            Path digests = versionDir.resolve(ReleaseId.SUMS);
            ChecksumFile.read(digests).with(id.archiveName(), sha256).write(digests);
            Files.move(found.archive(), archive, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw DiskErrorExplainer.of("storing " + id, directory, e);
        }
    }

    private Release ready(ReleaseId id, Path archive, ProgressListener progress) throws Failure, InterruptedException {
        try {
            String sha256 = verifyChecksum(archive, DirectoryReleaseSource.expectedChecksum(archive), "in the store");
            if (!unpacked.isIntact(sha256, id)) {
                try (ProgressListener.Step step = progress.start("unpacking " + id);
                        InterprocessLock _ = lock(id, step);
                        WorkDirectory work = WorkDirectory.make(workDirectories(), id)) {
                    if (!unpacked.isIntact(sha256, id)) {
                        unpacked.unpack(archive, sha256, id, work.fresh());
                    }
                    step.done();
                }
            }
            return new Release(
                    id.version(),
                    id.arch(),
                    archive,
                    sha256,
                    unpacked.binaries(sha256, id),
                    OriginFile.read(archive, sha256));
        } catch (IOException e) {
            throw DiskErrorExplainer.of("reading " + archive, directory, e);
        }
    }

    /** Verifies the archive against the expected checksum and returns that checksum. */
    private String verifyChecksum(Path archive, String expectedSha256, String where) throws IOException, Failure {
        String sha256 = Sha256.of(archive);
        if (sha256.equals(expectedSha256)) {
            return sha256;
        }
        boolean stored = archive.startsWith(directory) && !archive.startsWith(workDirectories());
        throw Failure.of(Failure.Kind.REFUSED, archive.getFileName() + ", " + where + ", has the wrong checksum")
                .why("its SHA-256 is %s, but %s lists %s".formatted(sha256, ReleaseId.SUMS, expectedSha256))
                .help(
                        stored
                                ? "remove the archive to fetch it again: rm " + archive
                                : "the archive is corrupt or has been modified, and was discarded");
    }

    private InterprocessLock lock(ReleaseId id, ProgressListener.Step step) throws Failure, InterruptedException {
        return ReleaseLock.take(workDirectories().resolve(id.topDirectory() + ".lock"), id, timeouts.lock(), step);
    }

    private Path workDirectories() {
        return directory.resolve(".work");
    }

    private Failure unavailable(ReleaseId id) {
        String put = "put %s and its %s into %s, or set %s to a directory or mirror that has both"
                .formatted(
                        id.archiveName(),
                        ReleaseId.SUMS,
                        directory.resolve(id.versionDirectory()),
                        ReleaseSources.VARIABLE);
        String alternative = GoReleaseSource.PINNED.contains(id.version())
                ? "; it can also be built locally with Go and access to a module proxy"
                : "; versions that need no archive: %s, %s"
                        .formatted(DebianReleaseSource.VERSION, GoReleaseSource.pinned());
        return Failure.of(Failure.Kind.REFUSED, id + " is not available")
                .why("the release was not found in any source")
                .help(put + alternative);
    }
}
