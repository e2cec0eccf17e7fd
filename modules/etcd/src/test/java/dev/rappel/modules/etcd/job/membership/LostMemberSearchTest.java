package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.consistency.HashTimeout;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LostMemberSearchTest {
    @Test
    void a_member_that_does_not_serve_is_removed_by_its_name_or_its_id() throws Failure {
        ClusterState cluster = cluster(3, Set.of(2L));
        for (String name : List.of("m2", "2")) {
            assertThat(change(cluster, name))
                    .isInstanceOfSatisfying(
                            Change.Some.class,
                            some -> assertThat(some.acts().toString()).contains("m2 (2)"));
        }
    }

    @Test
    void several_are_removed_in_one_run_and_the_ones_that_are_gone_block_nothing() throws Failure {
        assertThat(change(cluster(5, Set.of(2L, 3L)), "m2, m3, m9"))
                .isInstanceOfSatisfying(
                        Change.Some.class,
                        some -> assertThat(some.acts().toString()).contains("m2 (2)", "m3 (3)"));
    }

    @Test
    void one_that_serves_stays() throws Failure {
        assertThat(change(cluster(3, Set.of()), "m2")).isInstanceOf(Change.None.class);
        assertThat(change(cluster(3, Set.of()), "h2")).isInstanceOf(Change.None.class);
    }

    /** Its disk may be why it is to be replaced: it still has a vote, and leaves last. */
    @Test
    void one_that_is_slow_is_not_lost() throws Failure {
        List<MemberReport> seen = new ArrayList<>(cluster(3, Set.of()).reports());
        MemberReport.Answered slow = (MemberReport.Answered) seen.removeLast();
        seen.add(new MemberReport.Answered(
                slow.host(),
                slow.status(),
                slow.clusterVersion(),
                List.of(),
                List.of(),
                Optional.of(new MemberReport.ReadFailure(MemberReason.TIMEOUT, "no answer in time"))));
        assertThat(change(new ClusterState(seen, Map.of()), "m3")).isInstanceOf(Change.None.class);
    }

    @Test
    void nobody_is_removed_without_the_quorum_of_today() throws Failure {
        assertThat(change(cluster(5, Set.of(2L, 3L)), "m2")).isInstanceOf(Change.Some.class);
        assertThat(change(cluster(4, Set.of(2L, 3L)), "m2"))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        no -> assertThat(no.why()).contains("2 of the other 3 voters", "3 are needed", "m2 (2)"));
        assertThat(change(cluster(2, Set.of(2L)), "m2")).isInstanceOf(Change.Blocked.class);
    }

    @Test
    void a_lost_member_is_never_concluded() throws Failure {
        assertThat(change(cluster(3, Set.of(2L)), ""))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, no -> assertThat(no.help()).endsWith("-e etcd_remove=m2"));
        assertThatThrownBy(() -> change(cluster(3, Set.of(2L)), "h2"))
                .isInstanceOfSatisfying(
                        Failure.class, no -> assertThat(no.help()).endsWith("-e etcd_remove=m2"));
    }

    @Test
    void a_lost_member_of_a_disputed_cluster_is_removed_only_after_a_comparison() throws Failure {
        RemovalArguments args = arguments("m2");
        var named = (LostMemberSearch.Named)
                LostMemberSearch.in(MembersToRemove.find(args.names(), cluster(3, Set.of(2L)), Map.of()));

        var change =
                (Change.Some<?>) new LostMemberModule().diff(new LostMemberSearch.Disputed(named), ModuleCall.of(args));

        assertThat(change.acts()).extracting(Act::kind).containsExactly(Act.Kind.CHECK, Act.Kind.REMOVE);
    }

    @Test
    void a_name_that_no_member_has_is_reported() throws Failure {
        RemovalArguments args = arguments("m7");
        LostMemberSearch none = LostMemberSearch.in(MembersToRemove.find(args.names(), cluster(3, Set.of()), Map.of()));
        assertThat(new LostMemberModule().message(none, ModuleCall.of(args)).toString())
                .contains("no member is named m7; the members are m1 (1), m2 (2), m3 (3)");
    }

    @Test
    void an_unstarted_learner_belongs_to_its_host() throws Failure {
        ListedMember learner = new ListedMember(9, "", List.of("http://10.0.0.4:2380"), List.of(), true);
        MemberReport.Answered voter = cluster(1, Set.of()).answered().getFirst();
        ClusterState cluster = new ClusterState(
                List.of(new MemberReport.Answered(
                        "h1",
                        voter.status(),
                        "3.6.0",
                        List.of(voter.members().getFirst(), learner),
                        List.of(),
                        Optional.empty())),
                Map.of());

        assertThat(MembersToRemove.find(List.of("removed"), cluster, Map.of(9L, "h4"))
                        .listed())
                .isEmpty();
        assertThat(MembersToRemove.find(List.of("h4"), cluster, Map.of(9L, "h4"))
                        .lost())
                .containsExactly(learner);
        assertThatThrownBy(() -> MembersToRemove.find(List.of("h4"), cluster, Map.of()))
                .hasMessageContaining("no member is named h4");
    }

    private static Change<LostMemberSearch> change(ClusterState cluster, String name) throws Failure {
        RemovalArguments args = arguments(name);
        return new LostMemberModule()
                .diff(LostMemberSearch.in(MembersToRemove.find(args.names(), cluster, Map.of())), ModuleCall.of(args));
    }

    static RemovalArguments arguments(String name) {
        return new RemovalArguments(
                Optional.of(name),
                Duration.ofSeconds(15),
                Optional.empty(),
                new HashTimeout(Duration.ofMinutes(1)),
                Waivers.NONE,
                MemberAccess.DEFAULTS);
    }

    /** Members {@code m1}, {@code m2}, … on the hosts {@code h1}, {@code h2}, …; 1 leads. */
    static ClusterState cluster(int members, Set<Long> away) {
        List<ListedMember> listed = LongStream.rangeClosed(1, members)
                .mapToObj(id -> new ListedMember(id, "m" + id, List.of(), List.of(), false))
                .toList();
        List<MemberReport> seen = new ArrayList<>();
        for (ListedMember member : listed) {
            String host = "h" + member.id();
            seen.add(
                    away.contains(member.id())
                            ? new MemberReport.Unresponsive(host, MemberReason.TIMEOUT, "it does not answer", "")
                            : new MemberReport.Answered(
                                    host, status(member.id()), "3.6.0", listed, List.of(), Optional.empty()));
        }
        return new ClusterState(seen, Map.of());
    }

    private static MemberStatus status(long id) {
        return status(id, "3.6.14");
    }

    static MemberStatus status(long id, String version) {
        return StatusBuilder.member(id).cluster(99).version(version).revision(5).build();
    }
}
