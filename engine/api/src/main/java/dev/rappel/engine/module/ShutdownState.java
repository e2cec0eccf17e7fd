package dev.rappel.engine.module;

import java.util.stream.Stream;

/** Whether a host is going down. Commands, modules, claims and guards all read it with {@link #FUNCTION}. */
public enum ShutdownState {
    /** systemd and logind report that no shutdown is pending. */
    NONE("no shutdown is pending"),
    SCHEDULED("a shutdown is scheduled; `shutdown -c` cancels it"),
    /** logind has accepted a shutdown, and waits for its delay inhibitors, such as the kubelet's. */
    DELAYED("logind is delaying the shutdown for an inhibitor; `systemd-inhibit --list` names it"),
    STOPPING("the host is shutting down"),
    UNKNOWN("systemd or logind does not report whether a shutdown is pending");

    /** Defines the shell function {@code shutdown_state}, which prints the name of a constant, and {@code read_shutdown_state}. */
    public static final String FUNCTION = ShellResource.compact(ShutdownState.class, "shutdown.sh");

    private final String description;

    ShutdownState(String description) {
        this.description = description;
    }

    public static ShutdownState parse(String name) {
        return Stream.of(values())
                .filter(state -> state.name().equals(name))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** Whether a shutdown has been accepted and is due now. */
    public boolean isInProgress() {
        return this == DELAYED || this == STOPPING;
    }

    public String description() {
        return description;
    }
}
