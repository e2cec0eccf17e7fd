package dev.rappel.lab.release;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A container image that is built from a release's binaries, so that no registry is needed.
 *
 * @param name the name and tag of the published image that it stands in for
 */
public record ReleaseImage(Release release, String name) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Returns the image as a cached archive in {@code docker save} format, building it if necessary. */
    public Path archive() throws Failure, InterruptedException {
        Path archive = CacheDirectory.ofThisUser().images().resolve(name.replaceAll("[/:]", "-") + ".tar");
        // Hosts request the image concurrently.
        synchronized (ReleaseImage.class) {
            if (!Files.exists(archive)) {
                build(archive);
            }
        }
        return archive;
    }

    private void build(Path archive) throws Failure, InterruptedException {
        LocalCommand.Result result = LocalCommand.of(
                        "sh",
                        "-c",
                        ShellResource.text(ReleaseImage.class, "image.sh"),
                        "sh",
                        name,
                        release.arch().toString(),
                        release.directory().toAbsolutePath().toString(),
                        archive.toAbsolutePath().toString())
                .within(TIMEOUT)
                .run();
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot build the image " + name)
                    .evidence(result.lastLines(15));
        }
    }
}
