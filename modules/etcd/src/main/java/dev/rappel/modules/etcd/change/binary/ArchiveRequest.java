package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The release archive that a task asks for.
 *
 * @param location a path or URL as written; empty text if there is no archive
 * @param local the file, if the location is a path
 * @param rollback whether the archive holds the previous release
 */
public record ArchiveRequest(
        String location, Optional<FileContent.Local> local, ArchiveOptions options, boolean rollback) {
    private static final Set<String> UPSTREAM_ARCHITECTURES = Set.of("amd64", "arm64", "ppc64le", "s390x");

    /** The architecture in an upstream file name, at the end of a path or before the query of a URL. */
    private static final Pattern ARCHITECTURE = Pattern.compile("(etcd-v[^/]*-linux-)[a-z0-9]+(\\.tar\\.gz)(?=$|[?#])");

    /** Reads a task's {@code archive} argument. */
    public static ArchiveRequest of(ModuleCall<?> call, String archive, ArchiveOptions options, boolean rollback) {
        return of(call.contents(), archive, options, rollback);
    }

    /** @param contents the task's files on one host */
    public static ArchiveRequest of(
            Map<String, FileContent> contents, String archive, ArchiveOptions options, boolean rollback) {
        Optional<FileContent.Local> local =
                contents.get("archive") instanceof FileContent.Local file ? Optional.of(file) : Optional.empty();
        return new ArchiveRequest(archive, local, options, rollback);
    }

    /** Returns the request for a URL, or for a path that is already resolved. */
    public static ArchiveRequest at(String location, ArchiveOptions options, boolean rollback) throws Failure {
        if (ArgumentTextKind.isUrl(location)) {
            return new ArchiveRequest(location, Optional.empty(), options, rollback);
        }
        Path file = Path.of(location);
        try {
            FileContent.Local content = new FileContent.Local(file, LocalFileDigest.of(file), Files.size(file));
            return new ArchiveRequest(location, Optional.of(content), options, rollback);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + file).because(e);
        }
    }

    /**
     * Returns the request for the same release beside this archive, if the file name is that of another architecture. An
     * archive with a given digest is never substituted.
     *
     * @param machine the host's {@code uname -m}
     */
    public ArchiveRequest forArchitecture(String machine) throws Failure {
        String given = local.map(content -> content.file().toString()).orElse(location);
        String architecture = ArchiveArchitectureReader.releaseName(machine);
        if (sha256().isPresent() || !UPSTREAM_ARCHITECTURES.contains(architecture)) {
            return this;
        }
        String sibling = ARCHITECTURE.matcher(given).replaceFirst("$1" + architecture + "$2");
        return sibling.equals(given) || (local.isPresent() && !Files.exists(Path.of(sibling)))
                ? this
                : at(sibling, options, rollback);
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
