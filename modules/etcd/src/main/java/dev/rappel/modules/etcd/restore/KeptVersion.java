package dev.rappel.modules.etcd.restore;

import dev.rappel.modules.etcd.host.binary.RollbackVersion;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the version that a member ran before its last change of minor version, which has kept it on the host. */
final class KeptVersion {
    private KeptVersion() {}

    /** Returns the member as it is once that version is installed again; empty if it is not kept, or is installed. */
    static Optional<DiscoveredMember> putBack(DiscoveredMember member, MinorVersion minor) {
        DiscoveredMember.Binary etcd = member.binaries().get("etcd");
        if (etcd == null
                || member.installedMinor()
                        .filter(now -> now.equals(minor.next()) || now.next().equals(minor))
                        .isEmpty()) {
            return Optional.empty();
        }
        return RollbackVersion.of(member, minor, Optional.empty()).map(version -> {
            String path = ImageRestoreTool.of(member).isEmpty()
                    ? etcd.path()
                    : member.staged().getOrDefault(version.written(), Map.of()).getOrDefault("etcd", etcd.path());
            Map<String, DiscoveredMember.Binary> binaries = new HashMap<>(member.binaries());
            binaries.put("etcd", new DiscoveredMember.Binary(path, etcd.sha256(), Optional.of(version), etcd.kept()));
            return member.withBinaries(binaries, member.staged());
        });
    }
}
