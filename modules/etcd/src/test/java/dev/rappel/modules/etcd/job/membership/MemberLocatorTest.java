package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class MemberLocatorTest {
    private static final String NAMED = "--name m3";

    @Test
    void a_replacement_with_the_lost_members_name_is_not_its_host() throws Exception {
        for (int listed : List.of(3, 2)) {
            MembersToRemove leaving = resolve(
                    new FakeCluster(3, listed, 2).withStopped(3, NAMED, "").withStopped(4, NAMED, ""), "m3");
            assertThat(leaving.includesHost("h3")).isTrue();
            assertThat(leaving.includesHost("h4")).isFalse();
            assertThat(leaving.stayingHosts()).isEqualTo(3);
        }
    }

    @Test
    void a_host_behind_nat_is_matched_by_the_url_that_it_advertises() throws Exception {
        FakeCluster cluster = new FakeCluster(3, 3, 2)
                .withStopped(9, NAMED + " --initial-advertise-peer-urls " + FakeCluster.url(3), "");
        assertThat(resolve(cluster, "m3").stayingHosts()).isEqualTo(2);
    }

    @Test
    void a_removed_member_is_matched_by_its_data_or_else_by_its_name() throws Exception {
        assertThat(resolve(new FakeCluster(3, 2, 2).withStopped(9, NAMED, "data - 0 20480 - /data"), "m3")
                        .includesHost("h9"))
                .isTrue();
        assertThat(resolve(new FakeCluster(0, 2, 2).withStopped(9, NAMED, ""), "m3")
                        .includesHost("h9"))
                .isTrue();
    }

    @Test
    void a_shared_name_is_refused_in_favour_of_the_id_of_the_member_that_is_down() {
        List<ListedMember> twins = LongStream.rangeClosed(1, 2)
                .mapToObj(id -> new ListedMember(id, "twin", List.of(), List.of(), false))
                .toList();
        ClusterState cluster = new ClusterState(
                List.of(new MemberReport.Answered(
                        "h1", LostMemberSearchTest.status(1, "3.6.14"), "3.6.0", twins, List.of(), Optional.empty())),
                Map.of());

        for (String name : List.of("twin", "h2")) {
            assertThatThrownBy(() -> MembersToRemove.find(List.of(name), cluster, Map.of()))
                    .isInstanceOfSatisfying(
                            Failure.class, no -> assertThat(no.help()).endsWith("-e etcd_remove=2"));
        }
    }

    @Test
    void a_new_member_may_not_have_a_name_that_is_to_be_removed() throws Exception {
        FakeCluster lost = new FakeCluster(5, 5, 3);
        assertThatThrownBy(() -> resolve(lost, "m4", "m5").checkNewName("m4"))
                .isInstanceOfSatisfying(
                        Failure.class, no -> assertThat(no.help()).endsWith("-e etcd_remove=4,m5"));
        resolve(lost, "4", "m5").checkNewName("m4");

        FakeCluster removed = new FakeCluster(3, 2, 2);
        assertThatThrownBy(() -> resolve(removed, "m3").checkNewName("m3"))
                .isInstanceOfSatisfying(
                        Failure.class, no -> assertThat(no.help()).endsWith("-e etcd_remove="));
        resolve(removed).checkNewName("m3");
    }

    @Test
    void the_remedy_for_old_data_removes_no_serving_member_before_the_join() throws Exception {
        FakeCluster cluster = new FakeCluster(5, 5, 4);

        assertThat(resolve(cluster, "m1", "2", "h3", "m5").retireFirst("h6"))
                .startsWith("-e etcd_remove=m5,h6, ")
                .endsWith("-e etcd_remove=m1,2,h3,m5");
        assertThat(resolve(cluster).retireFirst("h6")).containsOnlyOnce("etcd_remove=");
    }

    private static MembersToRemove resolve(FakeCluster cluster, String... names) throws Exception {
        return cluster.locator().resolve(List.of(names));
    }
}
