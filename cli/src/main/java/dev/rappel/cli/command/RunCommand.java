package dev.rappel.cli.command;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.RunOptions;
import dev.rappel.cli.session.SavedPlan;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a saved plan, or plans playbooks and runs them after approval. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a saved plan, or plans playbooks, shows the plan and runs it.",
            "The hosts are observed again first; if a saved plan is out of date, nothing is touched."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "  0:done",
            "  3:failed, and there was nothing to roll back",
            "  4:refused, or not approved; nothing was touched",
            "  5:the plan is stale; nothing was touched",
            "  6:a host is locked by another run, or has processes from an earlier run that cannot be stopped",
            "  7:a host is unreachable, refused the login or was lost during the run",
            "  8:failed and rolled back, along with partly changed hosts of the same batch",
            "  9:failed or aborted; manual action is needed",
            " 64:usage error",
            " 65:invalid input file",
            "130, 143:stopped on request, at a safe point"
        })
public final class RunCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "PLAN|PLAYBOOK",
            arity = "1..*",
            converter = PlaybookFinder.class,
            description = "A saved plan, playbook files, or names listed by `rappel playbooks`.")
    private List<Path> files = List.of();

    @Mixin
    private PlaybookOptions options = new PlaybookOptions();

    @Mixin
    private ConnectingCommandOptions connectionOptions = new ConnectingCommandOptions();

    @Mixin
    private RunOptions runOptions = new RunOptions();

    @Override
    public Integer call() throws Failure, InterruptedException {
        return new PlanAndRun(spec, connectionOptions, runOptions).reportingFailures(this::call);
    }

    private ExitCode call(PlanAndRun run) throws Failure, InterruptedException {
        Optional<SavedPlan> saved = SavedPlan.among(files);
        if (saved.isEmpty()) {
            return run.execute(files, options, false, Optional.empty(), _ -> {});
        }
        SavedPlan plan = saved.get();
        return run.execute(
                plan.playbooks(),
                plan.options(options),
                plan.plan().request().become(),
                Optional.empty(),
                now -> plan.check(now, run.secrets()));
    }
}
