package dev.rappel.lab.release;

import dev.rappel.engine.download.ChecksumFile;
import dev.rappel.engine.download.HttpDownload;
import dev.rappel.engine.download.NetworkSettings;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A web server with etcd archives, either in one directory with a single {@code SHA256SUMS}, or in
 * one directory per version like the official releases.
 *
 * @param name a display name without credentials
 * @param base the base URL; credentials in it are sent as basic authentication and never displayed
 * @param kind the origin recorded for archives from this source
 */
record MirrorReleaseSource(
        String name, URI base, ArchiveOrigin.Kind kind, ReleaseTimeouts deadlines, NetworkSettings network)
        implements ReleaseSource {
    /** The address at which etcd publishes its releases. */
    static final URI ETCD = URI.create("https://github.com/etcd-io/etcd/releases/download");

    private static final long MAX_SUMS_BYTES = 1 << 20;
    private static final long MAX_ARCHIVE_BYTES = 512 << 20;

    static MirrorReleaseSource ofEtcd(URI base, ReleaseTimeouts deadlines, NetworkSettings network) {
        return new MirrorReleaseSource(
                "etcd's official downloads (" + HttpDownload.shown(base) + ")",
                base,
                ArchiveOrigin.Kind.OFFICIAL,
                deadlines,
                network);
    }

    static MirrorReleaseSource ofUser(URI base, ReleaseTimeouts deadlines, NetworkSettings network) {
        return new MirrorReleaseSource(
                "RAPPEL_RELEASES (" + HttpDownload.shown(base) + ")",
                base,
                ArchiveOrigin.Kind.MIRROR,
                deadlines,
                network);
    }

    @Override
    public Outcome fetch(ReleaseId id, Path work, ProgressListener.Step step) throws Failure, InterruptedException {
        HttpDownload download = new HttpDownload(
                new HttpDownload.Timeouts(deadlines.connect(), deadlines.answer(), deadlines.stall(), Optional.empty()),
                network);
        try {
            boolean perVersionOnly = kind == ArchiveOrigin.Kind.OFFICIAL;
            String reason = id.archiveName() + " was not found (HTTP 404)";
            for (String directory : List.of(id.versionDirectory() + "/", "")) {
                if (directory.isEmpty() && perVersionOnly) {
                    break;
                }
                step.now(HttpDownload.shown(base));
                Path digests = work.resolve(ReleaseId.SUMS);
                HttpDownload.Result result = get(download, directory + ReleaseId.SUMS, digests, step);
                if (result instanceof HttpDownload.Result.Failed(var _, String error)) {
                    return new Outcome.Absent(error);
                }
                if (result instanceof HttpDownload.Result.NotThere) {
                    continue;
                }
                Optional<String> expectedSha256 = ChecksumFile.read(digests).of(id.archiveName());
                if (expectedSha256.isEmpty()) {
                    reason = "its %s has no entry for %s".formatted(ReleaseId.SUMS, id.archiveName());
                    continue;
                }
                return archive(download, id, directory, expectedSha256.get(), work, step);
            }
            return new Outcome.Absent(reason);
        } catch (IOException e) {
            throw DiskErrorExplainer.of("downloading " + id, work, e);
        }
    }

    private Outcome archive(
            HttpDownload download,
            ReleaseId id,
            String directory,
            String expectedSha256,
            Path work,
            ProgressListener.Step step)
            throws IOException, InterruptedException {
        Path archive = work.resolve(id.archiveName());
        return switch (get(download, directory + id.archiveName(), archive, step)) {
            case HttpDownload.Result.Done done ->
                new Outcome.Found(archive, expectedSha256, new ArchiveOrigin(kind, urlWithoutCredentials(directory)));
            case HttpDownload.Result.NotThere notThere ->
                new Outcome.Absent("it lists %s, but the file is missing (HTTP 404)".formatted(id.archiveName()));
            case HttpDownload.Result.Failed error -> new Outcome.Absent(error.message());
        };
    }

    private HttpDownload.Result get(HttpDownload download, String path, Path to, ProgressListener.Step step)
            throws IOException, InterruptedException {
        long maxBytes = path.endsWith(ReleaseId.SUMS) ? MAX_SUMS_BYTES : MAX_ARCHIVE_BYTES;
        try {
            return download.get(URI.create(urlWithoutCredentials(path)), authorization(), to, maxBytes, step::now);
        } catch (Failure invalidSettings) {
            // The other sources may still work: Go and apt also support SOCKS proxies.
            return new HttpDownload.Result.Failed(
                    HttpDownload.Reason.OTHER, String.valueOf(invalidSettings.getMessage()));
        }
    }

    private String urlWithoutCredentials(String path) {
        String authority = HttpDownload.shown(base);
        String root = base.getRawPath() == null ? "" : base.getRawPath().replaceFirst("/+$", "");
        return base.getScheme() + "://" + authority + root + "/" + path;
    }

    private Optional<String> authorization() {
        return Optional.ofNullable(base.getUserInfo())
                .map(user -> "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)));
    }
}
