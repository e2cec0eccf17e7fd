package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** How a release archive is downloaded and verified. A rollback uses another archive, so it has its own digest. */
public record ArchiveOptions(
        @Doc("The SHA-256 of the archive, except in a rollback. If empty, the `SHA256SUMS` beside the archive is used.")
        @DefaultFromVariable(ArchiveOptions.DIGEST_VARIABLE)
        @ExampleValue(ArchiveOptions.EXAMPLE_DIGEST)
        Optional<String> archiveSha256,

        @Doc("The same for the archive of a rollback: with `back`, and in `etcd.raft_snapshot`.")
        @DefaultFromVariable(ArchiveOptions.OLD_DIGEST_VARIABLE)
        @ExampleValue(ArchiveOptions.EXAMPLE_DIGEST)
        Optional<String> oldArchiveSha256,

        @Doc("How long the download of a file may take. Connecting may take a tenth of it.")
        @DefaultFromVariable(ArchiveOptions.TIMEOUT_VARIABLE)
        @DefaultValue("5m")
        @ExampleValue("20m")
        Duration downloadTimeout) {
    public static final String DIGEST_VARIABLE = "etcd_archive_sha256";
    static final String OLD_DIGEST_VARIABLE = "etcd_old_archive_sha256";
    static final String TIMEOUT_VARIABLE = "etcd_download_timeout";
    static final String EXAMPLE_DIGEST = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";

    public static final ArchiveOptions DEFAULT =
            new ArchiveOptions(Optional.empty(), Optional.empty(), Duration.ofMinutes(5));

    public ArchiveOptions {
        archiveSha256 = normalize(archiveSha256, "archive_sha256");
        oldArchiveSha256 = normalize(oldArchiveSha256, "old_archive_sha256");
        if (!downloadTimeout.isPositive()) {
            throw new IllegalArgumentException("`download_timeout` must be longer than 0s");
        }
    }

    /** Accepts the {@code sha256:} prefix that GitHub and {@code get_url} use. */
    private static Optional<String> normalize(Optional<String> written, String argument) {
        Optional<String> digest = written.map(text -> text.strip().toLowerCase(Locale.ROOT))
                .filter(text -> !text.isEmpty())
                .map(text -> text.replaceFirst("^sha256:", ""));
        if (digest.isPresent() && !digest.get().matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException(
                    "`%s` (etcd_%s) must be 64 hexadecimal digits, as `sha256sum` prints them, and is `%s`"
                            .formatted(argument, argument, digest.get()));
        }
        return digest;
    }
}
