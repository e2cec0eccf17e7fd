package dev.rappel.lab.load;

import com.google.protobuf.ByteString;
import dev.rappel.engine.module.Parallel;
import io.etcd.jetcd.api.KeyValue;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads back all acknowledged writes from each member separately. A linearizable read is confirmed
 * by the leader but served from the member's own store, so a corrupt store is detected only by
 * querying that member.
 */
final class WriteVerifier {
    private static final int PAGE_BYTES = 1 << 20;
    private static final int MAX_PAGE_KEYS = 5_000;

    /** The extra time allowed for the remaining members after all keys have been read from one member. */
    private static final Duration STRAGGLER_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final LoadSpec spec;
    private final List<EndpointChannel> channels;
    private final RunClock clock;
    private final WrittenValueFormat payload;
    private final long deadlineNanos;
    private final AtomicLong firstDoneNanos = new AtomicLong(Long.MAX_VALUE);

    WriteVerifier(LoadSpec spec, List<EndpointChannel> channels, RunClock clock) {
        this.spec = spec;
        this.channels = channels;
        this.clock = clock;
        this.payload = new WrittenValueFormat(spec.valueSize());
        this.deadlineNanos = clock.now() + spec.verifyDeadline().toNanos();
    }

    record Outcome(VerificationCoverage verification, List<LostWrite> lost) {}

    private record Missing(AcknowledgedWrites.Promise promise, Optional<byte[]> found) {}

    private record Seen(URI endpoint, Optional<ErrorKind> problem, List<Missing> missing) {}

    /**
     * Verifies all members in parallel, within the verify deadline. After all keys have been read from one member,
     * the remaining members have two more seconds to finish.
     */
    Outcome verify(List<AcknowledgedWrites.Promise> promises) throws InterruptedException {
        long began = clock.now();
        List<VerificationCoverage.Member> members = new ArrayList<>();
        Map<String, LostWrite> lost = new TreeMap<>();
        for (Seen seen : new Parallel(channels.size()).each(channels, channel -> readBack(channel, promises))) {
            members.add(new VerificationCoverage.Member(seen.endpoint(), seen.problem()));
            seen.missing().forEach(missing -> add(lost, missing, seen.endpoint()));
        }
        Duration took = Duration.ofNanos(clock.now() - began);
        return new Outcome(new VerificationCoverage(promises.size(), members, took), List.copyOf(lost.values()));
    }

    private Seen readBack(EndpointChannel channel, List<AcknowledgedWrites.Promise> promises)
            throws InterruptedException {
        List<Missing> missing = new ArrayList<>();
        int page = Math.clamp(PAGE_BYTES / (spec.valueSize() + 100L), 1, MAX_PAGE_KEYS);
        Optional<ErrorKind> problem = Optional.empty();
        channel.resetBackoff();
        // Bound each page by known keys: with only a limit, etcd counts all remaining keys on every
        // request.
        for (int from = 0; from < promises.size(); ) {
            int to = Math.min(promises.size(), from + page);
            List<AcknowledgedWrites.Promise> wanted = promises.subList(from, to);
            try {
                compare(wanted, read(channel, wanted), missing);
                from = to;
            } catch (StatusRuntimeException e) {
                // The last call may have timed out only because no time was left, so keep the
                // earlier error.
                if (problem.isEmpty() || e.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED) {
                    problem = Optional.of(ErrorKind.of(e));
                }
                if (clock.now() >= limitNanos()) {
                    return new Seen(channel.endpoint(), problem, missing);
                }
                TimeUnit.NANOSECONDS.sleep(RETRY_INTERVAL.toNanos());
                channel.resetBackoff();
            }
        }
        var _ = firstDoneNanos.accumulateAndGet(clock.now(), Math::min);
        return new Seen(channel.endpoint(), Optional.empty(), missing);
    }

    private List<KeyValue> read(EndpointChannel channel, List<AcknowledgedWrites.Promise> wanted) {
        return channel.range(
                        ByteString.copyFromUtf8(wanted.getFirst().key()),
                        KeyRangeEnd.after(
                                ByteString.copyFromUtf8(wanted.getLast().key())),
                        callTimeout())
                .getKvsList();
    }

    private void compare(List<AcknowledgedWrites.Promise> wanted, List<KeyValue> found, List<Missing> missing) {
        Map<String, byte[]> values = HashMap.newHashMap(found.size());
        for (KeyValue pair : found) {
            values.put(pair.getKey().toStringUtf8(), pair.getValue().toByteArray());
        }
        for (AcknowledgedWrites.Promise promise : wanted) {
            Optional<byte[]> value = Optional.ofNullable(values.get(promise.key()));
            OptionalLong sequence =
                    value.map(bytes -> payload.sequence(promise.key(), bytes)).orElse(OptionalLong.empty());
            if (sequence.isEmpty() || !promise.keptBy(sequence.getAsLong())) {
                missing.add(new Missing(promise, value));
            }
        }
    }

    /** Returns the timeout for the next call: always positive, and at most the call deadline. */
    private Duration callTimeout() {
        long nanos = Math.min(spec.callDeadline().toNanos(), limitNanos() - clock.now());
        return Duration.ofNanos(Math.max(1_000_000, nanos));
    }

    private long limitNanos() {
        long done = firstDoneNanos.get();
        return done == Long.MAX_VALUE ? deadlineNanos : Math.min(deadlineNanos, done + STRAGGLER_TIMEOUT.toNanos());
    }

    private void add(Map<String, LostWrite> lost, Missing missing, URI endpoint) {
        AcknowledgedWrites.Promise promise = missing.promise();
        LostWrite one = new LostWrite(
                promise.key(),
                WrittenValueFormat.shown(payload.of(promise.key(), promise.sequence())),
                missing.found().map(WrittenValueFormat::shown),
                List.of(endpoint),
                clock.at(promise.atNanos()),
                promise.revision());
        lost.merge(promise.key(), one, (before, _) -> before.alsoThrough(endpoint));
    }
}
