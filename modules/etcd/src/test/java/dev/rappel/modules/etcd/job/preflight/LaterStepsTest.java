package dev.rappel.modules.etcd.job.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.VersionChangeCheck;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LaterStepsTest {
    private static ReleaseDirectory.Archive release(String version, String architecture) {
        return new ReleaseDirectory.Archive(
                "etcd-v" + version, "releases", VersionNumber.parse(version).orElseThrow(), architecture);
    }

    private static List<Hazard> problems(boolean anyPatch, String... versions) {
        return LaterSteps.ofReleases(
                        Stream.of(versions).map(v -> release(v, "amd64")).toList(), anyPatch)
                .hazards();
    }

    @Test
    void a_patch_that_a_later_step_refuses_is_reported_in_both_directions() {
        assertThat(problems(false, "3.6.14", "3.7.1").getFirst().text()).contains("3.7.1 is too old a patch");
        assertThat(problems(false, "3.6.14", "3.5.21", "3.4.23")).hasSize(2).noneMatch(Hazard::isAccepted);
        assertThat(problems(true, "3.6.14", "3.7.1")).singleElement().matches(Hazard::isAccepted);
        assertThat(problems(false, "3.5.36", "3.6.14", "3.7.4")).isEmpty();
    }

    @Test
    void the_first_step_is_left_to_its_preflight() {
        assertThat(problems(false, "3.7.1")).isEmpty();
    }

    @Test
    void each_step_gets_the_newest_release_that_exists_for_all_hosts() {
        List<ReleaseDirectory.Archive> archives =
                List.of(release("3.6.14", "amd64"), release("3.6.14", "arm64"), release("3.6.17", "amd64"));
        Function<List<String>, Optional<ReleaseDirectory.Archive>> chosen =
                architectures -> new ReleaseDirectory("releases", archives, architectures)
                        .of(new MinorVersion(3, 6), VersionNumber.parse("3.7").orElseThrow());

        assertThat(chosen.apply(List.of("amd64"))).contains(release("3.6.17", "amd64"));
        assertThat(chosen.apply(List.of("arm64"))).contains(release("3.6.14", "arm64"));
        assertThat(chosen.apply(List.of("amd64", "arm64"))).contains(release("3.6.14", "amd64"));
        assertThat(chosen.apply(List.of("amd64", "s390x"))).isEmpty();
    }

    @Test
    void authentication_is_queried_only_if_a_later_step_ends_at_3_4() {
        assertThat(LaterSteps.reach34(new MinorVersion(3, 6), new MinorVersion(3, 4)))
                .isTrue();
        assertThat(LaterSteps.reach34(new MinorVersion(3, 5), new MinorVersion(3, 4)))
                .isFalse();
    }

    private static List<HostProblem> options(String flags, int from, int to) {
        Member member = TestMember.of(TestMember.unit("[Service]\nExecStart=/usr/bin/etcd --name=a " + flags + "\n"));
        return VersionChangeCheck.ofLaterSteps(member, new MinorVersion(3, from), new MinorVersion(3, to));
    }

    @Test
    void an_option_that_a_later_step_refuses_is_reported() {
        assertThat(options("--enable-v2=true", 4, 7))
                .singleElement()
                .satisfies(problem -> assertThat(problem.what()).contains("enable-v2"));
        assertThat(options("--feature-gates=SetMemberLocalAddr=true", 7, 5)).hasSize(1);
        assertThat(options("--enable-v2=true", 5, 7))
                .as("left to the preflight")
                .isEmpty();
    }

    @Test
    void a_value_that_only_a_later_version_rejects_is_reported() {
        assertThat(options("--log-level=INFO", 6, 4))
                .singleElement()
                .satisfies(problem -> assertThat(problem.what()).contains("with etcd 3.4", "log-level"));
    }

    @Test
    void an_option_that_earlier_steps_translate_is_not_reported() {
        assertThat(options("--experimental-compaction-batch-limit=500", 4, 7)).isEmpty();
        assertThat(options("--compaction-batch-limit=500 --feature-gates=FastLeaseKeepAlive=true", 7, 4))
                .isEmpty();
    }
}
