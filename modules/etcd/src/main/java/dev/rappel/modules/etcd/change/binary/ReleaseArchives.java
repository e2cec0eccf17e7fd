package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.download.ChecksumFile;
import dev.rappel.engine.download.HttpDownload;
import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.modules.download.DownloadCache;
import dev.rappel.modules.download.DownloadUrl;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Supplies the verified release archives of one command, to all modules that take one. Thread-safe.
 *
 * <p>Each URL is requested once: all hosts and tasks get the same file, or the same failure.
 */
public final class ReleaseArchives {
    private record Key(String location, Optional<String> sha256) {
        static Key of(ArchiveRequest request) {
            return new Key(request.location(), request.sha256());
        }
    }

    private final DownloadCache cache;
    private final ReentrantLock downloading = new ReentrantLock();
    private final Map<Key, FileContent.Local> files = new ConcurrentHashMap<>();
    private final Map<Key, ChecksumFile> listings = new ConcurrentHashMap<>();
    private final Map<Key, Failure> failures = new ConcurrentHashMap<>();

    public ReleaseArchives(DownloadCache cache) {
        this.cache = cache;
    }

    /**
     * Returns the archive; empty if the task has none.
     *
     * @throws Failure if it has the wrong digest, or if it is a URL that has no digest or cannot be downloaded
     */
    public Optional<ReleaseArchive> get(HostAccess host, ArchiveRequest request) throws Failure, InterruptedException {
        if (request.local().isPresent()) {
            return Optional.of(verify(request.local().get(), request));
        }
        return ArgumentTextKind.isUrl(request.location()) ? Optional.of(download(host, request)) : Optional.empty();
    }

    /** Returns the file that {@link #get} has downloaded for this request, if any. */
    public List<Path> downloaded(ArchiveRequest request) {
        return Optional.ofNullable(files.get(Key.of(request))).map(FileContent.Local::file).stream()
                .toList();
    }

    /** Returns the names of the files in a directory on a server, as its {@code SHA256SUMS} lists them. */
    public Set<String> list(HostAccess host, String directory, ArchiveOptions options)
            throws Failure, InterruptedException {
        DownloadUrl url = DownloadUrl.parse(directory).child(ChecksumFile.NAME);
        Duration timeout = options.downloadTimeout();
        try {
            return once(
                            host,
                            listings,
                            new Key(directory, Optional.empty()),
                            url,
                            timeout,
                            () -> cache.checksums(url, timeout))
                    .byName()
                    .keySet();
        } catch (Failure e) {
            throw e.is(DownloadCache.Reason.NO_DIGEST)
                    ? e.help("a directory on a server needs a SHA256SUMS that lists its archives")
                    : e;
        }
    }

    /** Returns the copy of the {@code SHA256SUMS} that {@link #list} has read, if any. */
    public List<Path> listed(String directory) {
        try {
            return listings.containsKey(new Key(directory, Optional.empty()))
                    ? List.of(cache.checksumsPath(DownloadUrl.parse(directory).child(ChecksumFile.NAME)))
                    : List.of();
        } catch (Failure e) {
            throw new IllegalStateException("the URL was valid when it was listed", e);
        }
    }

    private static ReleaseArchive verify(FileContent.Local file, ArchiveRequest request) throws Failure {
        Optional<String> expected = request.sha256().isPresent() ? request.sha256() : listedDigest(file.file());
        if (expected.isPresent() && !expected.get().equals(file.sha256())) {
            throw Failure.of(Failure.Kind.REFUSED, file.file() + " has the wrong SHA-256")
                    .why("expected " + expected.get() + ", got " + file.sha256())
                    .help(wrongDigestHelp(request, "download the archive again"))
                    .reason(DownloadCache.Reason.WRONG_DIGEST);
        }
        return new ReleaseArchive(file, Optional.empty(), expected.map(_ -> digestSource(request)));
    }

    private static Optional<String> listedDigest(Path archive) throws Failure {
        Path checksums = archive.resolveSibling(ChecksumFile.NAME);
        try {
            ChecksumFile listed = ChecksumFile.read(checksums);
            String name = String.valueOf(archive.getFileName());
            Optional<String> flaw = listed.flawFor(name);
            if (flaw.isPresent()) {
                throw Failure.of(Failure.Kind.INVALID, "cannot verify " + name + " against " + checksums)
                        .why(flaw.get())
                        .help("download that file again, or write the line as sha256sum prints it");
            }
            return listed.of(name);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + checksums)
                    .because(e)
                    .help("make it readable, or move it away");
        }
    }

    private ReleaseArchive download(HostAccess host, ArchiveRequest request) throws Failure, InterruptedException {
        DownloadUrl url = DownloadUrl.parse(request.location());
        Duration timeout = request.options().downloadTimeout();
        Optional<String> sha256 = request.sha256();
        try {
            FileContent.Local file = once(
                    host,
                    files,
                    Key.of(request),
                    url,
                    timeout,
                    () -> sha256.isPresent() ? cache.get(url, sha256.get(), timeout) : cache.get(url, timeout));
            return new ReleaseArchive(file, Optional.of(url.toString()), Optional.of(digestSource(request)));
        } catch (Failure e) {
            if (e.is(DownloadCache.Reason.NO_DIGEST)) {
                throw e.help("check the URL, or pass the archive's digest: -e " + request.digestVariable() + "=DIGEST");
            }
            throw e.is(DownloadCache.Reason.WRONG_DIGEST) ? e.help(wrongDigestHelp(request, "check the URL")) : e;
        }
    }

    private <T> T once(
            HostAccess host,
            Map<Key, T> results,
            Key key,
            DownloadUrl url,
            Duration timeout,
            Parallel.Piece<T> download)
            throws Failure, InterruptedException {
        downloading.lockInterruptibly();
        try {
            Failure failure = failures.get(key);
            if (failure != null) {
                throw failure;
            }
            T result = results.get(key);
            if (result == null) {
                String wait = "%s (%s=%s)"
                        .formatted(
                                HttpDownload.shown(url.uri()),
                                ArchiveOptions.TIMEOUT_VARIABLE,
                                DurationText.print(timeout));
                result = host.silences().await(wait, () -> withTimeoutHelp(download, timeout));
                results.put(key, result);
            }
            return result;
        } catch (Failure e) {
            failures.put(key, e);
            throw e;
        } finally {
            downloading.unlock();
        }
    }

    private static <T> T withTimeoutHelp(Parallel.Piece<T> download, Duration timeout)
            throws Failure, InterruptedException {
        try {
            return download.run();
        } catch (Failure e) {
            throw e.is(HttpDownload.Reason.TIMEOUT)
                    ? e.help("%s, or wait longer: -e %s=%s"
                            .formatted(
                                    e.help(),
                                    ArchiveOptions.TIMEOUT_VARIABLE,
                                    DurationText.print(timeout.multipliedBy(4))))
                    : e;
        }
    }

    private static String digestSource(ArchiveRequest request) {
        return request.sha256().isPresent() ? request.digestVariable() : ChecksumFile.NAME;
    }

    private static String wrongDigestHelp(ArchiveRequest request, String remedy) {
        return request.sha256().isPresent()
                ? "%s; if %s belongs to another archive, correct it, or clear it: -e %s="
                        .formatted(remedy, request.digestVariable(), request.digestVariable())
                : remedy + "; the expected digest is from the SHA256SUMS beside it";
    }
}
