package dev.rappel.modules.etcd.format.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EtcdVersionsTest {
    /** The included releases among 3.2.0 to 3.9.99. An omitted bound is that end of the range. */
    private static final String MATRIX = """
            LINEARIZABLE_MEMBER_LIST    3.5.0-
            DOWNGRADE_API               3.6.0-
            DOWNGRADE_API_TARGET        3.5.0-
            HIDDEN_DOWNGRADE            3.5.0-3.5.99
            RANGE_STREAM                3.7.0-
            NO_AUTH_STATUS              3.4.0-3.4.99
            AUTH_STATUS_CRASH           3.4.0-3.4.30
            LEARNER_UPDATE_PROMOTES     3.4.0-3.5.30 3.6.0-3.6.11
            LISTENS_ON_SOCKET_PATH      3.5.0-
            ADVERTISES_SOCKET_PATH      3.7.0-
            PLAINTEXT_PASSWORD_LOG      3.4.0-3.4.99
            ACCESS_CONTROL_TRANSITION   -3.5.99
            MATCHING_PERMISSION_CHECKS  3.4.44-3.4.45 3.5.32-3.5.37
            CHECKS_PERMISSIONS_UNDER_ALARM 3.5.36-
            INCOMPLETE_GRPC_METRICS     3.6.0-3.6.5
            SCANS_WHOLE_WAL             3.7.2-
            SHARED_PORT_RACE            3.4.0-3.4.24 3.5.0-3.5.7
            REJECTS_NEGATIVE_SERIAL     3.4.36-3.4.99 3.5.19-
            NO_TLS_13                   3.4.0-3.4.24 3.5.0-3.5.7
            TOKEN_FOR_MEMBER_LIST       3.4.42-3.4.99 3.5.28-3.5.99 3.6.9-
            GATEWAY_V2_ERRORS           3.6.0-
            V2_API                      -3.5.99
            DER_ONLY_CRL                3.6.0-
            STORAGE_VERSION             3.6.0-
            V2_STORE                    -3.5.99
            DOWNGRADE_BY_OPTION         3.4.0-3.4.99
            ONE_WAY_UPGRADE             3.4.0-3.4.31
            WRITES_LEGACY_WAL_ENTRIES   3.5.0-3.5.99
            LEGACY_WAL_ENTRY_CRASH      3.7.0-3.7.3
            INCONSISTENT_AFTER_CRASH    3.5.0-3.5.2
            INCONSISTENT_AFTER_DEFRAG   3.5.0-3.5.5
            DEFRAG_DURING_SNAPSHOT      3.4.0-3.4.37 3.5.0-3.5.22 3.6.0-3.6.4
            CAPNSLOG                    3.4.0-3.4.99
            WARNING_LOG_LEVEL           3.7.0-
            SUPERSEDED_OPTIONS          3.6.0-3.6.99
            TRIMS_LOG_IN_MEMORY         3.6.0-
            REJECTS_EMPTY_PEER_SECURITY 3.6.0-
            FEWER_ARCHITECTURES         3.4.0-3.4.99
            STORES_COMPACTION_HASH      3.5.5-
            EXPERIMENTAL_OPTIONS        -3.6.99
            ETCDUTL                     3.5.0-
            ETCDCTL_RESTORE             -3.5.99
            BUMP_REVISION               3.4.27-3.4.99 3.5.10-
            """;

    private static final Pattern LITERAL_VERSION = Pattern.compile("new MinorVersion\\(\\s*[1-9]"
            + "|(MinorVersion|VersionNumber)\\s*\\.parse\\(\\s*\"\\d" + "|new VersionNumber\\(\\s*(List\\.of\\(|\")\\d"
            + "|\\.(major|minor|patch)\\(\\)\\s*[<>=!]=?\\s*\\d");

    @Test
    void everyRowMatchesTheMatrix() throws IllegalAccessException {
        List<String> rows = new ArrayList<>();
        for (Field field : EtcdVersions.class.getFields()) {
            if (field.get(null) instanceof ReleaseSet releases) {
                rows.add("%-27s %s".formatted(field.getName(), included(releases)));
            }
        }
        assertThat(rows).containsExactlyInAnyOrderElementsOf(MATRIX.lines().toList());
    }

    private static String included(ReleaseSet releases) {
        StringBuilder text = new StringBuilder();
        boolean inside = false;
        String previous = "";
        for (int minor = 2; minor <= 9; minor++) {
            boolean all = true;
            for (int patch = 0; patch <= 99; patch++) {
                String release = "3." + minor + "." + patch;
                if (releases.includes(VersionNumber.parse(release).orElseThrow()) != inside) {
                    inside = !inside;
                    text.append(inside ? release + "-" : previous + " ");
                }
                all &= inside;
                previous = release;
            }
            assertThat(releases.includes(new MinorVersion(3, minor))).isEqualTo(all);
        }
        return text.toString().replace("3.2.0-", "-").strip();
    }

    @Test
    void supportedVersionsHaveOptionsRulesAndMinimumPatches() {
        List<MinorVersion> supported = EtcdVersions.supported().toList();
        assertThat(supported).map(MinorVersion::toString).containsExactly("3.4", "3.5", "3.6", "3.7");
        for (MinorVersion from : supported) {
            assertThat(ConfigTranslator.class.getResource("options-" + from + ".tsv"))
                    .isNotNull();
            supported.stream().filter(from::isNextTo).forEach(to -> {
                assertThat(ConfigTranslator.supports(from, to))
                        .as("rules from %s to %s", from, to)
                        .isTrue();
                assertThat(EtcdVersions.STEPS).containsKey(from + " to " + to);
            });
        }
    }

    @Test
    void describesReleasesForMessages() {
        assertThat(EtcdVersions.MATCHING_PERMISSION_CHECKS.describe())
                .isEqualTo("3.4.44 to 3.4.45 and 3.5.32 to 3.5.37");
    }

    @Test
    void onlyTheTableHasLiteralVersions() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (LITERAL_VERSION.matcher(Files.readString(file)).find()) {
                    found.add(file.getFileName().toString());
                }
            }
        }
        assertThat(found).containsExactly("EtcdVersions.java");
    }
}
