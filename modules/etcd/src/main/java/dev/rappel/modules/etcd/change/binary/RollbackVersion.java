package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.UnreadableWalEntries;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Selects the etcd version that a rollback to another minor version starts on a host. */
public final class RollbackVersion {
    private RollbackVersion() {}

    /**
     * Returns the newest installed or backed-up version of the given minor version. Returns the release's version
     * instead if the host has none or the release supersedes it, then a staged one, and empty if the version is unknown.
     *
     * @param release the version of the given release archive
     */
    public static Optional<VersionNumber> of(Member member, MinorVersion minor, Optional<VersionNumber> release) {
        return isSuperseded(member, minor, release)
                ? release
                : kept(member, minor).or(() -> release).or(() -> staged(member, minor));
    }

    /**
     * Whether the release should be used although the host has a binary of that minor version. This is the case if
     * the host's binary may crash on WAL entries written by 3.5 and the release does not.
     */
    static boolean isSuperseded(Member member, MinorVersion minor, Optional<VersionNumber> release) {
        boolean runs = member.runningMinor().filter(minor::equals).isPresent();
        return !runs
                && kept(member, minor).filter(UnreadableWalEntries::isAffected).isPresent()
                && release.filter(v -> MinorVersion.of(v).equals(minor))
                        .filter(v -> !UnreadableWalEntries.isAffected(v))
                        .isPresent();
    }

    private static Optional<VersionNumber> kept(Member member, MinorVersion minor) {
        return member.etcd().stream()
                .flatMap(p -> Stream.concat(p.version().stream(), p.kept().stream()))
                .filter(v -> MinorVersion.of(v).equals(minor))
                .max(Comparator.naturalOrder());
    }

    /** Returns the newest release that a version change has staged, but not yet installed. */
    static Optional<VersionNumber> staged(Member member, MinorVersion minor) {
        return member.installation().staged().entrySet().stream()
                .filter(release -> release.getValue().containsKey("etcd"))
                .flatMap(release -> VersionNumber.parse(release.getKey()).stream())
                .filter(version -> MinorVersion.of(version).equals(minor))
                .max(Comparator.naturalOrder());
    }
}
