package dev.rappel.modules.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.Value;
import dev.rappel.testkit.Rounds;
import dev.rappel.testkit.VirtualTimeHost;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

final class TimestampModuleTest {
    private static final ModuleCall<TimestampArguments> IN_TWO_HOURS =
            ModuleCall.of(new TimestampArguments(Duration.ofHours(2)));

    private final VirtualTimeHost host = new VirtualTimeHost();

    private static TimestampModule at(String time) {
        return new TimestampModule(InstantSource.fixed(Instant.parse(time)));
    }

    @Test
    void the_result_is_the_time_plus_the_offset_in_whole_seconds() throws Exception {
        assertThat(Rounds.run(host, at("2030-12-31T23:00:00.750Z"), IN_TWO_HOURS)
                        .result()
                        .fields())
                .containsEntry("rfc3339", new Value.Text("2031-01-01T01:00:00Z"));
    }

    @Test
    void a_plan_does_not_depend_on_the_clock() throws Exception {
        Change<TimestampModule.Reading> today = Rounds.diff(host, at("2030-01-01T00:00:00Z"), IN_TWO_HOURS);

        assertThat(today).isEqualTo(Rounds.diff(host, at("2030-01-02T00:00:00Z"), IN_TWO_HOURS));
        assertThat(((Change.Some<?>) today).unknown()).containsExactly("rfc3339");
    }

    @Test
    void an_offset_of_millennia_is_rejected() {
        assertThatThrownBy(() -> new TimestampArguments(Duration.ofDays(4_000_000)))
                .hasMessageContaining("at most 36500d");
    }
}
