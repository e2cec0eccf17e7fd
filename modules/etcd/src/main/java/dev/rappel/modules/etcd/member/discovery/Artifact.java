package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import java.util.Optional;

/** What a change of version replaces: a binary or an image. */
public sealed interface Artifact permits Binary, Installation.Image {
    /** Returns the path of a binary, or the name of an image. */
    String location();

    /** Returns what distinguishes it from its replacement: the SHA-256 of a binary, or the name of an image. */
    String identity();

    Optional<VersionNumber> version();

    /** Returns the versions that it has replaced, and that the host still has. */
    List<VersionNumber> kept();

    default boolean isOf(MinorVersion minor) {
        return version().map(MinorVersion::of).filter(minor::equals).isPresent();
    }
}
