package dev.rappel.engine.plan.resume;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardKind.Harm;
import dev.rappel.engine.module.HazardSource;
import java.util.List;

/** The hazards that follow from what earlier runs have done, or have left undone. */
public final class ResumeHazards implements HazardSource {
    public static final HazardKind CRASHED_CANARY = new HazardKind(
            "crashed-canary",
            Harm.OUTAGE,
            "A service that a paused or stopped roll has started has crashed or stopped since, and the roll would go on to other hosts",
            "find the cause in the service's log. If it is the change, take that back");

    public static final HazardKind REPEATED_COMMAND = new HazardKind(
            "repeated-command",
            Harm.REPEATED_SIDE_EFFECT,
            "A command was cut off by a kill, a timeout or a lost connection, so it may have taken effect, and it would run again",
            "check on the host whether it has. If so, skip it with `rappel resume --done TASK`");

    public static final HazardKind DRAINED_HOST = new HazardKind(
            "drained-host",
            Harm.OUTAGE,
            "A host's `after` hook is due, so it may still be drained, and the run would interrupt another host or skip that hook",
            "finish the hook with `rappel resume`. If you have done its work by hand, accept this hazard, which dismisses the hook");

    public static final HazardKind UNFINISHED_RUN = new HazardKind(
            "unfinished-run",
            Harm.WRONG_RESULT,
            "An unfinished run of the playbook owes handlers or has cut off a command, and its tasks cannot be matched with the playbook",
            "restore the playbook and the state directory's files, or do that work by hand");

    public static final HazardKind ROLLED_BACK_RUN = new HazardKind(
            "rolled-back-run",
            Harm.WRONG_RESULT,
            "A rollback playbook has taken the run back, and `resume` would apply its change again from an outdated journal",
            "to apply the change again, start a new run");

    public static final HazardKind SUPERSEDED_RUN = new HazardKind(
            "superseded-run",
            Harm.REPEATED_SIDE_EFFECT,
            "A new run has taken over the handlers of an unfinished one, and `resume` of that one would run them again",
            "resume the newer run instead, or run the playbook again");

    public static final HazardKind APPLIED_PLAN = new HazardKind(
            "applied-plan",
            Harm.REPEATED_SIDE_EFFECT,
            "A saved plan was already applied, and would repeat its commands or restarts",
            "to change the hosts again, create a new plan");

    public static final HazardKind POINT_OF_NO_RETURN = new HazardKind(
            "point-of-no-return",
            Harm.DATA_LOSS,
            "An `undo` would revert changes after which a service was seen to serve, and a command such as a migration has run",
            "make sure that the old version can read the data, or keep those changes with `--skip`");

    public static final HazardKind UNDO_WITHOUT_HOOKS = new HazardKind(
            "undo-without-hooks",
            Harm.OUTAGE,
            "The run had hooks, and an `undo` would interrupt its hosts without them, because one of the run's files cannot be read",
            "restore the playbook, the hooks' files and the `-e` files, or do the hooks' work by hand");

    @Override
    public List<HazardKind> hazards() {
        return List.of(
                CRASHED_CANARY,
                REPEATED_COMMAND,
                DRAINED_HOST,
                UNFINISHED_RUN,
                ROLLED_BACK_RUN,
                SUPERSEDED_RUN,
                APPLIED_PLAN,
                POINT_OF_NO_RETURN,
                UNDO_WITHOUT_HOOKS);
    }
}
