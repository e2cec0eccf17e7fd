package dev.rappel.modules.download;

import dev.rappel.engine.download.ChecksumFile;
import dev.rappel.engine.download.HttpDownload;
import dev.rappel.engine.download.NetworkSettings;
import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.platform.UserCacheDirectory;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Downloads files over HTTPS, and keeps those that have the expected digest.
 *
 * <p>A file is stored as {@code DIGEST/NAME}, and a server's list of digests as {@code sums/URL_DIGEST/SHA256SUMS}. Both
 * appear by an atomic rename, so concurrent commands need no lock. A cached file is used without contacting the server.
 */
public final class DownloadCache {
    private static final long MAX_SUMS_BYTES = 1 << 20;
    private static final long MAX_FILE_BYTES = 512 << 20;

    /** The share of the deadline that connecting may take, so that a firewall that drops packets is noticed early. */
    private static final int CONNECT_DIVISOR = 10;

    /** A partial file that has not grown for this long was left by a killed command. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    /** Why a file was not obtained, in addition to the reasons of {@link HttpDownload.Reason}. */
    public enum Reason implements Failure.Reason {
        /** No digest is known for the file. */
        NO_DIGEST,
        WRONG_DIGEST
    }

    private final Path directory;
    private final NetworkSettings network;

    /** @param environment the source of the proxy variables and of {@code SSL_CERT_FILE} */
    public DownloadCache(Path directory, Map<String, String> environment) {
        this.directory = directory;
        this.network = new NetworkSettings(environment);
    }

    public static DownloadCache ofThisUser() {
        return new DownloadCache(UserCacheDirectory.ofThisUser().resolve("downloads"), System.getenv());
    }

    /**
     * Returns the file with this digest, and downloads it unless it is cached.
     *
     * @param timeout the deadline of the download
     */
    public FileContent.Local get(DownloadUrl url, String sha256, Duration timeout)
            throws Failure, InterruptedException {
        try {
            Optional<FileContent.Local> cached = cached(url, sha256);
            return cached.isPresent() ? cached.get() : download(url, sha256, timeout);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Like {@link #get(DownloadUrl, String, Duration)}, with the digest in the {@code SHA256SUMS} beside the file. */
    public FileContent.Local get(DownloadUrl url, Duration timeout) throws Failure, InterruptedException {
        try {
            Path stored = checksumsPath(url.checksums());
            Optional<String> known = ChecksumFile.read(stored).of(url.fileName());
            Optional<FileContent.Local> cached = known.isPresent() ? cached(url, known.get()) : Optional.empty();
            if (cached.isPresent()) {
                return cached.get();
            }
            ChecksumFile checksums = downloadChecksums(url.checksums(), timeout);
            Optional<String> flaw = checksums.flawFor(url.fileName());
            if (flaw.isPresent()) {
                throw noDigest(url.checksums() + ": " + flaw.get());
            }
            String sha256 = checksums
                    .of(url.fileName())
                    .orElseThrow(() -> noDigest(url.checksums() + " has no entry for " + url.fileName()));
            FileContent.Local file = get(url, sha256, timeout);
            checksums.write(stored);
            return file;
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Returns a server's current {@code SHA256SUMS}, or the last one seen if the server is unavailable. */
    public ChecksumFile checksums(DownloadUrl url, Duration timeout) throws Failure, InterruptedException {
        Path stored = checksumsPath(url);
        try {
            try {
                ChecksumFile current = downloadChecksums(url, timeout);
                current.write(stored);
                return current;
            } catch (Failure unavailable) {
                if (!Files.isRegularFile(stored)) {
                    throw unavailable;
                }
                return ChecksumFile.read(stored);
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Returns where the copy of a server's {@code SHA256SUMS} is stored. */
    public Path checksumsPath(DownloadUrl url) {
        String key = Sha256.of(url.uri().toString().getBytes(StandardCharsets.UTF_8));
        return directory.resolve("sums").resolve(key).resolve(ChecksumFile.NAME);
    }

    private Path path(DownloadUrl url, String sha256) {
        return directory.resolve(sha256).resolve(url.fileName().isEmpty() ? "download" : url.fileName());
    }

    /** Ignores a file that was damaged in the cache, so that it is downloaded again. */
    private Optional<FileContent.Local> cached(DownloadUrl url, String sha256) throws IOException {
        Path file = path(url, sha256);
        return Files.isRegularFile(file) && LocalFileDigest.of(file).equals(sha256)
                ? Optional.of(new FileContent.Local(file, sha256, Files.size(file)))
                : Optional.empty();
    }

    private FileContent.Local download(DownloadUrl url, String sha256, Duration timeout)
            throws Failure, IOException, InterruptedException {
        Path part = newPart();
        try {
            switch (transfer(url, part, MAX_FILE_BYTES, timeout)) {
                case HttpDownload.Result.Done _ -> {}
                case HttpDownload.Result.NotThere _ ->
                    throw Failure.of(Failure.Kind.REFUSED, "cannot download " + url)
                            .why("the server has no such file")
                            .help("check the URL");
                case HttpDownload.Result.Failed failed -> throw failure(url, failed);
            }
            String actual = Sha256.of(part);
            if (!actual.equals(sha256)) {
                throw Failure.of(Failure.Kind.REFUSED, url + " has the wrong SHA-256, and was discarded")
                        .why("expected " + sha256 + ", got " + actual)
                        .reason(Reason.WRONG_DIGEST);
            }

            Path file = path(url, sha256);
            Files.createDirectories(file.getParent());
            DurableFiles.replace(part, file);
            return new FileContent.Local(file, sha256, Files.size(file));
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private ChecksumFile downloadChecksums(DownloadUrl url, Duration timeout)
            throws Failure, IOException, InterruptedException {
        Path part = newPart();
        try {
            switch (transfer(url, part, MAX_SUMS_BYTES, timeout)) {
                case HttpDownload.Result.Done _ -> {}
                case HttpDownload.Result.NotThere _ -> throw noDigest(url + " does not exist");
                // Object stores deny access to a file that is missing, or that a signature does not cover.
                case HttpDownload.Result.Failed failed
                when failed.reason() == HttpDownload.Reason.FORBIDDEN ->
                    throw noDigest("cannot download " + url + ": " + failed.message());
                case HttpDownload.Result.Failed failed -> throw failure(url, failed);
            }
            ChecksumFile checksums = ChecksumFile.read(part);
            if (checksums.byName().isEmpty()) {
                throw noDigest(url + " contains no digests");
            }
            return checksums;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private HttpDownload.Result transfer(DownloadUrl url, Path to, long maxBytes, Duration timeout)
            throws Failure, IOException, InterruptedException {
        HttpDownload.Timeouts timeouts =
                new HttpDownload.Timeouts(timeout.dividedBy(CONNECT_DIVISOR), timeout, timeout, Optional.of(timeout));
        return new HttpDownload(timeouts, network)
                .get(url.uri(), url.credentials().map(UrlParts.Credentials::basic), to, maxBytes, _ -> {});
    }

    private Path newPart() throws IOException {
        Files.createDirectories(directory);
        Instant limit = Instant.now().minus(ABANDONED_AFTER);
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(directory, "*.part")) {
            for (Path part : parts) {
                try {
                    if (Files.getLastModifiedTime(part).toInstant().isBefore(limit)) {
                        Files.delete(part);
                    }
                } catch (NoSuchFileException _) {
                    // Another command has just finished with it.
                }
            }
        }
        return Files.createTempFile(directory, "new-", ".part");
    }

    private Failure unusable(IOException e) throws InterruptedException {
        // A file channel reports Ctrl-C as an I/O error.
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return UserCacheDirectory.unusable(directory, e);
    }

    private static Failure noDigest(String why) {
        return Failure.of(Failure.Kind.REFUSED, "no digest to verify the download against")
                .why(why)
                .reason(Reason.NO_DIGEST);
    }

    private static Failure failure(DownloadUrl url, HttpDownload.Result.Failed failed) {
        String help = switch (failed.reason()) {
            case TLS -> "if the server or the proxy uses a private CA, set SSL_CERT_FILE to its certificate";
            case PROXY_AUTHENTICATION -> "set https_proxy=http://USER:PASSWORD@HOST:PORT";
            case PROXY_REFUSAL -> "the proxy must allow that host, to which the URL may redirect";
            case UNAUTHORIZED, FORBIDDEN -> "check the credentials or the signature in the URL";
            case UNREACHABLE, TIMEOUT -> "check the URL, https_proxy and no_proxy";
            case OTHER -> "try again, or download the file yourself and pass its path";
        };
        return Failure.of(Failure.Kind.REFUSED, "cannot download " + url)
                .why(failed.message())
                .help(help)
                .reason(failed.reason());
    }
}
