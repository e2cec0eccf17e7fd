package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Artifact;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.VersionLink;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The installed and the desired etcd binaries of a host.
 *
 * @param member the host's member, including its installed and staged binaries
 * @param version the desired version
 * @param wanted the {@link Artifact#identity} of the desired binaries or image, by name
 * @param kept whether the desired binaries are backups from an earlier change; their SHA-256 is
 *     then unknown
 * @param archive the source of the desired binaries; empty for backups and images
 */
public record BinaryState(
        Member member, String version, Map<String, String> wanted, boolean kept, Optional<ReleaseArchive> archive) {
    public BinaryState {
        wanted = Map.copyOf(wanted);
    }

    /** Creates a state that needs no archive. */
    public BinaryState(Member member, String version, Map<String, String> wanted, boolean kept) {
        this(member, version, wanted, kept, Optional.empty());
    }

    /**
     * Returns the state that restores the binaries of a previous minor version; empty if etcd is at
     * another minor version and the host has no backup of this one.
     */
    public static Optional<BinaryState> before(Member member, MinorVersion minor) {
        Map<String, String> changed = new HashMap<>();
        Optional<VersionNumber> newest = Optional.empty();
        for (String name : LocalRelease.NAMES) {
            Artifact installed = member.installation().artifacts().get(name);
            if (installed == null || installed.isOf(minor)) {
                continue;
            }
            newest = newest.or(() -> installed.kept().stream()
                    .filter(v -> MinorVersion.of(v).equals(minor))
                    .max(Comparator.naturalOrder()));
            if (newest.filter(installed.kept()::contains).isPresent()) {
                changed.put(name, "");
            } else if (name.equals("etcd")) {
                return Optional.empty();
            }
        }
        String version = newest.map(VersionNumber::written).orElseGet(minor::toString);
        return Optional.of(new BinaryState(member, version, changed, true));
    }

    /** Whether all desired binaries are on the host. */
    boolean isStaged() {
        return kept || staged().entrySet().containsAll(wanted.entrySet());
    }

    /** Whether the member already has every desired binary in place. */
    boolean isInstalled() {
        return member.isDeployed()
                && member.installation().artifacts().keySet().containsAll(wanted.keySet())
                && outdated().isEmpty();
    }

    /** Returns the SHA-256 of the staged binaries of this version, by name. */
    Map<String, String> staged() {
        return member.installation().staged().getOrDefault(version, Map.of());
    }

    /**
     * Returns the names of the binaries to replace, in order. Binaries reached through a version symlink come last,
     * because switching the link affects every path that contains it.
     */
    List<String> outdated() {
        return LocalRelease.NAMES.stream()
                .filter(this::isOld)
                .sorted(Comparator.comparing(name -> linkPath(name).isPresent()))
                .toList();
    }

    /** Whether this is the last binary to be replaced among those that share its version symlink. */
    boolean isLastBehindLink(String name) {
        List<String> names = outdated();
        return names.stream().skip(names.indexOf(name) + 1L).map(this::linkPath).noneMatch(linkPath(name)::equals);
    }

    private Optional<String> linkPath(String name) {
        return Optional.ofNullable(member.binaries().get(name))
                .flatMap(Binary::link)
                .map(VersionLink::path);
    }

    Optional<Artifact> installed(String name) {
        return Optional.ofNullable(member.installation().artifacts().get(name));
    }

    /** Whether this binary is installed and differs from the desired one. */
    boolean isOld(String name) {
        return wanted.containsKey(name)
                && installed(name)
                        .filter(artifact -> !artifact.identity().equals(wanted.get(name)))
                        .isPresent();
    }
}
