package dev.rappel.modules.download;

import dev.rappel.engine.download.ChecksumFile;
import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.text.Failure;
import java.net.URI;
import java.util.Optional;

/**
 * The HTTPS URL of a file or directory.
 *
 * @param uri without credentials
 */
public record DownloadUrl(URI uri, Optional<UrlParts.Credentials> credentials) {
    private static final int MAX_PORT = 65535;

    /** Parses a URL. A failure does not quote it, because it cannot tell where the secrets of an invalid one are. */
    public static DownloadUrl parse(String written) throws Failure {
        if (!written.strip().regionMatches(true, 0, "https://", 0, 8)) {
            throw Failure.of(Failure.Kind.INVALID, "only https:// URLs can be downloaded")
                    .help("use an HTTPS URL, or download the file yourself and pass its path");
        }
        try {
            UrlParts parts = UrlParts.of(written);
            URI uri = URI.create(parts.url());
            if (uri.getHost() != null && uri.getPort() <= MAX_PORT) {
                return new DownloadUrl(uri, parts.credentials());
            }
        } catch (IllegalArgumentException _) {
            // Reported below, without the exception's message.
        }
        throw Failure.of(Failure.Kind.INVALID, "the download URL is not valid")
                .help("write https://HOST/PATH, and percent-encode spaces and the special characters of a password");
    }

    /** Returns the last segment of the path, decoded; empty text for a directory. */
    public String fileName() {
        String name = uri.getPath().substring(uri.getPath().lastIndexOf('/') + 1);
        return name.equals(".") || name.equals("..") || name.contains("\0") ? "" : name;
    }

    /** Returns the URL of the {@code SHA256SUMS} beside this file. */
    public DownloadUrl checksums() {
        String path = uri.getRawPath();
        return withPath(path.substring(0, path.lastIndexOf('/') + 1) + ChecksumFile.NAME);
    }

    /** Returns the URL of a file in this directory. The name must need no encoding. */
    public DownloadUrl child(String name) {
        return withPath(uri.getRawPath().replaceFirst("/+$", "") + "/" + name);
    }

    /** Keeps the query, which may be a token for the whole directory. */
    private DownloadUrl withPath(String path) {
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return new DownloadUrl(URI.create("https://" + uri.getRawAuthority() + path + query), credentials);
    }

    /** Omits the credentials and the query. */
    @Override
    public String toString() {
        return "https://" + uri.getRawAuthority() + uri.getRawPath();
    }
}
