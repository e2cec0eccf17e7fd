package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.RunState;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.RunAs;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.AffectedMember;
import dev.rappel.engine.plan.CallResolution;
import dev.rappel.engine.plan.MemberFinder;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A change with at least one started act. */
final class StartedChange {
    private final TaskGuards services;
    private final Event.TaskPlace place;
    private final CallResolution.Ready<?, ?> ready;
    private final Undo undo;
    private final Recheck recheck;
    private final List<Act> acts = new ArrayList<>();
    private volatile List<AffectedMember> interruptedMembers = List.of();
    private volatile Optional<Started> started = Optional.empty();
    private volatile boolean markFailed;
    private volatile boolean lost;
    private volatile boolean guarded;
    private volatile boolean memberReturned;

    /** Re-observes the host to verify that the change was rolled back. */
    @FunctionalInterface
    interface Recheck {
        /**
         * Returns the difference from the previous state; empty if there is none.
         *
         * @param earlier the acts that preceded this change on the host and were also rolled back
         */
        Optional<String> differs(List<Act> earlier) throws Failure, InterruptedException;
    }

    StartedChange(TaskGuards services, CallResolution.Ready<?, ?> ready, Undo undo, Recheck recheck) {
        this.services = services;
        this.place = services.place();
        this.ready = ready;
        this.undo = undo;
        this.recheck = recheck;
    }

    Event.TaskPlace place() {
        return place;
    }

    /** Returns the host on which the change runs. */
    String on() {
        return ready.on();
    }

    RunAs privileges() {
        return ready.privileges();
    }

    /** Whether another host's task has the same arguments and targets the same machine. */
    boolean isWantedBy(CallResolution.Ready<?, ?> other, HostAliases machines) {
        return machines.of(on()).equals(machines.of(other.on()))
                && ready.call().args().equals(other.call().args());
    }

    /** Checks whether the host may be interrupted again to undo this change. */
    GuardVerdict guardUndo(HostAccess host) throws Failure, InterruptedException {
        return ready.guardUndo(host, interrupted().orElseThrow());
    }

    /** Explains why a rollback script of this change failed. */
    String undoFailure(ScriptResult reply) {
        return ready.undoFailure(reply);
    }

    /** Returns the disruptive act; empty if it has not started. */
    private Optional<Act> interrupted() {
        return acts().stream().filter(Act::disrupts).findFirst();
    }

    /** Whether a disruptive act has started. */
    boolean disrupts() {
        return interrupted().isPresent();
    }

    boolean changesAnything() {
        return ready.changesAnything(acts());
    }

    Undo undo() {
        return undo;
    }

    Recheck recheck() {
        return recheck;
    }

    /** Returns the process that this change started, if any. */
    Optional<Started> started() {
        return started;
    }

    void started(Optional<Started> process) {
        started = process;
    }

    /**
     * A process that a change has started.
     *
     * @param name such as {@code process 812}
     */
    record Started(String name, ProcessQuery query) {}

    /** Queries which process is running now. */
    @FunctionalInterface
    interface ProcessQuery {
        Running now() throws Failure, InterruptedException;
    }

    /**
     * The current state of a task's process.
     *
     * @param name the process, or empty if none is running
     * @param why the problem that the task found on the host, or empty if the host is in the desired state
     */
    record Running(Optional<String> name, Optional<Failure> why) {}

    /** Marks this change as the one that failed. */
    void markFailed() {
        markFailed = true;
    }

    boolean hasFailed() {
        return markFailed;
    }

    /** Records that the host became unreachable during this change, so its progress is unknown. */
    void lost() {
        lost = true;
    }

    /** Records that a guard allowed this change on the condition that other hosts stay up. */
    void guarded() {
        guarded = true;
    }

    boolean isGuarded() {
        return guarded && disrupts();
    }

    /** Records the members that an act of this change is about to take down. */
    synchronized void interrupts(List<AffectedMember> members) {
        interruptedMembers = Stream.concat(interruptedMembers.stream(), members.stream())
                .distinct()
                .toList();
    }

    List<AffectedMember> interruptedMembers() {
        return interruptedMembers;
    }

    /**
     * Whether this change may have started a member that was not running before, in which case its rollback may stop it.
     * A package, for example, starts its service without declaring it.
     */
    boolean mayHaveStarted(AffectedMember member) {
        boolean declared = acts().stream()
                .flatMap(act -> act.effects(ServiceStart.class))
                .anyMatch(start -> member.member().isStartedBy(start.target()));
        boolean ranWhenPlanned = guards().plan().clusters().stream()
                .anyMatch(cluster -> cluster.service().equals(member.service())
                        && cluster.hosts().contains(member.host()));
        return on().equals(member.host()) && (declared || (changesAnything() && !ranWhenPlanned));
    }

    /** Records that a member of a guarded service has recovered after this change. */
    void memberReturned() {
        memberReturned = true;
    }

    /** Whether rolling back this change would interrupt a cluster member a second time. */
    boolean needsSecondInterruption() {
        return (isGuarded() && !leavesMemberDown()) || memberReturned;
    }

    /** Whether a member that this change interrupted has not come back yet. */
    boolean leavesMemberDown() {
        return services.batch().openOn(place.host()).stream()
                .anyMatch(open -> interruptedMembers.contains(open.member()));
    }

    PlayGuards guards() {
        return services.play();
    }

    /**
     * Returns the cluster members that a rollback of this change would take down by restarting or stopping services.
     */
    List<AffectedMember> membersAffectedByUndo() throws Failure, InterruptedException {
        if (!(undo instanceof Undo.Steps)) {
            return List.of();
        }
        return services.affectedBy(
                acts().stream()
                        .flatMap(act -> Stream.concat(
                                MemberFinder.guardedTargets(act).stream(),
                                act.effects(ServiceStart.class).map(ServiceStart::target)))
                        .filter(target -> !(target instanceof Disruption.WholeHost)) // a reboot is not undone
                        .distinct()
                        .toList(),
                ready);
    }

    /** Whether the rollback of this change has follow-up steps, such as restarting a service. */
    boolean hasFollowUpSteps() {
        return undo instanceof Undo.Steps(var _, var then, var _) && !then.isEmpty();
    }

    /** Summarizes the started acts in one line. */
    String line() {
        return RunState.line(place.title(), acts()) + (lost ? " (may be partially applied or still running)" : "");
    }

    synchronized void add(Act act) {
        acts.add(act);
    }

    /** Removes an act that the host rejected before running it. */
    synchronized void refused(Act act) {
        acts.remove(act);
    }

    synchronized List<Act> acts() {
        return List.copyOf(acts);
    }
}
