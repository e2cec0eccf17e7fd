package dev.rappel.cli.command;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.saved.PlanFile;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.PlanText;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a saved plan for review. */
@Command(
        name = "show",
        mixinStandardHelpOptions = true,
        description = {
            "Prints a saved plan, for review before it is run.",
            "It reads only the plan file; no host is contacted, and secrets stay masked."
        })
@Examples("""
        rappel show change.json
        rappel show change.json --json
        """)
public final class ShowCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "PLAN", description = "A file that `rappel plan` has saved.")
    private Path file = LocalPaths.of("");

    @Option(names = "--json", description = "Print the plan as JSON; that of a fleet as one line for each cluster.")
    private boolean json;

    @Option(
            names = {"-v", "--verbose"},
            description = "Also show unchanged and skipped tasks, and complete diffs.")
    private boolean verbose;

    @Option(names = "--files", description = "Also list the local files that the plan depends on, with their digests.")
    private boolean files;

    @Override
    public Integer call() throws Failure, InterruptedException {
        CommandOutput output = CommandOutput.of(spec, json, new KnownSecrets());
        return output.reportingFailures(() -> {
            show(output);
            return ExitCode.DONE.number();
        });
    }

    private void show(CommandOutput output) throws Failure {
        Optional<ClusterPlans.Saved> fleet = ClusterPlans.read(file, output.secrets());
        if (fleet.isEmpty()) {
            print(PlanFile.read(file).orElseThrow(this::notAPlan), output);
            return;
        }
        try (ClusterPlans plans = fleet.get().plans()) {
            for (String cluster : fleet.get().request().clusters()) {
                plans.get(cluster)
                        .ifPresentOrElse(
                                plan -> print(plan, output),
                                () -> output.text(
                                        json
                                                ? List.of()
                                                : List.of(OutputCapabilities.out(output.secrets())
                                                        .line("cluster " + cluster + ": no saved changes"))));
            }
        }
    }

    private Failure notAPlan() {
        return Failure.of(
                        Failure.Kind.INVALID, file + (Files.exists(file) ? " is not a saved plan" : " does not exist"))
                .help("save a plan with: rappel plan PLAYBOOK -i INVENTORY --out FILE");
    }

    private void print(Plan plan, CommandOutput output) {
        if (json) {
            output.line(new PlanJson(output.secrets()).write(plan));
            return;
        }
        OutputSanitizer style = OutputCapabilities.out(output.secrets());
        PlanText text = new PlanText(style, verbose, ZoneId.systemDefault());
        output.text(text.saved(plan));
        output.text(style.wrap(
                0, "created by: ", style.line("rappel plan " + plan.request().quotedArguments())));
        if (files) {
            output.text(plan.files().stream()
                    .map(input ->
                            style.line(input.secret()
                                            .map(secret -> "keyed:" + secret.digest())
                                            .orElse(input.sha256()) + "  " + input.path()))
                    .toList());
        }
        output.text(text.end(plan, Optional.empty()));
    }
}
