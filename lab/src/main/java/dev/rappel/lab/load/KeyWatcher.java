package dev.rappel.lab.load;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** Watches the writers' keys through one member at a time, and resumes on the next member when the watch ends. */
final class KeyWatcher {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    /** Matches no write, so a corrupt value counts as a missed event. */
    private static final long CORRUPT_SEQUENCE = -1;

    private final LoadRunContext run;
    private final List<EndpointChannel> channels;
    private final WatchChecker checker;
    private final CountDownLatch finish;
    private long deadlineNanos = Long.MAX_VALUE;

    /** @param finish released after the last write has completed */
    KeyWatcher(LoadRunContext run, List<EndpointChannel> channels, WatchChecker checker, CountDownLatch finish) {
        this.run = run;
        this.channels = channels;
        this.checker = checker;
        this.finish = finish;
    }

    /** Watches until the run has finished and the watch has caught up, or the verify deadline has passed. */
    void work(int firstMember) throws InterruptedException {
        for (int member = firstMember; !isDone(); member++) {
            EndpointChannel channel = channels.get(member % channels.size());
            try (WatchStream stream = channel.watch(request(), run.spec().callDeadline())) {
                checker.created();
                receive(stream);
            } catch (StatusRuntimeException e) {
                Thread.sleep(RETRY_INTERVAL);
            }
        }
    }

    private WatchCreateRequest request() {
        ByteString prefix = ByteString.copyFromUtf8(run.spec().writerPrefix());
        return WatchCreateRequest.newBuilder()
                .setKey(prefix)
                .setRangeEnd(KeyRangeEnd.endOf(prefix))
                .setStartRevision(checker.nextRevision())
                .build();
    }

    /** Returns when the watch is done, cancelled or stalled. */
    private void receive(WatchStream stream) throws InterruptedException {
        long progressNanos = run.clock().now();
        while (!isDone()) {
            Optional<WatchResponse> response = stream.next(POLL_INTERVAL);
            long now = run.clock().now();
            if (response.isPresent()) {
                record(response.get(), now);
                if (response.get().getCanceled()) {
                    return;
                }
            }
            if (response.isPresent() || !checker.isBehind()) {
                progressNanos = now;
            } else if (now - progressNanos > run.spec().callDeadline().toNanos()) {
                // A member that hangs, or is cut off from its peers, keeps the stream open.
                return;
            }
        }
    }

    private void record(WatchResponse response, long now) {
        for (Event event : response.getEventsList()) {
            // The writers delete nothing, and one range deletion has many events with the same revision.
            if (event.getType() == Event.EventType.PUT) {
                checker.delivered(write(event.getKv()), now);
            }
        }
        if (response.getCompactRevision() > 0) {
            checker.compacted(response.getCompactRevision());
        }
    }

    private WatchChecker.Write write(KeyValue pair) {
        String key = pair.getKey().toStringUtf8();
        long sequence =
                run.payload().sequence(key, pair.getValue().toByteArray()).orElse(CORRUPT_SEQUENCE);
        return new WatchChecker.Write(pair.getModRevision(), key, sequence);
    }

    private boolean isDone() {
        if (finish.getCount() > 0) {
            return false;
        }
        long now = run.clock().now();
        deadlineNanos =
                Math.min(deadlineNanos, now + run.spec().verifyDeadline().toNanos());
        return !checker.isBehind() || now >= deadlineNanos;
    }
}
