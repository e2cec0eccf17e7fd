package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class OutageLogTest {
    @Test
    void adds_up_outages_including_the_open_ones() {
        OutageLog log = new OutageLog(List.of("a", "b", "c"));
        log.observe("a", true, Duration.ofSeconds(1));
        log.observe("a", true, Duration.ofSeconds(2));
        log.observe("a", false, Duration.ofSeconds(4));
        log.observe("b", true, Duration.ofSeconds(5));
        assertThat(log.mostAtOnce()).isOne();
        log.observe("a", true, Duration.ofSeconds(6));
        assertThat(log.ready()).isOne();
        log.end(Duration.ofSeconds(10));
        assertThat(log.mostAtOnce()).isEqualTo(2);
        assertThat(log.totals())
                .isEqualTo(Map.of("a", Duration.ofSeconds(7), "b", Duration.ofSeconds(5), "c", Duration.ZERO));
    }
}
