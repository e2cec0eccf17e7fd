package dev.rappel.modules.etcd.access.rpc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Optional;

/** Parses the response to {@code GET /version}. */
final class VersionResponseParser {
    private static final ObjectMapper JSON = new ObjectMapper();

    private VersionResponseParser() {}

    static Optional<String> cluster(String body) {
        try {
            String version = JSON.readTree(body).path("etcdcluster").asText();
            return version.isEmpty() ? Optional.empty() : Optional.of(version);
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }
}
