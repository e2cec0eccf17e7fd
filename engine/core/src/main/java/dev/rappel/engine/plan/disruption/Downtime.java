package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.plan.observe.AffectedMember;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The tasks during which something on a host is down if a play runs as written, with all hosts of a batch in lockstep.
 *
 * @param begin the step that interrupts it
 * @param end the index of the task that brings it back, or {@link #OPEN}
 * @param member the cluster member; empty if no guard knows the target
 */
record Downtime(PlannedStep begin, int end, Kind kind, Disruption.Target target, Optional<AffectedMember> member) {
    /** The end of a downtime that no task of the play ends. */
    static final int OPEN = Integer.MAX_VALUE;

    enum Kind {
        RESTART,
        STOP,
        /** A command that may leave the target down. */
        POSSIBLE_STOP
    }

    /** Returns the downtime that an act begins. */
    static Downtime of(PlannedStep step, Disruption disruption, Optional<AffectedMember> member) {
        Kind kind = switch (disruption.extent()) {
            case TEMPORARY -> Kind.RESTART;
            case LASTING, OUTAGE -> Kind.STOP;
            case UNKNOWN -> kindOfCommand(step);
        };
        boolean lasts = kind == Kind.STOP || (kind == Kind.POSSIBLE_STOP && member.isPresent());
        return new Downtime(step, lasts ? OPEN : step.number(), kind, disruption.target(), member);
    }

    private static Kind kindOfCommand(PlannedStep step) {
        List<DisruptingCommand.Action> actions = step.commands().stream()
                .flatMap(command -> command.disruptingCommands().stream())
                .map(DisruptingCommand::action)
                .toList();
        if (actions.contains(DisruptingCommand.Action.STOP)) {
            return Kind.STOP;
        }
        return actions.contains(DisruptingCommand.Action.RESTART) || actions.contains(DisruptingCommand.Action.SHUTDOWN)
                ? Kind.RESTART
                : Kind.POSSIBLE_STOP;
    }

    /** Returns this downtime after a task has started or restarted a target on its host. */
    Downtime afterStart(int task, Disruption.Target started) {
        boolean ends = end == OPEN
                && member.map(known -> known.member().isStartedBy(started)).orElse(target.equals(started));
        return ends ? new Downtime(begin, task, kind, target, member) : this;
    }

    /** Returns the downtimes that coincide with one on another host. */
    static List<Downtime> simultaneous(List<Downtime> downtimes) {
        return downtimes.stream()
                .filter(one -> downtimes.stream().anyMatch(one::overlaps))
                .toList();
    }

    private boolean overlaps(Downtime other) {
        if (begin.on().equals(other.begin.on()) || end < other.begin.number() || other.end < begin.number()) {
            return false;
        }
        boolean withinOneTask = end == begin.number() && other.end == other.begin.number();
        boolean inTurn = begin.host().equals(other.begin.host())
                || begin.task().throttle().equals(OptionalInt.of(1));
        return !(withinOneTask && inTurn);
    }
}
