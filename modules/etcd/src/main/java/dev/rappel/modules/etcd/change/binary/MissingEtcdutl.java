package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.FileRevert;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Installs etcdutl next to etcd on a host that lacks it, such as one set up with etcd 3.4 or Debian's packages. From
 * 3.6 on, no other tool can restore a snapshot.
 *
 * @param path the path at which etcdutl is installed
 * @param etcd the path of the etcd binary, whose owner and mode are copied
 */
record MissingEtcdutl(String path, String etcd, String version, String sha256) {
    static final String NAME = "etcdutl";

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * Returns the installation that the host needs, if any. Returns empty during and after a downgrade, because
     * rolling the downgrade back would leave an older etcdutl behind.
     */
    static Optional<MissingEtcdutl> of(BinaryState state, BinaryArguments args) {
        Member member = state.member();
        String path = member.hostInstallation()
                .flatMap(binaries -> binaries.directories().missingEtcdutl())
                .orElse("");
        Binary etcd = member.binaries().get("etcd");
        String sha256 = state.wanted().get(NAME);
        if (args.stage()
                || args.back()
                || path.isEmpty()
                || etcd == null
                || sha256 == null
                || member.binaries().containsKey(NAME)) {
            return Optional.empty();
        }
        MinorVersion target = MinorVersion.of(args.version());
        Stream<VersionNumber> previous = etcd.isOf(target) ? etcd.kept().stream() : etcd.version().stream();
        return previous.map(MinorVersion::of).anyMatch(minor -> minor.compareTo(target) > 0)
                ? Optional.empty()
                : Optional.of(new MissingEtcdutl(path, etcd.path(), state.version(), sha256));
    }

    Act install() {
        String staged = MemberScripts.STAGING_DIRECTORY + "/" + version + "/" + NAME;
        return Act.quiet(
                        Act.Kind.CREATE,
                        path,
                        version + ", needed to restore snapshots; same mode, owner and group as " + etcd,
                        MemberScripts.run("add-binary.sh", TIMEOUT, path, staged, etcd))
                .withDetails(Map.of("to", version));
    }

    Binary installed() {
        return new Binary(path, sha256, VersionNumber.parse(version), List.of());
    }

    List<Step> remove() {
        FileRevert revert = new FileRevert(path, FileRevert.ABSENT, sha256, "");
        return List.of(revert.preserving(MemberScripts.run("remove-binary.sh", TIMEOUT, path)), revert.inspection());
    }
}
