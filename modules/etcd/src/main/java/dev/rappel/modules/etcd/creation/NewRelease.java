package dev.rappel.modules.etcd.creation;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.config.ConfigTranslator;
import dev.rappel.modules.etcd.host.binary.ArchiveArchitectureReader;
import dev.rappel.modules.etcd.host.binary.ArchiveVersionReader;
import dev.rappel.modules.etcd.host.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.Map;
import java.util.Optional;

/**
 * The release with which a cluster is created.
 *
 * @param architecture as {@code uname -m} prints it
 */
record NewRelease(VersionNumber version, String architecture, Map<String, FileContent.Local> binaries) {
    /** Reads a task's {@code archive} argument. */
    static NewRelease of(ModuleCall<?> call, LocalReleaseCache releases) throws Failure {
        Optional<VersionNumber> version = ArchiveVersionReader.given(call);
        if (version.isEmpty() || !(call.contents().get("archive") instanceof FileContent.Local archive)) {
            throw Failure.of(Failure.Kind.INVALID, "the archive is not an etcd release")
                    .help("pass the official archive: -e etcd_archive=etcd-v….tar.gz");
        }
        MinorVersion minor = MinorVersion.of(version.get());
        if (!ConfigTranslator.supports(minor, minor)) {
            throw Failure.of(Failure.Kind.REFUSED, "etcd " + minor + " is not supported")
                    .help("use 3.4 to 3.7");
        }
        return new NewRelease(
                version.get(), ArchiveArchitectureReader.of(archive, releases), releases.binaries(archive));
    }

    MinorVersion minor() {
        return MinorVersion.of(version);
    }
}
