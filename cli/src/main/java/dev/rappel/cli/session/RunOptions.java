package dev.rappel.cli.session;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.TerminalQuestions;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import picocli.CommandLine.Option;

/** Approval and reconnect options, shared by the commands that change hosts. */
public sealed class RunOptions permits PlaybookRunOptions {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for approval. Required without a terminal.")
    private boolean yes;

    @OptionGroup(Heading.CONNECTION)
    @Option(
            names = "--reconnect",
            paramLabel = "TIME",
            description =
                    "How long to keep reconnecting to a host that is lost during the run, such as 30s (default: 5m).")
    private String reconnect = DurationText.print(RunSettings.RECONNECT);

    /** Whether a failure is followed by a rollback. */
    public boolean rollsBack() {
        return true;
    }

    public boolean yes() {
        return yes;
    }

    /** Asks whether to run the plan that has been printed, unless it was approved in advance. */
    public void requireApproval(CommandOutput output) throws Failure, InterruptedException {
        if (yes) {
            return;
        }
        if (output.json() || !TerminalQuestions.canAsk()) {
            throw Failure.of(Failure.Kind.REFUSED, "not run: the plan requires approval")
                    .why("no terminal is available for the prompt; nothing was touched")
                    .help("approve it in advance with --yes");
        }
        if (!TerminalQuestions.confirm("Run it?")) {
            throw Failure.of(Failure.Kind.REFUSED, "not run: the plan was not approved")
                    .why("nothing was touched");
        }
    }

    public Duration reconnect() throws Failure {
        return OptionValues.duration("--reconnect", reconnect);
    }
}
