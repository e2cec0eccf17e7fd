package dev.rappel.modules.etcd.host.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.host.member.DiscoveredMember.RunningMember;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whether a rollback may start what ran before. */
final class RollbackCompatibilityCheckTest {
    private static final MinorVersion V36 = new MinorVersion(3, 6);

    private static ClusterState cluster(String version, Optional<String> storage) {
        MemberStatus status =
                new MemberStatus(1, 7, "3.7.1", 1, 2, 9, 9, 1, 1, 1, false, List.of(), storage, Optional.empty());
        return new ClusterState(
                List.of(new MemberReport.Answered("a", status, version, List.of(), List.of(), Optional.empty())),
                Map.of());
    }

    @Test
    void once_the_data_is_newer_the_member_stays_with_its_new_program() {
        assertThat(RollbackCompatibilityCheck.refusal(cluster("3.6.0", Optional.of("3.6.0")), "a", V36))
                .isEmpty();
        // The other members know it before the data of this one has followed.
        for (ClusterState state :
                List.of(cluster("3.7.0", Optional.of("3.6.0")), cluster("3.6.0", Optional.of("3.7.0")))) {
            assertThat(RollbackCompatibilityCheck.refusal(state, "a", V36))
                    .hasValueSatisfying(verdict -> assertThat(verdict)
                            .isInstanceOfSatisfying(GuardVerdict.Denied.class, denied -> {
                                assertThat(denied.why()).contains("version 3.7");
                                assertThat(denied.help()).contains("run this playbook again");
                            }));
        }
    }

    @Test
    void a_3_4_reads_data_of_3_5_where_it_was_told_to() {
        assertThat(RollbackCompatibilityCheck.reads(process("3.4.45", "--name=a")))
                .contains(new MinorVersion(3, 4));
        assertThat(RollbackCompatibilityCheck.reads(process("3.4.45", "--next-cluster-version-compatible")))
                .contains(new MinorVersion(3, 5));
        assertThat(RollbackCompatibilityCheck.reads(process("3.6.14", "--name=a")))
                .contains(V36);
    }

    @Test
    void a_3_4_that_cannot_clean_data_of_3_5_is_not_started_on_it() {
        assertThat(RollbackCompatibilityCheck.unsupportedRollback(start("3.4.23", "3.5.36")))
                .isPresent();
        assertThat(RollbackCompatibilityCheck.unsupportedRollback(start("3.4.45", "3.5.36")))
                .isEmpty();
        assertThat(RollbackCompatibilityCheck.unsupportedRollback(start("3.4.23", "3.4.45")))
                .isEmpty();
        assertThat(RollbackCompatibilityCheck.unsupportedRollback(start("3.6.14", "3.7.4")))
                .isEmpty();
    }

    private static PlannedMemberStart start(String previous, String next) {
        return new PlannedMemberStart(
                new SystemdUnit(),
                VersionNumber.parse(next),
                Duration.ZERO,
                VersionNumber.parse(previous),
                Optional.empty());
    }

    private static RunningMember process(String version, String flag) {
        return new RunningMember(
                7,
                "/bin/etcd",
                "00",
                VersionNumber.parse(version),
                List.of("/bin/etcd", flag),
                List.of(),
                Optional.empty(),
                "/",
                "0:0",
                0);
    }
}
