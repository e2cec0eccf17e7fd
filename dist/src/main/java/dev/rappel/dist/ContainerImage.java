package dev.rappel.dist;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes an OCI image archive, which {@code ctr}, {@code podman}, {@code skopeo} and {@code docker load} read. */
final class ContainerImage {
    private static final String PREFIX = "opt/rappel";
    private static final String MEDIA_TYPE = "application/vnd.oci.image.";

    private final Path layout;
    private final Instant time;

    private ContainerImage(Path layout, Instant time) {
        this.layout = layout;
        this.time = time;
    }

    /** @param machine the architecture, as {@code uname -m} prints it */
    static Path write(Path product, FileTree files, String version, String machine, Path file)
            throws IOException, Failure, InterruptedException {
        Instant time = files.time();
        Path stage = Files.createTempDirectory(file.getParent(), "oci-");
        try {
            Path base = Files.createDirectory(stage.resolve("base"));
            ContainerBase.write(base, product);
            Path layout = stage.resolve("layout");
            new ContainerImage(layout, time)
                    .write(
                            List.of(
                                    TarArchive.write(FileTree.of(base, time), ".", stage.resolve("base.tar.gz")),
                                    TarArchive.write(files, PREFIX, stage.resolve("product.tar.gz"))),
                            "localhost/rappel:" + version,
                            machine.equals("aarch64") ? "arm64" : "amd64");
            return TarArchive.writeUncompressed(FileTree.of(layout, time), file);
        } finally {
            DirectoryDeleter.delete(stage);
        }
    }

    private void write(List<Path> layers, String name, String architecture) throws IOException {
        Files.createDirectories(layout.resolve("blobs/sha256"));
        ObjectNode config = JsonMapper.shared()
                .createObjectNode()
                .put("created", time.toString())
                .put("architecture", architecture)
                .put("os", "linux");
        ObjectNode process = config.putObject("config").put("User", ContainerBase.USER);
        process.putArray("Entrypoint").add("/" + PREFIX + "/bin/rappel");
        process.putArray("Env").add("PATH=/" + PREFIX + "/bin:/usr/bin:/bin").add("HOME=" + ContainerBase.HOME);
        ArrayNode contents = config.putObject("rootfs").put("type", "layers").putArray("diff_ids");
        ArrayNode descriptors = JsonMapper.shared().createArrayNode();
        for (Path layer : layers) {
            contents.add("sha256:" + uncompressedDigest(layer));
            descriptors.add(store(layer, "layer.v1.tar+gzip"));
        }
        ObjectNode manifest = JsonMapper.shared()
                .createObjectNode()
                .put("schemaVersion", 2)
                .put("mediaType", MEDIA_TYPE + "manifest.v1+json");
        manifest.set("config", store(config, "config.v1+json"));
        manifest.set("layers", descriptors);
        ObjectNode image = store(manifest, "manifest.v1+json");
        image.putObject("annotations")
                .put("io.containerd.image.name", name)
                .put("org.opencontainers.image.ref.name", name.substring(name.lastIndexOf(':') + 1));
        ObjectNode index = JsonMapper.shared().createObjectNode().put("schemaVersion", 2);
        index.putArray("manifests").add(image);
        Files.writeString(layout.resolve("index.json"), index.toString());
        Files.writeString(layout.resolve("oci-layout"), "{\"imageLayoutVersion\":\"1.0.0\"}");
        Files.writeString(
                layout.resolve("manifest.json"), dockerManifest(manifest, name).toString());
    }

    /** Docker before 25 reads only this file. */
    private ArrayNode dockerManifest(JsonNode manifest, String name) {
        ArrayNode images = JsonMapper.shared().createArrayNode();
        ObjectNode image = images.addObject().put("Config", path(manifest.path("config")));
        image.putArray("RepoTags").add(name);
        ArrayNode layers = image.putArray("Layers");
        manifest.path("layers").forEach(layer -> layers.add(path(layer)));
        return images;
    }

    private static String path(JsonNode descriptor) {
        return "blobs/" + descriptor.path("digest").asString("").replace(':', '/');
    }

    private ObjectNode store(JsonNode document, String type) throws IOException {
        return store(Files.writeString(layout.resolve("blob"), document.toString()), type);
    }

    /** Moves a file among the blobs, and returns its descriptor. */
    private ObjectNode store(Path file, String type) throws IOException {
        ObjectNode descriptor = JsonMapper.shared()
                .createObjectNode()
                .put("mediaType", MEDIA_TYPE + type)
                .put("digest", "sha256:" + Sha256.of(file))
                .put("size", Files.size(file));
        Files.move(file, layout.resolve(path(descriptor)));
        return descriptor;
    }

    private static String uncompressedDigest(Path layer) throws IOException {
        Path plain = layer.resolveSibling("layer.tar");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(layer), 1 << 16)) {
            Files.copy(in, plain, StandardCopyOption.REPLACE_EXISTING);
        }
        return Sha256.of(plain);
    }
}
