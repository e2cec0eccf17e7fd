package dev.rappel.engine.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class RappelProcessIdTest {
    private final RappelProcessId self = RappelProcessId.current();

    @Test
    void a_reused_pid_is_detected() {
        assertThat(self.hasEnded()).isFalse();
        assertThat(new RappelProcessId(self.machine(), self.pid(), "1").hasEnded())
                .isTrue();
        assertThat(new RappelProcessId("another", self.pid(), "1").hasEnded()).isFalse();
        assertThat(RappelProcessId.of(self.toString())).contains(self);
        assertThat(RappelProcessId.of("rappel-lock-0a")).isEqualTo(Optional.empty());
    }

    @Test
    @Tag("shell")
    void an_exited_process_is_detected() throws Exception {
        Process child = new ProcessBuilder("sleep", "60").start();
        RappelProcessId run = new RappelProcessId(self.machine(), Long.toString(child.pid()), "1");
        child.destroyForcibly().waitFor();
        assertThat(run.hasEnded()).isTrue();
    }
}
