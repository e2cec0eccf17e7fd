package dev.rappel.rehearsal;

import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabDirectory;
import dev.rappel.lab.load.EtcdLogin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What later commands need to know about a twin, stored as {@code twin.json} in its lab directory.
 *
 * @param login the twin's own etcd user; never one of production
 */
record TwinMetadata(Manifest manifest, Optional<EtcdLogin> login, List<String> differences) {
    void save(Path labDirectory) throws Failure {
        try {
            AtomicFile.writeSecret(file(labDirectory), new String(ManifestJson.write(this), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Optional<TwinMetadata> load(LabDirectory directory) throws Failure {
        Path file = file(directory.path());
        try {
            return Files.exists(file)
                    ? Optional.of(ManifestJson.read(Files.readAllBytes(file), TwinMetadata.class))
                    : Optional.empty();
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot use " + file)
                    .why(String.valueOf(e.getMessage()))
                    .help("remove the twin with rappel lab down --name " + directory.lab())
                    .cause(e);
        }
    }

    private static Path file(Path labDirectory) {
        return labDirectory.resolve("twin.json");
    }
}
