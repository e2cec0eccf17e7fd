package dev.rappel.cli.command;

import dev.rappel.cli.session.History;
import dev.rappel.cli.session.OwedFollowUps;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.report.NextCommandText;
import dev.rappel.engine.text.BundledPlaybooks;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Names the unfinished run that matters to a new plan: one that may have caused what a check has found, or one that
 * still owes handlers, which the new plan skips because it finds their files unchanged.
 */
final class UnfinishedRunWarning {
    private UnfinishedRunWarning() {}

    static void print(Plan plan, CommandOutput output) {
        if (plan.resumed().isResumed()) {
            printLeftOutBetweenHooks(plan.resumed(), output);
            return;
        }
        try {
            RunHistory runs = RunHistory.ofThisUser();
            for (var due : runs.dueHooksBefore(plan).entrySet()) {
                RecordedRun run = runs.named(due.getKey()).run();
                printDueHooks(run, due.getValue(), dueHookRemedy(run, plan, runs), output);
            }
            if (plan.isReadOnly() && plan.blocked()) {
                Optional<RunHistory.Entry> entry = runs.unfinishedOnHostsOf(plan);
                if (entry.isPresent()) {
                    printUnfinished(entry.get().run(), History.ofThisUser().next(entry.get()), output);
                }
            } else if (!plan.isReadOnly() && !plan.blocked()) {
                OwedFollowUps.before(plan, runs).ifPresent(owed -> printMissedFollowUps(owed, output));
            }
        } catch (Failure unreadable) {
            // A plan needs no history.
        }
    }

    private static void printLeftOutBetweenHooks(Ledger resumed, CommandOutput output) {
        output.warnings(resumed.openHooks().stream()
                .filter(open -> resumed.leftOut().contains(open.host()) && resumed.hasDueHook(open.host()))
                .map(open -> open.line() + "; it is left out, and so may stay drained")
                .toList());
    }

    private static void printDueHooks(RecordedRun run, List<OpenHooks> hooks, String remedy, CommandOutput output) {
        List<String> lines = new ArrayList<>(
                List.of("run " + run.name() + " has left a host between its hooks, where it may still be drained:"));
        hooks.forEach(open -> lines.add("  " + open.line()));
        lines.add(remedy);
        output.warnings(List.of(String.join("\n", lines)));
    }

    /** Does not offer to resume a run that is being rolled back, because that would apply its change to the other hosts. */
    private static String dueHookRemedy(RecordedRun run, Plan plan, RunHistory runs) throws Failure {
        Optional<RecordedRun> rollback = runs.rolledBackBy(run);
        if (rollback.isPresent()) {
            return "run " + rollback.get().name() + " has rolled that run back, so do the hook's work by hand";
        }
        if (RunHistory.isRollback(plan, run)) {
            return "this plan rolls that run back; unless it shows the hook on that host, do the hook's work by hand";
        }
        return run.next().stream()
                .filter(NextCommand::needsJournal)
                .findFirst()
                .map(finish -> "finish it first: " + finish.line())
                .orElse("that run did not have the hook's playbook, so do the hook's work by hand");
    }

    private static void printUnfinished(RecordedRun run, List<NextCommand> next, CommandOutput output) {
        String state = run.state() instanceof RecordedRun.State.Running ? "is still running" : "has not finished";
        String playbooks = run.plan().request().playbooks().stream()
                .map(BundledPlaybooks::shorten)
                .collect(Collectors.joining(", "));
        List<String> lines = new ArrayList<>(
                List.of("run %s of %s has changed these hosts and %s".formatted(run.name(), playbooks, state)));
        lines.addAll(NextCommandText.lines(next));
        output.warnings(List.of(String.join("\n", lines)));
    }

    private static void printMissedFollowUps(OwedFollowUps owed, CommandOutput output) {
        List<String> lines = new ArrayList<>(List.of("run " + owed.run() + " stopped after a change, before the tasks"
                + " that follow it. A new run skips them unless it changes the host again:"));
        owed.missed().tasks().forEach(task -> lines.add("  " + task));
        lines.addAll(NextCommandText.lines(List.of(owed.next())));
        output.warnings(List.of(String.join("\n", lines)));
    }
}
