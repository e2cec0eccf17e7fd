package dev.rappel.engine.plan.resume;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.syntax.ShellWords;

/** Warns in a plan that a task which is known only later may repeat a command of the resumed run. */
public final class RepeatWarning {
    private RepeatWarning() {}

    public static PlannedOutcome.Later addTo(PlannedOutcome.Later outcome, CallResolver calls, Task task, String host) {
        return calls.earlierChanges(task, host).reversed().stream()
                .findFirst()
                .filter(entry -> entry.isIrreversible() && !entry.onlyRead() && !entry.has(Entry.Mark.DECLARED_DONE))
                .map(last -> ResumeRules.whyUnfinished(last)
                                .map(ResumeDecision.Reason::whyRepeated)
                                .orElseGet(() -> "runs again only if its arguments have changed"
                                        + (calls.isTriggered(task)
                                                ? ", or if a task that triggers it changes the host"
                                                : ""))
                        + (calls.ledger().isUndo() ? "" : wayPast(last)))
                .map(note -> new PlannedOutcome.Later(outcome.because() + "; " + note))
                .orElse(outcome);
    }

    /** Names the option that keeps a command from running again; empty for any other change. */
    public static String wayPast(Entry last) {
        return last.isCommand()
                ? "; if it need not, resume with --done "
                        + ShellWords.quote(last.place().title())
                : "";
    }
}
