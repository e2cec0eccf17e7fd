package dev.rappel.cli.command;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.RepairAdvice;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.PlanText;
import dev.rappel.engine.report.UnknownHostsText;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.Optional;

/** Prints a plan that the command does not run. Shared by {@code plan} and {@code run --check}. */
record PlanReport(CommandOutput output, ConnectingCommandOptions options) {
    /**
     * @param saved the file that the plan can be run from
     * @param detailed whether changes give an exit code of their own
     */
    ExitCode print(PlanCreation.Result.Created made, Optional<Path> saved, boolean detailed)
            throws InterruptedException {
        if (output.json()) {
            output.line(new PlanJson(output.secrets()).write(made.plan()));
        } else {
            OutputSanitizer style = OutputCapabilities.out(output.secrets());
            PlanText text = options.planText(style);
            output.text(text.lines(made.plan(), made.took()));
            output.text(UnknownHostsText.lines(style, made.warnings()));
            output.text(text.end(made.plan(), saved.map(Path::toString)));
        }

        if (made.plan().blocked()) {
            RepairAdvice.of(made, Failure.Reason.UNKNOWN, output).print(output);
        }
        return made.isBlockedByUnreachableHost() ? ExitCode.UNREACHABLE : PlanCommand.code(made.plan(), detailed);
    }
}
