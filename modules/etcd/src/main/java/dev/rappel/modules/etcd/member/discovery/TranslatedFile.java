package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.Optional;

/**
 * A file written by a configuration translation.
 *
 * @param minor the source minor version, such as {@code 3.7}
 * @param to the target minor version; empty in records written by early Rappel releases
 * @param sha256 the digest of the translated content
 * @param before the previous content; empty if the file did not exist, or if it is lost
 * @param lost whether the backup is missing or differs from the original
 */
public record TranslatedFile(
        String minor, Optional<MinorVersion> to, String path, String sha256, Optional<String> before, boolean lost) {}
