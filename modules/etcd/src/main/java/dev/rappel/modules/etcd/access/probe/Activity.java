package dev.rappel.modules.etcd.access.probe;

/** What a member's supervisor is doing with it. */
public enum Activity {
    RUNNING,
    /** A unit that is active without a process of its own, such as one that has started a detached container. */
    DETACHED,
    /** It is starting, or waits to be started again after a crash. */
    STARTING,
    STOPPING,
    STOPPED,
    FAILED,
    /** Any other state, such as reloading. */
    OTHER;

    static Activity ofUnit(String activeState, String subState) {
        return switch (activeState) {
            case "active" -> subState.equals("running") ? RUNNING : DETACHED;
            case "activating" -> STARTING;
            case "deactivating" -> STOPPING;
            case "inactive" -> STOPPED;
            case "failed" -> FAILED;
            default -> OTHER;
        };
    }

    public boolean isActive() {
        return this == RUNNING || this == DETACHED;
    }

    public boolean isChanging() {
        return this == STARTING || this == STOPPING;
    }

    public boolean isDown() {
        return this == STOPPED || this == FAILED;
    }
}
