package dev.rappel.engine.module;

/**
 * What an act interrupts, and for how long. The engine passes it to the service guards, each of
 * which works out whether one of its members goes down with the target.
 */
public record Disruption(Target target, Extent extent) implements Effect {
    /** Something on a host that can be interrupted. */
    public sealed interface Target {}

    /**
     * A systemd unit. Units that systemd stops with it are implied.
     *
     * @param name any name of the unit; without a suffix it is a service
     */
    public record Unit(String name) implements Target {}

    /** A container that a kubelet or another container runtime runs. */
    public record Container(String name) implements Target {}

    /** The whole host. */
    public record WholeHost() implements Target {}

    /** How long the target is down. */
    public enum Extent {
        /** It runs again when the act ends, as after a restart or a reboot. */
        TEMPORARY,
        /** It stays down until a later act starts it. */
        LASTING,
        /** Temporary or lasting; only the host can tell afterwards, as after a user's command. */
        UNKNOWN,
        /**
         * The act exists to take the whole service down, as a restore does. Service guards are not
         * asked: the module's own guard must justify the outage.
         */
        OUTAGE
    }
}
