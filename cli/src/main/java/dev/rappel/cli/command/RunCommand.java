package dev.rappel.cli.command;

import dev.rappel.cli.fleet.FleetInput;
import dev.rappel.cli.fleet.FleetOptions;
import dev.rappel.cli.fleet.FleetPlanCommand;
import dev.rappel.cli.fleet.RolloutOptions;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.cli.session.AppliedPlanMarker;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.PaceOptions;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.PlaybookRunOptions;
import dev.rappel.cli.session.SavedPlan;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.fleet.Shard;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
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

/** Runs a saved plan, or plans playbooks and runs them after approval. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a saved plan, or plans playbooks, shows the plan and runs it.",
            "The hosts are observed again first; if a saved plan is out of date, nothing is touched."
        },
        exitCodeList = {
            "0:done",
            "3:failed, and there was nothing to roll back",
            "4:refused, or not approved; nothing was touched",
            "5:the plan is stale; nothing was touched",
            "6:a host is locked by another run, or has processes from an earlier run that cannot be stopped",
            "7:a host is unreachable, refused the login or was lost during the run",
            "8:failed and rolled back, along with partly changed hosts of the same batch",
            "9:failed or aborted; manual action is needed",
            "10:nothing has failed, but a part was not done, such as the reversal of a command",
            "11:paused by --stop-after, or by declining --confirm",
            "64:usage error",
            "65:invalid input file",
            "130, 143:stopped on request, at a safe point"
        })
@Examples("""
    # Plan, ask for approval, and run
    rappel run etcd-rolling-restart -i hosts.yml
    # Only show the plan, with complete diffs
    rappel run site.yml -i hosts.yml --check --diff
    # Run a plan that has been reviewed
    rappel run change.json --yes
    # Every cluster of a fleet: first one, then a quarter at a time
    rappel run etcd-defrag -i fleet.yml --each cluster --waves 1,25%
    """)
public final class RunCommand implements Callable<Integer> {
    private static final NoteKind DRY_RUN_AFRESH = new NoteKind("dry-run-afresh");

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
    private PlaybookRunOptions runOptions = new PlaybookRunOptions();

    @Mixin
    private PreviewOptions previewOptions = new PreviewOptions();

    @Mixin
    private FleetOptions fleetOptions = new FleetOptions();

    @Mixin
    private PaceOptions paceOptions = new PaceOptions();

    @Mixin
    private RolloutOptions rolloutOptions = new RolloutOptions();

    @OptionGroup(Heading.FLEET)
    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name of the run, which its shards share. A run of that name is continued.")
    private @Nullable String name;

    @OptionGroup(Heading.OUTPUT)
    @Mixin
    private MetricsOption metrics = new MetricsOption();

    @Override
    public Integer call() throws Failure, InterruptedException {
        return new PlanAndRun(spec, connectionOptions, runOptions)
                .reportingFailures(
                        run -> metrics.around(run, previewOptions.mode() != PreviewOptions.Mode.RUN, () -> call(run)));
    }

    private ExitCode call(PlanAndRun run) throws Failure, InterruptedException {
        Optional<ClusterPlans.Saved> savedFleet = files.size() == 1 && !fleetOptions.selectsClusters()
                ? ClusterPlans.read(files.getFirst(), run.secrets())
                : Optional.empty();
        if (savedFleet.isPresent()) {
            try (ClusterPlans _ = savedFleet.get().plans()) {
                SavedPlan.warnOfUncompared(savedFleet.get().uncomparable(), run.output());
                run.output().notes(AppliedPlanMarker.notes(savedFleet.get(), Optional.ofNullable(name)));

                return runFleet(
                        run,
                        FleetInput.of(files.getFirst(), savedFleet.get().request(), options, run.secrets()),
                        savedFleet);
            }
        }
        Optional<SavedPlan> saved = SavedPlan.among(files);
        Optional<String> each = fleetOptions.fleet();
        if (saved.isEmpty() && each.isPresent()) {
            return runFleet(run, new FleetInput(files, options, each.get(), false), Optional.empty());
        }
        rolloutOptions.requireAbsent();
        run.setPace(paceOptions.pace());
        if (name != null) {
            throw FleetOptions.onlyForFleets("--name");
        }
        PlaybookOptions selected = fleetOptions.single(options);
        if (saved.isEmpty()) {
            return runPlaybooks(run, files, selected, false, _ -> {});
        }
        SavedPlan plan = saved.get();
        if (fleetOptions.selectsClusters()) {
            throw Failure.of(Failure.Kind.USAGE, "clusters cannot be selected for a saved plan")
                    .why("--each and --cluster apply when the plan is created")
                    .help(SavedPlan.runCommand(plan.file()) + ", or plan again");
        }
        run.applies(plan);
        return runPlaybooks(
                run,
                plan.playbooks(),
                plan.options(options, run.secrets()),
                plan.plan().request().become(),
                now -> plan.check(now, run.output()));
    }

    private ExitCode runPlaybooks(
            PlanAndRun run,
            List<Path> playbooks,
            PlaybookOptions selected,
            boolean savedBecome,
            PlanAndRun.Condition condition)
            throws Failure, InterruptedException {
        RunPreview preview = new RunPreview(run.output(), connectionOptions);
        boolean become = savedBecome || connectionOptions.become();
        return switch (previewOptions.mode()) {
            case SYNTAX_CHECK -> preview.checkSyntax(playbooks, selected, become);
            case LIST -> preview.list(playbooks, selected, become, previewOptions.listed());
            case DRY_RUN ->
                preview.dryRun(
                        playbooks,
                        selected,
                        become,
                        paceOptions.pace(),
                        now -> {
                            run.suggest(List.of(new NextCommands(now, run.secrets()).plan()));
                            condition.check(now);
                            run.suggest(List.of());
                        },
                        run::review);
            case RUN -> run.execute(playbooks, selected, savedBecome, condition);
        };
    }

    private ExitCode runFleet(PlanAndRun run, FleetInput given, Optional<ClusterPlans.Saved> saved)
            throws Failure, InterruptedException {
        paceOptions.requireAbsentInFleet();
        RunPreview preview = new RunPreview(run.output(), connectionOptions);
        FleetInput input = new FleetInput(
                given.playbooks(), given.options(), given.each(), given.become() || connectionOptions.become());
        Optional<Shard> shard = fleetOptions.shard();
        return switch (previewOptions.mode()) {
            case SYNTAX_CHECK -> preview.checkSyntax(input);
            case LIST ->
                preview.list(
                        input,
                        saved.map(ClusterPlans.Saved::request),
                        shard.orElse(Shard.ALL),
                        previewOptions.listed());
            case DRY_RUN -> {
                if (name != null) {
                    run.output()
                            .note(DRY_RUN_AFRESH.of(
                                    "a dry run plans every cluster afresh, even if a run named " + name + " exists"));
                }
                yield preview.endDryRun(new FleetPlanCommand(run.output(), connectionOptions)
                        .dryRun(input, shard.orElse(Shard.ALL), saved, rolloutOptions));
            }
            case RUN -> run.fleet(rolloutOptions).run(input, shard, Optional.ofNullable(name), saved);
        };
    }
}
