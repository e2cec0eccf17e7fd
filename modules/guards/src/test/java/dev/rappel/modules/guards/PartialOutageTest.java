package dev.rappel.modules.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.plan.Acceptances;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class PartialOutageTest {
    @ParameterizedTest
    @EnumSource(names = {"PLAN", "ACT"})
    void the_member_is_spared_once_the_hazard_is_accepted(ServiceMember.Purpose purpose) throws Exception {
        FakeCluster cluster = FakeCluster.detected("", "follower", "follower", "leader");
        cluster.extraLines = "plan_outage: a shard has one copy\n";

        List<Hazard> raised =
                ((GuardVerdict.Allowed) cluster.verdict("a", purpose)).notices().hazards();

        assertThat(raised).singleElement().matches(hazard -> !hazard.isAccepted());
        assertThat(raised)
                .map(Acceptances.of(List.of("partial-outage"))::applyTo)
                .allMatch(Hazard::isAccepted);
    }
}
