package dev.rappel.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.run.control.StopCause;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Signals end a command at a safe point, or at once. */
final class SignalHandlingTest {
    private final List<Integer> halted = new ArrayList<>();
    private final SignalHandling interruption = new SignalHandling(Thread.currentThread(), halted::add);

    @Test
    void the_first_signal_interrupts_and_the_second_aborts() {
        interruption.requestStop();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(halted).isEmpty();
        interruption.requestStop();
        assertThat(halted).containsExactly(130);
    }

    @Test
    void sigterm_lets_a_stopped_member_come_back() {
        interruption.terminate();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(interruption.cause()).isEqualTo(StopCause.HANG_UP);
    }

    @Test
    void a_hangup_interrupts_but_is_not_a_stop_request() {
        interruption.hangUp();
        assertThat(Thread.interrupted()).isTrue();
        interruption.hangUp();
        interruption.terminate();
        assertThat(halted).isEmpty();
        assertThat(interruption.code(130)).isEqualTo(143);
        interruption.terminate();
        assertThat(halted).isEmpty();
    }
}
