package dev.rappel.modules.file.download;

import dev.rappel.engine.download.UrlParts;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The expected checksum of a downloaded file.
 *
 * @param algorithm the prefix of the coreutils command, such as {@code sha256} for {@code
 *     sha256sum}
 * @param hash lowercase hex; empty if it is read from {@code url}
 * @param url the URL of a checksum file; empty if the hash is given directly
 */
public record DownloadChecksum(String algorithm, String hash, String url) {
    private static final Pattern SYNTAX = Pattern.compile("(?i)(md5|sha(?:1|224|256|384|512)):(?:([0-9a-f]+)|(\\S+))");

    /** Parses {@code ALGORITHM:HASH} or {@code ALGORITHM:URL}; returns empty if invalid. */
    static Optional<DownloadChecksum> parse(String written) {
        Matcher parts = SYNTAX.matcher(written);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String algorithm = parts.group(1).toLowerCase(Locale.ROOT);
        String hash = Optional.ofNullable(parts.group(2)).orElse("").toLowerCase(Locale.ROOT);
        String url = Optional.ofNullable(parts.group(3)).orElse("");
        return hash.length() == digits(algorithm) || GetUrlArguments.isAddress(url)
                ? Optional.of(new DownloadChecksum(algorithm, hash, url))
                : Optional.empty();
    }

    /** Parses a checksum as Ansible does, which also accepts file URLs and ignores separators in a hash. */
    public static DownloadChecksum parseLeniently(String written) {
        String[] parts = written.split(":", 2);
        String value = parts[parts.length - 1];
        if (parts[0].matches("md5|sha(1|224|256|384|512)") && value.matches("(?s)(https?|ftp|file):/.*")) {
            return new DownloadChecksum(parts[0], "", UrlParts.of(value).url());
        }
        return parse(parts[0] + ":" + value.replaceAll("\\W", ""))
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "`checksum` must be md5, sha1, sha224, sha256, sha384 or sha512, then `:`, then a hash of that kind or the URL of a checksum file"));
    }

    private static int digits(String algorithm) {
        return switch (algorithm) {
            case "md5" -> 32;
            case "sha1" -> 40;
            default -> Integer.parseInt(algorithm.substring("sha".length())) / 4;
        };
    }

    /** The SHA-256, if the task specifies it directly. */
    public Optional<String> sha256() {
        return algorithm.equals("sha256") && !hash.isEmpty() ? Optional.of(hash) : Optional.empty();
    }
}
