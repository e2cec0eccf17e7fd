package dev.rappel.modules.etcd.job.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuorumEvidenceTest {
    @ParameterizedTest
    @CsvSource({
        "LOST, STOPPED, true",
        "LOST, NO_QUORUM, true",
        "LOST, SERVES, false",
        "LOST, UNKNOWN, false",
        "SERVES, STOPPED, false",
        "UNKNOWN, STOPPED, false",
        "LEARNER, STOPPED, false"
    })
    void no_member_may_be_serving(QuorumProbe.Finding inPlay, ExcludedMemberProbe.Finding outside, boolean lost) {
        MemberToRestore host = RestoreFixtures.host("a", StoredData.NONE);
        ExcludedMember other = new ExcludedMember("b", "http://b:2380", List.of(), ExcludedMember.Source.DATA, host);

        QuorumEvidence evidence = QuorumEvidence.of(
                List.of(new QuorumProbe("a", inPlay, "")),
                List.of(ExcludedMemberProbe.withoutStatus(other, outside, "")),
                List.of(host));

        assertThat(evidence.provesLoss()).isEqualTo(lost);
    }
}
