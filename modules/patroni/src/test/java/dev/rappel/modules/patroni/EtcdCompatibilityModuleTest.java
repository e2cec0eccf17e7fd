package dev.rappel.modules.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.patroni.cluster.PatroniSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EtcdCompatibilityModuleTest {
    private static final PatroniSettings SETTINGS =
            new PatroniSettings(Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO, true);

    @ParameterizedTest
    @CsvSource({
        "3.5.36, 3.6,    true,  false, 4.1.4, true",
        "3.4.45, 3.7.4,  true,  false, 4.1.4, true",
        "3.4.45, 3.5.36, true,  false, 4.1.4, false",
        "3.5.36, 3.6.17, false, false, 3.0.2, true",
        "3.5.36, 3.6.17, false, false, 4.1.1, false",
        "3.5.27, 3.5.28, false, true,  4.1.0, true",
        "3.5.27, 3.5.28, false, true,  4.1.1, false",
        "3.5.27, 3.5.28, false, true,  4.0.7, true",
        "3.5.27, 3.5.28, false, true,  4.0.8, false",
        "3.5.27, 3.5.28, false, true,  3.3.8, true",
        "3.5.27, 3.5.28, false, true,  3.3.9, false",
        "3.5.27, 3.5.28, false, true,  4.2.0, false",
        "3.5.27, 3.5.28, false, true,  '',    true",
        "3.5.27, 3.5.28, false, false, 3.0.2, false",
        "3.5.26, 3.5.27, false, true,  3.0.2, false",
        "3.4.41, 3.4.42, false, true,  3.0.2, true",
        "3.6.8,  3.6,    false, true,  3.0.2, true",
        "3.6.9,  3.7.4,  false, true,  3.0.2, false",
    })
    void blocks_exactly_the_changes_that_cut_patroni_off(
            String from, String to, boolean v2, boolean authentication, String patroni, boolean blocked) {
        EtcdCompatibilityArguments args = new EtcdCompatibilityArguments(
                VersionNumber.parse(from).orElseThrow(),
                VersionNumber.parse(to).orElseThrow(),
                Optional.of(authentication),
                false,
                SETTINGS);
        var client = new EtcdCompatibilityModule.Client("pg", v2, true, VersionNumber.parse(patroni));

        assertThat(new EtcdCompatibilityModule().diff(List.of(client), ModuleCall.of(args)))
                .isInstanceOf(blocked ? Change.Blocked.class : Change.None.class);
    }
}
