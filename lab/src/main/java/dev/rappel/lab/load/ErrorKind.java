package dev.rappel.lab.load;

import io.grpc.Status;
import java.util.Optional;

/**
 * The category of a failed call.
 *
 * @param code the gRPC status code, such as {@code UNAVAILABLE}
 * @param reason the error message, stripped of addresses and numbers that would make every error
 *     unique; empty if the code is sufficient
 */
public record ErrorKind(String code, String reason) implements Comparable<ErrorKind> {
    private static final int MAX_REASON_LENGTH = 80;
    private static final String ETCD_PREFIX = "etcdserver: ";

    /** Classifies the exception of a failed call. */
    static ErrorKind of(Throwable thrown) {
        Status status = Status.fromThrowable(thrown);
        String code = status.getCode().name();
        String description = Optional.ofNullable(status.getDescription()).orElse("");
        return switch (status.getCode()) {
            // gRPC's description has detailed timings; all that matters is whether the call reached
            // a member.
            case DEADLINE_EXCEEDED ->
                new ErrorKind(
                        code,
                        description.contains("_nanos=") && !description.contains("remote_addr=")
                                ? "no connection"
                                : "");
            case UNKNOWN ->
                new ErrorKind(code, shortened(description.isEmpty() ? rootCauseMessage(thrown) : description));
            case UNAVAILABLE ->
                new ErrorKind(
                        code,
                        shortened(
                                description.isEmpty() || description.startsWith("io exception")
                                        ? rootCauseMessage(thrown)
                                        : description));
            default -> new ErrorKind(code, shortened(description));
        };
    }

    private static String rootCauseMessage(Throwable thrown) {
        Throwable at = thrown;
        for (Throwable cause = at.getCause(); cause != null; cause = cause.getCause()) {
            at = cause;
        }
        return Optional.ofNullable(at.getMessage()).orElse(at.getClass().getSimpleName());
    }

    private static String shortened(String text) {
        String line = text.lines().findFirst().orElse("");
        if (line.startsWith(ETCD_PREFIX)) {
            line = line.substring(ETCD_PREFIX.length());
        }
        line = line.replaceAll("\\S*(\\d+\\.\\d+\\.\\d+\\.\\d+|\\[[0-9a-fA-F:]+\\]|/[^\\s:]+):\\d+", "")
                .replaceAll("\\s+", " ")
                .replaceAll("[\\s:]+$", "")
                .strip();
        return line.length() > MAX_REASON_LENGTH ? line.substring(0, MAX_REASON_LENGTH - 1) + "…" : line;
    }

    @Override
    public int compareTo(ErrorKind other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return reason.isEmpty() ? code : code + ": " + reason;
    }
}
