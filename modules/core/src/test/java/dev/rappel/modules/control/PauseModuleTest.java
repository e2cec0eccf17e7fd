package dev.rappel.modules.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.testkit.Rounds;
import dev.rappel.testkit.VirtualTimeHost;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Questions where nobody is at a terminal. */
final class PauseModuleTest {
    private final VirtualTimeHost host = new VirtualTimeHost();

    private static ModuleCall<PauseArguments> question(Optional<Integer> seconds) {
        return ModuleCall.of(new PauseArguments(seconds, Optional.empty(), Optional.of("Well?")));
    }

    @Test
    void one_with_a_time_lets_the_time_go_by() throws Exception {
        Rounds.run(host, new PauseModule(), question(Optional.of(2)));
        assertThat(host.pauses()).containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(1));
    }

    @Test
    void one_without_a_time_cannot_be_answered() {
        assertThatThrownBy(() -> Rounds.run(host, new PauseModule(), question(Optional.empty())))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("cannot prompt");
    }
}
