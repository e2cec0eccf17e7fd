package dev.rappel.modules.etcd.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.rpc.AuthStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LaterStepsTest {
    private static LocalReleaseFolder.Archive release(String version, String architecture) {
        return new LocalReleaseFolder.Archive(
                Path.of("etcd-v" + version),
                VersionNumber.parse(version).orElseThrow(),
                architecture);
    }

    private static List<ClusterProblem> problems(
            AuthStatus authentication, boolean anyPatch, String... versions) {
        return LaterSteps.problems(
                Stream.of(versions).map(v -> release(v, "amd64")).toList(),
                authentication,
                anyPatch);
    }

    @Test
    void a_patch_that_a_later_step_refuses_is_reported_in_both_directions() {
        assertThat(ClusterProblem.seen(problems(AuthStatus.UNKNOWN, false, "3.6.14", "3.7.1")))
                .contains("3.7.1 is too old a patch");
        assertThat(problems(AuthStatus.UNKNOWN, false, "3.6.14", "3.5.21", "3.4.23"))
                .extracting(ClusterProblem::who)
                .containsExactly("the step to 3.5", "the step to 3.4");
        assertThat(problems(AuthStatus.UNKNOWN, true, "3.6.14", "3.7.1")).isEmpty();
        assertThat(problems(AuthStatus.UNKNOWN, false, "3.5.36", "3.6.14", "3.7.4")).isEmpty();
    }

    @Test
    void the_first_step_is_left_to_its_preflight() {
        assertThat(problems(AuthStatus.UNKNOWN, false, "3.7.1")).isEmpty();
    }

    @Test
    void releases_for_different_architectures_are_refused() {
        assertThat(
                        ClusterProblem.seen(
                                LaterSteps.problems(
                                        List.of(
                                                release("3.6.14", "amd64"),
                                                release("3.7.4", "arm64")),
                                        AuthStatus.UNKNOWN,
                                        true)))
                .contains("is for arm64");
    }

    @Test
    void authentication_blocks_a_change_that_ends_at_3_4() {
        assertThat(LaterSteps.reach34(new MinorVersion(3, 6), new MinorVersion(3, 4))).isTrue();
        assertThat(LaterSteps.reach34(new MinorVersion(3, 5), new MinorVersion(3, 4))).isFalse();
        assertThat(problems(AuthStatus.ON, false, "3.5.36", "3.4.45"))
                .containsExactly(PreflightChecks.AUTHENTICATION_ACROSS_34);
    }
}
