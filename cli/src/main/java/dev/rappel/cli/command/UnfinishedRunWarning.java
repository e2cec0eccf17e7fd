package dev.rappel.cli.command;

import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.report.NextCommandText;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;

/** Warns that a new plan skips the handlers that a stopped run still owes, because it finds their files unchanged. */
final class UnfinishedRunWarning {
    private UnfinishedRunWarning() {}

    static void print(Plan plan, CommandOutput output) {
        if (plan.resumed().isResumed() || plan.blocked() || plan.isReadOnly()) {
            return;
        }
        try {
            RunHistory.ofThisUser().withFollowUpsMissedBy(plan).ifPresent(run -> print(run, output));
        } catch (Failure unreadable) {
            // A plan needs no history.
        }
    }

    private static void print(RecordedRun run, CommandOutput output) {
        List<String> lines = new ArrayList<>(List.of("run " + run.name() + " stopped after a change, before the tasks"
                + " that follow it. A new run skips them unless it changes the host again:"));
        run.missedFollowUps().tasks().forEach(task -> lines.add("  " + task));
        lines.addAll(NextCommandText.lines(run.next().stream().limit(1).toList()));
        output.warnings(List.of(String.join("\n", lines)));
    }
}
