package dev.rappel.modules.etcd.access.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import io.grpc.Status;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class TimeLimitHelpTest {
    @Test
    void only_a_timeout_suggests_a_longer_limit() {
        Failure late = named(Status.DEADLINE_EXCEEDED);
        assertThat(late.why()).isEqualTo("timed out after 600s");
        assertThat(late.help()).endsWith("-e etcd_hash_timeout=1h");
        assertThat(named(Status.UNAVAILABLE).why()).isEqualTo("away");
    }

    private static Failure named(Status status) {
        Failure failure = Failure.of(Failure.Kind.FAILED, "no hash").why("away").cause(status.asRuntimeException());
        return TimeLimitHelp.of(failure, Duration.ofMinutes(10), "etcd_hash_timeout");
    }
}
