package dev.rappel.rehearsal;

import java.io.IOException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Converts a manifest, or a record that contains one, to and from JSON. The field names are those of the records. */
final class ManifestJson {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    private ManifestJson() {}

    static byte[] write(Record value) throws IOException {
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(value);
    }

    static <T extends Record> T read(byte[] json, Class<T> type) throws IOException {
        T value;
        try {
            JsonNode tree = JSON.readTree(json);
            FirstBundleFormat.upgrade(type == Manifest.class ? tree : tree.path("manifest"));
            value = JSON.treeToValue(tree, type);
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
        if (value == null) {
            throw new IOException("the manifest is empty");
        }
        return value;
    }
}
