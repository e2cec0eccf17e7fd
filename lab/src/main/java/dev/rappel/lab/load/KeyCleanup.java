package dev.rappel.lab.load;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.List;

/** Deletes the keys of a run in batches, because a single large delete would stall the members. */
record KeyCleanup(LoadSpec spec, List<EndpointChannel> links) {
    private static final int BATCH_SIZE = 5_000;

    /** Deletes the keys and returns whether all were deleted. Leftover keys are harmless. */
    boolean sweep(List<AcknowledgedWrites.Promise> inKeyOrder) {
        ByteString from = ByteString.copyFromUtf8(spec.prefix());
        ByteString end = KeyRangeEnd.endOf(from);
        for (int next = BATCH_SIZE; ; next += BATCH_SIZE) {
            boolean last = next >= inKeyOrder.size();
            ByteString to =
                    last ? end : ByteString.copyFromUtf8(inKeyOrder.get(next).key());
            if (!delete(from, to)) {
                return false;
            }
            if (last) {
                return true;
            }
            from = to;
        }
    }

    private boolean delete(ByteString from, ByteString to) {
        for (EndpointChannel link : links) {
            try {
                link.delete(from, to, spec.callDeadline());
                return true;
            } catch (StatusRuntimeException e) {
                // Try the next member.
            }
        }
        return false;
    }
}
