package dev.rappel.modules.etcd.host;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The programs of a host.
 *
 * @param member the host's member, with the programs that are installed and that lie ready
 * @param version of the release
 * @param wanted the SHA-256 of the release's programs, by name
 * @param kept whether they lie beside the installed ones, where an earlier change left them; their
 *     SHA-256 is then not known
 */
public record BinaryState(
        DiscoveredMember member, String version, Map<String, String> wanted, boolean kept) {
    public BinaryState {
        wanted = Map.copyOf(wanted);
    }

    /**
     * The programs that a host had before its change to another minor; empty where its etcd is of
     * another minor and none of this one lies beside it.
     */
    public static Optional<BinaryState> before(DiscoveredMember member, MinorVersion minor) {
        Map<String, String> changed = new HashMap<>();
        Optional<VersionNumber> newest = Optional.empty();
        for (String name : LocalRelease.NAMES) {
            DiscoveredMember.Program installed = member.programs().get(name);
            if (installed == null || installed.isOf(minor)) {
                continue;
            }
            newest =
                    newest.or(() ->
                            installed.kept().stream()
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

    /** Whether all programs of the release lie ready. */
    boolean isStaged() {
        return kept || staged().entrySet().containsAll(wanted.entrySet());
    }

    /** The SHA-256 of the programs of this version that lie ready, by name. */
    Map<String, String> staged() {
        return member.staged().getOrDefault(version, Map.of());
    }

    /**
     * Returns the names of the binaries to replace, in order. Those behind a version link come
     * last, because switching it changes what every path through it refers to.
     */
    List<String> outdated() {
        return LocalRelease.NAMES.stream()
                .filter(this::isOld)
                .sorted(Comparator.comparing(name -> linkPath(name).isPresent()))
                .toList();
    }

    /** Whether no binary that is replaced after this one is reached through its version link. */
    boolean isLastBehindLink(String name) {
        List<String> names = outdated();
        return names.stream()
                .skip(names.indexOf(name) + 1L)
                .map(this::linkPath)
                .noneMatch(linkPath(name)::equals);
    }

    private Optional<String> linkPath(String name) {
        return Optional.ofNullable(member.programs().get(name))
                .flatMap(DiscoveredMember.Program::link)
                .map(VersionLink::path);
    }

    /** Whether this program is installed and is another one. */
    boolean isOld(String name) {
        DiscoveredMember.Program installed = member.programs().get(name);
        String sha256 = wanted.get(name);
        return installed != null && sha256 != null && !installed.sha256().equals(sha256);
    }
}
