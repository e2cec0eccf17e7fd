package dev.rappel.engine.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import org.junit.jupiter.api.Test;

final class TunnelChannelTest {
    @Test
    void only_an_attempt_to_connect_shows_that_there_is_no_route() {
        assertThat(TunnelChannel.reasonOf("open failed", true)).isEqualTo(PortReason.NO_ROUTE);
        assertThat(TunnelChannel.reasonOf("No route to host", false)).isEqualTo(PortReason.NO_ROUTE);
        assertThat(TunnelChannel.reasonOf("Connection refused", true)).isEqualTo(PortReason.CONNECTION_REFUSED);
        assertThat(TunnelChannel.reasonOf("open failed", false)).isEqualTo(Failure.Reason.UNKNOWN);
    }
}
