package dev.rappel.engine.plan.resume;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.InheritedChange;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Invocation.Trait;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.resolve.CallIdentity;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.syntax.ShellWords;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Raises the hazard of running a command again whose outcome is unknown. The plan and the run both ask here. */
public final class RepeatedCommands {
    private static final Set<Trait> MAY_REPEAT =
            Set.of(Trait.REPEATABLE, Trait.ONLY_CONTROLS_SERVICES, Trait.NEVER_REPORTS_CHANGE);

    private RepeatedCommands() {}

    /** Returns the hazards of executing a call. The task as it is now decides whether it may be repeated. */
    public static Notices of(CallResolver calls, TaskEvaluation evaluation, CallResolution.Ready<?, ?> call) {
        List<InheritedChange> cutOff =
                calls.cutOffCommands(evaluation.task(), evaluation.host().name());
        if (cutOff.isEmpty()
                || !(call.module() instanceof CommandLike)
                || mayRepeat(call.invocation(evaluation, call.on()))) {
            return Notices.NONE;
        }
        CallIdentity identity = call.identity();
        return hazards(calls, cutOff.stream().filter(change -> {
            Entry entry = change.entry();
            // An item with volatile content is recognized by its index.
            return identity.hasSameItem(entry.place(), entry.invocation())
                    || entry.place().iteration() == identity.iteration();
        }));
    }

    /** Returns the hazards of a task that is known later. Its call as it was recorded decides. */
    public static Notices ofUnknownCall(CallResolver calls, Task task, String host) {
        List<InheritedChange> cutOff = calls.cutOffCommands(task, host);
        if (cutOff.isEmpty() || !(calls.module(task) instanceof CommandLike)) {
            return Notices.NONE;
        }
        return hazards(
                calls,
                cutOff.stream().filter(change -> !mayRepeat(change.entry().invocation())));
    }

    private static boolean mayRepeat(Invocation call) {
        return MAY_REPEAT.stream().anyMatch(call::has);
    }

    private static Notices hazards(CallResolver calls, Stream<InheritedChange> cutOff) {
        return Notices.of(cutOff.map(change -> hazard(calls.ledger(), change)).toList());
    }

    private static Hazard hazard(Ledger ledger, InheritedChange change) {
        String title = change.entry().place().title();
        String run = ledger.isResumed() ? ledger.origin() : change.origin();
        String skip = ledger.isUndo()
                ? "do the remaining tasks by hand"
                : "skip it:\nrappel resume " + run + " --done " + ShellWords.quote(title);
        return ResumeHazards.REPEATED_COMMAND
                .of("\"%s\" was cut off, so it may have taken effect, and it would run again".formatted(title))
                .withRemedy("check on the host whether it has. If so, " + skip)
                // Each attempt has an entry of its own, so a further kill is another occurrence.
                .about(change.origin() + "#" + change.entry().id())
                .on(change.host());
    }
}
