package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.text.Failure;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the image names in an archive written by {@code docker save}. */
final class ImageArchive {
    private static final int MAX_MANIFEST_BYTES = 1 << 20;

    private ImageArchive() {}

    /** Fails if the archive lists other images only. Other formats, and digests, are checked when they are imported. */
    static void requireContains(Path archive, String image) throws Failure {
        List<String> names = names(archive);
        if (!names.isEmpty()
                && !image.contains("@")
                && names.stream().map(ImageArchive::shortName).noneMatch(shortName(image)::equals)) {
            throw Failure.of(Failure.Kind.INVALID, archive + " does not contain " + image)
                    .why("it contains " + String.join(", ", names))
                    .help("pass the archive of " + image + ", or use its image: -e etcd_image=" + names.getFirst());
        }
    }

    private static String shortName(String image) {
        return image.replaceFirst("^docker\\.io/(library/)?", "");
    }

    private static List<String> names(Path archive) {
        List<String> names = new ArrayList<>();
        try (var tar = new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(archive)))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.getName().equals("manifest.json")) {
                    for (JsonNode image : JsonMapper.shared().readTree(tar.readNBytes(MAX_MANIFEST_BYTES))) {
                        image.path("RepoTags").forEach(tag -> names.add(tag.asString("")));
                    }
                }
            }
        } catch (IOException | JacksonException otherFormat) {
            return List.of();
        }
        return Collections.unmodifiableList(names);
    }
}
