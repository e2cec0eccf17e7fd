package dev.rappel.modules.etcd.job.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NextVersionModuleTest {
    private static VersionNumber version(String text) {
        return VersionNumber.parse(text).orElseThrow();
    }

    private static Optional<String> abandoned(String target, String enabled, String... running) {
        return NextVersionModule.abandonedDowngrade(
                        Stream.of(running).map(NextVersionModuleTest::version).collect(Collectors.toSet()),
                        MinorVersion.parse(enabled),
                        new NextVersionArguments(
                                version(target),
                                "releases",
                                false,
                                KeptAuthentication.NO,
                                Waivers.NONE,
                                MemberAccess.DEFAULTS,
                                ArchiveOptions.DEFAULT))
                .map(MinorVersion::toString);
    }

    @Test
    void a_downgrade_that_leads_away_from_the_target_is_rolled_back() {
        assertThat(abandoned("3.7.1", "3.6", "3.7.1")).contains("3.6");
        assertThat(abandoned("3.7", "3.6", "3.7.4", "3.6.14")).contains("3.6");
        assertThat(abandoned("3.7.4", "3.5", "3.6.14", "3.5.36")).contains("3.5");
    }

    @Test
    void a_downgrade_towards_the_target_and_an_upgrade_continue() {
        assertThat(abandoned("3.5.36", "3.6", "3.7.1", "3.6.14")).isEmpty();
        assertThat(abandoned("3.6.14", "3.6", "3.7.1")).isEmpty();
        assertThat(abandoned("3.7.4", "", "3.7.4", "3.6.14")).isEmpty();
        assertThat(abandoned("3.7.1", "", "3.6.14")).isEmpty();
        assertThat(abandoned("3.7.1", "", "3.7.1")).isEmpty();
    }

    @Test
    void an_interrupted_rollback_to_a_patch_that_no_upgrade_installs_continues() {
        assertThat(abandoned("3.7.1", "", "3.7.1", "3.6.14")).contains("3.6");
        assertThat(abandoned("3.7", "", "3.7.1", "3.6.14")).contains("3.6");
    }
}
