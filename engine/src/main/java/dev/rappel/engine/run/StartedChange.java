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

/** A change of which at least one act was begun. */
final class StartedChange {
    private final TaskGuards services;
    private final Event.TaskPlace place;
    private final CallResolution.Ready<?, ?> ready;
    private final Undo undo;
    private final Recheck recheck;
    private final List<Act> acts = new ArrayList<>();
    private volatile Optional<Started> started = Optional.empty();
    private volatile boolean failedItself;
    private volatile boolean lost;
    private volatile boolean guarded;
    private volatile boolean memberReturned;

    /** Looks again whether a host rolled back the change. */
    @FunctionalInterface
    interface Recheck {
        /**
         * The difference to the state before; empty when there is none.
         *
         * @param earlier what had been done there before the change, and has been taken back too
         */
        Optional<String> differs(List<Act> earlier) throws Failure, InterruptedException;
    }

    StartedChange(
            TaskGuards services, CallResolution.Ready<?, ?> ready, Undo undo, Recheck recheck) {
        this.services = services;
        this.place = services.place();
        this.ready = ready;
        this.undo = undo;
        this.recheck = recheck;
    }

    Event.TaskPlace place() {
        return place;
    }

    /** The host on which it was begun. */
    String on() {
        return ready.on();
    }

    RunAs rights() {
        return ready.rights();
    }

    /** Whether another host's task wants exactly what this change has made. */
    boolean isWantedBy(CallResolution.Ready<?, ?> other, HostAliases machines) {
        return machines.of(on()).equals(machines.of(other.on()))
                && ready.call().args().equals(other.call().args());
    }

    /** Whether the host may be interrupted once more, to take this back. */
    GuardVerdict guardBack(HostAccess host) throws Failure, InterruptedException {
        return ready.guardBack(host, interrupted().orElseThrow());
    }

    /** The reason why a script of its rollback failed. */
    String whyNotBack(ScriptResult reply) {
        return ready.whyNotBack(reply);
    }

    /** The act that interrupts; empty where it was not begun. */
    private Optional<Act> interrupted() {
        return acts().stream().filter(Act::disrupts).findFirst();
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

    /** The process that it has started, and how to look for it again; empty where there is none. */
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
    record Started(String name, Look look) {}

    /** Looks which process runs now. */
    @FunctionalInterface
    interface Look {
        Running now() throws Failure, InterruptedException;
    }

    /**
     * The process of a task as it is found later.
     *
     * @param name empty where none runs
     * @param why what the task says of the host as it is now; empty where that is as it wants it
     */
    record Running(Optional<String> name, Optional<Failure> why) {}

    /** Marks it as failed: if nothing else fails, the run stops because of it. */
    void failedItself() {
        failedItself = true;
    }

    boolean hasFailedItself() {
        return failedItself;
    }

    /** The host went away in its middle: nobody knows how far it came. */
    void lost() {
        lost = true;
    }

    /** A guard looked at other hosts before it allowed this: they must not all be away at once. */
    void guarded() {
        guarded = true;
    }

    boolean isGuarded() {
        return guarded && interrupted().isPresent();
    }

    /** A member of a guarded service has come back with this change. */
    void memberReturned() {
        memberReturned = true;
    }

    /** Whether rolling it back would interrupt a cluster member a second time. */
    boolean needsSecondInterruption() {
        return isGuarded() || memberReturned;
    }

    PlayGuards guards() {
        return services.play();
    }

    /** The members that its rollback takes down now: it restarts or stops what its acts touched. */
    List<AffectedMember> membersAffectedByUndo() throws Failure, InterruptedException {
        if (!(undo instanceof Undo.Steps)) {
            return List.of();
        }
        return services.affectedBy(
                acts().stream()
                        .flatMap(act ->
                                Stream.concat(
                                        MemberFinder.guardedTargets(act).stream(),
                                        act.effects(ServiceStart.class).map(ServiceStart::target)))
                        .filter(target ->
                                !(target instanceof Disruption.WholeHost)) // a reboot is not undone
                        .distinct()
                        .toList(),
                ready);
    }

    /** Whether something has to follow once it is taken back, such as starting a service again. */
    boolean isFollowed() {
        return undo instanceof Undo.Steps(var _, var then, var _) && !then.isEmpty();
    }

    /** The started acts, in a line. */
    String line() {
        return RunState.line(place.title(), acts())
                + (lost ? " (perhaps done in part, perhaps still running)" : "");
    }

    synchronized void add(Act act) {
        acts.add(act);
    }

    /** The host refused the act: it was not begun after all. */
    synchronized void refused(Act act) {
        acts.remove(act);
    }

    synchronized List<Act> acts() {
        return List.copyOf(acts);
    }
}
