package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.Optional;
import java.util.stream.Stream;

/** A minor version for which Rappel has no table of options, so that it cannot change a cluster from or to it. */
public record UnsupportedVersion(MinorVersion minor) {
    /** Returns the first of these versions that is not supported. */
    public static Optional<UnsupportedVersion> among(Stream<MinorVersion> minors) {
        return minors.filter(minor -> !minor.isSupported()).findFirst().map(UnsupportedVersion::new);
    }

    public String why() {
        return "etcd %s is not supported: this release of rappel knows %s to %s"
                .formatted(minor, EtcdVersions.OLDEST, EtcdVersions.NEWEST);
    }

    public String help() {
        return minor.compareTo(EtcdVersions.OLDEST) < 0
                ? "take a backup with etcd-backup, upgrade to %s by hand with etcd's upgrade guide, one minor version at a time, and continue from there"
                        .formatted(EtcdVersions.OLDEST)
                : "upgrade rappel, or change the version by hand with etcd's guide for " + minor;
    }
}
