package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import java.util.List;
import java.util.Optional;

/**
 * The program that runs a member on its host. Modules change a member through it alone, so that
 * none of them has to know whether a unit starts etcd or something else does.
 */
interface Supervisor {
    /** The reason why it runs no such member, or cannot change it now. */
    Optional<HostProblem> refusal(DiscoveredMember member);

    /** What an act interrupts when it stops the member. */
    Disruption.Target target(DiscoveredMember member);

    /** Starts the member with what is on the disk, or restarts it, and waits until it has begun. */
    Step start(DiscoveredMember member, MemberTimeouts limits);

    /**
     * Stops the member and waits until it has exited; empty if this supervisor cannot keep it
     * stopped.
     */
    Optional<Step> stop(DiscoveredMember member, MemberTimeouts limits);

    /** Brings the member back with the program and the files of before, once those are back. */
    Undo.Steps undoStart(DiscoveredMember member, MemberTimeouts limits);

    /**
     * Fails with the member's last words once it has ended again.
     *
     * @param name the member's own, as {@link DiscoveredMember#unit} has it
     */
    Step watch(String name);

    /** The command that shows what the member has said. */
    String log(String name);

    /** Steps that come before its configuration is edited. */
    List<Step> beforeEdit(DiscoveredMember member);

    /** The way to another version of its program. */
    ProgramReplacement programs(LocalReleaseCache releases);
}
