package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.change.binary.ArchiveArchitectureReader;
import dev.rappel.modules.etcd.change.binary.ArchiveRequest;
import dev.rappel.modules.etcd.change.binary.ArchiveVersionReader;
import dev.rappel.modules.etcd.change.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.change.binary.ReleaseArchive;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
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
