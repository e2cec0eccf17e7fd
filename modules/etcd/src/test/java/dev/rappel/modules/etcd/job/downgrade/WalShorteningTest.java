package dev.rappel.modules.etcd.job.downgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.AcceptingHost;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WalShorteningTest {
    private final Failure tooFar = Failure.of(Failure.Kind.FAILED, "the next raft snapshot is too far away");

    private void goOn(HostAccess host, Optional<Duration> maxStall, long stallSeconds) throws Failure {
        new WalShortening(host, MemberAccess.DEFAULTS, new ImpactSettings(maxStall, true, false, List.of()))
                .goOnDespite(tooFar, Duration.ofSeconds(stallSeconds));
    }

    @Test
    void a_long_stall_is_a_hazard_without_any_setting() throws Failure {
        assertThatThrownBy(() -> goOn(new AcceptingHost(), Optional.empty(), 9))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.help()).contains("--accept etcd-long-stall"));

        AcceptingHost accepting = new AcceptingHost("etcd-long-stall");
        goOn(accepting, Optional.empty(), 9);
        assertThat(accepting.recorded).singleElement().isInstanceOf(Hazard.class);
    }

    @Test
    void a_short_one_is_a_note_unless_the_operator_has_set_a_limit() throws Failure {
        AcceptingHost host = new AcceptingHost();
        goOn(host, Optional.empty(), 2);

        assertThat(host.recorded).singleElement().isInstanceOf(Note.class);
        assertThatThrownBy(() -> goOn(host, Optional.of(Duration.ofSeconds(1)), 0))
                .hasMessageContaining("etcd_max_stall");
    }
}
