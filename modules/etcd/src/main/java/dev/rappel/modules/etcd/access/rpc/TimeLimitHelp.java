package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.text.Failure;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;

/** Adds a hint on raising the timeout to the failures of calls that take longer on larger databases. */
public final class TimeLimitHelp {
    private TimeLimitHelp() {}

    /**
     * If the failure is a timeout, adds the current limit and a hint on how to raise it.
     *
     * @param variable the variable that sets the limit
     */
    public static Failure of(Failure failure, Duration limit, String variable) {
        return failure.getCause() instanceof StatusRuntimeException e
                        && e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED
                ? failure.why("timed out after " + limit.toSeconds() + "s")
                        .help("for a large database, raise the timeout: -e " + variable + "=1h")
                : failure;
    }
}
