package dev.rappel.lab.load;

import io.etcd.jetcd.api.PutResponse;

/** Writes keys sequentially until the run ends. */
record KeyWriter(LoadRunContext run, ClusterChannel cluster, KeySchedule schedule, RatePacer pacer, OpenCalls calls) {
    void work() throws InterruptedException {
        while (pacer.acquire()) {
            KeySchedule.Write write = schedule.next();
            byte[] value = run.payload().of(write.key(), write.sequence());
            run.acknowledgedWrites().attempt(write.key(), write.sequence());
            long start = run.clock().now();
            OpenCalls.State state = calls.send(
                    cluster.put(write.key(), value),
                    response -> acknowledged(write.key(), response, start),
                    thrown -> failed(write.key(), thrown));
            if (state != OpenCalls.State.ANSWERED) {
                schedule.close(write.key());
            }
            if (state == OpenCalls.State.FAILED) {
                pacer.afterError();
            }
        }
        calls.await();
    }

    private void acknowledged(String key, PutResponse response, long start) {
        long end = run.clock().now();
        run.acknowledgedWrites().acknowledge(key, response.getHeader().getRevision(), end);
        run.recorder().ok(CallRecorder.Side.WRITES, start, end);
        run.leaders().term(response.getHeader().getRaftTerm(), end);
    }

    private void failed(String key, Throwable thrown) {
        run.acknowledgedWrites().giveUp(key);
        run.recorder()
                .failed(
                        CallRecorder.Side.WRITES,
                        ErrorKind.of(thrown),
                        run.clock().now());
    }
}
