package dev.rappel.engine.fleet;

import static dev.rappel.engine.fleet.HostMembersProbe.Share.MAJORITY;
import static dev.rappel.engine.fleet.HostMembersProbe.Share.MINORITY;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;

final class FleetPlanTest {
    private static Optional<FleetPlan.Divided> divided(HostMembersProbe.Share... shares) {
        SequencedMap<String, HostMembersProbe.Share> parts = new LinkedHashMap<>();
        for (HostMembersProbe.Share share : shares) {
            parts.put("part" + parts.size(), share);
        }
        return FleetPlan.Divided.of("etcd 9", parts);
    }

    @Test
    void two_majorities_with_one_id_are_separate_clusters() {
        assertThat(divided(MAJORITY, MAJORITY)).isEmpty();
        assertThat(divided(MINORITY)).isEmpty();
        assertThat(divided(MAJORITY, MINORITY)).isPresent();
        assertThat(divided(MINORITY, MINORITY)).isPresent();
        assertThat(divided(MAJORITY, MAJORITY, MINORITY)).isPresent();
    }
}
