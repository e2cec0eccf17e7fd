package dev.rappel.modules.etcd.host.binary;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import java.util.Optional;

/**
 * The release archive that a task asks for.
 *
 * @param location a path or URL as written; empty text if there is no archive
 * @param local the file, if the location is a path
 * @param rollback whether the archive holds the previous release
 */
public record ArchiveRequest(
        String location, Optional<FileContent.Local> local, ArchiveOptions options, boolean rollback) {
    /** Reads a task's {@code archive} argument. */
    public static ArchiveRequest of(ModuleCall<?> call, String archive, ArchiveOptions options, boolean rollback) {
        Optional<FileContent.Local> local =
                call.contents().get("archive") instanceof FileContent.Local file ? Optional.of(file) : Optional.empty();
        return new ArchiveRequest(archive, local, options, rollback);
    }

    Optional<String> sha256() {
        return rollback ? options.oldArchiveSha256() : options.archiveSha256();
    }

    String digestVariable() {
        return rollback ? ArchiveOptions.OLD_DIGEST_VARIABLE : ArchiveOptions.DIGEST_VARIABLE;
    }

    /** Omits the location, which may hold credentials. */
    @Override
    public String toString() {
        return "ArchiveRequest";
    }
}
