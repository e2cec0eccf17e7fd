package dev.rappel.modules.etcd.change.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.Trace34;
import dev.rappel.modules.etcd.Trace34.Moment;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import org.junit.jupiter.api.Test;

/** The progress of a leadership transfer, by the status of the member that led. */
final class LeadershipTransferTest {
    private final MemberStatus member =
            Trace34.at(Moment.FIRST_DONE).cluster().on("h3").orElseThrow().status();
    private final long term = member.raftTerm();

    @Test
    void complete_once_the_member_follows_another() {
        assertThat(LeadershipTransfer.progress(leadBy(member.id() + 1), term))
                .isEqualTo(LeadershipTransfer.Progress.GONE);
    }

    @Test
    void in_progress_until_another_member_leads() {
        assertThat(LeadershipTransfer.progress(leadBy(member.id()), term)).isEqualTo(LeadershipTransfer.Progress.GOING);
        assertThat(LeadershipTransfer.progress(leadBy(0), term)).isEqualTo(LeadershipTransfer.Progress.GOING);
    }

    @Test
    void returned_if_the_member_leads_in_a_later_term() {
        assertThat(LeadershipTransfer.progress(leadBy(member.id()), term - 1))
                .isEqualTo(LeadershipTransfer.Progress.BACK);
    }

    private MemberStatus leadBy(long leader) {
        return Otherwise.status(member, leader, false);
    }
}
