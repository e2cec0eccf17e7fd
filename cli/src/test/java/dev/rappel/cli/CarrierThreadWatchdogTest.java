package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;

class CarrierThreadWatchdogTest {
    private static final CountDownLatch BEGUN = new CountDownLatch(1);
    private static final CountDownLatch LATCH = new CountDownLatch(1);

    /** Is made only once somebody else has gone on. */
    private static final class Slow {
        static final boolean MADE = await();

        private static boolean await() {
            BEGUN.countDown();
            try {
                LATCH.await();
                return true;
            } catch (InterruptedException e) {
                return false;
            }
        }
    }

    @Test
    void pinned_carriers_do_not_starve_class_initialisation() throws Exception {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int before = scheduler.getParallelism();
        List<Thread> waiting = new ArrayList<>();
        for (int i = 0; i < before; i++) {
            waiting.add(Thread.ofVirtual().start(() -> assertThat(Slow.MADE).isTrue()));
        }
        BEGUN.await();
        while (scheduler.getMountedVirtualThreadCount() < before) {
            Thread.sleep(10);
        }
        Thread helper = Thread.ofVirtual().start(LATCH::countDown);
        try {
            assertThat(helper.join(Duration.ofMillis(100))).isFalse();
            CarrierThreadWatchdog.watch();
            assertThat(helper.join(Duration.ofSeconds(30))).isTrue();
            for (Thread one : waiting) {
                assertThat(one.join(Duration.ofSeconds(30))).isTrue();
            }
        } finally {
            LATCH.countDown();
            scheduler.setParallelism(before);
        }
    }
}
