package dev.rappel.cli.command;

import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.event.NextCommands;
import dev.rappel.engine.event.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.report.NextCommandText;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.io.PrintWriter;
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
        OutputSanitizer style = OutputCapabilities.err(output.secrets());
        PrintWriter err = output.err();
        String title = "run " + run.name() + " stopped after a change, before the tasks that follow it. A new run"
                + " skips them unless it changes the host again:";
        style.wrap(0, style.paint(TextStyle.WARNING, "warning") + ": ", style.line(title))
                .forEach(err::println);
        run.missedFollowUps().tasks().forEach(task -> err.println("  " + style.line(task)));
        NextCommandText.lines(List.of(new NextCommands(run.plan(), output.secrets()).resume(run.name())))
                .forEach(line -> err.println(style.line(line)));
        err.flush();
    }
}
