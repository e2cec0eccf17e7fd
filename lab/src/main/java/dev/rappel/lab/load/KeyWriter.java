package dev.rappel.lab.load;

import io.etcd.jetcd.api.PutResponse;
import java.util.List;

/** Writes keys sequentially until the run ends. */
record KeyWriter(
        LoadRunContext run,
        ClusterChannel cluster,
        KeySchedule schedule,
        RatePacer pacer,
        OpenCalls calls,
        List<WatchChecker> watches) {
    void work() throws InterruptedException {
        while (pacer.acquire()) {
            KeySchedule.Write write = schedule.next();
            byte[] value = run.payload().of(write.key(), write.sequence());
            run.acknowledgedWrites().attempt(write.key(), write.sequence());
            long start = run.clock().now();
            OpenCalls.State state = calls.send(
                    cluster.put(write.key(), value),
                    response -> acknowledged(write, response, start),
                    thrown -> failed(write.key(), thrown, start));
            if (state != OpenCalls.State.ANSWERED) {
                schedule.close(write.key());
            }
            if (state == OpenCalls.State.FAILED) {
                pacer.afterError();
            }
        }
        calls.await();
    }

    private void acknowledged(KeySchedule.Write write, PutResponse response, long start) {
        long end = run.clock().now();
        long revision = response.getHeader().getRevision();
        run.acknowledgedWrites().acknowledge(write.key(), revision, end);
        var expected = new WatchChecker.Write(revision, write.key(), write.sequence());
        watches.forEach(watch -> watch.acknowledged(expected, end));
        run.recorder().ok(CallRecorder.Side.WRITES, start, end);
        run.leaders().term(response.getHeader().getRaftTerm(), end);
    }

    private void failed(String key, Throwable thrown, long start) {
        run.acknowledgedWrites().giveUp(key);
        run.recorder()
                .failed(
                        CallRecorder.Side.WRITES,
                        ErrorKind.of(thrown),
                        start,
                        run.clock().now());
    }
}
