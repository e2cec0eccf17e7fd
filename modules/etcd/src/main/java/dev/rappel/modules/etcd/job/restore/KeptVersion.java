package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.change.binary.RollbackVersion;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Binary;
import dev.rappel.modules.etcd.member.discovery.Installation;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds the version that a member ran before its last change of minor version, which has kept it on the host. */
final class KeptVersion {
    private KeptVersion() {}

    /** Returns the member as it is once that version is installed again; empty if it is not kept, or is installed. */
    static Optional<Member> putBack(Member member, MinorVersion minor) {
        if (member.installedMinor()
                .filter(now -> now.equals(minor.next()) || now.next().equals(minor))
                .isEmpty()) {
            return Optional.empty();
        }
        return RollbackVersion.of(member, minor, Optional.empty())
                .map(version -> member.withInstallation(withVersion(member.installation(), version)));
    }

    private static Installation withVersion(Installation installation, VersionNumber version) {
        return switch (installation) {
            case Installation.Image image ->
                image.replacedBy(
                        image.staged().getOrDefault(version.written(), Map.of()).getOrDefault("etcd", image.name()),
                        Optional.of(version));
            case Installation.Binaries binaries -> {
                Binary etcd = Objects.requireNonNull(binaries.artifacts().get("etcd"));
                yield binaries.withBinary(
                        "etcd", new Binary(etcd.path(), etcd.sha256(), Optional.of(version), etcd.kept()));
            }
        };
    }
}
