package dev.rappel.cli;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Adds carrier threads when all of them are pinned. A virtual thread pins its carrier while it
 * waits for class initialisation or blocks inside an initialiser (JDK 25; JEP 491, "Future Work").
 * There is one carrier per processor, so a few such waits can starve all other virtual threads,
 * including the one that would unblock them.
 */
final class CarrierThreadWatchdog {
    /** The delay before the watchdog starts polling, so that short commands do not pay for it. */
    private static final Duration INITIAL_DELAY = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /**
     * The number of consecutive polls that must find queued virtual threads before carriers are added. A queue that
     * drains quickly only means that the carriers are busy.
     */
    private static final int STARVED_POLLS = 4;

    /** The JDK's default limit on parallelism. */
    private static final int MAX_PARALLELISM = 256;

    private CarrierThreadWatchdog() {}

    /** Starts the watchdog, which runs until the process exits. */
    static void watch() {
        Thread.ofPlatform().daemon().name("carriers").start(CarrierThreadWatchdog::poll);
    }

    private static void poll() {
        try {
            Thread.sleep(INITIAL_DELAY);
            var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            for (int starvedPolls = 0; ; Thread.sleep(POLL_INTERVAL)) {
                starvedPolls = scheduler.getQueuedVirtualThreadCount() > 0 ? starvedPolls + 1 : 0;
                int doubled = 2 * scheduler.getParallelism();
                if (starvedPolls >= STARVED_POLLS && doubled <= MAX_PARALLELISM) {
                    scheduler.setParallelism(doubled);
                    starvedPolls = 0;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
