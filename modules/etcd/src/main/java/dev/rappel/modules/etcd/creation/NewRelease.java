package dev.rappel.modules.etcd.creation;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.config.ConfigTranslator;
import dev.rappel.modules.etcd.host.binary.ArchiveArchitectureReader;
import dev.rappel.modules.etcd.host.binary.ArchiveRequest;
import dev.rappel.modules.etcd.host.binary.ArchiveVersionReader;
import dev.rappel.modules.etcd.host.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.host.binary.ReleaseArchive;
import dev.rappel.modules.etcd.version.EtcdVersions;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.Map;
import java.util.Optional;

/**
 * The release with which a cluster is created.
 *
 * @param architecture as {@code uname -m} prints it
 */
record NewRelease(
        VersionNumber version, String architecture, Map<String, FileContent.Local> binaries, ReleaseArchive archive) {
    static NewRelease of(HostAccess host, ArchiveRequest request, LocalReleaseCache releases)
            throws Failure, InterruptedException {
        Optional<ReleaseArchive> archive = releases.archives().get(host, request);
        Optional<VersionNumber> version = ArchiveVersionReader.given(archive);
        if (version.isEmpty()) {
            throw Failure.of(Failure.Kind.INVALID, "the archive is not an etcd release")
                    .help("pass the official archive: -e etcd_archive=etcd-v….tar.gz");
        }
        MinorVersion minor = MinorVersion.of(version.get());
        if (!ConfigTranslator.supports(minor, minor)) {
            throw Failure.of(Failure.Kind.REFUSED, "etcd " + minor + " is not supported")
                    .help("use " + EtcdVersions.OLDEST + " to " + EtcdVersions.NEWEST);
        }
        FileContent.Local file = archive.orElseThrow().content();
        return new NewRelease(
                version.get(), ArchiveArchitectureReader.of(file, releases), releases.binaries(file), archive.get());
    }

    MinorVersion minor() {
        return MinorVersion.of(version);
    }
}
