package dev.rappel.cli;

import dev.rappel.engine.event.NextCommands;
import dev.rappel.engine.event.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Goes on with a run that was stopped, failed or was killed. */
@Command(
        name = "resume",
        mixinStandardHelpOptions = true,
        description = {
            "Continues the newest run if it did not finish, or the named one.",
            "The hosts are observed again; what is left to do is planned, shown, and done once"
                    + " you approve it. Nothing that is done already is done again.",
            "The exit codes are those of `rappel run`."
        })
final class ResumeCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "The name of a run, or the three letters at its end; see rappel status.")
    private @Nullable String name;

    @Option(
            names = {"-e", "--extra-vars"},
            paramLabel = "NAME=VALUE|@FILE",
            description =
                    "Variables besides those that the run was given; secret ones must be given again.")
    private List<String> extra = List.of();

    @Mixin private ConnectingCommandOptions work = new ConnectingCommandOptions();

    @Mixin private RunOptions how = new RunOptions();

    @Override
    public Integer call() throws Failure, InterruptedException {
        return new PlanAndRun(spec, work, how).telling(this::call);
    }

    private ExitCode call(PlanAndRun run) throws Failure, InterruptedException {
        RunHistory runs = RunHistory.ofThisUser();
        RunHistory.Kept past =
                (name == null ? runs.unfinished() : Optional.of(runs.named(name)))
                        .orElseThrow(() ->
                                Failure.of(Failure.Kind.REFUSED, "there is no run to resume")
                                        .why("the newest run that changes anything has finished")
                                        .help(
                                                "to resume another one: rappel resume RUN"
                                                        + " (rappel status lists them)"));
        if (past.run().state() instanceof RecordedRun.State.AtWork) {
            throw Failure.of(Failure.Kind.LOCKED, past.run().name() + " is still running")
                    .why("it was started by " + past.run().start().by())
                    .help("follow it with: rappel status");
        }
        if (!work.json()) {
            run.outlets()
                    .text(
                            List.of(
                                    "resumes "
                                            + RecordedRunText.here(run.secrets()).line(past.run()),
                                    ""));
        }
        run.offer(past.run().next());
        SavedPlan plan = new SavedPlan(past.journal(), past.run().plan());
        PlaybookOptions more =
                PlaybookOptions.of(new InventoryOptions(List.of(), extra, Optional.empty()));
        return run.go(
                plan.playbooks(),
                plan.options(more),
                plan.plan().asked().become(),
                Optional.of(past.run()),
                now -> requireSameServices(past.run(), now, run));
    }

    private static void requireSameServices(RecordedRun past, Plan now, PlanAndRun run)
            throws Failure {
        List<String> replacements = past.replacements(now);
        if (!replacements.isEmpty()) {
            run.offer(List.of(new NextCommands(now, run.secrets()).plan()));
            throw Failure.of(Failure.Kind.STALE, past.name() + " cannot be resumed")
                    .why("the cluster has been replaced since; nothing was touched")
                    .evidence(replacements);
        }
    }
}
