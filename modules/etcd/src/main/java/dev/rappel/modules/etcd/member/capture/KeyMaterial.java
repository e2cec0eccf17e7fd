package dev.rappel.modules.etcd.member.capture;

import dev.rappel.modules.etcd.format.config.ReferencedFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The paths of the certificates and keys that a member's options name. None of these files is copied as it is.
 *
 * @param jwt the settings of {@code auth-token}, with absolute paths; empty unless tokens are JWTs
 */
public record KeyMaterial(
        List<KeyPairPaths> keyPairs, List<String> caFiles, List<String> revocationLists, Map<String, String> jwt) {
    private static final List<String> JWT_KEYS = List.of("priv-key", "pub-key");

    /** The paths of a certificate and its key, and what the member uses them for. */
    public record KeyPairPaths(String role, String certificate, String key) {}

    public KeyMaterial {
        keyPairs = List.copyOf(keyPairs);
        caFiles = List.copyOf(caFiles);
        revocationLists = List.copyOf(revocationLists);
        jwt = Map.copyOf(jwt);
    }

    static KeyMaterial of(ReferencedFiles files) {
        List<KeyPairPaths> pairs = new ArrayList<>();
        for (String prefix : List.of("", "client-", "peer-", "peer-client-")) {
            String role = prefix.isEmpty() ? "client" : prefix.equals("peer-") ? "peer" : prefix + "outgoing";
            files.path(prefix + "cert-file")
                    .ifPresent(certificate -> files.path(prefix + "key-file")
                            .ifPresent(key -> pairs.add(new KeyPairPaths(role, certificate, key))));
        }
        List<String> lists = Stream.of("client-crl-file", "peer-crl-file")
                .flatMap(option -> files.path(option).stream())
                .distinct()
                .toList();
        return new KeyMaterial(
                pairs,
                files.trust().stream().filter(path -> !lists.contains(path)).toList(),
                lists,
                jwt(files));
    }

    private static Map<String, String> jwt(ReferencedFiles files) {
        Map<String, String> settings = new HashMap<>();
        String token = files.config().value("auth-token").orElse("");
        for (String setting : token.startsWith("jwt,") ? token.split(",", -1) : new String[0]) {
            String[] parts = setting.split("=", 2);
            if (parts.length == 2) {
                settings.put(
                        parts[0],
                        JWT_KEYS.contains(parts[0]) ? files.absolute(parts[1]).orElse("") : parts[1]);
            }
        }
        return settings;
    }

    /** Returns the files that are secret whatever they contain. */
    List<String> keys() {
        return Stream.concat(
                        keyPairs.stream().map(KeyPairPaths::key),
                        JWT_KEYS.stream().filter(jwt::containsKey).map(jwt::get))
                .toList();
    }

    List<String> all() {
        return Stream.of(keyPairs.stream().map(KeyPairPaths::certificate).toList(), keys(), caFiles, revocationLists)
                .flatMap(List::stream)
                .toList();
    }
}
