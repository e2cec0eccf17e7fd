package dev.rappel.engine.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class UploadPriorityTest {
    @Test
    void prefetching_pauses_until_priority_uploads_finish() throws Exception {
        UploadPriority way = new UploadPriority();
        way.awaitIdle();
        UploadPriority.Permit one = way.take();
        UploadPriority.Permit other = way.take();
        Thread early = Thread.ofVirtual().start(() -> {
            try {
                way.awaitIdle();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        one.close();
        assertThat(early.join(Duration.ofMillis(50))).isFalse();
        other.close();
        assertThat(early.join(Duration.ofSeconds(30))).isTrue();
    }
}
