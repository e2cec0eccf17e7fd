package dev.rappel.modules.etcd.access.rpc;

import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Parses the response to {@code GET /version}. */
final class VersionResponseParser {

    private VersionResponseParser() {}

    static Optional<String> cluster(String body) {
        try {
            String version =
                    JsonMapper.shared().readTree(body).path("etcdcluster").asString("");
            return version.isEmpty() ? Optional.empty() : Optional.of(version);
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }
}
