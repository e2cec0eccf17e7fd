package dev.rappel.lab.release;

import java.nio.file.Path;

/**
 * A listing entry for a stored archive, whose checksum has not been verified.
 *
 * @param bytes the archive's size
 */
public record StoredArchive(EtcdVersion version, ReleaseArch arch, Path archive, long bytes, ArchiveOrigin origin) {}
