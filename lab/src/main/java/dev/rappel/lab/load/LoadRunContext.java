package dev.rappel.lab.load;

import java.util.ArrayList;
import java.util.List;

/** The configuration and results shared by the threads of one run. */
final class LoadRunContext {
    private static final int MAX_WRONG_READS = 100;

    private final LoadSpec spec;
    private final RunClock clock = RunClock.start();
    private final WrittenValueFormat payload;
    private final AcknowledgedWrites acknowledgedWrites = new AcknowledgedWrites();
    private final LeaderWatch leaders = new LeaderWatch();
    private final CallRecorder recorder = new CallRecorder(clock, "start");
    private final List<WrongRead> wrongReads = new ArrayList<>();
    private long wrongReadCount;

    LoadRunContext(LoadSpec spec) {
        this.spec = spec;
        this.payload = new WrittenValueFormat(spec.valueSize());
    }

    LoadSpec spec() {
        return spec;
    }

    RunClock clock() {
        return clock;
    }

    WrittenValueFormat payload() {
        return payload;
    }

    AcknowledgedWrites acknowledgedWrites() {
        return acknowledgedWrites;
    }

    LeaderWatch leaders() {
        return leaders;
    }

    CallRecorder recorder() {
        return recorder;
    }

    /** Creates a tracker for one thread's pending calls. */
    OpenCalls calls() {
        return new OpenCalls(LoadSpec.OVERLAP_DELAY);
    }

    void wrong(WrongRead read) {
        synchronized (wrongReads) {
            wrongReadCount++;
            if (wrongReads.size() < MAX_WRONG_READS) {
                wrongReads.add(read);
            }
        }
    }

    long wrongReadCount() {
        synchronized (wrongReads) {
            return wrongReadCount;
        }
    }

    List<WrongRead> wrongReads() {
        synchronized (wrongReads) {
            return List.copyOf(wrongReads);
        }
    }

    LoadSnapshot snapshot() {
        return new LoadSnapshot(
                recorder.phase(),
                recorder.ok(CallRecorder.Side.WRITES),
                recorder.failed(CallRecorder.Side.WRITES),
                recorder.ok(CallRecorder.Side.READS),
                recorder.failed(CallRecorder.Side.READS),
                wrongReadCount(),
                recorder.longestGap(CallRecorder.Side.WRITES),
                leaders.changes());
    }
}
