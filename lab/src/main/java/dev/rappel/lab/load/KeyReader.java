package dev.rappel.lab.load;

import io.etcd.jetcd.api.RangeResponse;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * Performs linearizable reads of acknowledged keys until the run ends, checking that each read sees
 * every write acknowledged before it began.
 */
record KeyReader(LoadRunContext run, ClusterChannel cluster, RandomGenerator random, RatePacer pacer, OpenCalls calls) {
    void work() throws InterruptedException {
        while (pacer.acquire()) {
            Optional<AcknowledgedWrites.Promise> promise =
                    run.acknowledgedWrites().any(random);
            // Before the first write, read any key: only availability is measured.
            String key = promise.map(AcknowledgedWrites.Promise::key)
                    .orElse(run.spec().prefix());
            long start = run.clock().now();
            OpenCalls.State state = calls.send(
                    cluster.get(key),
                    response -> answered(promise, response, start),
                    thrown -> run.recorder()
                            .failed(
                                    CallRecorder.Side.READS,
                                    ErrorKind.of(thrown),
                                    start,
                                    run.clock().now()));
            if (state == OpenCalls.State.FAILED) {
                pacer.afterError();
            }
        }
        calls.await();
    }

    private void answered(Optional<AcknowledgedWrites.Promise> promise, RangeResponse response, long start) {
        long end = run.clock().now();
        run.recorder().ok(CallRecorder.Side.READS, start, end);
        run.leaders().term(response.getHeader().getRaftTerm(), end);
        promise.ifPresent(before -> check(before, response, end));
    }

    private void check(AcknowledgedWrites.Promise before, RangeResponse response, long end) {
        Optional<byte[]> found = response.getKvsList().stream()
                .findFirst()
                .map(pair -> pair.getValue().toByteArray());
        OptionalLong sequence =
                found.map(value -> run.payload().sequence(before.key(), value)).orElse(OptionalLong.empty());
        if (sequence.isEmpty() || !run.acknowledgedWrites().mayBeFound(before, sequence.getAsLong())) {
            run.wrong(new WrongRead(
                    before.key(),
                    before.sequence(),
                    found.map(WrittenValueFormat::shown),
                    EndpointStatus.hex(response.getHeader().getMemberId()),
                    run.clock().at(end)));
        }
    }
}
