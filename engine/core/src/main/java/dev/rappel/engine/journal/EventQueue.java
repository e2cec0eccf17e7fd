package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.platform.Threads;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events from many threads to one listener, in order. Delivery has its own thread, so that
 * a frozen or closed terminal can neither block nor abort the work on hosts.
 */
final class EventQueue {
    private static final Logger LOG = LoggerFactory.getLogger(EventQueue.class);

    /** The number of undelivered events beyond which lines of output are dropped. */
    private static final int MAX_BACKLOG = 10_000;

    private static final int MAX_LINE_LENGTH = 2_000;

    private final EventListener listener;
    private final AtomicLong added = new AtomicLong();
    private final AtomicInteger droppedLines = new AtomicInteger();
    private final AtomicLong delivered = new AtomicLong();

    /** An executor with at most one thread, which exits when idle. */
    private final Executor executor = new ThreadPoolExecutor(
            0,
            1,
            5,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Threads.named("events").factory());

    EventQueue(EventListener listener) {
        this.listener = listener;
    }

    boolean showsOutput() {
        return listener.showsOutput();
    }

    /** Adds a line of output, which must already be masked. A slow listener loses lines, so that memory is bounded. */
    void addOutput(Instant at, Place place, boolean stderr, String line) {
        if (added.get() - delivered.get() >= MAX_BACKLOG) {
            droppedLines.incrementAndGet();
            return;
        }
        String shown = line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + "…" : line;
        add(new Event.Output(at, place, stderr, shown, droppedLines.getAndSet(0)));
    }

    void add(Event event) {
        if (event instanceof Event.TaskEnded ended && droppedLines.get() > 0) {
            add(new Event.Output(ended.at(), ended.place(), false, "", droppedLines.getAndSet(0)));
        }
        added.incrementAndGet();
        executor.execute(() -> {
            try {
                listener.on(event);
            } catch (RuntimeException | Error e) {
                LOG.warn("cannot display event: {}", event.getClass().getSimpleName(), e);
            }
            delivered.incrementAndGet();
        });
    }

    /**
     * Waits until the listener has processed all queued events, or has stalled for longer than its
     * timeout. Uninterruptible; preserves the interrupt status.
     */
    void flush() {
        CompletableFuture<Void> drained = CompletableFuture.runAsync(() -> {}, executor);
        long before;
        do {
            before = delivered.get();
            drained.copy()
                    .completeOnTimeout(null, listener.drainTimeout().toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } while (!drained.isDone() && delivered.get() > before);
    }
}
