package dev.rappel.engine.module;

/**
 * What an act interrupts, and for how long. The engine passes this to each service guard, which determines whether
 * the interruption takes down a member of its service.
 */
public record Disruption(Target target, Extent extent) implements Effect {
    /**
     * Stands for the containers on a host that have their own systemd. The guards get it as an additional target of a
     * reboot, and see the members in such containers only then.
     */
    public static final Target NESTED_SYSTEMS = new Unit("nested-systems.target");

    /** Something on a host that can be interrupted. */
    public sealed interface Target {}

    /**
     * A systemd unit. Units that systemd stops with it are implied.
     *
     * @param name any name of the unit; without a suffix it is a service
     */
    public record Unit(String name) implements Target {}

    /** A container managed by a kubelet or another container runtime. */
    public record Container(String name) implements Target {}

    /** The whole host. */
    public record WholeHost() implements Target {}

    /**
     * Marks an act whose interruption may begin after the act has finished. It is refused if it affects a cluster
     * member, which would be taken for recovered before it went down.
     */
    public record Detached() implements Effect {}

    /**
     * Marks an act whose interruption is carried out by a supervisor that reacts to it. The engine runs the step after
     * the act and after its rollback, so that the old process is not taken for the recovered one.
     *
     * @param await waits until the interruption has begun; idempotent
     */
    public record Delayed(Step await) implements Effect {}

    /**
     * Marks an act that only reloads its targets. It interrupts no service that {@link ServiceGuard#survivesReload}.
     */
    public record Reload() implements Effect {}

    /** Marks an act during which its targets keep running, but do not answer. A plan counts it as a stall. */
    public record Stall() implements Effect {}

    /** Marks a command that may reboot the host, as opposed to one whose target is merely unknown. */
    public record MayReboot() implements Effect {}

    /** How long the target is down. */
    public enum Extent {
        /** The target is running again when the act finishes, as after a restart or a reboot. */
        TEMPORARY,
        /** The target stays down until a later act starts it. */
        LASTING,
        /** Whether the target stays down is known only afterwards, as with a user's command. */
        UNKNOWN,
        /**
         * The act deliberately takes the whole service down, as a restore does. Service guards are
         * skipped, so the module's own guard must justify the outage.
         */
        OUTAGE
    }
}
