package dev.rappel.modules.etcd.job.restore;

import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a binary on a host that can restore a snapshot for its etcd. */
final class RestoreTool {
    private static final String STAGING_DIRECTORY = "/var/lib/rappel/etcd/";

    private RestoreTool() {}

    /** Returns the path of an installed, backed-up or staged restore tool of the same minor version as etcd. */
    static Optional<String> find(Member member) {
        return member.installedMinor()
                .flatMap(minor -> find(member, "etcdutl", minor)
                        .or(() -> EtcdVersions.ETCDCTL_RESTORE.includes(minor)
                                ? find(member, "etcdctl", minor)
                                : Optional.empty()));
    }

    private static Optional<String> find(Member member, String name, MinorVersion minor) {
        Optional<Binary> binary = Optional.ofNullable(member.binaries().get(name));
        Stream<String> installed = binary
                .filter(p ->
                        p.version().map(MinorVersion::of).filter(minor::equals).isPresent())
                .map(Binary::path)
                .stream();
        Stream<String> kept = binary.stream()
                .flatMap(p -> p.kept().stream()
                        .filter(version -> MinorVersion.of(version).equals(minor))
                        .map(version -> p.path() + "." + version));
        Stream<String> staged = member.installation().staged().entrySet().stream()
                .filter(release -> release.getValue().containsKey(name))
                .map(Map.Entry::getKey)
                .filter(version ->
                        MinorVersion.parse(version).filter(minor::equals).isPresent())
                .sorted()
                .map(version -> STAGING_DIRECTORY + version + "/" + name);
        return Stream.concat(installed, Stream.concat(kept, staged)).findFirst();
    }
}
