package dev.rappel.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class EndpointDowntimeTest {
    private static final URI MEMBER = URI.create("http://a:2379");

    private final EndpointDowntime downtime = new EndpointDowntime();

    @Test
    void outages_add_up() {
        downtime.answered(MEMBER, 1);
        downtime.failed(MEMBER, 10);
        downtime.failed(MEMBER, 12);
        downtime.answered(MEMBER, 15);
        downtime.failed(MEMBER, 20);
        downtime.answered(MEMBER, 22);

        assertThat(downtime.take(30)).isEqualTo(Map.of(MEMBER, Duration.ofNanos(7)));
        assertThat(downtime.take(40)).isEmpty();
    }

    @Test
    void an_outage_in_progress_is_split() {
        downtime.failed(MEMBER, 10);
        assertThat(downtime.take(14)).isEqualTo(Map.of(MEMBER, Duration.ofNanos(4)));
        downtime.answered(MEMBER, 15);
        assertThat(downtime.take(20)).isEqualTo(Map.of(MEMBER, Duration.ofNanos(1)));
    }
}
