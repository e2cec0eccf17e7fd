package dev.rappel.modules.kubernetes;

/**
 * The result of one request for {@code /readyz}.
 *
 * @param detail why the server is not ready or cannot be probed, for display only
 */
record Readiness(State state, String detail) {
    static final Readiness READY = new Readiness(State.READY, "");

    enum State {
        READY,
        UNREADY,
        /** The server rejects the request, or the host cannot forward it. */
        UNKNOWN
    }

    boolean isUnready() {
        return state == State.UNREADY;
    }
}
