package dev.rappel.modules.patroni.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.modules.patroni.cluster.ClusterMember;
import dev.rappel.modules.patroni.cluster.ClusterView;
import dev.rappel.modules.patroni.cluster.DynamicConfig;
import dev.rappel.modules.patroni.cluster.PatroniStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

final class SpareRulesTest {

    private final ObjectNode config = JsonMapper.shared().createObjectNode();
    private final Map<String, ObjectNode> listings = new TreeMap<>();
    private final Map<String, ObjectNode> statuses = new TreeMap<>();
    private final Map<String, String> streaming = new TreeMap<>(Map.of("b", "async", "c", "async"));
    private boolean paused;
    private boolean scheduled;
    private int minReplicas = 1;
    private Set<String> stopped = Set.of();
    private int started;
    private boolean wasDown;
    private boolean inPlace;
    private Set<String> lowLimits = Set.of();
    private boolean joining;

    SpareRulesTest() {
        for (String name : List.of("a", "b", "c")) {
            boolean leads = name.equals("a");
            listings.put(
                    name,
                    JsonMapper.shared().createObjectNode().put("name", name).put("role", leads ? "leader" : "replica"));
            ObjectNode status = JsonMapper.shared()
                    .createObjectNode()
                    .put("state", "running")
                    .put("role", leads ? "master" : "replica");
            status.putObject("xlog").put(leads ? "location" : "replayed_location", 5000);
            statuses.put(name, status);
        }
    }

    private ObjectNode listing(String name) {
        return Objects.requireNonNull(listings.get(name));
    }

    private ObjectNode status(String name) {
        return Objects.requireNonNull(statuses.get(name));
    }

    private SpareRules rules(String self) {
        if (statuses.containsKey("a")) {
            var senders = status("a").putArray("replication");
            streaming.forEach((name, sync) -> senders.addObject()
                    .put("application_name", name)
                    .put("state", "streaming")
                    .put("sync_state", sync));
        }
        List<ClusterMember> members = listings.keySet().stream()
                .map(name -> new ClusterMember(
                        listing(name),
                        Optional.ofNullable(statuses.get(name)).map(PatroniStatus::parse),
                        Optional.empty()))
                .toList();
        return new SpareRules(
                new ClusterView(self, members, new DynamicConfig(config), paused, scheduled),
                new SpareRules.Circumstances(minReplicas, stopped, started, wasDown, inPlace, lowLimits, joining));
    }

    /** Summarizes the verdicts on all members. */
    private String verdicts() {
        return listings.keySet().stream()
                .map(name -> switch (rules(name).verdict()) {
                    case GuardVerdict.Allowed allowed -> allowed.notices().isEmpty() ? "yes" : "warning";
                    case GuardVerdict.Denied denied -> denied.remedy().isPresent() ? "switchover" : "no";
                })
                .collect(Collectors.joining(" "));
    }

    private void synchronous(String standby) {
        config.put("synchronous_mode", true);
        listing(standby).put("role", "sync_standby");
        streaming.put(standby, "sync");
    }

    @ParameterizedTest
    @ValueSource(strings = {"master", "primary", "standby_leader"})
    void replicas_can_be_spared_and_the_leader_switches_over(String role) {
        status("a").put("role", role);
        assertThat(verdicts()).isEqualTo("switchover yes yes");
    }

    @Test
    void a_replica_that_the_primary_does_not_list_counts_for_nothing() {
        streaming.remove("c");
        assertThat(verdicts()).isEqualTo("no no warning");
    }

    @Test
    void a_listed_replica_that_lacks_a_single_byte_has_not_caught_up() {
        status("c").putObject("xlog").put("replayed_location", 4999);
        assertThat(verdicts()).isEqualTo("no no yes");
    }

    @ParameterizedTest
    @CsvSource({"nofailover, 1", "failover_priority, 0"})
    void a_replica_that_may_not_be_promoted_is_no_spare(String tag, int value) {
        listing("c").putObject("tags").put(tag, value);
        assertThat(verdicts()).isEqualTo("no no yes");
    }

    @Test
    void a_pause_or_a_scheduled_action_blocks_everything() {
        paused = true;
        assertThat(verdicts()).isEqualTo("no no no");
        paused = false;
        scheduled = true;
        assertThat(verdicts()).isEqualTo("no no no");
        scheduled = false;
        listing("b").putObject("scheduled_restart");
        assertThat(verdicts()).isEqualTo("no no no");
    }

    @Test
    void the_source_of_another_replica_cannot_be_spared() {
        streaming.remove("c");
        listing("c").putObject("tags").put("replicatefrom", "b");
        status("b")
                .putArray("replication")
                .addObject()
                .put("application_name", "c")
                .put("state", "streaming");
        minReplicas = 0;
        assertThat(verdicts()).isEqualTo("switchover no yes");
    }

    @Test
    void only_the_synchronous_standby_is_a_candidate() {
        synchronous("c");
        assertThat(verdicts()).isEqualTo("switchover yes yes");
        assertThat(rules("a").candidates()).map(ClusterMember::name).containsExactly("c");
    }

    @Test
    void synchronous_mode_keeps_a_replica_without_nosync() {
        synchronous("b");
        listing("c").putObject("tags").put("nosync", true);
        assertThat(verdicts()).isEqualTo("no no yes");
    }

    @Test
    void two_members_need_consent_and_strict_mode_is_never_waived() {
        listings.remove("c");
        assertThat(verdicts()).isEqualTo("no no");
        minReplicas = 0;
        synchronous("b");
        assertThat(verdicts()).isEqualTo("switchover warning");
        config.put("synchronous_mode_strict", true);
        assertThat(verdicts()).isEqualTo("no no");
    }

    @Test
    void planned_stops_and_starts_count() {
        stopped = Set.of("c");
        assertThat(rules("b").verdict()).isInstanceOf(GuardVerdict.Denied.class);
        started = 1;
        assertThat(rules("b").verdict()).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void a_single_member_is_spared_unless_another_is_joining() {
        listings.keySet().retainAll(Set.of("a"));
        assertThat(verdicts()).isEqualTo("warning");
        joining = true;
        assertThat(verdicts()).isEqualTo("no");
    }

    @Test
    void only_a_cluster_that_stays_down_is_unguarded() {
        status("a").put("state", "stopped");
        assertThat(verdicts()).isEqualTo("no no no");
        wasDown = true;
        assertThat(verdicts()).isEqualTo("warning warning warning");
        statuses.remove("a");
        assertThat(verdicts()).as("the leader may just be out of reach").isEqualTo("no no no");
    }

    @Test
    void no_primary_gets_a_higher_limit_than_its_replicas() {
        lowLimits = Set.of("c");
        assertThat(rules("a").candidates()).map(ClusterMember::name).containsExactly("c");
        inPlace = true;
        assertThat(verdicts()).isEqualTo("no yes yes");
        lowLimits = Set.of();
        assertThat(verdicts()).isEqualTo("warning yes yes");
    }

    @Test
    void the_switchover_prefers_a_member_that_is_done_to_a_higher_priority() {
        listing("b").putObject("tags").put("failover_priority", 5);
        List<ClusterMember> candidates = rules("a").candidates();
        assertThat(Switchover.choose(candidates, Set.of()).map(ClusterMember::name))
                .contains("b");
        assertThat(Switchover.choose(candidates, Set.of("b")).map(ClusterMember::name))
                .contains("c");
    }
}
