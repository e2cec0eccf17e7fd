package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/**
 * The process manager of a member: systemd, the kubelet or a container engine. Modules change a member only through
 * this interface, so they need not know which one it is.
 */
public sealed interface Supervisor permits SystemdUnit, StaticPod, StandaloneContainer {
    Supervisor UNIT = new SystemdUnit();
    Supervisor POD = new StaticPod();
    Supervisor CONTAINER_UNIT = new ContainerUnit();

    /** Returns why this supervisor cannot manage the member now. */
    Optional<HostProblem> refusal(Member member);

    /** Returns why the member's version cannot be changed, which includes every {@link #refusal}. */
    Optional<HostProblem> versionRefusal(Member member);

    /** Returns the unit or container that stopping the member disrupts. */
    Disruption.Target target(Member member);

    /**
     * Returns a step that starts or restarts the member with the files on disk, and waits for it to
     * start.
     */
    Step start(Member member, MemberTimeouts timeouts);

    /** Like {@link #start} for a stopped member, but does not wait for the quorum that it needs to become ready. */
    Step launch(Member member, MemberTimeouts timeouts);

    /** Like {@link #start}, at the end of a rollback. It replaces any process, because a boot may have started one meanwhile. */
    Step startRestored(Member member, MemberTimeouts timeouts);

    /** Returns a step that stops the member until it is started or its host reboots, and waits for it to exit. */
    Step stop(Member member, MemberTimeouts timeouts);

    /** Returns a step that stops the member, and keeps it from starting with its host. */
    Step disable(Member member, MemberTimeouts timeouts);

    /**
     * Returns the rollback steps that restart the member once its binary and files are restored.
     */
    Undo.Steps undoStart(Member member, MemberTimeouts timeouts);

    /**
     * Returns a step that fails with the member's last log lines if it has exited.
     *
     * @param name the member's {@link Member#unit}
     */
    Step watch(String name);

    /**
     * Returns a script that prints {@code failed} if the member will not be restarted, and {@code restarting START} if
     * it has crashed and waits for its restart. START identifies the start that crashed.
     */
    Script crashQuery(String name);

    /** Returns how many of the crashes that {@link #crashQuery} reports may date from before a reboot. */
    int staleCrashes();

    /**
     * Returns the failure of a member that has crashed, with its log.
     *
     * @param start as printed by {@link #crashQuery}; empty if it printed none
     */
    Failure crashFailure(HostAccess host, String name, String start, String why) throws Failure, InterruptedException;

    /** Returns the command that shows the member's log. */
    String log(String name);

    /** Returns the command that shows why the member has no process. */
    String startLog(String name);

    /** Returns what a message calls the member of this {@link Member#unit}. */
    String describe(String name);

    /** Returns the file that defines the member, or the command that shows its definition. */
    String definition(Member member);

    /** Returns the command that makes the member start with its host. */
    String enableCommand(Member member);

    /** Returns the command with which an operator starts the member anew. It does not wait, since a quorum may be missing. */
    String startCommand(Member member);

    /** Returns the command with which an operator stops the member. */
    String stopCommand(Member member);

    /** Returns the steps to run before the configuration is edited. */
    List<Step> beforeEdit(Member member);
}
