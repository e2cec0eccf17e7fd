package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks every translated option of every minor version against the real binaries. */
@Tag("modules")
final class OracleIT {
    static final ProgressListener QUIET = what -> new ProgressListener.Step() {
        @Override
        public void done() {}

        @Override
        public void done(String outcome) {}
    };

    /** Options that change how the others are read, or are not member settings. */
    private static final Set<String> SKIPPED = Set.of("config-file", "version", "feature-gates");

    private static final Set<String> AFTER_3_4_23 =
            Set.of("next-cluster-version-compatible", "listen-client-http-urls", "tls-min-version", "tls-max-version");

    @Test
    void options_of_3_7_are_translated_to_3_6() throws Exception {
        assertThat(refused(7, 6, new EtcdVersion(3, 6, 18))).isEmpty();
    }

    @Test
    void options_of_3_6_are_translated_to_3_5() throws Exception {
        assertThat(refused(6, 5, new EtcdVersion(3, 5, 37))).isEmpty();
    }

    @Test
    void options_of_3_5_are_translated_to_3_6() throws Exception {
        assertThat(refused(5, 6, new EtcdVersion(3, 6, 18))).isEmpty();
    }

    @Test
    void options_of_3_6_are_translated_to_3_7() throws Exception {
        assertThat(refused(6, 7, new EtcdVersion(3, 7, 5))).isEmpty();
    }

    /** Uses the last 3.4 that is always available, and skips options added after it. */
    @Test
    void options_of_3_5_are_translated_to_3_4() throws Exception {
        assertThat(refused(5, 4, new EtcdVersion(3, 4, 23))).isEmpty();
    }

    /** Returns the options that the target rejects, with the reason. */
    private static Map<String, String> refused(int from, int to, EtcdVersion version) throws Exception {
        Path etcd = ReleaseStore.ofThisUser()
                .get(version, ReleaseArch.current(), QUIET)
                .etcd();
        Map<String, String> refused = new TreeMap<>();
        MinorVersion before = new MinorVersion(3, from);
        int checked = 0;
        for (Map.Entry<String, KnownOptions.Option> flag :
                KnownOptions.of(before).flags().entrySet()) {
            if (SKIPPED.contains(flag.getKey())) {
                continue;
            }
            String given = "--" + flag.getKey() + "=" + value(flag.getValue());
            ConfigTranslation done = ConfigTranslator.translate(
                    MemberConfig.of(
                            TestSources.ofUnit(
                                    List.of(new ConfigSources.TextFile(
                                            "/etc/systemd/system/etcd.service",
                                            "[Service]\nExecStart=/b/etcd '" + given + "'\n")),
                                    List.of(),
                                    Map.of(),
                                    Optional.empty(),
                                    Map.of()),
                            before),
                    before,
                    new MinorVersion(3, to));
            if (!done.refusals().isEmpty()) {
                continue;
            }
            List<String> command = new ArrayList<>(List.of(etcd.toString()));
            done.flags().stream()
                    .filter(f -> to > 4 || !AFTER_3_4_23.contains(f.substring(2, f.indexOf('='))))
                    .forEach(command::add);
            command.add("--version");
            LocalCommand.Result result =
                    LocalCommand.of(command).within(Duration.ofSeconds(20)).run();
            checked++;
            if (!result.ok()) {
                refused.put(
                        given + " as " + done.flags(),
                        (result.err() + result.out()).lines().findFirst().orElse(""));
            }
        }
        assertThat(checked).isGreaterThan(80);
        return refused;
    }

    private static String value(KnownOptions.Option option) {
        if (!option.defaultValue().isEmpty() && !option.defaultValue().contains("(")) {
            return option.defaultValue();
        }
        return switch (option.type()) {
            case "bool" -> "true";
            case "duration" -> "1s";
            case "string" -> "x";
            case "value" -> "http://localhost:2379";
            default -> "1";
        };
    }
}
